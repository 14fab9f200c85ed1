//! Tests that the story attributes a confirmed suspicion to the right member.

use crate::patterns::failure_detector::FailureDetector;
use crate::patterns::testing::run;
use crate::run::Trace;

/// Returns the text of the story part about a second suspicion, if it occurred.
fn second(trace: &Trace) -> Option<&str> {
    let part = trace.beats.iter().find(|part| part.name == "second" && part.at.is_some());
    part.map(|part| &*part.text)
}

/// The story never says that a member hears of a suspicion from itself.
#[test]
fn a_member_does_not_hear_its_own_suspicion() {
    let (mut own, mut gossiped) = (0, 0);
    for seed in 0..24 {
        for victim in [3, 5] {
            let query = format!("detector=swim&skip=all&seed={seed}&do=2s.crash.M{victim}");
            let trace = run::<FailureDetector>(&query);
            let Some(text) = second(&trace) else { continue };
            let (who, rest) = text.split_once(" hears that ").unwrap_or(("nobody", text));
            assert!(!rest.starts_with(&format!("{who} ")), "{query}: {text}");
            own += u32::from(text.contains("its own ping"));
            gossiped += u32::from(who != "nobody");
        }
    }
    assert!(own > 0 && gossiped > 0, "{own} by an own probe, {gossiped} by gossip");
}

#[test]
fn a_confirmation_by_own_probe_is_narrated_as_such() {
    let trace = run::<FailureDetector>("detector=swim&skip=all&do=2s.crash.M3");
    let text = second(&trace).expect("a part");
    assert!(text.starts_with("Member 4 had heard that Member 3 is suspected"), "{text}");
}
