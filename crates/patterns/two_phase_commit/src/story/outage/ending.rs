//! The last part about an outage: the fate of the transfer, the money, the wait, and one lesson.

use super::locking;
use crate::checks::balances::{bank_state, initial_total};
use crate::checks::lock_time::LockTime;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::story::facts::{Audit, Run, TX, Transfer};
use crate::story::outcomes::{Fate, transfer_fate};
use crate::story::phrases::{lock_time, total};
use lesson::kit::words::capitalize;
use lesson::telling::{Outage, Telling, ToldPart};

/// The ids of the written parts that tell the bank's total, and of those that tell the lock time.
const WITH_TOTAL: [&str; 2] = ["both-or-neither", "audit"];
const WITH_LOCK_TIME: [&str; 3] = ["abort", "price", "audit"];

pub(super) fn tell(run: &Run, outage: &Outage, story: &Telling, end: u32) -> Option<Box<ToldPart>> {
    let (lesson, last) = (run.settings, run.trace.last());
    let transfer = Transfer::find(run);
    let fate = transfer_fate(run);
    let has_told = |ids: &[&str]| ids.iter().any(|id| story.event_of(id) > Some(outage.start));
    let settled = run.events_with_note(|note| !matches!(note, Note::InDoubt { .. })).pop();
    let event = settled.filter(|_| transfer.is_some()).unwrap_or(end).max(end);
    let mut part = outage.ending(event);
    let is_usual = fate != Fate::Done && Run::read(outage.baseline, transfer_fate) == Some(fate);
    let opening = if is_usual {
        format!("With or without your {}, the", outage.noun)
    } else {
        "The".to_string()
    };
    let mut result = format!("{opening} transfer {}", fate.predicate());
    part.focus(&["total"]);
    if !locking(run, last).is_empty() {
        run.crash_or_pause(COORDINATOR, last)?;
        part.say(result + ".").say(
            "The chapter’s own crash has come later than usual, after its restart was due. So the \
             [[coordinator]] stays down, and an account stays locked.",
        );
        return Some(part);
    }
    if !has_told(&WITH_TOTAL) {
        let sum = sum_of_balances(run);
        let is_audited = Audit::find(run).is_some_and(|it| it.sum == sum && it.at <= event);
        let subject = if is_audited { "the audit finds" } else { "the bank has" };
        result += &format!(", and {subject} {}", total(&mut part, lesson, sum));
    }
    part.say(result + ".");
    let has_audit = |run: &Run| Audit::find(run).is_some();
    let is_audit_lost = !has_audit(run) && Run::read(outage.baseline, has_audit) == Some(true);
    if is_audit_lost && outage.missed_commands.is_empty() {
        part.say("The audit gets no result.");
    }
    let longest = |run: &Run| LockTime::of(run.end, TX).longest();
    let is_longer = Run::read(outage.baseline, longest)
        .is_some_and(|usual| longest(run) > usual && longest(run).0 - usual.0 > lesson.delay.0);
    if let Some(transfer) = transfer.filter(|_| is_longer && !has_told(&WITH_LOCK_TIME)) {
        part.say(format!("{}.", capitalize(&lock_time(&transfer, last))));
    }
    part.say(lesson_of(run, outage, fate));
    Some(part)
}

fn sum_of_balances(run: &Run) -> i64 {
    run.settings.banks().map(|id| bank_state(run.settings, run.end.world, id).balance).sum()
}

fn lesson_of(run: &Run, outage: &Outage, fate: Fate) -> &'static str {
    let crash = outage.crashes.iter().find(|(id, _)| *id == COORDINATOR).map(|(_, at)| *at);
    if fate == Fate::Dropped && (run.settings.has_voting_phase() || Transfer::find(run).is_none()) {
        return "No node has changed its account, so the [[customer]] can safely ask again.";
    }
    if !run.settings.has_voting_phase() {
        let is_under_way = |at| {
            run.at(at, |it| {
                let coordinator = it.world.node(COORDINATOR).coordinator();
                coordinator.is_some_and(|it| it.transactions.contains_key(&TX))
            })
        };
        return match crash {
            Some(at) if is_under_way(at) && sum_of_balances(run) == initial_total(run.settings) => {
                "That is luck: without a log, a crash between two steps loses money."
            }
            Some(_) => "Without a log, a crash erases what the [[coordinator]] still had to do.",
            None => {
                "A retry outlasts an outage, but only while the [[coordinator]] remembers the \
                 request."
            }
        };
    }
    let timeout = run.find_note_from(outage.start, |note| {
        matches!(note, Note::Verdict { tx: TX, why: Why::TimedOut { .. }, .. }).then_some(())
    });
    let has_decision = |at| {
        run.at(at, |it| {
            it.world.node(COORDINATOR).wal().durable().any(|it| it.decision().is_some())
        })
    };
    let is_bound = |(id, at): &(_, u32)| locking(run, *at).contains(id);
    match crash {
        Some(at) if has_decision(at) => "A decision on disk survives the coordinator’s crash.",
        _ if timeout.is_some() => "One missing vote cancels the transfer everywhere.",
        Some(_) => {
            "The log keeps the money safe, but nodes in doubt must wait for the [[coordinator]]."
        }
        None if outage.crashes.iter().any(is_bound) => {
            "PREPARED on disk binds a node even after a crash."
        }
        None => "An outage can delay a decision, but cannot change it.",
    }
}
