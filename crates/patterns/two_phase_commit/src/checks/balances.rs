//! Computes the total money in the bank, at the start and now. Besides the balances, the total
//! includes half-finished transfers, such as money that a saga has debited but not yet credited.
//! `transit.rs` counts the money that exists only in a message in flight.

use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::Bank;
use crate::engine::record::{Changes, Decision, Record, Tx};
use crate::{TwoPhaseCommit, Variant};
use sim::{NodeId, Status, World};
use std::borrow::Cow;

/// Returns a participant's current state or, if it is down, the state that it would recover from
/// disk.
pub(crate) fn bank_state<'w>(
    lesson: &TwoPhaseCommit,
    world: &'w World<TwoPhaseCommit>,
    id: NodeId,
) -> Cow<'w, Bank> {
    let slot = world.slot(id);
    let bank = slot.node.bank().expect("a participant");
    if slot.status == Status::Down && !is_all_on_disk(bank) {
        Cow::Owned(lesson.replay_log(bank.log.after_crash()))
    } else {
        Cow::Borrowed(bank)
    }
}

/// Whether a crash takes nothing from `bank`, so that its log need not be replayed.
fn is_all_on_disk(bank: &Bank) -> bool {
    let is_idle = bank.held.is_empty() && bank.queue.is_empty() && bank.asked.is_empty();
    let is_durable = bank.log.lines().next_back().is_none_or(|(.., is_durable)| is_durable);
    is_idle && is_durable && bank.log.undecided.is_empty()
}

/// The state of every participant.
pub(crate) type Banks<'w> = Vec<(NodeId, Cow<'w, Bank>)>;

pub(crate) fn bank_states<'w>(
    lesson: &TwoPhaseCommit,
    world: &'w World<TwoPhaseCommit>,
) -> Banks<'w> {
    lesson.banks().map(|id| (id, bank_state(lesson, world, id))).collect()
}

/// Returns the total amount of money: the sum of all balances, plus outstanding changes. A change
/// is outstanding if its transaction has committed at another participant, but not yet at this one.
/// In a saga, the money in transit is added instead.
pub(crate) fn total_money(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> i64 {
    let banks = bank_states(lesson, world);
    let mut sum: i64 = banks.iter().map(|(_, bank)| bank.balance).sum();
    if lesson.variant == Variant::Saga {
        return sum
            + saga_amounts_in_transit(world, &banks).iter().map(|(_, amount)| amount).sum::<i64>();
    }
    let is_committed =
        |tx: &Tx| banks.iter().any(|(_, bank)| bank.done.get(tx) == Some(&Decision::Commit));
    let slot = world.slot(COORDINATOR);
    // With `protocol=none`, only the coordinator's memory records the outstanding changes.
    let has_memory = lesson.variant == Variant::None && slot.status != Status::Down;
    let coordinator = slot.node.coordinator().filter(|_| has_memory);
    for (id, bank) in &banks {
        let prepared = bank.held.iter().map(|(tx, prepared_tx)| (tx, prepared_tx.change));
        // With the all-votes rule disabled, the participant may still be waiting for the lock.
        let queued = bank.queue.iter().map(|(tx, waiting)| (tx, waiting.change));
        let open = coordinator.into_iter().flat_map(|coordinator| &coordinator.transactions);
        let remembered = open.filter_map(|(tx, it)| Some((tx, *it.changes.get(id)?)));
        for (tx, change) in prepared.chain(queued).chain(remembered) {
            if !bank.done.contains_key(tx) && is_committed(tx) {
                sum += change;
            }
        }
    }
    sum
}

/// Returns the money that each open saga has debited but not yet credited. The amount is negative
/// if the debit has been undone but the credit has not.
pub(crate) fn money_in_transit(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
) -> Vec<(Tx, i64)> {
    match lesson.variant {
        Variant::Saga => saga_amounts_in_transit(world, &bank_states(lesson, world)),
        _ => Vec::new(),
    }
}

/// Returns the sagas that have a BEGIN record but no END record in the coordinator's log, with
/// their steps. While the coordinator is down, only durable records count.
pub(crate) fn open_sagas(world: &World<TwoPhaseCommit>) -> Vec<(Tx, &Changes)> {
    let slot = world.slot(COORDINATOR);
    let records = || {
        let lines = slot.node.wal().lines();
        let kept = lines.filter(|(.., is_durable)| *is_durable || slot.status != Status::Down);
        kept.map(|(_, line, _)| &line.record)
    };
    let begun = records().filter_map(|record| match record {
        Record::Begin { tx, changes, .. } => Some((*tx, changes)),
        _ => None,
    });
    begun.filter(|(tx, _)| !records().any(|record| *record == Record::End { tx: *tx })).collect()
}

fn saga_amounts_in_transit(world: &World<TwoPhaseCommit>, banks: &Banks<'_>) -> Vec<(Tx, i64)> {
    let mut all = Vec::new();
    for (tx, changes) in open_sagas(world) {
        let done = banks.iter().filter(|(_, bank)| bank.done.get(&tx) == Some(&Decision::Commit));
        let amount = -done.filter_map(|(id, _)| changes.get(id)).sum::<i64>();
        if amount != 0 {
            all.push((tx, amount));
        }
    }
    all
}

/// Returns the initial total of all accounts.
pub(crate) fn initial_total(lesson: &TwoPhaseCommit) -> i64 {
    lesson.balance * i64::from(lesson.participants)
}
