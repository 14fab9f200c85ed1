//! Tests the default story: its parts, its questions and the length of its text.

use super::{
    assert_holds, assert_no_violations, count, events, first_time_of, metric, run, run_experiment,
};
use crate::checks::guarantees::SERVED;
use crate::engine::message::FIRST;
use crate::story::adaptive::wording;
use crate::{FailureDetector, text};
use lesson::run::trace::Trace;
use lesson::{Lesson, Picture};
use sim::{NodeId, RunEndReason, Time};
use std::collections::BTreeSet;
use testing::support::{
    Rules, link, pick, random_link, seeded_rng, stories, violated_guarantee,
    with_random_interventions,
};

/// Settings in which Service 2 is suspected although it is only slow. Its late heartbeat arrives
/// before the instance that replaces it is running.
const STILL_ALIVE: &str = "slow=1500ms&skip=3";

/// Returns the text of the story part `id`, if it occurred.
fn part_text(trace: &Trace, id: &str) -> Option<String> {
    let part = trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
    part.map(|part| part.text.clone())
}

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "services",
            "first-heartbeat",
            "slows",
            "alert",
            "late",
            "crash",
            "suspected",
            "start",
            "failover",
            "instance",
            "restored",
            "ending",
        ]
    );
    let answers: Vec<Option<usize>> = trace
        .parts
        .iter()
        .filter_map(|told| told.question.as_ref())
        .map(|question| question.revealed_answer.map(|(option, _)| option))
        .collect();
    assert_eq!(answers, [Some(1), Some(1), Some(0)]);
    assert_eq!(trace.end_reason, RunEndReason::Settled);
    assert!(trace.records.len() <= 150, "{} events", trace.records.len());
    assert_no_violations(&trace);
    assert_holds(&trace, SERVED);
    assert_eq!(metric(&trace, "false_alarms"), Some(0.0));
    let (slow, died) = (first_time_of(&trace, "connection-slow"), first_time_of(&trace, "crashes"));
    let alert = first_time_of(&trace, "alerts");
    assert!(slow < alert && alert < died, "alerted while it is slow, and again after the crash");
    assert_eq!(count(&trace, "alerts"), 2);
}

#[test]
fn members_have_a_story_of_their_own() {
    let trace = run("detector=swim");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "group",
            "probe",
            "member-crash",
            "ask-others",
            "suspect",
            "second",
            "dead",
            "all-know",
            "new-instance",
            "joins",
            "pause",
            "suspect",
            "was-paused",
            "refutes",
            "ending",
        ]
    );
    let asked = trace.parts.iter().filter_map(|part| part.question.as_ref());
    let answers: Vec<Option<usize>> =
        asked.map(|question| question.revealed_answer.map(|(option, _)| option)).collect();
    assert_eq!(answers, [Some(2), Some(1), Some(0), Some(0)]);
    assert_eq!(trace.end_reason, RunEndReason::Settled);
    assert_no_violations(&trace);
}

/// The conditions for the chapters' texts name services that a small fleet lacks.
#[test]
fn a_single_service_has_a_story() {
    assert!(part_text(&run("services=1"), "slows").is_some());
}

/// The story explains each threshold that is reached, using the configured value.
#[test]
fn the_story_says_what_phi_is() {
    let paused = "mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000";
    for (query, part, expected) in [
        ("", "alert", "φ reaches 3.0: only about 1 gap in 1,000 "),
        ("alert=2.5", "alert", "in 316 "),
        (paused, "alert", "φ jumps past 3.0."),
        (paused, "suspected", "φ jumps past 8.0."),
        ("", "suspected", "φ reaches 8.0: only about 1 gap in 100,000,000 "),
    ] {
        let text = part_text(&run(query), part).expect("it came");
        assert!(text.contains(expected), "{text}");
    }
    assert_eq!([0.5, 1.0, 3.5, 8.0].map(text::odds), ["3", "10", "3,160", "100,000,000"]);
    let trace = run("");
    assert_eq!(trace.charts[0].title, text::chart::PHI);
    assert!(text::chart::PHI.contains(&text::odds(3.0)));
}

/// After the story ends, the monitor crashes, and then a service crashes unnoticed. The page still
/// shows the last story part, which says that all services answer. That text stays true, because it
/// names the moment that it describes.
#[test]
fn the_last_part_stays_true_after_another_crash() {
    let trace = run("do=12s.crash.M~13s.crash.S1");
    let part = trace.parts.iter().find(|part| part.name == "restored").expect("a part");
    let time = trace.record(part.trigger_event.expect("it came")).time;
    assert!(time < Time(12_000_000), "{time}");
    assert!(part.text.starts_with(&format!("At {time}, ")), "{}", part.text);
}

/// If the monitor is down when a service crashes, the story says that the crash goes unnoticed.
#[test]
fn a_crash_that_no_monitor_sees_goes_unnoticed() {
    let unnoticed = run("do=5s.crash.M~6s.crash.S1");
    assert_eq!(part_text(&unnoticed, "crash"), Some(wording::crash(NodeId(FIRST), true, false)));
    assert_eq!(part_text(&run(""), "crash"), Some(wording::crash(NodeId(FIRST + 2), true, true)));
}

