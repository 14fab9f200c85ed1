//! Tells that a run was cut off at a limit, and which faults of the reader it never reached.

use crate::edits::Edits;
use lesson::kit::words::english_list;
use lesson::live::duration;
use lesson::run::Trace;
use sim::simulation::RunEndReason;
use sim::time::Span;

/// Returns the notice, unless the run is complete.
pub fn cutoff_notice(trace: &Trace, edits: &Edits) -> Option<String> {
    let limit = match trace.end_reason {
        RunEndReason::NothingPending | RunEndReason::Settled | RunEndReason::MessagesHeld => {
            return None;
        }
        RunEndReason::EventLimit => "events",
        RunEndReason::MessageLimit => "messages",
        RunEndReason::TimeLimit => "time",
    };
    let age = duration(Span(trace.record(trace.last()).time.0));
    let mut text = format!(
        "The simulation stops after {age}, at its limit on {limit}, so the final state is unknown."
    );
    let planned =
        edits.ineffective_faults.iter().chain(&edits.requests).filter_map(|it| it.planned(trace));
    let mut unreached = Vec::new();
    for intervention in planned.filter(|intervention| intervention.event.is_none()) {
        let time = duration(Span(intervention.time.unwrap_or_default().0));
        unreached.push(format!("“{}” at {time}", intervention.text));
    }
    if !unreached.is_empty() {
        text += &format!(" It never reaches {}.", english_list(&unreached));
    }
    Some(text)
}
