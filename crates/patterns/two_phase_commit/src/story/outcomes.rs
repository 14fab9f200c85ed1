//! What the customer and the bank get in any run: the fate of the transfers, lost money, blocked
//! accounts and the results of audits.

use super::facts::steps::saves_plan;
use super::facts::{Outage, Run};
use super::phrases::accounts;
use crate::checks::balances::{Banks, bank_states, initial_total, total_money};
use crate::checks::history::TxHistory;
use crate::checks::lock_time::LockTime;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, Task, Tx, account, money, node};
use crate::kit::words::{capitalize, counted};
use crate::lesson::telling::Outcome;
use crate::run::trace::{RecordKind, StretchKind};
use crate::sim::NodeId;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Fate {
    Done,
    Canceled,
    /// A node is still waiting, and there is no decision.
    Stuck,
    /// A node is still waiting for the decision to commit.
    Unapplied,
    /// Only some accounts have changed, and no node waits.
    HalfDone,
    /// No node has applied or rejected it.
    Dropped,
}

/// Each fate with its predicate, in the singular and the plural. The worst come first.
const FATES: [(Fate, &str, &str); 6] = [
    (Fate::HalfDone, "is left half done", "are half done"),
    (Fate::Stuck, "never finishes", "never finish"),
    (Fate::Unapplied, "is committed but not applied at every node", "stay incomplete"),
    (Fate::Dropped, "is never carried out", "never happen"),
    (Fate::Canceled, "is canceled", "are canceled"),
    (Fate::Done, "goes through", "go through"),
];

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let banks = bank_states(run.settings, run.end.world);
    let mut all = transfers(run, &banks);
    all.extend(missed_request(run));
    all.extend(wrong_total(run));
    all.extend(overdraft(run, &banks));
    all.extend(locks(run, &banks));
    for outcome in transactions(run, Task::Audit).map(|(tx, _)| audit(run, tx)) {
        if all.iter().all(|known| known.result != outcome.result) {
            all.push(outcome);
        }
    }
    all
}

fn transactions<'r>(run: &Run<'r>, task: Task) -> impl Iterator<Item = (Tx, &'r TxHistory)> {
    run.end.world.history().transactions().filter(move |(_, it)| it.task == task)
}

fn notes_of<'r>(run: &Run<'r>, tx: Tx) -> impl Iterator<Item = &'r (u32, NodeId, Note)> {
    run.notes(0).iter().filter(move |(.., note)| note.tx() == Some(tx))
}

/// Returns one outcome for all transfers with the same fate, with their cause if they share one.
fn transfers(run: &Run, banks: &Banks) -> Vec<Outcome> {
    let count = transactions(run, Task::Transfer).count();
    let mut all = Vec::new();
    for (fate, singular, plural) in FATES {
        let alike = transactions(run, Task::Transfer);
        let alike: Vec<_> = alike.filter(|(tx, it)| fate_of(banks, *tx, it) == fate).collect();
        let Some(&(tx, history)) = alike.last() else { continue };
        let subject =
            if count == 1 { "the transfer".to_string() } else { counted(alike.len(), "transfer") };
        let predicate = if alike.len() == 1 { singular } else { plural };
        let pronoun = if alike.len() == 1 { "it" } else { "them" };
        let explain = |tx: Tx, history: &TxHistory| match fate {
            Fate::Done => (last_change(run, tx), String::new()),
            Fate::Canceled => (last_change(run, tx), abort_cause(run, banks, tx, history)),
            Fate::Stuck | Fate::Unapplied => (run.trace.last(), obstacle(run, "")),
            Fate::Dropped if is_erased(run, tx) => {
                (last_change(run, tx), "A node crashes before its debit is on disk.".to_string())
            }
            Fate::HalfDone | Fate::Dropped => interruption(run, tx, pronoun),
        };
        let (event, mut cause) = explain(tx, history);
        if alike.iter().any(|(other, history)| explain(*other, history).1 != cause) {
            cause.clear();
        }
        all.push(
            Outcome::new(event, capitalize(&format!("{subject} {predicate}."))).because(cause),
        );
    }
    all
}

