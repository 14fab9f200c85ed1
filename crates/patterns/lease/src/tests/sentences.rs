//! Tests the conditions on which the truth of an event's sentence depends.

use lesson::link::Link;

/// Whether a caption or a note of the run contains `passage`.
fn says(query: &str, passage: &str) -> bool {
    let link = Link::parse(&format!("lease?{query}"));
    let trace = crate::guide::lesson().run_within(&link, 400);
    trace.records.iter().any(|record| {
        record.text.contains(passage) || record.notes.iter().any(|it| it.text.contains(passage))
    })
}

#[test]
fn an_expired_lease_stays_in_use_only_without_the_rule() {
    let passage = "keeps using it";
    assert!(says("skip=all&off=step-down&do=1s.split.A", passage));
    assert!(!says("skip=all&do=1s.split.A", passage));
}

#[test]
fn only_a_durable_coordinator_waits_for_its_disk() {
    let passage = "must write the lease to disk";
    assert!(says("coordinator=durable", passage));
    assert!(!says("", passage));
}

#[test]
fn only_replicated_coordinators_need_a_majority() {
    let passage = "majority";
    assert!(says("coordinator=replicated", passage));
    assert!(!says("loss=20%25", passage));
}
