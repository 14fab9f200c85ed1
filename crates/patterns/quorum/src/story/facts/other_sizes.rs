//! Judges whether larger quorums would help under the faults of a run.

use super::{Clinics, Obstacles, Order, Request};
use crate::Handoff;
use crate::engine::message::OpKind;
use crate::story::Run;
use pieces::causes::connection_obstacle;

/// Whether every request would get its quorum with these sizes, and an overlap would protect it.
pub(crate) fn would_succeed(run: &Run, r: u16, w: u16) -> bool {
    let quorum = run.settings;
    let has_enough = |request: &Request| {
        let needed = match request.kind {
            _ if quorum.write_back => r.max(w),
            OpKind::Read => r,
            OpKind::Write => w,
        };
        reliable_clinics(run, request).len() >= needed
    };
    quorum.overlap_rules_enabled()
        && quorum.handoff != Handoff::Sloppy
        && Order::all(run, &Request::all(run)).iter().all(|it| it.taken.is_some_and(has_enough))
}

/// Returns the clinics that reply to `request` before its timeout. They must also stay in reach
/// from then on, because other sizes shift the requests in time.
fn reliable_clinics(run: &Run, request: &Request) -> Clinics {
    let own = request.op.node;
    let faults = run.trace.fault_intervals.iter().map(|it| it.start_event.max(request.begin));
    let stays = |id| faults.clone().all(|event| connection_obstacle(run, own, id, event).is_none());
    let deadline = run.trace.record(request.begin).time.after(run.settings.timeout);
    let deadline = run.trace.event_at(deadline);
    let steady = Clinics::matching(run, &stays);
    Obstacles::find(run, own, steady, deadline, &|it| request.owns(it)).unhindered
}
