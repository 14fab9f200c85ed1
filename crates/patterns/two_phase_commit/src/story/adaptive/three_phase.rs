//! Works out which participants have PRECOMMIT. Every reason that the story gives under three-phase
//! commit rests on that. The wording is in `wording/three_phase.rs`.

use super::wording::Finality;
use super::{Now, is_decision_final, tx_history};
use crate::checks::balances::bank_state;
use crate::engine::algorithm::Line;
use crate::engine::participant::{Since, Stage};
use crate::engine::record::{Decision, Tx};
use sim::NodeId;

/// Returns the participants that have PRECOMMIT for `tx` and no decision. A node that is down
/// counts only if the record is on its disk.
pub(super) fn precommitted(now: &Now, tx: Tx) -> Vec<NodeId> {
    let has_precommit = |id: &NodeId| {
        let bank = bank_state(now.protocol, now.world, *id);
        bank.held.get(&tx).is_some_and(|it| it.stage == Stage::Precommitted)
    };
    now.protocol.banks().filter(has_precommit).collect()
}

/// Whether `who` is undecided about `tx` and has not crashed since it prepared.
fn may_take_over(now: &Now, who: NodeId, tx: Tx) -> bool {
    let bank = bank_state(now.protocol, now.world, who);
    bank.held.get(&tx).is_some_and(|it| it.since == Since::Vote)
}

/// Returns the participants that can commit `tx` without the coordinator.
pub(super) fn can_commit_alone(now: &Now, tx: Tx) -> Vec<NodeId> {
    let mut all = precommitted(now, tx);
    all.retain(|id| may_take_over(now, *id, tx) && now.protocol.is_enabled(Line::OnePrecommitted));
    all
}

/// Returns the node whose PRECOMMIT let `who` commit `tx` after it took over.
pub(super) fn witness(now: &Now, who: NodeId, tx: Tx) -> Option<NodeId> {
    let all = &tx_history(now, tx)?.precommitted;
    if all.contains(&who) { Some(who) } else { all.first().copied() }
}

/// Returns how final the coordinator's commit of `tx` is, once it is on disk.
pub(super) fn finality(now: &Now, tx: Tx) -> Option<Finality> {
    let history = tx_history(now, tx)?;
    if let Some(who) = history.decided_by(Decision::Abort) {
        return Some(Finality::Contradicted(who));
    }
    if !is_decision_final(now.protocol) || !now.protocol.is_enabled(Line::OnePrecommitted) {
        return Some(Finality::RuleOff);
    }
    let ready = precommitted(now, tx);
    let is_behind = |id: &NodeId| !ready.contains(id) && !history.decisions.contains_key(id);
    let behind: Vec<NodeId> = history.changes.keys().copied().filter(is_behind).collect();
    let may_abort = |id: &&NodeId| {
        may_take_over(now, **id, tx) && now.protocol.is_enabled(Line::NonePrecommitted)
    };
    Some(match (behind.iter().find(may_abort), behind.first()) {
        (Some(who), _) => Finality::MayAbort(*who),
        (None, Some(who)) => Finality::MustLearn(*who),
        (None, None) => Finality::AllReady,
    })
}
