//! Tests that captions, notes and story parts are true of their run.

use crate::checks::guarantees::OWN_WRITES;
use lesson::run::Trace;
use testing::{assert_violated, narration, sentences_of};

fn run(interventions: &str) -> Trace {
    super::run(&format!("latency=constant&skip=all&do={interventions}"))
}

#[test]
fn an_address_that_was_saved_later_is_not_called_older() {
    let trace =
        run("0.split.A,Ana~100ms.failover.M~150ms.save.Ana.elm~200ms.save.Ben.pine~300ms.heal~\
         600ms.reload.Ana.B");
    let why = assert_violated(&trace, OWN_WRITES);
    assert_eq!(why, "Ana saw Pine St, but a failover lost Ana’s save of Elm St");
    assert!(narration(&trace, "stale").contains("a failover lost"));
}

#[test]
fn a_lost_address_that_is_saved_again_is_not_called_missing() {
    let trace = run(
        "100ms.save.Ana.elm~150ms.cut.A-B,C~160ms.crash.A~200ms.failover.M~300ms.save.Ana.elm~\
         600ms.reload.Ana.B",
    );
    assert_eq!(
        narration(&trace, "stale"),
        "Ana sees Elm St from Node B, but a failover lost Ana’s other save of Elm St."
    );
}

#[test]
fn a_page_of_a_lagging_follower_is_called_older() {
    let trace = run("0.cut.A-B~100ms.save.Ana.elm~200ms.reload.Ana.B&reads=any");
    assert!(assert_violated(&trace, OWN_WRITES).contains("Oak St, which is older than"));
}

#[test]
fn a_second_split_lists_the_groups_that_exist() {
    let trace = run("0.split.Ana~10ms.split.B~100ms.save.Ana.elm");
    let second = &trace.interventions[1];
    for text in [&second.text, &trace.record(second.event.expect("it happened")).text] {
        let (_, groups) = text.trim_end_matches('.').split_once(": ").expect("a list of groups");
        let groups: Vec<&str> = groups.split(" | ").collect();
        assert!(
            groups.len() == 3 && groups.contains(&"Ana") && groups.contains(&"Node B"),
            "{text}"
        );
    }
}

#[test]
fn a_copy_from_a_replaced_leader_is_not_called_lag() {
    let unfenced = run("50ms.cut.M-A~100ms.failover.M~100ms.save.Ana.elm&off=fence");
    assert!(narration(&unfenced, "copy").contains("although it knows epoch 2"));
    assert!(narration(&run("100ms.save.Ana.elm&off=fence"), "copy").contains("replication lag"));
}

fn has_caption(trace: &Trace, words: &str) -> bool {
    trace.records.iter().any(|record| record.text.contains(words))
}

#[test]
fn a_leader_is_said_to_confirm_at_once_only_if_it_does() {
    for (rest, words) in [
        ("", "confirms at once"),
        ("&replication=sync", "waits for 2 ACKs"),
        ("&replication=sync&off=wait-for-acks", "confirms at once"),
        ("~0.crash.A.0", "is about to confirm"),
    ] {
        let trace = run(&format!("100ms.save.Ana.elm{rest}"));
        assert!(sentences_of(&trace, "appends")[0].contains(words), "{rest}");
    }
}

#[test]
fn a_node_has_no_role_in_the_event_that_changes_it() {
    let trace = run("0.crash.A~100ms.failover.M");
    assert!(has_caption(&trace, "Node B receives the failover manager’s order"));
    assert!(has_caption(&trace, "Follower C receives a copy of Leader B’s log"));
}
