//! Finds what happened in a run, from its typed notes and states. No wording is decided here.

pub(super) mod feed;
pub(super) mod query;

use super::Run;
use crate::engine::message::Note;
use lesson::Switch;
use lesson::telling::DeliveryObstacle;
use sim::NodeId;

pub(super) fn is_central(run: &Run) -> bool {
    run.settings.centralised == Switch::On
}

/// Returns the first crash or pause of `node` that begins between two events, with its event.
pub(super) fn interruption(
    run: &Run,
    node: NodeId,
    from: u32,
    to: u32,
) -> Option<(u32, DeliveryObstacle)> {
    let starts = run.trace.fault_intervals.iter().map(|interval| interval.start_event);
    let mut between = starts.filter(|event| (from..=to).contains(event));
    between.find_map(|event| Some((event, run.crash_or_pause(node, event)?)))
}

/// Returns the first wanted note from event `from` on. Unlike `Run::find_note_from`, it is compiled
/// once.
#[inline(never)]
pub(super) fn first_note<'r>(
    run: &Run<'r>,
    from: u32,
    is_wanted: &dyn Fn(&Note) -> bool,
) -> Option<(u32, &'r Note)> {
    run.find_note_from(from, |note| is_wanted(note).then_some(note))
}
