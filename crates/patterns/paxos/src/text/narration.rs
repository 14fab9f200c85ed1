//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Paxos;
use crate::engine::message::Message;
use crate::lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(_: &Paxos, shot: &Shot<'_, Paxos>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let id = match name {
        "color" => record.message,
        "color-to-report" => record.sent.first().copied(),
        _ => None,
    };
    id.is_some_and(|id| matches!(shot.payloads[id as usize], Message::Promise(_, Some(_))))
}
