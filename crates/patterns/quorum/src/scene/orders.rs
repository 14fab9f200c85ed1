//! Finds the requests that a doctor is still to make, or that a stopped clinic has not taken.
//! No node reports those, so they come from the script and the link.

use super::requests::Request;
use crate::Quorum;
use crate::engine::message::{Command, OpKind};
use lesson::{Shot, live};
use pieces::causes::outage;
use sim::NodeId;

type Order<'t> = lesson::telling::PlannedCommand<'t, Quorum>;

/// A request that has found its clinic down or paused.
#[derive(Copy, Clone)]
pub(super) struct Untaken {
    pub(super) clinic: NodeId,
    pub(super) event: u32,
}

/// Returns a doctor's orders by time. In free play, the feed tells what becomes of them.
fn orders<'s>(shot: &Shot<'s, Quorum>, side: OpKind) -> Vec<Order<'s>> {
    if shot.has_cue(live::LIVE_SCENE_CUE) || shot.trace.fault_intervals.is_empty() {
        return Vec::new();
    }
    let mut all = Order::all_by_time(shot.trace);
    all.retain(|order| matches!(order.command, Command::Read) == (side == OpKind::Read));
    all
}

/// Returns the clinic of a doctor's first request, if it is down or paused now.
pub(super) fn stopped_clinic(shot: &Shot<'_, Quorum>, side: OpKind) -> Option<NodeId> {
    let clinic = orders(shot, side).first()?.node;
    outage(shot.trace, clinic, shot.event, shot.event).map(|_| clinic)
}

/// Returns a doctor's latest order, if it follows the request `latest` and has not been taken.
pub(super) fn untaken(
    shot: &Shot<'_, Quorum>,
    side: OpKind,
    latest: Option<&Request>,
) -> Option<Untaken> {
    let is_due = |order: &Order| order.time.is_some() && order.due_event <= shot.event;
    let order = orders(shot, side).into_iter().rfind(is_due)?;
    outage(shot.trace, order.node, order.due_event, order.due_event)?;
    // A clinic that has just resumed is about to take the request.
    let is_taken = order.event.is_some_and(|event| {
        let is_running = |at| outage(shot.trace, order.node, at, at).is_none();
        is_running(event) && (event <= shot.event || is_running(shot.event))
    });
    let is_latest = latest.is_none_or(|request| request.began < order.due_event);
    (is_latest && !is_taken).then_some(Untaken { clinic: order.node, event: order.due_event })
}