/// The answer to "What will happen first?" is revealed at the alert, not later when the delayed
/// heartbeat ends the alert.
#[test]
fn the_alert_itself_answers_the_question() {
    let trace = run("");
    let part = trace.parts.iter().find(|part| part.name == "slows").expect("a part");
    let answer = part.question.as_ref().and_then(|question| question.revealed_answer);
    assert_eq!(answer, Some((1, events(&trace, "alerts")[0])));
}

/// A heartbeat that waits for a paused monitor is described as waiting, not as a duplicate or as
/// outdated.
#[test]
fn heartbeats_wait_while_the_monitor_collects_garbage() {
    let says =
        |trace: &Trace, text: &str| trace.records.iter().any(|record| record.text.contains(text));
    let paused = run_experiment("monitor-paused");
    assert!(says(&paused, "Service 3, but is paused"));
    assert!(!says(&paused, "is a repeat"));
    assert!(says(&paused, "does not notice"));
    let twice = run("workload=empty&do=0.dup.S1-M.1");
    assert!(says(&twice, "Service 1. It is a repeat"));
}

/// A service that was merely slow is trusted again when its late heartbeat arrives. Its traffic
/// still stays on the standby, because its replacement has already been ordered.
#[test]
fn a_live_suspect_is_still_replaced() {
    let trace = run_experiment("two-thresholds");
    assert_eq!(part_text(&trace, "stays"), None, "the alert ended before anything was suspected");
    let slow = run(STILL_ALIVE);
    assert!(part_text(&slow, "stays").is_some());
    assert_eq!((count(&slow, "failover"), metric(&slow, "needless")), (1, Some(1.0)));
}

/// A learner whose prediction was wrong can open a run in which that prediction is correct.
#[test]
fn every_alternative_answer_has_a_run() {
    testing::check_alternative_answers::<FailureDetector>();
}

/// The pulse picture on a service's card shows the missed heartbeats and the suspicion level, as
/// the monitor saw them in its last step.
#[test]
fn a_card_shows_the_pulse_of_its_service() {
    let trace = run("");
    let pulse = |event: u32, service: usize| {
        let card = trace.state_queries().cards(event).swap_remove(3 + service);
        match card.picture {
            Some(Picture::Pulse { missed, level, alert }) => (missed, level, alert),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(pulse(0, 1), (0, 0, Some(37)), "φ = 3 is 37% of φ = 8");
    let (missed, level, _) = pulse(events(&trace, "alerts")[0], 2);
    assert!(missed == 1 && (37..=38).contains(&level), "{missed} {level}");
    let (missed, level, _) = pulse(events(&trace, "suspects")[0], 3);
    assert!(missed == 1 && (100..=101).contains(&level), "{missed} {level}");
    assert!(trace.state_queries().cards(0)[..4].iter().all(|card| card.picture.is_none()));
}

/// Random runs violate no guarantee, and every story part occurs in at least one of them.
#[test]
fn guarantees_hold_under_random_interventions() {
    let detector = crate::tests::lesson();
    let known = stories(detector);
    let late = run(STILL_ALIVE).parts;
    let late = late.iter().filter(|part| part.trigger_event.is_some()).map(|part| part.name);
    let mut seen: BTreeSet<&str> = late.collect();
    let parts = FailureDetector::default().beats();
    effort::cover(400, |number| {
        let mut rng = seeded_rng(0xfa11, number);
        let base = match number % 2 {
            0 => pick(&mut rng, &known).clone().with_param("seed", Some(&number.to_string())),
            _ => random_link(detector, Rules::AllOn, &mut rng),
        };
        let base = base.with_param("mistake", None).with_param("detector", None);
        let baseline = detector.run_within(&base, 600);
        let link = with_random_interventions(detector, &base, &baseline, 10, &mut rng);
        let trace = detector.run_within(&link, 2_000);
        assert_eq!(violated_guarantee(&trace), None, "{link}");
        let occurred =
            baseline.parts.iter().chain(&trace.parts).filter(|part| part.trigger_event.is_some());
        seen.extend(occurred.map(|part| part.name));
        parts.iter().all(|part| seen.contains(part.title))
    });
    let missing: Vec<&str> =
        parts.iter().map(|part| part.title).filter(|id| !seen.contains(id)).collect();
    assert!(missing.is_empty(), "parts that never occurred: {missing:?}");
}

/// All text stays within the lengths that fit the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<FailureDetector>(
        &[text::SETTINGS, text::swim::SETTINGS].concat(),
        60,
    );
    let detector = crate::tests::lesson();
    let more = ["pause=3s&slow=9s&skip=3", "model=adaptive&slow=2s&skip=3", "model=exponential"];
    for link in stories(detector).into_iter().chain(more.map(|query| link(detector, query))) {
        let trace = detector.run_within(&link, 2_000);
        lengths.check_story(&trace);
        for record in &trace.records {
            // Check only the first three notes, because a monitor that was paused handles many
            // messages in one step.
            let notes = record.notes.iter().take(3).map(|note| note.text.as_str());
            let all: Vec<&str> = [record.text.as_str()].into_iter().chain(notes).collect();
            lengths.check("event", &all.join(" "), 240);
        }
    }
    lengths.assert_all_fit();
}
