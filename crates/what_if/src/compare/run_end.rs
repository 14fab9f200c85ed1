//! Relates outcomes to the end of their run: when its last request is over, when its final state
//! may be told, and which outcomes a run that was cut off leaves open.

use super::is_about_final_state;
use lesson::run::Trace;
use lesson::run::trace::{MessageOutcome, RecordKind};
use lesson::telling::Outcome;

/// Whether `outcome` depends on an end that `trace` has not reached.
pub(super) fn is_open(trace: &Trace, outcome: &Outcome) -> bool {
    !trace.end_reason.is_final() && (is_about_final_state(outcome) || outcome.event >= trace.last())
}

/// Moves the final state behind every request, which could still have changed it.
pub(super) fn postpone_final_state(trace: &Trace, outcomes: &mut [Outcome]) {
    let end = outcomes.iter().map(|it| it.event).chain(commands(trace)).max().unwrap_or(0);
    for outcome in outcomes.iter_mut().filter(|it| is_about_final_state(it)) {
        outcome.event = end;
    }
}

/// Returns the event by which every request has ended, or `None` if one never does. `decided` is
/// the event of the last request's outcome. A later command, such as a sync, has no outcome, and
/// lasts as long as the messages and writes that follow from it.
pub(super) fn end_of_requests(trace: &Trace, baseline: &Trace, decided: u32) -> Option<u32> {
    if commands(trace).count() < commands(baseline).count() {
        return None;
    }
    let mut steps = Vec::new();
    for event in decided + 1..=trace.last() {
        let record = trace.record(event);
        let follows = record.cause.is_some_and(|cause| steps.binary_search(&cause).is_ok());
        if record.kind == RecordKind::Command || (follows && record.kind != RecordKind::Timer) {
            let mut sent = record.sent.iter().map(|id| &trace.messages[*id as usize]);
            if sent.any(|message| matches!(message.outcome, MessageOutcome::InFlight(_))) {
                return None;
            }
            steps.push(event);
        }
    }
    steps.pop().or(Some(decided))
}

fn commands(trace: &Trace) -> impl Iterator<Item = u32> {
    (0..=trace.last()).filter(|event| trace.record(*event).kind == RecordKind::Command)
}
