//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::FailureDetector;
use crate::engine::message::{LinkQuality, Note, Site};
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::NodeId;
use crate::story::adaptive::{Now, is_sending_heartbeats, service_history, stopped, watch};

pub(crate) fn with_predictions(beats: Vec<Beat<FailureDetector>>) -> Vec<Beat<FailureDetector>> {
    add_predictions(beats, |beat| match beat.title {
        "slows" => beat.asking(FIRST_EVENT_QUESTION, next_will_be_late, first_event_answer),
        "crash" => beat.asking(DETECTION_TIME_QUESTION, was_heard, detection_time_answer),
        "suspected" => beat.asking(RECOVERY_QUESTION, are_clients_waiting, recovery_answer),
        _ => beat,
    })
}

const FIRST_EVENT_QUESTION: Question = (
    "Heartbeats are delayed now. What will happen first?",
    &["The heartbeat arrives", "The on-call team is alerted", "The monitor suspects a crash"],
);

fn next_will_be_late(now: &Now) -> bool {
    now.notes().any(|(service, note)| {
        let slow = matches!(note, Note::Link { weather: LinkQuality::Slow });
        slow && is_sending_heartbeats(now, service) && watch(now, service).is_some()
    })
}

fn first_event_answer(now: &Now) -> Option<usize> {
    const THE_HEARTBEAT: usize = 0;
    const AN_ALERT: usize = 1;
    const A_SUSPICION: usize = 2;
    let is_slow = |service: &NodeId| {
        let node = now.world.node(*service).service();
        node.is_some_and(|node| node.weather == LinkQuality::Slow)
    };
    now.notes().find_map(|(_, note)| match note {
        Note::Heard { service, .. } if is_slow(service) => Some(THE_HEARTBEAT),
        Note::Alerted { service, .. } if is_slow(service) => Some(AN_ALERT),
        Note::Suspected { service, .. } if is_slow(service) => Some(A_SUSPICION),
        _ => None,
    })
}

const DETECTION_TIME_QUESTION: Question = (
    "How long after the last heartbeat will the monitor suspect a crash?",
    &["Within one heartbeat period", "Within two periods", "Later"],
);

fn was_heard(now: &Now) -> bool {
    stopped(now).and_then(|service| watch(now, service)).is_some()
}

fn detection_time_answer(now: &Now) -> Option<usize> {
    let period = now.protocol.heartbeat;
    now.notes().find_map(|(_, note)| match note {
        Note::Suspected { service, silence, .. } if now.world.history().is_dead(*service) => {
            Some(match silence.0 {
                us if us <= period.0 => 0,
                us if us <= period.times(2).0 => 1,
                _ => 2,
            })
        }
        _ => None,
    })
}

const RECOVERY_QUESTION: Question = (
    "The clients of this service get no answers. What will help them first?",
    &["The standby takes over", "The service is restarted", "The service recovers by itself"],
);

fn are_clients_waiting(now: &Now) -> bool {
    let waits =
        |service| service_history(now, service).is_some_and(|history_of| history_of.down.is_some());
    now.notes().any(|(_, note)| match note {
        Note::Suspected { service, .. } => waits(*service),
        _ => false,
    })
}

fn recovery_answer(now: &Now) -> Option<usize> {
    const THE_STANDBY: usize = 0;
    const A_RESTART: usize = 1;
    const IT_RECOVERED: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        Note::Moved { to: Site::Standby, .. } => Some(THE_STANDBY),
        Note::Started { .. } => Some(A_RESTART),
        Note::Awake => Some(IT_RECOVERED),
        _ => None,
    })
}
