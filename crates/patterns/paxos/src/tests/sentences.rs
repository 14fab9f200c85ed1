//! Tests the conditions on which the truth of an event's sentence depends.

use lesson::link::Link;

/// Whether a caption or a note of the run contains `passage`.
fn says(query: &str, passage: &str) -> bool {
    let link = Link::parse(&format!("paxos?{query}"));
    let trace = crate::guide::lesson().run_within(&link, 400);
    trace.records.iter().any(|record| {
        record.text.contains(passage) || record.notes.iter().any(|it| it.text.contains(passage))
    })
}

#[test]
fn a_naive_protocol_sends_no_prepare() {
    let passage = "Prepare";
    assert!(says("", passage));
    assert!(!says("protocol=first", passage));
}

#[test]
fn only_one_protocol_keeps_the_first_color() {
    let passage = "keeps its first color";
    assert!(says("protocol=first", passage));
    assert!(!says("protocol=latest", passage));
}

#[test]
fn a_robot_needs_more_promises_only_below_q1() {
    let passage = "promise and needs";
    assert!(says("", passage));
    assert!(!says("q1=1&q2=3", passage));
}

#[test]
fn replies_are_called_a_quorum_only_if_each_acceptor_counts_once() {
    assert!(says("", "a quorum."));
    assert!(!says("off=count-once", "a quorum."));
}
