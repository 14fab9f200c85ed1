//! Tells that a run was cut off at a limit, and which faults of the reader it never reached.

use crate::edits::Edits;
use lesson::kit::words::listed;
use lesson::live::duration;
use lesson::run::Trace;
use sim::simulation::End;
use sim::time::Span;

/// Returns the notice, unless the run is complete.
pub fn notice(trace: &Trace, edits: &Edits) -> Option<String> {
    let limit = match trace.end {
        End::Quiet | End::Settled | End::Waiting => return None,
        End::Events => "events",
        End::Messages => "messages",
        End::Time => "time",
    };
    let age = duration(Span(trace.record(trace.last()).time.0));
    let mut text = format!(
        "The simulation stops after {age}, at its limit on {limit}, so the final state is unknown."
    );
    let planned = edits.idle.iter().chain(&edits.requests).filter_map(|it| it.planned(trace));
    let mut unreached = Vec::new();
    for intervention in planned.filter(|intervention| intervention.event.is_none()) {
        let time = duration(Span(intervention.time.unwrap_or_default().0));
        unreached.push(format!("“{}” at {time}", intervention.text));
    }
    if !unreached.is_empty() {
        text += &format!(" It never reaches {}.", listed(&unreached));
    }
    Some(text)
}
