//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Quorum;
use crate::engine::message::Message;
use crate::lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(settings: &Quorum, shot: &Shot<'_, Quorum>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let Some((node, message)) = record.node.zip(record.message) else { return false };
    let (old, new) = (&shot.before.node(node).copy, &shot.world.node(node).copy);
    match (name, &shot.payloads[message as usize]) {
        ("last-writer-wins", _) => !settings.keeps_siblings(),
        // The first chart has the clinic 0.
        ("other-write", _) => {
            new.items().len() == 1 && ![0, new.newest().clinic].contains(&old.newest().clinic)
        }
        ("same-chart", Message::Write { copy, .. }) => copy == old,
        _ => false,
    }
}
