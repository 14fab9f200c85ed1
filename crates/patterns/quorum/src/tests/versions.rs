//! Tests which of two writes to a patient's chart wins, and when an update is lost. Also tests that
//! event captions agree with the cards that show the clinics' state.

use super::{answers, assert_holds, assert_violated, metric, part_text, promised, run};
use crate::Quorum;
use crate::checks::guarantees::{CONVERGED, FRESH, LINEARIZABLE};
use crate::checks::violations::unless;
use crate::engine::message::Message;
use crate::engine::record::{Version, clinic};
use crate::story::adaptive::wording;
use crate::text::names;
use sim::NodeId;
use testing::{experiment, moments};

/// Two writes in sequence. “latex” is confirmed at 15 ms, but does not reach Clinic A until 45 ms.
/// So Clinic A has not seen it when it writes “iodine” at 20 ms.
const SEQUENTIAL_WRITES: &str =
    "do=0.delay.C-A.1.40ms~5ms.write.C.latex~20ms.write.A.iodine~60ms.read.A";

/// Returns version 2 as written by `clinic`. Clinics are numbered from 1, so 1 gives v2A, 2 gives
/// v2B, and so on.
fn v2_by(clinic: u16) -> Version {
    Version { time: None, counter: 2, clinic }
}

#[test]
fn a_write_that_begins_after_a_confirmed_one_wins() {
    for extra_params in ["", "&write_back=on", "&read_repair=off", "&handoff=hints", "&r=2&w=4"] {
        let query = format!("skip=all&latency=constant{extra_params}&{SEQUENTIAL_WRITES}");
        assert!(answers(&query).ends_with(&["iodine".to_string()]), "{extra_params}");
        let trace = run(&query);
        assert_holds(&trace, FRESH);
        assert_eq!(part_text(&trace, "at-once"), None, "one came after the other");
    }
}

#[test]
fn a_wrong_clock_loses_the_last_write_and_the_story_says_so() {
    let query = experiment::<Quorum>("clock-behind");
    assert_eq!(answers(query), ["latex"]);
    let trace = run(query);
    assert_violated(&trace, FRESH);
    assert!(promised(&trace, FRESH).is_err_and(|why| why == unless::clock_skew(NodeId(0))));
    assert_eq!(metric(&trace, "stale_reads"), Some(1.0));
    let (iodine, latex) = (("iodine", v2_by(1)), ("latex", v2_by(3)));
    assert_eq!(part_text(&trace, "clocks"), Some(wording::lost_to_clock_skew(iodine, latex)));
    // A write stamped by a clock that is 1 s ahead beats the write that follows it.
    let ahead = format!(
        "skip=all&latency=constant&do=1ms.clock.C.1s,100%~{}",
        SEQUENTIAL_WRITES.trim_start_matches("do=")
    );
    assert_eq!(answers(&ahead), ["latex"]);
    assert_violated(&run(&ahead), FRESH);
}

/// With write-back, a coordinator asks a read quorum for the highest version before it writes. So
/// the order of writes does not depend on clocks.
#[test]
fn with_write_back_no_clock_matters() {
    let busy = "workload=busy&clients=4&latency=exponential&timeout=2s&n=3&write_back=on";
    for seed in 0..effort::cases(100) {
        let clocks = format!(
            "do=0.clock.A.-{}ms,100%~0.clock.B.{}ms,{}%~30ms.clock.C.-1s,200%",
            seed * 7,
            seed * 3,
            50 + seed % 100
        );
        let trace = run(&format!("{busy}&seed={seed}&{clocks}"));
        assert_holds(&trace, LINEARIZABLE);
        assert_holds(&trace, FRESH);
        assert_eq!(promised(&trace, FRESH), Ok(()));
        assert_eq!(run(&format!("{busy}&seed={seed}")).metrics, trace.metrics, "nothing changes");
    }
}

/// Replicas agree on the winning write regardless of clock skew.
#[test]
fn copies_converge_under_wrong_clocks() {
    for seed in 0..effort::cases(50) {
        let trace = run(&format!(
            "workload=busy&clients=4&latency=exponential&anti_entropy=20ms&seed={seed}&\
             do=0.clock.A.-1s,100%~0.clock.B.20ms,300%"
        ));
        assert_holds(&trace, CONVERGED);
    }
}

