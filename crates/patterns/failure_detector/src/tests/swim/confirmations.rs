//! Tests the story text that appears when a second SWIM member confirms a suspicion. The text must
//! name the right member as the source of the confirmation.

use crate::FailureDetector;
use crate::story::adaptive::swim::wording;
use lesson::run::Trace;
use sim::{NodeId, Span};
use testing::run;
use testing::wording::common_prefix;

/// Returns the text of the story part about a second suspicion, if it occurred.
fn second_suspicion_text(trace: &Trace) -> Option<&str> {
    let part =
        trace.parts.iter().find(|part| part.name == "second" && part.trigger_event.is_some());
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
            let Some(text) = second_suspicion_text(&trace) else { continue };
            let nodes = (0..).map(NodeId).take(trace.cast.len());
            let mentions: Vec<usize> =
                nodes.map(|id| text.matches(trace.name(id)).count()).collect();
            assert!(mentions.iter().all(|count| *count <= 1), "{query}: {text}");
            // If the member's own probe confirmed the suspicion, the text names two members: that
            // member and the suspect. If the confirmation came by gossip, it also names the other
            // accuser.
            let named: usize = mentions.iter().sum();
            own += u32::from(named == 2);
            gossiped += u32::from(named == 3);
        }
    }
    assert!(own > 0 && gossiped > 0, "{own} by an own probe, {gossiped} by gossip");
}

#[test]
fn a_confirmation_by_own_probe_is_narrated_as_such() {
    let trace = run::<FailureDetector>("detector=swim&skip=all&do=2s.crash.M3");
    let narrated = second_suspicion_text(&trace).expect("a part");
    let [who, about] = ["M4", "M3"].map(|code| trace.node_by_code(code).expect("a member"));
    let [over, running] =
        [Span(0), Span(1)].map(|left| wording::second_suspicion(who, who, about, left));
    assert!(narrated.starts_with(common_prefix(&over, &running)), "{narrated}");
}
