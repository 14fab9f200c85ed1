//! The story parts about partitions, and about a leader that takes a request without reaching a
//! majority. The wording is in `wording/network.rs`.

use super::elections::voters_of;
use super::wording::{self as text, Partition};
use super::{Now, cluster, name};
use crate::Replication;
use crate::engine::message::Note;
use crate::engine::run_end::{connected, working_server};
use lesson::kit::faults::fault_in_step;
use lesson::kit::story::find_note;
use sim::{Fault, NodeId};

/// Returns the working voters with which `who` can exchange messages, including itself.
pub(super) fn reached(now: &Now<'_>, who: NodeId) -> Vec<NodeId> {
    let answers = |id: &NodeId| {
        working_server(now.world, *id).is_some() && (*id == who || connected(now.world, who, *id))
    };
    voters_of(now, who).unwrap_or_default().iter().filter(answers).collect()
}

/// Returns the running leader with the highest term.
pub(super) fn latest_leader(now: &Now<'_>) -> Option<NodeId> {
    let (leader, _) = now.world.history().leading.iter().max_by_key(|(_, term)| **term)?;
    Some(*leader).filter(|id| now.world.is_up(*id))
}

pub(super) fn partition(now: &Now<'_>) -> Option<String> {
    let Fault::Cut(_) = fault_in_step(now)? else { return None };
    let raft = now.protocol;
    let effect = match (raft.replication, latest_leader(now)) {
        (Replication::None, _) => {
            let sensor = raft.sensor(1);
            let reached = raft.listeners(sensor).filter(|id| now.world.is_link_intact(sensor, *id));
            let listeners = raft.listeners(sensor).count();
            Partition::Unreplicated(name(now, sensor), reached.count(), listeners)
        }
        (Replication::Raft, Some(leader)) => {
            let cluster = cluster(now, voters_of(now, leader)?);
            Partition::Led(leader, reached(now, leader).len(), cluster)
        }
        (Replication::Raft, None) => {
            cut_off_sensor(now).map_or(Partition::Leaderless, |id| Partition::Sensor(name(now, id)))
        }
    };
    Some(text::partition(&effect))
}

/// Returns a sensor that reaches no node, if the nodes all reach each other.
fn cut_off_sensor(now: &Now<'_>) -> Option<NodeId> {
    let (raft, world) = (now.protocol, now.world);
    let is_whole = raft.servers().all(|a| raft.others(a).all(|b| world.is_link_intact(a, b)));
    let mut sensors = (1..=raft.sensors).map(|number| raft.sensor(number));
    sensors.find(|sensor| is_whole && raft.servers().all(|id| !world.is_link_intact(*sensor, id)))
}

/// Whether the leader keeps its majority in this step's partition.
pub(super) fn partition_outcome(now: &Now<'_>) -> Option<&'static str> {
    fault_in_step(now)?;
    let leader = latest_leader(now)?;
    let has_majority = reached(now, leader).len() >= voters_of(now, leader)?.majority();
    Some(if has_majority { "majority" } else { "minority" })
}

pub(super) fn heals(now: &Now<'_>) -> Option<String> {
    (*fault_in_step(now)? == Fault::Heal).then(|| text::heals(now.protocol.replication))
}

/// Matches when a leader appends a request while it reaches too few voters to commit it.
pub(super) fn stuck(now: &Now<'_>) -> Option<String> {
    let (who, ask, index) = find_note(now, |who, note| match note {
        Note::TakesUp { request, index } => Some((who, request.ask, *index)),
        _ => None,
    })?;
    let (voters, reached) = (voters_of(now, who)?, reached(now, who).len());
    let is_stuck = now.world.is_up(who) && now.world.node(who).server()?.lead().is_some();
    (is_stuck && reached < voters.majority())
        .then(|| text::stuck(who, (ask, index), reached, cluster(now, voters)))
}
