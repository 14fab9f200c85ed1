//! Watches the two patterns that wait for a silent node, failure detectors and leases. Compares
//! their subtitles with the picture, and with the facts of the run.

use super::rules::{Frame, labels};
use super::ways::{frames, words};
use super::*;
use lesson::run::Trace;
use session::Play;
use session::clip::Kind;
use testing::scenes::texts;
use view::narration::Table;

fn film(link: &str, viewing: ViewOptions) -> Vec<Frame> {
    let start = at(link);
    frames(
        &start,
        &watch_in(viewing, &start, Action::Play(Play::NextPart)).0,
        viewing.room.unwrap(),
    )
    .unwrap()
}

fn shows(scene: &Scene, part: &str) -> bool {
    texts(scene).iter().any(|text| text.contains(part))
}

fn says(frame: &Frame, part: &str) -> bool {
    frame.words.as_ref().is_some_and(|words| words.contains(part))
}

/// Returns the subtitle of each event that reports `fact`.
fn subtitles_of(trace: &Trace, fact: &str) -> Vec<String> {
    let table = Table::of(trace);
    let reports = |event: &u32| trace.record(*event).notes.iter().any(|it| it.fact_id == fact);
    let events = (1..=trace.last()).filter(reports);
    events.map(|event| table.row(trace, event).subtitle(trace, &[event])).collect()
}

#[test]
fn only_a_service_that_has_not_crashed_was_alive() {
    let slow = "model=timeout&timeout=1.5s&latency=constant&workload=empty&do=2.1s.slow.S2";
    for (query, is_false_alarm) in [
        (slow.to_string(), true),
        ("action=restart".to_string(), false),
        // The crash comes while the late heartbeat is on its way.
        (format!("{slow}~2.5s.crash.S2"), false),
        (format!("{slow}~2.5s.stop.S2"), false),
    ] {
        let all = subtitles_of(&at(&format!("phi?{query}")).trace, "heard-after-outage");
        assert_eq!(all[0].contains("was alive"), is_false_alarm, "{query}: {all:?}");
    }
}

#[test]
fn a_monitor_that_only_restarts_marks_no_failover() {
    for frame in film("phi?chapter=2&action=restart&at=97", LAPTOP) {
        assert!(!shows(&frame.scene, "failover"), "{} ms", frame.ms);
    }
}

#[test]
fn no_subtitle_judges_a_service_under_the_curve_of_another() {
    let frames = film("phi?chapter=2&phi=2&part=7", LAPTOP);
    let under_curve: Vec<_> =
        frames.iter().filter(|it| shows(&it.scene, "gaps of Service 3")).collect();
    assert!(!under_curve.is_empty());
    assert!(under_curve.iter().all(|frame| !says(frame, "Service 2")));
}

#[test]
fn the_first_timeout_expires_in_a_steady_picture() {
    for viewing in [LAPTOP, PHONE] {
        let (clips, _) =
            watch_in(viewing, &at("phi?chapter=1&part=3"), Action::Play(Play::NextPart));
        assert!(clips.iter().all(|it| it.clip().unwrap().kind != Kind::LayoutChange));
        assert!(words(clips.last().unwrap()).unwrap().contains("timeout expires"));
    }
}

#[test]
fn swim_shows_the_unanswered_ping_and_then_the_suspicion() {
    let start = at("phi?chapter=3&part=4");
    let (clips, end) = watch(&start, Action::Play(Play::NextPart));
    let paused = end.trace.node_by_code("M3").unwrap();
    let frames = frames(&start, &clips, Room::Wide).unwrap();
    let is_pinged = |frame: &&Frame| {
        let mut flying = labels(&frame.scene).filter(|it| it.message.is_in_transit());
        says(frame, "cannot answer")
            && flying.any(|it| end.trace.messages[it.message.id as usize].name.to == paused)
    };
    let ping = frames.iter().position(|frame| is_pinged(&frame)).unwrap();
    let suspicion = frames.iter().position(|it| shows(&it.scene, "left to refute")).unwrap();
    assert!(ping < suspicion && says(&frames[suspicion], "suspects"));
}

/// Returns the time that the coordinator's countdown shows, in seconds.
fn seconds_left(scene: &Scene) -> Option<f64> {
    let countdown = scene.item("coordinator")?.children.iter().find(|it| it.key == "countdown")?;
    let text = &countdown.texts().first()?.content;
    let (number, unit) = text.split_once(char::is_whitespace)?;
    Some(number.parse::<f64>().ok()? / if unit.starts_with("ms") { 1_000.0 } else { 1.0 })
}

#[test]
fn the_lease_drains_to_zero_before_it_expires() {
    for link in ["lease?chapter=2&part=8", "lease?chapter=3&part=2"] {
        let frames = film(link, LAPTOP);
        let expiry = frames.iter().position(|frame| says(frame, "the lease expires")).unwrap();
        let left: Vec<f64> =
            frames[..expiry].iter().filter_map(|it| seconds_left(&it.scene)).collect();
        assert!(left[left.len() - 1] < 0.05, "{link}: {left:?}");
        // The part's own number fades out first.
        let draining = Vec::from_iter(left.iter().skip_while(|it| **it == left[0]));
        assert!(left[0] - draining[0] < 1.0, "{link}: {left:?}");
        assert!(draining.windows(2).all(|pair| pair[0] - pair[1] < 0.6), "{link}: {left:?}");
    }
}

#[test]
fn a_free_lease_is_never_still_reserved() {
    for link in ["lease?chapter=2&part=8", "lease?chapter=2&lease=8s&nodes=3&part=8"] {
        for Frame { scene, ms, .. } in film(link, LAPTOP) {
            assert!(!(shows(&scene, "is free") && shows(&scene, "Still reserved")), "{link}: {ms}");
        }
    }
}

#[test]
fn a_new_lease_after_a_restart_is_told() {
    let trace = at("lease?chapter=2&do=1.5s.crash.A~1.6s.restart.A").trace.clone();
    let holds = |event: &u32| trace.record(*event).notes.iter().any(|it| it.fact_id == "holds");
    let second = (1..=trace.last()).filter(holds).nth(1).unwrap();
    let part = trace.parts.iter().find(|part| part.trigger_event == Some(second)).unwrap();
    assert!(part.text.contains("token 34"), "{}", part.text);
}

#[test]
fn a_renewal_by_a_minority_says_that_the_majority_is_missing() {
    for (crashes, lacks_majority) in [("1s.crash.L2", false), ("1s.crash.L2~1s.crash.L3", true)] {
        let session =
            at(&format!("lease?coordinator=replicated&skip=all&do={crashes}~3s.read.T1.A"));
        let all = subtitles_of(&session.trace, "renews");
        assert_eq!(all[0].contains("no majority"), lacks_majority, "{all:?}");
    }
}
