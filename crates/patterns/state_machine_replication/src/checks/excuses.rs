//! Explains a violation by a fault that breaks one of Raft's assumptions:
//!
//! - A damaged disk has lost its contents.
//! - An isolated leader may not have had time to notice its isolation, because of a pause, a
//!   mid-step crash or a clock with the wrong rate.
//! - Clocks drifted more than the lease allows for.
//!
//! If a guarantee is broken, only a fault that explains this violation counts.

use super::guarantees::{
    alone, empty_voter, isolated_leaders, linearizable, reachable_voters, servers,
};
use super::logs::{UnderReplicated, has_entry, has_on_disk, under_replicated};
use super::violations::unless;
use crate::Raft;
use crate::engine::algorithm::Line;
use crate::engine::state::Server;
use sim::time::TRUE_RATE_PPM;
use sim::{NodeId, Status as NodeStatus, World};

/// Describes the clocks' drift, if it exceeded what the lease allows for.
pub(super) fn excess_drift(raft: &Raft, world: &World<Raft>) -> Option<String> {
    if !raft.uses_leases() {
        return None;
    }
    let (slowest, fastest) = world.history().rates(raft.servers());
    let allowed = u64::from(fastest) * u64::from(100 - raft.drift.min(100));
    let is_safe = u64::from(slowest) * 100 >= allowed;
    (!is_safe).then(|| unless::drift(slowest, fastest, raft.drift))
}

/// Excuses linearizability. Drift harms it only by letting a replaced leader answer a read.
pub(super) fn stale_read_from_drift(raft: &Raft, world: &World<Raft>) -> Option<String> {
    if linearizable(raft, world).is_err() && alone(raft, world).is_ok() {
        return None;
    }
    excess_drift(raft, world)
}

/// Names the damaged disk that excuses a committed entry with too few copies.
pub(super) fn damaged_copy(raft: &Raft, world: &World<Raft>) -> Option<String> {
    let who = match under_replicated(raft, world) {
        Some(entry) => lost_copy(raft, world, entry),
        None => world.history().damaged.first().copied(),
    };
    who.map(unless::broken_disk)
}

/// Names the damaged disk that excuses a new voter with an empty log.
pub(super) fn damaged_new_voter(raft: &Raft, world: &World<Raft>) -> Option<String> {
    let damaged = &world.history().damaged;
    let who = match empty_voter(raft, world) {
        Some((_, empty)) => damaged.contains(&empty).then_some(empty),
        None => damaged.first().copied(),
    };
    who.map(unless::broken_disk)
}

/// Returns a voter that lost the entry with its disk, if such losses explain all missing copies.
fn lost_copy(raft: &Raft, world: &World<Raft>, shortage: UnderReplicated) -> Option<NodeId> {
    let UnderReplicated { index, entry, voters, have, needed } = shortage;
    let has_lost = |(id, server, _): &(NodeId, &Server, NodeStatus)| {
        let was_written = has_entry(&server.disk.log, index, entry)
            || server.disk.lost.is_some_and(|lost| lost.index >= index);
        voters.has(*id) && was_written && !has_on_disk(server, index, entry)
    };
    let lost: Vec<NodeId> = servers(raft, world).filter(has_lost).map(|(id, ..)| id).collect();
    lost.first().copied().filter(|_| have + lost.len() >= needed)
}

/// Returns the reason why a leader may not have noticed yet that it has lost its majority.
pub(super) fn why_still_leading(raft: &Raft, world: &World<Raft>) -> Option<String> {
    if !raft.is_enabled(Line::QuorumCheck) {
        return None;
    }
    let Some((id, server)) = isolated_leaders(raft, world).find(|(id, _)| world.is_up(*id)) else {
        return isolated_leaders(raft, world).next().map(|(id, _)| unless::paused_leader(id));
    };
    let voters = raft.voters(server);
    let crashed_in_step = |other: &NodeId| {
        world.slot(*other).status == NodeStatus::Down
            && world.history().has_mid_step_crash(*other)
            && world.is_link_intact(id, *other)
            && world.is_link_intact(*other, id)
    };
    let crashed = voters.iter().filter(crashed_in_step).count();
    if reachable_voters(voters, world, id) + crashed >= voters.majority() {
        return Some(unless::MID_STEP_CRASH.to_string());
    }
    (world.slot(id).clock.rate_ppm() < TRUE_RATE_PPM).then(|| unless::wrong_clock(id))
}
