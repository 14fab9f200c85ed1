//! Finds the start of a found run that has no part in its failure, which playback fast-forwards.

use lesson::run::Trace;
use lesson::telling::RepeatedEvents;
use view::narration::is_intervention;

/// A shorter start plays as quickly as a fast-forward.
const EVENTS_MIN: usize = 8;

/// Returns the events before the first request, fault or part of `trace`, if playback to `event`
/// passes them.
pub(crate) fn preamble(trace: &Trace, event: u32) -> Option<RepeatedEvents> {
    let first = trace.parts.first().filter(|part| part.trigger_event == Some(event))?;
    let start = (1..event).find(|at| is_intervention(trace.record(*at))).unwrap_or(event);
    let events = trace.opening_event..start.saturating_sub(1);
    (events.len() >= EVENTS_MIN).then_some((first.name, events, "no request or fault yet"))
}