fn fate_of(banks: &Banks, tx: Tx, history: &TxHistory) -> Fate {
    let paying = banks.iter().filter(|(id, _)| history.changes.get(id).is_some_and(|it| *it != 0));
    let results: Vec<_> = paying.map(|(_, bank)| bank.done.get(&tx).copied()).collect();
    if banks.iter().any(|(_, bank)| bank.held.contains_key(&tx)) && !history.is_aborted() {
        if history.is_committed() { Fate::Unapplied } else { Fate::Stuck }
    } else if results.iter().all(|it| *it == Some(Decision::Commit)) {
        Fate::Done
    } else if results.contains(&Some(Decision::Commit)) {
        Fate::HalfDone
    } else if results.contains(&Some(Decision::Abort)) || history.is_aborted() {
        Fate::Canceled
    } else {
        Fate::Dropped
    }
}

/// Returns the last event at which a node applies, rejects or undoes `tx`.
fn last_change(run: &Run, tx: Tx) -> u32 {
    let changes = notes_of(run, tx).filter(|(.., note)| {
        use Note::{Applied, Compensated, Denied, Moved};
        matches!(note, Applied { .. } | Moved { .. } | Compensated { .. } | Denied { .. })
    });
    changes.last().map_or(run.trace.last(), |(event, ..)| *event)
}

/// Whether a node crashes after its debit for `tx`.
fn is_erased(run: &Run, tx: Tx) -> bool {
    notes_of(run, tx).any(|(event, id, note)| {
        let mut later = run.trace.stretches.iter().filter(|it| it.from >= *event);
        matches!(note, Note::Moved { change: ..0, .. })
            && later.any(|it| it.kind == StretchKind::Down(*id))
    })
}

fn abort_cause(run: &Run, banks: &Banks, tx: Tx, history: &TxHistory) -> String {
    for (id, bank) in banks {
        let is_short = history.changes.get(id).is_some_and(|change| bank.balance + change < 0);
        if is_short && bank.log.records().any(|record| *record == Record::Refused { tx }) {
            return format!("Account {} has too little money.", account(*id));
        }
    }
    let cause = notes_of(run, tx).find_map(|(_, by, note)| match *note {
        Note::Verdict { why: Why::TimedOut { .. }, .. } => {
            Some("A vote does not reach the coordinator in time.".to_string())
        }
        Note::Verdict { why: Why::NoAnswer(silent), .. } => {
            Some(format!("{} does not answer in time.", node(silent)))
        }
        Note::Applied { why: Why::Impatience, .. } => {
            Some(format!("{} gives up waiting for the decision.", node(*by)))
        }
        _ => None,
    });
    let crash = crash_during(run, tx).filter(|_| !history.is_committed()).map(|crash| {
        let restart = Outage::find(run, crash).and_then(|it| it.restart);
        let abort = notes_of(run, tx).find(|(.., note)| matches!(note, Note::Applied { .. }));
        let is_later = restart.zip(abort).is_some_and(|(restart, (event, ..))| restart < *event);
        if is_later && run.settings.has_voting_phase() && history.took_over.is_empty() {
            "The coordinator restarts and finds no COMMIT in its log."
        } else {
            "The coordinator crashes before it can commit."
        }
    });
    cause.or(crash.map(String::from)).unwrap_or_default()
}

/// Returns the coordinator's first crash after the start of `tx`.
fn crash_during(run: &Run, tx: Tx) -> Option<u32> {
    let (begun, ..) = notes_of(run, tx).next()?;
    Some(Outage::find(run, *begun)?.crash)
}

/// Returns the event and the cause of a transaction that stops although no node is in doubt.
fn interruption(run: &Run, tx: Tx, pronoun: &str) -> (u32, String) {
    match crash_during(run, tx).filter(|_| !saves_plan(run.settings)) {
        Some(crash) => {
            let cause = format!("A crash of the coordinator interrupts {pronoun}.");
            (crash.max(last_change(run, tx)), cause)
        }
        None => (run.trace.last(), obstacle(run, "")),
    }
}

