//! Decides whether a coordinator or a backup can still reach a majority of all coordinators.

use crate::TwoPhaseCommit;
use crate::engine::coordinator::Phase;
use crate::engine::nodes::COORDINATOR;
use sim::{NodeId, World};

/// Whether too few coordinators can answer `proposer` to form a majority. It counts itself, and any
/// that has accepted its proposal already.
pub(crate) fn lacks_majority(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    proposer: NodeId,
) -> bool {
    let has_accepted = |id: NodeId| {
        let mut open =
            world.node(proposer).coordinator().into_iter().flat_map(|it| it.transactions.values());
        open.any(|it| it.phase == Phase::Proposing && it.answered.contains(&id))
    };
    let can_answer = |id: NodeId| {
        world.is_up(id) && world.is_link_intact(proposer, id) && world.is_link_intact(id, proposer)
    };
    let all = lesson.backups().chain([COORDINATOR]);
    let available = all.filter(|id| *id == proposer || can_answer(*id) || has_accepted(*id));
    available.count() < lesson.majority()
}
