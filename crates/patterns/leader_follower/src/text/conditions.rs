//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::LeaderFollower;
use crate::engine::message::Message;
use crate::engine::protocol::{can_communicate, newest_leader};
use lesson::{Conditions, Shot};
use sim::NodeId;

pub(crate) const CONDITIONS: Conditions<LeaderFollower> = Conditions {
    names: &["too-few-acks", "too-few-reports", "current-log"],
    holds,
    ..Conditions::DEFAULT
};

fn holds(config: &LeaderFollower, shot: &Shot<'_, LeaderFollower>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let Some(node) = record.node else { return false };
    let can_answer = |id: &NodeId| *id != node && can_communicate(shot.world, node, *id);
    let answering = || config.replicas().filter(can_answer).count();
    match (name, record.message.map(|id| &shot.payloads[id as usize])) {
        ("too-few-acks", _) => answering() < config.acks_needed().into(),
        ("too-few-reports", _) => answering() < config.followers().into(),
        ("current-log", Some(Message::Replicate { end, .. })) => {
            *end == newest_leader(shot.world).1.end
        }
        _ => false,
    }
}
