//! The conditions of `narration.txt` that only the typed state can decide, and the names that its
//! subtitles give the nodes, whose roles change in a failover.

use super::captions::title;
use crate::LeaderFollower;
use crate::engine::cast;
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::{can_communicate, newest_leader};
use lesson::Shot;
use sim::NodeId;

/// Returns the name on a node's card, without its role if the event changes that.
pub(crate) fn name(shot: &Shot<'_, LeaderFollower>, id: NodeId) -> String {
    let changed = shot.find_current_note(|node, note| {
        matches!(note, Note::Promoted { .. } | Note::SteppedDown { .. }).then_some(node)
    });
    if changed == Some(id) { cast::name(id) } else { title(shot.world, id) }
}

/// Decides the condition `has=NAME`.
pub(crate) fn has(config: &LeaderFollower, shot: &Shot<'_, LeaderFollower>, name: &str) -> bool {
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