#[test]
fn the_story_reports_a_lost_concurrent_write() {
    for (query, kept, holders) in [
        (
            "n=3&latency=constant&skip=all&do=5ms.write.B.latex~7ms.write.A.penicillin~60ms.read.C",
            "penicillin",
            2,
        ),
        (
            "n=3&latency=constant&skip=all&do=7ms.write.B.latex~5ms.write.A.penicillin~60ms.read.C",
            "latex",
            2,
        ),
        (
            "latency=constant&skip=all&do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C",
            "latex",
            3,
        ),
        (
            "n=4&latency=uniform&skip=all&do=5ms.write.D.latex~6ms.write.B.penicillin~60ms.read.C",
            "penicillin",
            2,
        ),
    ] {
        assert_eq!(answers(query), [kept], "{query}");
        let trace = run(query);
        let n = trace.cast.len() as u16;
        let writer = |value: &str| match (value, query.contains("write.D")) {
            ("penicillin", true) => v2_by(2),
            ("penicillin", false) => v2_by(1),
            (_, true) => v2_by(4),
            (_, false) => v2_by(2),
        };
        let lost = if kept == "latex" { "penicillin" } else { "latex" };
        let (lost, kept) = ((lost, writer(lost)), (kept, writer(kept)));
        let story = part_text(&trace, "at-once").expect(query);
        let all = (holders..=usize::from(n))
            .map(|holders| wording::lost_update(lost, kept, (holders, n), None));
        assert!(all.into_iter().any(|text| text == story), "{story}");
        let both = format!("conflict=siblings&{query}");
        assert!(answers(&both)[0].contains(" | "), "the setting that it names keeps both");
        assert_eq!(part_text(&run(&both), "at-once"), None);
    }
    // Sequential writes: the second replaces the first on purpose, so nothing is lost.
    let trace = run("skip=all&do=5ms.write.A.latex~200ms.write.B.penicillin~400ms.read.C");
    assert_eq!(part_text(&trace, "at-once"), None);
}

/// An event's caption and the clinic's card show the same copy.
#[test]
fn events_and_cards_agree() {
    let (mut checked, mut with_clinic) = (0, 0);
    for extra_params in ["", "&conflict=siblings", "&write_back=on", "&loss=10%&dup=20%", "&n=3"] {
        for seed in 0..effort::cases(20) {
            let query =
                format!("workload=busy&clients=4&latency=exponential&seed={seed}{extra_params}");
            let trace = run(&query);
            moments::<Quorum>(&query, |now| {
                let Some((_, to, message)) =
                    now.delivered_message().filter(|(from, to, _)| from == to)
                else {
                    return;
                };
                let shown = &trace.state_queries().cards(now.step.index)[to.index()];
                let copy = &now.world.node(to).copy;
                // A badge names the clinic that wrote the version only if another clinic has
                // written a version with the same counter.
                let written = now.world.history().entries().filter_map(|(_, it)| it.version);
                let written: Vec<Version> = written.collect();
                let has_twin = |own: Version| {
                    written.iter().any(|it| it.counter == own.counter && it.clinic != own.clinic)
                };
                let names_clinic = matches!(copy.items(), [one] if has_twin(one.version));
                assert_eq!(shown.badge, names::badge(copy, |_| names_clinic), "{query}");
                with_clinic += usize::from(shown.badge != names::badge(copy, |_| false));
                let caption = &trace.record(now.step.index).text;
                let named = match message {
                    Message::Ack { .. } => "ACK".to_string(),
                    Message::Has { .. } if caption.contains("reply makes") => clinic(to),
                    Message::Has { copy, .. } => names::copy_label(copy),
                    _ => names::brief_contents(copy),
                };
                assert!(caption.contains(&named), "{query}: {caption}");
                checked += 1;
            });
        }
    }
    assert!(checked > effort::minimum(1_000), "{checked}");
    assert!((1..checked).contains(&with_clinic), "{with_clinic} of {checked} name their clinic");
}
