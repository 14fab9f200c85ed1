//! The facts that the chapters and the outcomes read from a run.

pub(super) mod leases;
pub(super) mod requests;

use super::Run;
use crate::engine::message::Note;
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use sim::NodeId;

/// Returns the first event from `from` on that has a wanted note.
pub(super) fn first_event(
    run: &Run,
    from: u32,
    is_wanted: &dyn Fn(NodeId, &Note) -> bool,
) -> Option<u32> {
    run.notes(from).iter().find(|(_, by, note)| is_wanted(*by, note)).map(|(event, ..)| *event)
}

/// Returns the first crash or pause of this kind that begins after `event`.
pub(super) fn next_fault_interval<'r>(
    run: &Run<'r>,
    event: u32,
    kind: &FaultIntervalKind,
) -> Option<&'r FaultInterval> {
    run.trace.fault_intervals.iter().find(|it| it.kind == *kind && it.start_event > event)
}
