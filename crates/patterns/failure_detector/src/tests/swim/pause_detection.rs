//! Tests that a SWIM member does not wrongly conclude that it was paused.
//!
//! A member infers a pause from a timer that fires late. But a timer can seem late for two other
//! reasons. The member's clock may have been changed. Or another member may have confirmed a
//! suspicion, which shortens its timeout and can move the deadline into the past.

use std::assert_matches;

use crate::FailureDetector;
use crate::engine::message::Note::Swim;
use crate::engine::swim::Note;
use crate::engine::swim::member_status::State;
use crate::tests::{count, run};
use lesson::run::digest::{DigestMatch, compare, digest};
use sim::Span;
use testing::{assert_no_violations, notes};

const CRASH: &str = "detector=swim&skip=all&members=6&do=2s.crash.M3";

#[test]
fn a_confirmation_after_the_shortened_deadline_ends_the_suspicion_at_once() {
    let mut overdue = 0;
    for seed in 1..=30 {
        let all = notes::<FailureDetector>(&format!("{CRASH}&seed={seed}"));
        for (time, who, note) in &all {
            assert!(!matches!(note, Swim(Note::Asleep { .. })), "seed {seed} at {time}");
            let Swim(Note::Confirmed { left: Span(0), .. }) = note else { continue };
            overdue += 1;
            let mut at_once = all.iter().filter(|other| (other.0, other.1) == (*time, *who));
            let is_dead = at_once.any(|(.., note)| match note {
                Swim(Note::Learns { is, .. }) => is.state == State::Dead,
                _ => false,
            });
            assert!(is_dead, "seed {seed} at {time}");
        }
    }
    assert!(overdue >= 5, "only {overdue} deadlines moved into the past");
}

#[test]
fn a_moved_deadline_is_not_reported_as_an_ignored_pause() {
    let trace = run(&format!("{CRASH}&off=blame-no-other"));
    assert_eq!(count(&trace, "overlooks-its-pause"), 0);
    assert_no_violations(&trace);
}

#[test]
fn setting_a_clock_changes_nothing_that_members_do() {
    let baseline = notes::<FailureDetector>(CRASH);
    for offset in ["400ms", "5s", "-5s"] {
        for time in ["2500ms", "6s"] {
            let query = format!("{CRASH}~{time}.clock.M1.{offset},100%");
            let set = notes::<FailureDetector>(&query);
            assert!(set.starts_with(&baseline), "{query}");
        }
    }
}

/// The digests come from a version that reported false pauses. Fixing that changed the first and
/// the third run, but not the second.
#[test]
fn only_digests_of_corrected_runs_are_from_an_earlier_version() {
    let wrong = "f706-G7jMhbMCdXmz47kOsh2IEouhNKBFKlZfIqv_t190NyNNOM3ZtJOAKiK8NgOebUabiahM";
    assert_eq!(compare(wrong, &run(CRASH)), DigestMatch::FromEarlierRelease(706));
    let right = "f696-9dMBN_BT99pzLfK1nXuJKlYNg5deewDVaTjH6lqv7Hxxffg0Q_8a7h2hVp4QXvrtLvuR";
    assert_eq!(compare(right, &run(&format!("{CRASH}&seed=2"))), DigestMatch::Same);
    let jump = "f458-h0wZK_m7_dGJuv--sis-obX1uzQIgqWziT-e75AbtMMg13hQ8DtDyFwxT4XncyPqQ7on";
    let trace = run("detector=swim&skip=all&members=4&do=2s.clock.M1.5s,100%");
    assert_eq!(compare(jump, &trace), DigestMatch::FromEarlierRelease(458));
}

#[test]
fn a_difference_long_after_the_corrected_step_is_a_mismatch() {
    for query in [CRASH, "detector=swim&skip=all&members=4&do=2s.clock.M1.5s,100%"] {
        let other = digest(&run(&format!("{query}~35s.crash.M2")));
        let verdict = compare(&other, &run(&format!("{query}~35s.crash.M4")));
        assert_matches!(verdict, DigestMatch::DiffersBetween(..), "{query}: {verdict:?}");
    }
}
