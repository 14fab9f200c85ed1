//! The requests that a script or a link orders, whether or not a clinic takes them.

use super::Request;
use crate::Quorum;
use crate::engine::message::{Command, OpKind};
use crate::story::Run;
use lesson::telling;
use sim::{NodeId, Time};

pub(crate) struct Order<'r> {
    /// Its description and its number among equal ones, which no fault or later addition changes.
    pub(crate) key: String,
    pub(crate) kind: OpKind,
    pub(crate) clinic: NodeId,
    /// The time at which it is due, unless it waits for a condition that never holds.
    pub(crate) time: Option<Time>,
    /// The event at which it reaches its clinic, unless that stays paused.
    pub(crate) event: Option<u32>,
    /// Its own event if that is on time, or else the last event by that time.
    pub(crate) due: u32,
    pub(crate) taken: Option<&'r Request>,
}

impl<'r> Order<'r> {
    /// Returns the orders of the script, and then those of the link.
    pub(crate) fn all(run: &Run, requests: &'r [Request]) -> Vec<Order<'r>> {
        let mut all = Vec::new();
        for telling::PlannedCommand { key, node, command, time, event, due_event: due, .. } in
            telling::PlannedCommand::<Quorum>::all_as_listed(run.trace)
        {
            let is_read = matches!(command, Command::Read);
            let kind = if is_read { OpKind::Read } else { OpKind::Write };
            let taken = requests.iter().find(|request| Some(request.begin) == event);
            all.push(Order { key, kind, clinic: node, time, event, due, taken });
        }
        all
    }
}

/// Whether a write is due before `event`.
pub(crate) fn follows_write(run: &Run, event: u32) -> bool {
    let now = run.trace.record(event).time;
    let is_due = |order: &Order| order.time.is_some_and(|time| time <= now);
    Order::all(run, &[]).iter().any(|order| order.kind == OpKind::Write && is_due(order))
}