/// Continues `opening` with the faults that last to the end of the run, if there are any.
fn obstacle(run: &Run, opening: &str) -> String {
    let mut all: Vec<String> = Vec::new();
    for stretch in run.trace.stretches.iter().filter(|stretch| stretch.to.is_none()) {
        all.push(match stretch.kind {
            StretchKind::Down(id) => format!("{} stays down", node(id)),
            StretchKind::Paused(id) => format!("{} stays paused", node(id)),
            StretchKind::Cut(_) => "the network stays split".to_string(),
            StretchKind::Skewed(_) | StretchKind::Slow(_) => continue,
        });
    }
    all.dedup();
    all.truncate(2);
    if all.is_empty() {
        return String::new();
    }
    capitalize(&format!("{opening}{}.", all.join(" and ")))
}

fn missed_request(run: &Run) -> Option<Outcome> {
    let mut missed = (0..).zip(&run.trace.records).filter(|(event, record)| {
        record.kind == RecordKind::Command
            && !run.before(*event, |it| it.is_up(COORDINATOR))
            && record.notes.is_empty()
    });
    let (event, _) = missed.next()?;
    let result = match missed.count() {
        0 => "The bank misses a request.".to_string(),
        more => format!("The bank misses {}.", counted(more + 1, "request")),
    };
    Some(Outcome::new(event, result).because("The coordinator is down."))
}

fn wrong_total(run: &Run) -> Option<Outcome> {
    let result = match initial_total(run.settings) - total_money(run.settings, run.end.world) {
        0 => return None,
        missing @ 1.. => format!("The bank loses {}.", money(missing)),
        extra => format!("The accounts hold {} too much.", money(-extra)),
    };
    Some(Outcome::new(run.trace.last(), result))
}

fn overdraft(run: &Run, banks: &Banks) -> Option<Outcome> {
    let (id, _) = banks.iter().find(|(_, bank)| bank.balance < 0)?;
    Some(Outcome::new(run.trace.last(), format!("Account {} is overdrawn.", account(*id))))
}

/// Returns the accounts that stay locked, or else those of the first transfer that was blocked.
fn locks(run: &Run, banks: &Banks) -> Option<Outcome> {
    let lesson = run.settings;
    let locked = banks.iter().filter(|(_, bank)| bank.lock.is_some());
    let locked: Vec<NodeId> = locked.map(|(id, _)| *id).collect();
    if !locked.is_empty() {
        let result = format!("The run ends with {} locked.", accounts(lesson, &locked));
        let misses_abort = transactions(run, Task::Transfer).any(|(tx, history)| {
            history.is_aborted() && banks.iter().any(|(_, bank)| bank.held.contains_key(&tx))
        });
        let cause =
            misses_abort.then(|| obstacle(run, "the abort is never applied there, because "));
        return Some(Outcome::new(run.trace.last(), result).because(cause.unwrap_or_default()));
    }
    let (event, tx) = run.first(0, |note| match note {
        Note::InDoubt { tx, .. } | Note::TakesOver { tx } => Some(*tx),
        _ => None,
    })?;
    let time = LockTime::of(run.end, tx);
    time.nodes.first()?;
    let result = "An account is blocked until its node learns the decision.";
    Some(Outcome::new(event, result).because(format!("It is locked {time}.")))
}

fn audit(run: &Run, tx: Tx) -> Outcome {
    let initial = initial_total(run.settings);
    let found = notes_of(run, tx).find_map(|(event, _, note)| match note {
        Note::Audited { sum, .. } => Some((*event, *sum)),
        _ => None,
    });
    match found {
        Some((event, sum)) if sum == initial => {
            Outcome::new(event, "The audit finds the right total.")
        }
        Some((event, sum)) => {
            let result = format!("The audit finds {} instead of {}.", money(sum), money(initial));
            Outcome::new(event, result)
        }
        None => {
            let (event, cause) = interruption(run, tx, "it");
            Outcome::new(event, "The audit gets no result.").because(cause)
        }
    }
}
