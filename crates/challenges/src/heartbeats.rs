//! Separates the events that a replay shows from the heartbeats between them.
//!
//! A heartbeat is a server's timer, or a punctual message between servers that goes back to one. It
//! leaves the disk as it is, and changes at most numbers in the memory, such as a time or a round.

use crate::protocol::{ChallengeProtocol, HandlerCall, MESSAGE_DELAY, Note};
use lesson::run::Trace;
use lesson::run::trace::RecordKind;

/// Returns the events of `trace` that are not heartbeats, in order.
pub fn notable_events(trace: &Trace) -> Vec<u32> {
    let mut is_heartbeat = timer_driven(trace);
    trace.with_shot::<ChallengeProtocol, _>(trace.last(), |_, shot| {
        let mut memories = vec![None; trace.cast.len()];
        for (event, node, note) in shot.notes() {
            let Note::Handled(call) = note else { continue };
            let memory = call.result.as_ref().ok().map(|step| &*step.memory);
            let before = std::mem::replace(&mut memories[node.index()], memory);
            is_heartbeat[*event as usize] &= changes_only_numbers(call, before);
        }
    });
    (0..=trace.last()).filter(|event| !is_heartbeat[*event as usize]).collect()
}

/// Returns for each event whether it is a server's timer, or a punctual message that follows from
/// one without leaving the servers.
fn timer_driven(trace: &Trace) -> Vec<bool> {
    let challenge = trace.with_shot::<ChallengeProtocol, _>(0, |protocol, _| protocol.challenge);
    let mut all: Vec<bool> = Vec::new();
    for record in (0..=trace.last()).map(|event| trace.record(event)) {
        let is_at_server = challenge.zip(record.node).is_some_and(|(it, node)| it.is_server(node));
        let is_punctual = |cause: u32| record.time.since(trace.record(cause).time) <= MESSAGE_DELAY;
        let is_driven = match record.kind {
            RecordKind::Timer => true,
            RecordKind::Deliver | RecordKind::Lost => record
                .cause
                .is_some_and(|cause| all.get(cause as usize) == Some(&true) && is_punctual(cause)),
            _ => false,
        };
        all.push(is_at_server && is_driven);
    }
    all
}

/// Whether `call` succeeded, and changed at most numbers in a memory that was `before`.
fn changes_only_numbers(call: &HandlerCall, before: Option<&str>) -> bool {
    let Ok(step) = &call.result else { return false };
    let is_alike = |before| without_digits(before).eq(without_digits(&step.memory));
    !call.changes_disk && (!call.changes_memory || before.is_some_and(is_alike))
}

fn without_digits(text: &str) -> impl Iterator<Item = u8> {
    text.bytes().filter(|byte| !byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::notable_events;
    use crate::{Challenge, handler_report_at, lesson, new_run_link};
    use lesson::link::Link;

    #[test]
    #[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
    fn of_a_detectors_run_only_the_faults_and_the_suspicions_are_notable_in_quickjs() {
        script::native::install_from_checkout().unwrap();
        let source = include_str!("../tests/solutions/failure-detector/reference.js");
        let link = new_run_link(Challenge::FailureDetector, source);
        let interventions = ["250ms.delay.A-B.1.90ms", "610ms.crash.C"].map(String::from).into();
        let trace =
            lesson().run(&Link { interventions, cursor_event: Some("2s".to_string()), ..link });
        let ms = |event: u32| trace.record(event).time.0 / 1_000;
        let notable = notable_events(&trace).into_iter().filter(|event| ms(*event) > 1);
        let notable: Vec<_> =
            notable.map(|it| (ms(it), handler_report_at(&trace, it).is_some())).collect();
        let suspicion = (1_650, true);
        assert_eq!(notable, [(250, false), (340, true), (610, false), suspicion, suspicion]);
    }
}
