//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::Paxos;
use crate::engine::message::Message;
use crate::engine::protocol::Node;
use lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(_: &Paxos, shot: &Shot<'_, Paxos>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let id = match name {
        "retry" => return is_retry(shot),
        "overtaken-accept" => return overtakes_accept(shot),
        "color" => record.message,
        "color-to-report" => record.sent.first().copied(),
        _ => None,
    };
    id.is_some_and(|id| matches!(shot.payloads[id as usize], Message::Promise(_, Some(_))))
}

/// Whether the robot that acts, or whose message arrives, is past its first try.
fn is_retry(shot: &Shot<'_, Paxos>) -> bool {
    let record = shot.trace.record(shot.event);
    let sender = record.message.map(|id| shot.trace.messages[id as usize].name.from);
    record.node.into_iter().chain(sender).any(|node| match shot.world.node(node) {
        Node::Proposer(proposer) => proposer.attempts.values().any(|attempt| attempt.tries > 1),
        _ => false,
    })
}

/// Whether a Prepare arrives while an Accept of a lower ballot is on its way to the same acceptor.
fn overtakes_accept(shot: &Shot<'_, Paxos>) -> bool {
    let record = shot.trace.record(shot.event);
    let Some(Message::Prepare(ballot)) = record.message.map(|id| shot.payloads[id as usize]) else {
        return false;
    };
    shot.visible_messages().iter().any(|(flight, sent)| {
        let Message::Accept(vote) = sent.message else { return false };
        let is_lower = vote.ballot.car == ballot.car && vote.ballot.number < ballot.number;
        is_lower && flight.is_in_transit() && Some(sent.to) == record.node
    })
}
