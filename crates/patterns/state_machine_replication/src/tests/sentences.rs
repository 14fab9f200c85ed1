//! Tests the conditions on which the truth of an event's sentence depends.

use lesson::link::Link;

/// Whether a caption or a note of the run contains `passage`.
fn says(query: &str, passage: &str) -> bool {
    let link = Link::parse(&format!("state-machine-replication?{query}"));
    let trace = crate::guide::lesson().run_within(&link, 400);
    trace.records.iter().any(|record| {
        record.text.contains(passage) || record.notes.iter().any(|it| it.text.contains(passage))
    })
}

#[test]
fn a_vote_waits_for_the_disk_only_while_that_rule_is_on() {
    let passage = "must finish writing to disk first";
    assert!(says("skip=all", passage));
    assert!(!says("skip=all&off=disk-first", passage));
}

#[test]
fn a_request_is_queued_only_behind_another() {
    let passage = "queues ALERT";
    assert!(says("skip=all&do=400ms.alert.S1~401ms.alert.S1", passage));
    assert!(!says("skip=all&do=400ms.alert.S1", passage));
}

#[test]
fn a_crash_in_mid_step_prevents_the_redirect() {
    let passage = "so it replies: ask";
    assert!(says("latency=constant&skip=all&do=400ms.alert.S1", passage));
    assert!(!says(
        "latency=constant&skip=all&nodes=5&retry=10s&do=400ms.alert.S1~407ms.crash.A.0",
        passage
    ));
}

#[test]
fn only_a_vote_for_another_node_names_it() {
    let passage = "It votes for Node";
    assert!(says("skip=all&nodes=2", passage));
    assert!(!says("skip=all&nodes=1", passage));
}

#[test]
fn nodes_without_replication_have_no_terms() {
    let passage = "saved term";
    assert!(says("", passage));
    assert!(!says("replication=none", passage));
}
