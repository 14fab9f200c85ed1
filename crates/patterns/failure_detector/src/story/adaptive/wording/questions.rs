//! The questions in the monitor's story, with their options and the reasons for their answers.

use crate::FailureDetector;
use crate::engine::message::name;
use crate::text::format_level;
use sim::{NodeId, Span};

pub(crate) fn first_event_question(service: NodeId) -> String {
    format!("The heartbeats of {} are delayed now. What will happen first?", name(service))
}

pub(crate) const FIRST_EVENTS: [&str; 4] = [
    "The heartbeat arrives",
    "The on-call team is alerted",
    "The monitor suspects a crash",
    "The alert and the suspicion come at once",
];

pub(crate) fn arrives_first(service: NodeId) -> String {
    format!(
        "The heartbeat of {} arrives before its silence has grown long enough for the monitor to \
         react.",
        name(service)
    )
}

pub(crate) const ALERT_FIRST: &str =
    "φ grows with the silence, so it reaches the lower of its two thresholds first.";

pub(crate) const SUSPICION_FIRST: &str =
    "The monitor sees only silence, so a heartbeat that is late enough looks like a crash.";

pub(crate) fn both_at_once(detector: &FailureDetector) -> String {
    format!(
        "Both thresholds are at φ = {}, so the monitor alerts the on-call team and suspects a \
         crash in the same moment.",
        format_level(detector.threshold())
    )
}

pub(crate) fn detection_time_question(service: NodeId) -> String {
    format!("How long after the last heartbeat of {} will the monitor suspect it?", name(service))
}

pub(crate) const DETECTION_TIMES: [&str; 3] =
    ["Within one heartbeat period", "In the second period", "After more than two periods"];

pub(crate) fn detected_after(detector: &FailureDetector, service: NodeId, silence: Span) -> String {
    let limit = if detector.model.is_graded() {
        format!("φ has reached {}", format_level(detector.threshold()))
    } else {
        "the timeout has expired".to_string()
    };
    format!(
        "A heartbeat period is {}, and {limit} after {silence} without a heartbeat of {}.",
        detector.heartbeat,
        name(service)
    )
}

pub(crate) fn recovery_question(service: NodeId) -> String {
    format!("The clients of {} get no answers. What will help them first?", name(service))
}

pub(crate) const RECOVERIES: [&str; 3] =
    ["The standby takes over", "The service is restarted", "The service recovers by itself"];

pub(crate) const STANDBY_FIRST: &str =
    "The standby is running already, so the clients only have to be sent there.";

pub(crate) fn served_by_new_instance(service: NodeId) -> String {
    format!(
        "The standby has not taken over for {}, so its clients had to wait until a new instance \
         was running.",
        name(service)
    )
}

pub(crate) fn served_after_pause(service: NodeId) -> String {
    format!("{} was only paused, and it serves its clients again when it resumes.", name(service))
}
