//! Finds what the nodes have decided, and defines when a transfer counts as committed or aborted. A
//! decision on disk counts even if a crash kept its node from announcing it.

use super::history::{Reversal, TxHistory};
use crate::engine::algorithm::Line;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, Tx};
use crate::engine::replicas::is_chosen;
use crate::{TwoPhaseCommit, Variant};
use sim::{NodeId, Status, World};

type Cluster = World<TwoPhaseCommit>;

/// Returns the transactions whose votes and decisions may conflict, some of them more than once.
pub(super) fn contestable(world: &Cluster) -> impl Iterator<Item = (Tx, &TxHistory)> {
    let history = world.history();
    let slot = world.slot(COORDINATOR);
    let log = slot.node.wal();
    // A running coordinator has announced every decision that it has read.
    let unannounced = log.durable().take_while(|_| slot.status == Status::Down).map(Record::tx);
    let reversed = history.reversals().iter().map(|reversal| reversal.tx);
    let others = unannounced.chain(log.unread_commits.iter().copied()).chain(reversed);
    history.unsettled().chain(others.filter_map(|tx| Some((tx, history.transaction(tx)?))))
}

/// Whether `who` has `decision` on its disk.
fn has_stored(world: &Cluster, who: NodeId, tx: Tx, decision: Decision) -> bool {
    let node = world.node(who);
    if let Some(bank) = node.bank() {
        return bank.done.get(&tx) == Some(&decision) && bank.decided_durably(tx, decision);
    }
    let is_unread = decision == Decision::Commit && node.wal().unread_commits.contains(&tx);
    is_unread || node.coordinator().is_some_and(|it| it.decision(tx) == Some(decision))
}

/// Returns the nodes that have ever reached `decision`: as their first decision, as a later one, or
/// only on disk.
pub(super) fn deciders(
    world: &Cluster,
    tx: Tx,
    tx_history: &TxHistory,
    decision: Decision,
) -> impl Iterator<Item = NodeId> {
    let first = tx_history.decisions.iter().filter(move |(_, it)| **it == decision);
    let later = world.history().reversals().iter().filter(move |reversal| {
        reversal.tx == tx && reversal.decisions.is_some_and(|(_, then)| then == decision)
    });
    // Without votes, a participant's record is a step and not a decision.
    let voters = tx_history.changes.keys().copied().filter(|_| !tx_history.votes.is_empty());
    let nodes = std::iter::once(COORDINATOR).chain(voters);
    let silent = nodes.filter(move |who| {
        !tx_history.decisions.contains_key(who) && has_stored(world, *who, tx, decision)
    });
    first.map(|(who, _)| *who).chain(later.map(|reversal| reversal.who)).chain(silent)
}

/// Returns a transaction with a node that committed it and another node that aborted it.
pub(crate) fn disagreement(world: &Cluster) -> Option<(Tx, NodeId, NodeId)> {
    contestable(world).find_map(|(tx, tx_history)| {
        deciders(world, tx, tx_history, Decision::Abort).find_map(|aborter| {
            let mut committers = deciders(world, tx, tx_history, Decision::Commit);
            Some((tx, committers.find(|who| *who != aborter)?, aborter))
        })
    })
}

/// Returns a COMMIT record that the coordinator left unread, and then contradicted in an answer.
pub(super) fn unread_reversal(lesson: &TwoPhaseCommit, world: &Cluster) -> Option<Reversal> {
    let was_told_to_abort = |it: &TxHistory| {
        let has_other_source = it.missing_yes().is_some()
            || !it.took_over.is_empty()
            || !lesson.is_enabled(Line::NeverGuess);
        it.decided_by(Decision::Abort).is_some() && !has_other_source
    };
    let mut unread = world.node(COORDINATOR).wal().unread_commits.iter().copied();
    let tx = unread.find(|tx| world.history().transaction(*tx).is_some_and(was_told_to_abort))?;
    Some(Reversal { who: COORDINATOR, tx, decisions: Some((Decision::Commit, Decision::Abort)) })
}

/// Whether a node has announced COMMIT, or the logs of the coordinators have it.
pub(crate) fn is_committed(world: &Cluster, tx: Tx, tx_history: &TxHistory) -> bool {
    let logged = || world.node(COORDINATOR).coordinator().and_then(|it| it.decision(tx));
    tx_history.is_committed() || logged() == Some(Decision::Commit) || is_chosen(world, tx)
}

/// Returns the outcome of a transfer, for the goal and the metrics. The coordinator's announcement
/// of COMMIT is not enough, because with a rule off, a crash can still erase it.
pub(super) fn outcome(
    lesson: &TwoPhaseCommit,
    world: &Cluster,
    tx: Tx,
    tx_history: &TxHistory,
) -> Option<Decision> {
    let is_reversed = || world.history().reversals().iter().any(|reversal| reversal.tx == tx);
    let mut others = tx_history.decisions.iter().filter(|(who, _)| **who != COORDINATOR);
    let has_committed = others.any(|(_, decision)| *decision == Decision::Commit)
        || (tx_history.ended.is_some() && tx_history.is_committed() && !is_reversed())
        || has_stored(world, COORDINATOR, tx, Decision::Commit)
        || is_chosen(world, tx)
        || (lesson.variant == Variant::None && is_done_unconfirmed(world, tx, tx_history));
    if has_committed {
        return Some(Decision::Commit);
    }
    let has_aborted = tx_history.is_aborted()
        || deciders(world, tx, tx_history, Decision::Abort).next().is_some();
    has_aborted.then_some(Decision::Abort)
}

/// Without a protocol: whether every change is on disk, but a fault keeps the coordinator from
/// closing the transfer.
fn is_done_unconfirmed(world: &Cluster, tx: Tx, tx_history: &TxHistory) -> bool {
    let banks = || tx_history.changes.keys().copied();
    let is_in_contact = |id| {
        world.is_up(id)
            && world.is_link_intact(id, COORDINATOR)
            && world.is_link_intact(COORDINATOR, id)
    };
    let coordinator = world.node(COORDINATOR).coordinator().filter(|_| world.is_up(COORDINATOR));
    let will_close = coordinator.is_some_and(|it| it.transactions.contains_key(&tx))
        && banks().all(is_in_contact);
    !will_close && banks().all(|id| has_stored(world, id, tx, Decision::Commit))
}
