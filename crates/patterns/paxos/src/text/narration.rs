//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Paxos;
use crate::engine::message::Message;
use crate::engine::protocol::Node;
use crate::lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(_: &Paxos, shot: &Shot<'_, Paxos>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    if name == "retry"
        && let Some(Node::Proposer(proposer)) = record.node.map(|node| shot.world.node(node))
    {
        return proposer.attempts.values().any(|attempt| attempt.tries > 1);
    }
    let id = match name {
        "color" => record.message,
        "color-to-report" => record.sent.first().copied(),
        _ => None,
    };
    id.is_some_and(|id| matches!(shot.payloads[id as usize], Message::Promise(_, Some(_))))
}
