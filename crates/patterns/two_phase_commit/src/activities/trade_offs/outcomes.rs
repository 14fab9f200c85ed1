//! Reads from a demonstration's run how it ends: the event that shows it, and a sentence.

use super::{ABORTS, ACCOUNTS, Transfer, has_locks, initial_total};
use lesson::Picture;
use lesson::kit::trade_offs::{Figure, FigureUnit, Outcome, Played, has_fact};
use lesson::kit::words::dollars;
use lesson::run::Trace;

/// Counts accounts in a run.
pub(super) type Count = fn(&Trace) -> Option<f64>;

/// Returns the balance of each account after `event`, and whether it is locked.
fn accounts(trace: &Trace, event: u32) -> Vec<(String, bool)> {
    let account = |picture| match picture {
        Some(Picture::Money { amount, is_locked, .. }) => Some((amount, is_locked)),
        _ => None,
    };
    trace
        .state_queries()
        .cards(event)
        .into_iter()
        .filter_map(|card| account(card.picture))
        .collect()
}

fn locked(trace: &Trace, event: u32) -> f64 {
    accounts(trace, event).iter().filter(|(_, is_locked)| *is_locked).count() as f64
}

pub(super) fn locked_at_crash(trace: &Trace) -> Option<f64> {
    Some(trace.fault_intervals.first().map_or(0.0, |crash| locked(trace, crash.start_event)))
}

pub(super) fn locked_at_end(trace: &Trace) -> Option<f64> {
    Some(locked(trace, trace.last()))
}

/// Counts the accounts besides A whose balance has changed.
pub(super) fn accounts_paid(trace: &Trace) -> Option<f64> {
    let both = accounts(trace, 0).into_iter().zip(accounts(trace, trace.last()));
    Some(both.skip(1).filter(|(first, last)| first.0 != last.0).count() as f64)
}

/// Returns the money that the audit overlooks, which is none if it times out.
pub(super) fn missed_by_audit(trace: &Trace) -> Option<f64> {
    let read = |name| Figure::metric(name, FigureUnit::Dollars).read(trace);
    let found =
        read("audit").filter(|_| (0..=trace.last()).any(|at| has_fact(trace, at, "adds-up")));
    Some(found.zip(read("money")).map_or(0.0, |(found, all)| all - found))
}

/// Returns the last event with one of `facts`, or the end of the run.
fn last_of(run: &Played<'_>, facts: &[&str]) -> u32 {
    facts.iter().filter_map(|fact| run.last_with_fact(fact)).max().unwrap_or(run.end())
}

/// Returns the event at which the last node first asks for the decision.
fn all_have_asked(run: &Played<'_>) -> u32 {
    let Some(first) = run.first_with_fact("asks-for-decision") else { return run.end() };
    let asks = |event: &u32| has_fact(run.trace, *event, "asks-for-decision");
    (first..=run.end()).take_while(asks).last().unwrap_or(first)
}

fn metric(run: &Played<'_>, name: &'static str) -> i64 {
    run.metric(name).unwrap_or_default() as i64
}

pub(super) fn locks(run: &Played<'_>) -> Outcome {
    let count = locked(run.trace, run.end());
    if count > 0.0 {
        let verb = if count > 1.0 { "stay" } else { "stays" };
        let count = ACCOUNTS.text(Some(count));
        let text = format!("{count} {verb} locked until the coordinator is back.");
        Outcome::new(all_have_asked(run), "locked", text)
    } else if let Some(event) = run.last_with_fact("aborts").max(run.last_with_fact("commits")) {
        Outcome::new(event, "unlocked", "The coordinator is still down, but the locks are gone.")
    } else {
        Outcome::new(run.end(), "no lock", "The coordinator is down, but no account is locked.")
    }
}

pub(super) fn asking(run: &Played<'_>) -> Outcome {
    match run.first_with_fact("blocked") {
        Some(event) => {
            Outcome::new(event, "in doubt", "The nodes also ask each other, but all are in doubt.")
        }
        None => {
            let text = "The nodes do not ask each other.";
            Outcome::new(all_have_asked(run), "asks", text)
        }
    }
}

