//! The questions in the monitor's story. Each is about one service, and only that service's events
//! answer it. The wording is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, is_sending_heartbeats, service_history, watch};
use crate::FailureDetector;
use crate::checks::history::ServiceHistory;
use crate::engine::message::{Level, LinkQuality, MONITOR, Note, SilenceStart};
use crate::story::adaptive;
use lesson::AlternateAnswer;
use lesson::kit::faults::{crashed_node, fault_in_step};
use lesson::kit::story::find_note;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Question;
use sim::{Fault, NodeId};
use std::ops::RangeInclusive;

/// Alternative runs in which a question has a different answer than in the default story. Each
/// entry gives the story part that asks the question, the index of the correct answer, and a link
/// that opens the run at the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("slows", 0, "slow=100ms&at=33"),
    alternate_answer("slows", 2, "model=timeout&timeout=1.5s&at=33"),
    alternate_answer("slows", 3, "phi=3&at=33"),
    alternate_answer("crash", 2, "pause=1s&at=73"),
    alternate_answer("suspected", 1, "action=restart&at=86"),
    alternate_answer("suspected", 2, "action=alert&skip=3&do=8700ms.gc.S3.3000&at=86"),
];

/// Returns the level of `service` at a monitor that has heard from it and has not crashed.
fn level(now: &Now, service: NodeId) -> Option<Level> {
    watch(now, service).filter(|_| now.world.is_up(MONITOR)).map(|it| it.level)
}

/// Returns whether the monitor corrects for its own pause or a jump of its clock. After that, the
/// silence that it reports is not the real one.
pub(crate) fn corrects_silence(now: &Now) -> bool {
    now.notes().any(|(_, note)| {
        matches!(note, Note::Slept { .. } | Note::SetBack { .. } | Note::SetForward { .. })
    })
}

/// Asks what follows first when the connection of a trusted service slows down.
pub(crate) fn first_event(now: &Now) -> Option<Question<FailureDetector>> {
    let service = find_note(now, |node, note| {
        matches!(note, Note::Link { weather: LinkQuality::Slow }).then_some(node)
    })?;
    if !is_sending_heartbeats(now, service) || level(now, service)? != Level::Trusted {
        return None;
    }
    let has_one_threshold = now.protocol.alert_threshold() >= Some(now.protocol.threshold());
    let arrives = move |now: &Now| {
        find_note(now, |_, note| match note {
            Note::Heard { service: from, was: Level::Trusted, .. } if *from == service => {
                Some(text::arrives_first(service))
            }
            _ => None,
        })
    };
    let is_alerted = move |now: &Now| {
        now.notes().any(|(_, it)| matches!(it, Note::Alerted { service: of, .. } if *of == service))
    };
    let is_suspected = move |now: &Now| adaptive::suspect(now) == Some(service);
    let [heartbeat, alert, suspicion, both] = text::FIRST_EVENTS;
    let question = Question::new(text::first_event_question(service))
        .answer(heartbeat, arrives)
        .answer(alert, move |now| {
            (is_alerted(now) && !has_one_threshold).then(|| text::ALERT_FIRST.to_string())
        })
        .answer(suspicion, move |now| {
            (is_suspected(now) && !has_one_threshold).then(|| text::SUSPICION_FIRST.to_string())
        })
        .answer(both, move |now| {
            (is_suspected(now) && has_one_threshold).then(|| text::both_at_once(now.protocol))
        });
    Some(question.asks_what_is_first().closing_when(|now| crashed_node(now) == Some(MONITOR)))
}

/// Asks how long the silence of a crashed service will last before the monitor suspects it.
pub(crate) fn detection_time(now: &Now) -> Option<Question<FailureDetector>> {
    let service = adaptive::stopped(now)?;
    if level(now, service)? == Level::Suspected {
        return None;
    }
    let period = now.protocol.heartbeat.0;
    let during = |periods: RangeInclusive<u64>| {
        move |now: &Now| {
            find_note(now, |_, note| match note {
                Note::Suspected { service: of, silence, since: SilenceStart::Heard, .. }
                    if *of == service && periods.contains(&silence.0.div_ceil(period)) =>
                {
                    Some(text::detected_after(now.protocol, service, *silence))
                }
                _ => None,
            })
        }
    };
    let is_over = move |now: &Now| {
        let is_down = |it: &ServiceHistory| it.failures.last().is_some_and(|it| it.ended.is_none());
        level(now, service).is_none_or(|level| level == Level::Suspected)
            || !service_history(now, service).is_some_and(is_down)
            || corrects_silence(now)
    };
    let [first, second, later] = text::DETECTION_TIMES;
    let question = Question::new(text::detection_time_question(service))
        .answer(first, during(0..=1))
        .answer(second, during(2..=2))
        .answer(later, during(3..=u64::MAX));
    Some(question.closing_when(is_over))
}

/// Asks what will end the downtime of a suspected service.
pub(crate) fn recovery(now: &Now) -> Option<Question<FailureDetector>> {
    let service = adaptive::suspect(now)?;
    service_history(now, service)?.down?;
    let is_served =
        move |now: &Now| service_history(now, service).is_some_and(|it| it.down.is_none());
    let reports = move |now: &Now, is_it: fn(&Note) -> bool| {
        now.notes().any(|(node, note)| node == service && is_it(note))
    };
    let [standby, restart, by_itself] = text::RECOVERIES;
    let question = Question::new(text::recovery_question(service))
        .answer(standby, move |now| {
            let has_moved = adaptive::moved_to_standby(now) == Some(service);
            (has_moved && is_served(now)).then(|| text::STANDBY_FIRST.to_string())
        })
        .answer(restart, move |now| {
            let has_started = reports(now, |note| matches!(note, Note::Started { .. }));
            (has_started && is_served(now)).then(|| text::served_by_new_instance(service))
        })
        .answer(by_itself, move |now| {
            let has_resumed = reports(now, |note| matches!(note, Note::Awake))
                || fault_in_step(now) == Some(&Fault::Resume(service));
            (has_resumed && is_served(now)).then(|| text::served_after_pause(service))
        });
    Some(question.closing_when(is_served))
}
