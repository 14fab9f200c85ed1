//! The state in which a run leaves the accounts. Its row shows the worst harm that they have.

use super::obstacles::{cut, skipped_rule, standstill};
use super::transfers::Fate;
use super::{TOLERANCE, Transaction, sentences};
use crate::checks::balances::{Banks, initial_total, total_money};
use crate::checks::lock_time::LockTime;
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Why};
use crate::engine::record::{Task, account, money, node};
use crate::story::facts::Run;
use crate::story::phrases::{accounts, by_count};
use lesson::kit::words::{capitalize, pluralize};
use lesson::live::duration;
use lesson::telling::Outcome;
use sim::NodeId;

pub(super) fn outcome(run: &Run, banks: &Banks, all: &[&Transaction]) -> Outcome {
    wrong_total(run)
        .or_else(|| overdraft(run, banks))
        .map(|outcome| outcome.failed_results(2))
        .or_else(|| locks(run, banks, all).map(Outcome::failed))
        .or_else(|| in_transit(run, banks).map(Outcome::failed))
        .or_else(|| pending(run, banks).map(Outcome::failed))
        .or_else(|| unavailable(run, banks, all).map(Outcome::failed))
        .or_else(|| released_locks(run, all))
        .unwrap_or_else(|| unharmed(run, all))
}

fn row(run: &Run, cell: &str, result: &str, cause: &str) -> Outcome {
    let outcome = Outcome::new(run.trace.last(), result).because(cause);
    outcome.row("accounts", "The accounts", cell).lasting()
}

fn wrong_total(run: &Run) -> Option<Outcome> {
    let missing = initial_total(run.settings) - total_money(run.settings, run.end.world);
    let amount = money(missing.abs());
    let (state, result, cause) = match missing {
        0 => return None,
        1.. => ("lost", format!("The bank loses {amount}."), "A debit has no matching credit."),
        _ => {
            let result = format!("The accounts hold {amount} too much.");
            ("extra", result, "A credit has no matching debit.")
        }
    };
    Some(row(run, &format!("{amount} {state}"), &result, &sentences(cause, &skipped_rule(run))))
}

fn overdraft(run: &Run, banks: &Banks) -> Option<Outcome> {
    let (id, _) = banks.iter().find(|(_, bank)| bank.balance < 0)?;
    let cell = format!("{} is overdrawn", account(*id));
    Some(row(run, &cell, &format!("Account {cell}."), &skipped_rule(run)))
}

fn locks(run: &Run, banks: &Banks, all: &[&Transaction]) -> Option<Outcome> {
    let holder = all.iter().find(|it| banks.iter().any(|(_, bank)| bank.lock == Some(it.tx)))?;
    let locked = banks.iter().filter(|(_, bank)| bank.lock.is_some());
    let locked: Vec<NodeId> = locked.map(|(id, _)| *id).collect();
    let cell = match locked[..] {
        [one] => format!("{} stays locked", account(one)),
        _ if banks.len() == 2 => "Both stay locked".to_string(),
        _ => format!("{} of {} stay locked", locked.len(), banks.len()),
    };
    let result = format!("The run ends with {} locked.", accounts(run.settings, &locked));
    let rule = "A prepared node may not decide alone, so it keeps its lock until it learns the \
                decision.";
    let erasure = holder.erasure().map(|it| format!("{it} The node’s log still holds the lock."));
    let reason = erasure.unwrap_or_else(|| rule.to_string());
    Some(row(run, &cell, &result, &sentences(&reason, &holder.why_waiting())))
}

fn in_transit(run: &Run, banks: &Banks) -> Option<Outcome> {
    let balances: i64 = banks.iter().map(|(_, bank)| bank.balance).sum();
    let amount = Some(initial_total(run.settings) - balances).filter(|amount| *amount != 0)?;
    let cell = format!("{} {}", money(amount.abs()), if amount > 0 { "stuck" } else { "extra" });
    let result = format!("The balances add up to {} in the end.", money(balances));
    let cause = "The total stays wrong for as long as a transfer is half done.";
    Some(row(run, &cell, &result, &sentences(cause, &standstill(run, &[]).unwrap_or_default())))
}

fn pending(run: &Run, banks: &Banks) -> Option<Outcome> {
    let (id, _) = banks.iter().find(|(_, it)| run.settings.spendable_balance(it) < it.balance)?;
    let result = format!("The new money in account {} is still blocked.", account(*id));
    let fault = standstill(run, &[*id]).unwrap_or_default();
    let cause = sentences("The credit stays pending until the coordinator releases it.", &fault);
    Some(row(run, "Credit stays pending", &result, &cause))
}

