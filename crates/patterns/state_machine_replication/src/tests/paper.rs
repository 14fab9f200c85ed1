//! Checks the runs that reproduce Figures 7 and 8 of the Raft paper (Ongaro and Ousterhout 2014).
//! The letters (a) to (f) refer to the logs in Figure 7 and to the panels of Figure 8.

use super::stepper::Script;
use crate::checks::guarantees::{COMPLETE, DURABLE, SAME};
use crate::checks::paper::{FIGURE_7, FIGURE_8_D, FIGURE_8_E, FIGURE_8_MISTAKE};
use crate::checks::violations::broken;
use crate::engine::message::Note;
use crate::engine::rules::Refusal;
use sim::NodeId;
use testing::{assert_no_violations, assert_violated, promised};

const A: NodeId = NodeId(0);
const E: NodeId = NodeId(4);
const G: NodeId = NodeId(6);

fn leads(term: u32) -> impl Fn(NodeId, &Note) -> bool {
    move |_, note| *note == Note::Leads { term }
}

#[test]
fn figure_7_is_reached_and_repaired() {
    let script = Script::new(FIGURE_7);
    let mut stepper = script.play();
    let step = stepper.run_until(leads(8));
    assert_eq!(step.applied.effects[0].0, G);
    // (a) and (b) lack entries, (c) and (d) have extra entries, and (e) and (f) do both.
    for (id, terms) in [
        (0, &[1, 1, 1, 4, 4, 5, 5, 6, 6][..]),
        (1, &[1, 1, 1, 4]),
        (2, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
        (3, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
        (4, &[1, 1, 1, 4, 4, 4, 4]),
        (5, &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
    ] {
        assert_eq!(stepper.terms_on_disk(NodeId(id)), terms, "({})", char::from(b'a' + id as u8));
        assert!(stepper.server(NodeId(id)).term <= 8);
    }
    let mut leader = stepper.terms_on_disk(G);
    assert_eq!(leader, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8], "and the first entry of its own term");
    stepper.run_to_end();
    leader = stepper.terms_on_disk(G);
    for id in 0..7 {
        assert_eq!(stepper.terms_on_disk(NodeId(id)), leader);
        assert_eq!(stepper.server(NodeId(id)).commit, 11);
    }
    assert_no_violations(&super::run(FIGURE_7));
}

#[test]
fn figure_8_the_entry_of_term_2_is_replaced() {
    let script = Script::new(FIGURE_8_D);
    let mut stepper = script.play();
    // (a) A has led term 2 and replicated its entry to B.
    stepper.run_until(|who, note| {
        who == A && matches!(note, Note::Saved { last, .. } if last.term == 2)
    });
    // (b) E leads term 3 and reaches no other node.
    stepper.run_until(leads(3));
    let logs = |stepper: &super::stepper::Stepper<'_>| -> Vec<Vec<u32>> {
        (0..5).map(|id| stepper.terms_on_disk(NodeId(id))).collect()
    };
    assert_eq!(logs(&stepper)[..4], [&[1, 2][..], &[1, 2], &[1], &[1]]);
    // (c) A leads term 4, and a majority has its entry of term 2.
    stepper.run_until(leads(4));
    assert_eq!(logs(&stepper)[4], [1, 3]);
    stepper.run_until(leads(5));
    assert_eq!(logs(&stepper)[..4], [&[1, 2, 4][..], &[1, 2], &[1, 2], &[1, 2]]);
    let committed = |stepper: &super::stepper::Stepper<'_>| {
        stepper.simulation.world().history().committed().len()
    };
    assert_eq!(committed(&stepper), 1, "and it is not committed");
    // (d) E has overwritten that entry.
    stepper.run_to_end();
    assert_eq!(logs(&stepper)[1..], [&[1, 3, 5][..], &[1, 3, 5], &[1, 3, 5], &[1, 3, 5]]);
    assert_eq!(committed(&stepper), 3);
    assert_no_violations(&super::run(FIGURE_8_D));
}

#[test]
fn figure_8_an_entry_of_its_own_term_protects_it() {
    let script = Script::new(FIGURE_8_E);
    let mut stepper = script.play();
    stepper.run_until(leads(4));
    stepper.run_until(|who, note| who == A && matches!(note, Note::Committed { index: 3, .. }));
    assert_eq!(stepper.terms_on_disk(A), [1, 2, 4]);
    // E campaigns in term 5, and the nodes with the entry of term 4 refuse.
    stepper.run_until(|who, note| {
        let behind = Note::Refuses { term: 5, candidate: E, why: Refusal::LogBehind };
        who != A && *note == behind
    });
    stepper.run_to_end();
    let history = stepper.simulation.world().history();
    assert!(history.leaders.iter().all(|(term, who)| *term < 5 || *who != E), "E never leads");
    let terms: Vec<u32> = history.committed().iter().map(|entry| entry.term).collect();
    assert_eq!(terms[..3], [1, 2, 4]);
    assert_no_violations(&super::run(FIGURE_8_E));
}

#[test]
fn figure_8_with_the_mistake_loses_a_committed_entry() {
    let trace = super::run(FIGURE_8_MISTAKE);
    for guarantee in [COMPLETE, SAME, DURABLE] {
        assert_eq!(promised(&trace, guarantee), Ok(()));
        assert_violated(&trace, guarantee);
    }
    let why = assert_violated(&trace, COMPLETE);
    assert_eq!(why, broken::complete(E, 5, 2, 4));
}

/// Returns the ids of the story parts that occur in a run, in order. Only the parts about Figures 7
/// and 8 are included.
fn panels(link: &str) -> Vec<&'static str> {
    let trace = super::run(link);
    let mut parts: Vec<_> =
        trace.parts.iter().filter_map(|part| Some((part.trigger_event?, part))).collect();
    parts.sort_by_key(|(at, _)| *at);
    let ids = parts.iter().map(|(_, part)| part.name);
    ids.filter(|id| id.starts_with("figure-") || id.starts_with("term-")).collect()
}

#[test]
fn the_figures_are_narrated_panel_by_panel() {
    let figure_8 = ["figure-8-a", "figure-8-b", "figure-8-c", "figure-8-d"];
    assert_eq!(panels(FIGURE_8_D), figure_8);
    assert_eq!(panels(FIGURE_8_MISTAKE), figure_8);
    let other_end = ["figure-8-e", "figure-8-e-vote"];
    assert_eq!(panels(FIGURE_8_E), [&figure_8[..3], &other_end].concat());
    let found = panels(FIGURE_7);
    let terms = ["term-2", "term-3", "term-4", "term-5", "term-6", "term-7"];
    assert_eq!(found[..6], terms);
    assert_eq!((found[6], found[13]), ("figure-7", "figure-7-all"));
    let mut logs = found[7..13].to_vec();
    logs.sort_unstable();
    let expected = ["a", "b", "c", "d", "e", "f"].map(|letter| format!("figure-7-{letter}"));
    assert_eq!(logs, expected);
    // A figure is not narrated in a run that never produces its logs.
    assert_eq!(panels("workload=idle&do=300ms.alert.S1~500ms.crash.C"), [""; 0]);
}
