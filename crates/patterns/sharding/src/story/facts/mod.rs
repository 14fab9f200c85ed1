//! Finds what happened in a run. The words for it are in the chapters and in `outcomes/`.

pub(super) mod join;
pub(super) mod order;
pub(super) mod traffic;
pub(super) mod visits;

use super::Run;
use crate::engine::message::Message;
use crate::engine::protocol::Node;
use crate::engine::shard::Shard;
use lesson::run::trace::{self, FaultIntervalKind};
use sim::NodeId;

/// Returns the first message that is wanted.
pub(super) fn first_message<'r>(
    run: &Run<'r>,
    is_wanted: &dyn Fn(&trace::Message, &Message) -> bool,
) -> Option<&'r trace::Message> {
    let mut messages = run.trace.messages.iter().zip(run.end.payloads);
    messages.find(|(message, payload)| is_wanted(message, payload)).map(|(message, _)| message)
}

/// Returns the first crash of `node` from the event `from` on.
pub(super) fn first_crash(run: &Run, node: NodeId, from: u32) -> Option<u32> {
    let outages =
        run.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(node));
    outages.map(|outage| outage.start_event).find(|crash| *crash >= from)
}

/// Returns the state of a storage node after `event`.
pub(super) fn shard_at(run: &Run, node: NodeId, event: u32) -> Option<Shard> {
    run.at(event, |shot| match shot.world.node(node) {
        Node::Shard(shard) => Some(shard.clone()),
        _ => None,
    })
}
