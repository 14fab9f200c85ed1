//! Regression tests for the story's narration, such as the event at which a replicated coordinator
//! commits and the reason why a node refuses a transfer. Random runs are checked in
//! `tests/runs/story_oracles`.

use super::{N1, N2, SECOND, TRANSFER, part_text, run};
use crate::checks::guarantees::PROGRESS;
use crate::story::adaptive::no_vote::Refusal;
use crate::story::adaptive::wording;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use testing::{metric, verdict_status};

fn event_of(trace: &Trace, part: &str) -> Option<u32> {
    trace.parts.iter().find(|it| it.name == part)?.trigger_event
}

#[test]
fn the_commit_point_is_the_event_at_which_a_majority_has_commit_on_disk() {
    for more in ["do=40ms.crash.C", "off=by-majority", "seed=1"] {
        let trace = run(&format!("coordinators=3&latency=constant&{more}"));
        let event = event_of(&trace, "commit-point").expect("a majority accepts COMMIT");
        assert_eq!(trace.record(event).time.0, 55_000, "{more}");
    }
    let early = run("coordinators=3&off=by-majority");
    assert_eq!(event_of(&early, "broken-rule"), Some(7));
    assert!(event_of(&early, "commit-point") > Some(7));
}

#[test]
fn a_transfer_is_committed_even_if_no_node_ever_learns_it() {
    let trace = run("coordinators=3&latency=constant&do=60ms.crash.C~60ms.crash.N3");
    let event = event_of(&trace, "commit-point").expect("a majority accepts COMMIT");
    assert_eq!(*verdict_status(&trace, PROGRESS), VerdictStatus::Reached(event));
    assert_eq!(metric(&trace, "committed"), Some(1.0));
    assert_eq!(metric(&trace, "undecided"), Some(2.0));
}

#[test]
fn a_rejected_step_is_explained_by_the_account_as_it_was() {
    let saga = "protocol=saga&latency=constant&do=0.drop.N2-C.1~70ms.transfer.C.N2.N1";
    for (rest, refusal) in [
        ("3000", Refusal::Pending(1_000)),
        ("4000", Refusal::Balance),
        // The pending credit is released before the coordinator hears of the refusal. The caption
        // must still name that credit as the reason.
        ("3000~0.delay.N2-C.2.200ms~0.drop.N2-C.4", Refusal::Pending(1_000)),
    ] {
        let expected = wording::saga::rejected(SECOND, N2, Some(refusal), 0);
        assert_eq!(part_text(&run(&format!("{saga}.{rest}")), "no"), Some(expected), "{rest}");
    }
}

#[test]
fn a_node_that_refuses_because_it_was_asked_is_not_said_to_lack_money() {
    let poor = "protocol=cooperative&latency=constant&amount=3000";
    assert_eq!(
        part_text(&run(poor), "no"),
        Some(wording::no(N1, TRANSFER, Some(Refusal::Balance), false))
    );
    let asked = run(&format!("{poor}&do=0.drop.C-N1.1~30ms.crash.C"));
    assert_eq!(
        part_text(&asked, "no"),
        Some(wording::no(N1, TRANSFER, Some(Refusal::Asked), false))
    );
}

#[test]
fn a_paused_coordinator_is_not_called_down() {
    let paused = run("protocol=saga&latency=constant&do=20ms.pause.C");
    assert_eq!(part_text(&paused, "step"), Some(wording::saga::step(N1, TRANSFER, 1_000, false)));
}
