//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Quorum;
use crate::engine::message::Message;
use lesson::Shot;
use lesson::run::trace::RecordKind;
use sim::OpId;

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
        ("conflict", Message::Has { op, .. }) => replies_disagree(shot, *op),
        _ => false,
    }
}

/// Whether the replies to `op` disagree by the next event. That event is included, so that the last
/// reply before a conflict can share a subtitle with the one that causes it.
fn replies_disagree(shot: &Shot<'_, Quorum>, op: OpId) -> bool {
    let mut copies = Vec::new();
    for record in shot.trace.records.iter().take(shot.event as usize + 2) {
        if let Some(message) = record.message.filter(|_| record.kind == RecordKind::Deliver)
            && let Message::Has { op: own, copy, .. } = &shot.payloads[message as usize]
            && *own == op
        {
            copies.push(copy);
        }
    }
    copies.iter().any(|copy| *copy != copies[0])
}