/// Tells accounts that have no lock but are not free either: their nodes are stopped or cut off.
fn unavailable(run: &Run, banks: &Banks, all: &[&Transaction]) -> Option<Outcome> {
    let last = run.trace.last();
    let is_out = |id: &NodeId| run.crash_or_pause(*id, last).or(cut(run, *id)).is_some();
    let ids = banks.iter().map(|(id, _)| *id);
    let stopped: Vec<_> = ids.filter(is_out).collect();
    if stopped.is_empty() || !run.settings.has_voting_phase() {
        return None;
    }
    let cell = format!("{} of {} unavailable", stopped.len(), banks.len());
    let result = format!("The run ends with {} unavailable.", accounts(run.settings, &stopped));
    let wait = released_locks(run, all);
    let wait = wait.map(|outcome| outcome.result).unwrap_or_default();
    Some(row(run, &cell, &result, &sentences(&standstill(run, &stopped)?, &wait)))
}

/// Tells the locks of the transaction that holds one for the longest time.
fn released_locks(run: &Run, all: &[&Transaction]) -> Option<Outcome> {
    let times = all.iter().map(|it| (it, LockTime::of(run.end, it.tx).without_short_locks()));
    let locking = times.filter(|(_, time)| !time.nodes.is_empty());
    let (transaction, time) = locking.max_by_key(|(_, time)| time.longest())?;
    let lock = Note::Preparing { tx: transaction.tx, locks: true };
    let has_locked = |id: &NodeId| transaction.notes().any(|(_, by, it)| by == id && *it == lock);
    let (locked, spared): (Vec<_>, Vec<_>) =
        transaction.participants().into_iter().partition(has_locked);
    let were = |ids: &[NodeId]| {
        format!("{} {}", capitalize(&accounts(run.settings, ids)), by_count(ids, "was", "were"))
    };
    let result = format!("{} locked {time}.", were(&time.nodes));
    let end = transaction.last_change();
    let is_unasked = |id: &&NodeId| {
        !transaction.notes().any(|(_, by, it)| by == *id && matches!(it, Note::Voted { .. }))
    };
    let fault = match spared.iter().find(is_unasked).and_then(|id| transaction.why_silent(*id, end))
    {
        Some(silence) => format!("{} never locked. {silence}", were(&spared)),
        None => transaction.setbacks(end).unwrap_or_default(),
    };
    let cause = sentences(&fault, &why_released(transaction).unwrap_or_default());
    let count = pluralize(locked.len() as u64, "lock");
    let cell = format!("{count}, max {}", duration(time.longest()));
    let outcome = row(run, &cell, &result, &cause).costing(time.longest().0);
    Some(outcome.measured(time.longest().0, TOLERANCE.0).compared_as(&count))
}

fn why_released(transaction: &Transaction) -> Option<String> {
    transaction.notes().rev().find_map(|(_, by, note)| match *note {
        Note::Applied { decision, why: Why::Told(source), .. } => {
            Some(format!("The last lock stays until {decision} arrives from {}.", node(source)))
        }
        Note::Applied { why: Why::Impatience, .. } => {
            Some("A node in doubt now aborts and unlocks instead of asking.".to_string())
        }
        Note::Applied { .. } => {
            Some(format!("{} hears no decision, and makes its own after a timeout.", node(*by)))
        }
        _ => None,
    })
}

fn unharmed(run: &Run, all: &[&Transaction]) -> Outcome {
    let silence = all.first().and_then(|it| it.silence(it.last_change())).unwrap_or_default();
    if run.settings.has_voting_phase() {
        let cause = if run.settings.is_enabled(Line::Lock) {
            "A node locks its account only when it prepares, and no node gets that far."
        } else {
            "Locking is off, so two transfers at once could spend the same money."
        };
        return row(run, "Never locked", "No account is ever locked.", &sentences(cause, &silence));
    }
    let transfers = all.iter().filter(|it| it.history.task == Task::Transfer);
    let cause = match transfers.map(|transfer| transfer.fate()).max() {
        Some(Fate::Done) => "Every debit has its credit.",
        Some(Fate::Canceled) => "A canceled transfer leaves every balance as it was.",
        _ => "By luck, no debit takes effect, so no money can get lost on the way.",
    };
    row(run, "No money lost", "The bank still has all its money.", &sentences(&silence, cause))
}
