//! Decides when the story shows its parts about a saga, such as a pending credit or a step that was
//! undone. The wording is in `wording/saga.rs`.
//!
//! A function that returns an `Option` is a trigger. It returns its part's text if the current
//! event starts that part.

use super::wording::saga::{self as text, SagaEnding};
use super::{Now, find_note, name, no_vote};
use crate::checks::balances::{bank_state, initial_total, money_in_transit};
use crate::checks::transit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use sim::{NodeId, Status};

/// Narrates the first debit: money has left an account, and nothing is locked.
pub(crate) fn step(now: &Now) -> Option<String> {
    let is_coordinator_down = now.world.slot(COORDINATOR).status == Status::Down;
    find_note(now, |who, note| match note {
        Note::Moved { tx, change: change @ ..0, .. } => {
            Some(text::step(who, &name(now, *tx), -change, is_coordinator_down))
        }
        _ => None,
    })
}

/// Narrates a crash of the coordinator that leaves money debited but not yet credited.
pub(crate) fn left_by_crash(now: &Now) -> Option<String> {
    let all = money_in_transit(now.protocol, now.world);
    let left = all.iter().find(|(_, amount)| *amount > 0);
    left.map(|(tx, amount)| text::in_transit(&name(now, *tx), *amount, credits_in_flight(now, *tx)))
}

/// Returns the total that in-flight messages of `tx` will credit to accounts.
fn credits_in_flight(now: &Now, tx: Tx) -> i64 {
    let all = transit::carried(now.protocol, now.world, now.envelopes);
    all.iter().filter(|((id, _), change)| *id == tx && **change > 0).map(|(_, it)| it).sum()
}

/// Narrates the coordinator closing `tx`.
pub(crate) fn end(now: &Now, tx: Tx) -> String {
    let is_off = |line: Line| {
        !now.protocol.is_enabled(line) && now.step.applied.reached_lines.intersects(line.into())
    };
    let outcome = if is_off(Line::TurnBack) {
        SagaEnding::GivingUp
    } else if is_off(Line::RepeatUndo) {
        SagaEnding::Unacknowledged
    } else {
        SagaEnding::Finished
    };
    let sum = transit::total(now.protocol, now.world, now.envelopes);
    text::end(
        &name(now, tx),
        outcome,
        (sum, initial_total(now.protocol)),
        credits_in_flight(now, tx),
    )
}

pub(crate) fn pending(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Pending { tx, amount } => Some(text::pending(
            who,
            &name(now, *tx),
            *amount,
            now.protocol.is_enabled(Line::TurnBack),
        )),
        _ => None,
    })
}

pub(crate) fn complete(now: &Now) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => {
            Some(text::complete(&name(now, *tx), now.protocol.is_enabled(Line::Pending)))
        }
        _ => None,
    })
}

/// Number of nodes that have done their step of `tx`.
fn steps_done(now: &Now, tx: Tx) -> usize {
    let done =
        |id| bank_state(now.protocol, now.world, id).done.get(&tx) == Some(&Decision::Commit);
    now.protocol.banks().filter(|id| done(*id)).count()
}

/// Narrates a node's rejection of its step.
pub(crate) fn rejected(now: &Now, tx: Tx, by: NodeId) -> String {
    text::rejected(&name(now, tx), by, no_vote::reason(now, by, tx), steps_done(now, tx))
}

/// Narrates a failed step that requires compensation. If the first step is rejected, there is
/// nothing to compensate.
pub(crate) fn rollback(now: &Now) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Verdict { tx, decision: Decision::Abort, why } => {
            let may_undo = steps_done(now, *tx) > 0 || !matches!(why, Why::Rejected(_));
            may_undo.then(|| text::rollback(&name(now, *tx), *why))
        }
        _ => None,
    })
}

pub(crate) fn undone(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Compensated { tx, change, balance, seen: reader } if *change != 0 => {
            let reader = reader.map(|by| name(now, by));
            Some(text::undone(who, &name(now, *tx), *change, *balance, reader.as_deref()))
        }
        _ => None,
    })
}