pub(super) fn audit(run: &Played<'_>) -> Outcome {
    let Some(event) = run.first_with_fact("adds-up") else {
        return Outcome::new(run.end(), "no result", "The audit ends without a result.");
    };
    let (sum, total) = (metric(run, "audit"), initial_total(run.values));
    let found = dollars(sum);
    if has_locks(run.values) && run.first_with_fact("waits-for-lock").is_some() {
        // Until the nodes have its decision, the audit's own locks look like the transfer's.
        let text = format!("The audit has to wait for the transfer, and then finds {found}.");
        return Outcome::new(last_of(run, &["adds-up", "commits"]), found, text);
    }
    let event = run.last_with_fact("reads").unwrap_or(event).min(event);
    let seen: Vec<String> = accounts(run.trace, event).into_iter().map(|it| it.0).collect();
    let (balance, amount) = (run.values.number("balance"), Transfer::payable(run.values).amount);
    let text = if sum == total - amount && seen == [balance - amount, balance].map(dollars) {
        format!("The audit reads {} = {found}.", seen.join(" + "))
    } else {
        format!("The audit finds {found} of {}.", dollars(total))
    };
    Outcome::new(event, found, text)
}

pub(super) fn money(run: &Played<'_>) -> Outcome {
    let (sum, total) = (metric(run, "money"), initial_total(run.values));
    let text = match total - sum {
        0 if metric(run, "committed") > 0 => "The transfer is completed".to_string(),
        0 => "The transfer does not take effect".to_string(),
        lost @ 1.. => format!("{} is gone", dollars(lost)),
        extra => format!("{} has appeared", dollars(-extra)),
    };
    let event =
        run.violation_event("money").max(run.last_with_fact("restarts")).filter(|_| sum != total);
    let event = event.unwrap_or_else(|| last_of(run, &["aborts", "commits", "credits"]));
    Outcome::new(event, dollars(sum), format!("{text}, so the bank has {}.", dollars(sum)))
}

pub(super) fn split(run: &Played<'_>) -> Outcome {
    let Some(event) = run.violation_event("agreement") else {
        let text = "Node\u{a0}2 does not decide on its own, so no money is lost.";
        return Outcome::new(all_have_asked(run), "safe", text);
    };
    let sum = dollars(metric(run, "money"));
    let text = format!("The nodes decide differently, so the bank has {sum}.");
    Outcome::new(event.max(run.violation_event("money").unwrap_or(event)), "disagree", text)
}

pub(super) fn messages(run: &Played<'_>) -> Outcome {
    let count = FigureUnit::Count("message", "messages").text(run.figure_value());
    Outcome::new(run.end(), &count, format!("The transfer has taken {count}."))
}

pub(super) fn abort_cost(run: &Played<'_>) -> Outcome {
    let count = FigureUnit::Count("disk write", "disk writes").text(run.figure_value());
    let text = format!("The abort has taken {count} and {} messages.", metric(run, "messages"));
    Outcome::new(run.end(), count, text)
}

pub(super) fn paid(run: &Played<'_>) -> Outcome {
    let (event, count) = (last_of(run, &["commits", "credits"]), ACCOUNTS.text(run.figure_value()));
    Outcome::new(event, &count, format!("One transfer has paid {count}."))
}

pub(super) fn transfer(run: &Played<'_>) -> Outcome {
    let event = last_of(run, &["commits", "credits", "aborts", "compensates"]);
    let left = accounts(run.trace, event).swap_remove(0).0;
    if metric(run, "committed") == 0 {
        return Outcome::new(event, "aborted", format!("The transfer is aborted: A has {left}."));
    }
    Outcome::new(event, &left, format!("The transfer goes through and leaves {left} in A."))
}

pub(super) fn rejection(run: &Played<'_>) -> Outcome {
    let event = ABORTS.iter().find_map(|fact| run.first_with_fact(fact)).unwrap_or(run.end());
    let left = accounts(run.trace, event).swap_remove(0).0;
    Outcome::new(event, "aborted", format!("A transfer is aborted while A has {left}."))
}
