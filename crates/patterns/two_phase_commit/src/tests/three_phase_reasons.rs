//! Tests that the reasons that the story gives under three-phase commit match the nodes' PRECOMMIT
//! records, and that what they predict comes true.

use super::{N1, N2, T1, TRANSFER, applied, part_text, run};
use crate::engine::message::Why;
use crate::engine::record::Decision;
use crate::story::adaptive::wording;
use crate::story::adaptive::wording::{CommittedAt, Finality, questions, three_phase};
use crate::text::TxName;
use lesson::run::Trace;
use sim::NodeId;

fn query(faults: &str) -> String {
    format!("protocol=three-phase&latency=constant&do={faults}")
}

fn explanation(trace: &Trace, part: &str) -> Option<String> {
    let part = trace.parts.iter().find(|it| it.name == part)?;
    part.explanation().map(String::from)
}

/// Returns the participants that decide this way.
fn deciders(query: &str, decision: Decision) -> Vec<NodeId> {
    let all = applied(query).into_iter().filter(|it| it.2 == decision);
    let mut nodes: Vec<NodeId> = all.map(|it| it.0).collect();
    nodes.sort();
    nodes
}

#[test]
fn a_crash_before_the_commit_record_is_not_said_to_erase_the_decision() {
    let reason = explanation(&run("protocol=three-phase"), "votes");
    assert_eq!(reason, Some(three_phase::on_disk(&[N1, N2])));

    let crashed = "protocol=three-phase&do=70ms.crash.C";
    assert_eq!(deciders(crashed, Decision::Commit), [N1, N2]);
    let trace = run(crashed);
    let crash = part_text(&trace, "crash").expect("the crash is told");
    assert!(crash.ends_with(&three_phase::can_go_on(&[N1, N2], TRANSFER)), "{crash}");
    let commit = wording::commits_alone(N1, TRANSFER, true, Some(N1));
    assert_eq!(part_text(&trace, "commit-point"), Some(commit));
}

#[test]
fn a_node_with_precommit_is_not_said_to_decide_otherwise() {
    let split = "protocol=three-phase&do=94ms.split.N2";
    assert_eq!(deciders(split, Decision::Commit), [N1, N2]);
    for query in ["protocol=three-phase", split] {
        let expected = wording::commit_point(TRANSFER, Finality::AllReady);
        assert_eq!(part_text(&run(query), "commit-point"), Some(expected), "{query}");
    }
}

/// Cuts off or crashes each node in each phase for good, and compares the text with the outcome.
#[test]
fn the_commit_point_says_which_node_can_still_abort() {
    let mut seen = [0; 3];
    for ms in (10..=110).step_by(10) {
        for (code, who) in [("N1", N1), ("N2", N2)] {
            for fault in ["split", "crash"] {
                let query = query(&format!("{ms}ms.{fault}.{code}"));
                let Some(told) = part_text(&run(&query), "commit-point") else { continue };
                let kinds = [Finality::AllReady, Finality::MustLearn(who), Finality::MayAbort(who)];
                let is_told = |kind: &Finality| told == wording::commit_point(TRANSFER, *kind);
                let kind = kinds.iter().position(is_told).expect(&query);
                let may_abort = kinds[kind] == Finality::MayAbort(who);
                assert_eq!(deciders(&query, Decision::Abort) == [who], may_abort, "{query}");
                seen[kind] += 1;
            }
        }
    }
    assert!(seen.iter().all(|count| *count >= 4), "{seen:?}");
}

#[test]
fn a_commit_after_an_abort_names_that_abort() {
    let trace = run(&query("40ms.split.C~50ms.pause.C~1s.resume.C"));
    let expected = wording::commit_point(TRANSFER, Finality::Contradicted(N1));
    assert_eq!(part_text(&trace, "commit-point"), Some(expected));
}

#[test]
fn a_takeover_names_the_node_that_has_precommit() {
    let trace = run(&query("0.drop.C-N1.2~50ms.crash.C"));
    let expected = questions::commits_after_takeover(N1, TRANSFER, N2);
    assert_eq!(explanation(&trace, "crash"), Some(expected));

    let unheard = query("0.drop.C-N1.2~50ms.crash.C~100ms.split.N2");
    assert_eq!(applied(&unheard)[0], (N1, T1, Decision::Abort, Why::Terminated));
    let expected = three_phase::aborts(N1, TxName::OnlyTransfer, CommittedAt::None, &[N2]);
    assert_eq!(part_text(&run(&unheard), "abort"), Some(expected));
}

#[test]
fn a_restarted_node_says_why_its_precommit_is_not_enough() {
    let doubt = |faults: &str| part_text(&run(&query(faults)), "doubt").expect("it asks");
    let with_precommit = three_phase::doubts_again(N2, TRANSFER);
    assert_eq!(doubt("70ms.crash.N2~170ms.restart.N2"), with_precommit);
    assert_ne!(doubt("40ms.crash.N2~170ms.restart.N2"), with_precommit);

    let trace = run(&query("30ms.crash.N1~32ms.restart.N1"));
    let expected = wording::variants::precommit_after_restart(N1, TRANSFER);
    assert_eq!(part_text(&trace, "precommit"), Some(expected));
}

#[test]
fn peers_that_can_still_take_over_are_not_said_to_be_of_no_help() {
    let trace = run(&query("26ms.crash.N1~27ms.restart.N1~28ms.crash.C"));
    assert_eq!(explanation(&trace, "doubt"), Some(three_phase::peers_in_doubt(N1)));
}
