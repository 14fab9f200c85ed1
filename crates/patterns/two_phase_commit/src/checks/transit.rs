//! Counts the money that is carried by messages in flight. Money in an undelivered message still
//! counts toward the bank's total, even if the coordinator has forgotten the transfer. The money
//! goes missing only if the message is lost.

use super::balances::{bank_state, initial_total, open_sagas, total_money};
use crate::engine::message::Message;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use crate::{TwoPhaseCommit, Variant};
use sim::simulation::Envelope;
use sim::sorted::SortedMap;
use sim::{NodeId, Status, World};

type Envelopes<'f> = &'f [Envelope<TwoPhaseCommit>];

/// Returns the transaction of `message` and the balance change that its delivery would cause at
/// `to`.
///
/// A message counts only if it is the missing half of a transfer that is already under way. There
/// are three such messages: a credit that is not applied yet, a compensation of a completed step,
/// and a PREPARE for a transfer that another node has committed. Returns `None` for any other
/// message.
fn pending_change(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    to: NodeId,
    message: &Message,
) -> Option<(Tx, i64)> {
    let done = |id: NodeId, tx: &Tx| bank_state(lesson, world, id).done.get(tx).copied();
    match message {
        Message::Move { tx, change: change @ 0.. } if done(to, tx).is_none() => {
            Some((*tx, *change))
        }
        Message::Compensate { tx, change } if done(to, tx) == Some(Decision::Commit) => {
            Some((*tx, *change))
        }
        // A coordinator that does not wait for every vote can commit before PREPARE arrives.
        Message::Prepare { tx, change, .. } => {
            let bank = bank_state(lesson, world, to);
            let is_known = bank.held.contains_key(tx) || bank.queue.contains_key(tx);
            let is_committed = lesson.banks().any(|id| done(id, tx) == Some(Decision::Commit));
            (is_committed && !is_known && done(to, tx).is_none()).then_some((*tx, *change))
        }
        _ => None,
    }
}

/// Whether the coordinator still knows the outstanding changes of `tx`. If so, [`total_money`]
/// already counts them, so their messages must not count again.
fn is_tracked(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>, tx: Tx) -> bool {
    let slot = world.slot(COORDINATOR);
    match lesson.variant {
        Variant::Saga => open_sagas(world).iter().any(|(open, _)| *open == tx),
        Variant::None => {
            let knows = slot
                .node
                .coordinator()
                .is_some_and(|coordinator| coordinator.transactions.contains_key(&tx));
            knows && slot.status != Status::Down
        }
        _ => false,
    }
}

/// Whether `message` is the only record of a change that `to` still has to make.
pub(crate) fn is_only_record(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    to: NodeId,
    message: &Message,
) -> bool {
    pending_change(lesson, world, to, message).is_some_and(|(tx, _)| !is_tracked(lesson, world, tx))
}

/// Returns the changes that the messages in flight carry, by transfer and receiver. Duplicates
/// count once. A credit does not count if its compensation is also in flight.
pub(crate) fn carried(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    envelopes: Envelopes<'_>,
) -> SortedMap<(Tx, NodeId), i64> {
    carried_by(lesson, world, &in_flight(envelopes))
}

/// Returns the receiver and the content of every message in flight.
fn in_flight(envelopes: Envelopes<'_>) -> Vec<(NodeId, &Message)> {
    let undelivered = envelopes.iter().filter(|envelope| envelope.status.is_in_flight());
    undelivered.map(|envelope| (envelope.name.to, &envelope.message)).collect()
}

fn carried_by(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    messages: &[(NodeId, &Message)],
) -> SortedMap<(Tx, NodeId), i64> {
    let is_cancelled = |credit_tx: Tx, at: NodeId| {
        messages.iter().any(|(to, message)| {
            *to == at && matches!(message, Message::Compensate { tx, .. } if *tx == credit_tx)
        })
    };
    let mut all = SortedMap::new();
    for &(to, message) in messages {
        let Some((tx, change)) = pending_change(lesson, world, to, message) else { continue };
        if !(matches!(message, Message::Move { .. }) && is_cancelled(tx, to)) {
            all.insert((tx, to), change);
        }
    }
    all
}

/// Returns the bank's total money. If the nodes' states do not add up to the initial total, also
/// counts the money that exists only in messages in flight.
pub(crate) fn total(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    envelopes: Envelopes<'_>,
) -> i64 {
    total_with(lesson, world, &in_flight(envelopes))
}

/// Like [`total`], but takes the messages in flight as pairs of receiver and message.
pub(crate) fn total_with(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    messages: &[(NodeId, &Message)],
) -> i64 {
    let sum = total_money(lesson, world);
    if sum == initial_total(lesson) {
        return sum;
    }
    let all = carried_by(lesson, world, messages);
    let untracked = all.iter().filter(|((tx, _), _)| !is_tracked(lesson, world, *tx));
    sum + untracked.map(|(_, change)| change).sum::<i64>()
}
