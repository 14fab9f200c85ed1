//! Tests that the oracle can fail. Each test puts a false sentence into a true run.

use std::assert_matches;

use super::falsehoods;
use lesson::link::Link;
use test_catalog::catalog;

/// Asserts that the run of `link` is true, and that it is false for the given `reason` once the
/// caption that contains `marker` is replaced by `sentence`.
#[track_caller]
fn assert_caught(link: &str, marker: &str, sentence: &str, reason: &str) {
    let mut trace = catalog().run(&Link::parse(link)).expect("a pattern of the catalog");
    assert!(falsehoods(&trace).is_empty(), "{:?}", falsehoods(&trace));
    let record = trace.records.iter_mut().find(|record| record.text.contains(marker));
    record.expect("a caption with the marker").text = sentence.to_string();
    let found = falsehoods(&trace);
    assert_matches!(&found[..], [one] if one.why.contains(reason));
}

const SHARDING: &str = "sharding?latency=constant&skip=all";

#[test]
fn a_message_that_was_not_sent_is_caught() {
    let link = format!("{SHARDING}&do=0.crash.A.0~200ms.join.K.D");
    for verb in ["sends cart 38", "replies Moved", "asks Node D", "tells Node D", "retries"] {
        assert_caught(&link, "in the middle", &format!("It {verb}."), "no message is sent");
    }
}

#[test]
fn a_message_that_went_elsewhere_is_caught() {
    let link = format!("{SHARDING}&do=200ms.join.K.D");
    assert_caught(&link, "Node A receives the new map", "It sends cart 38 to Node B.", "to Node B");
}

#[test]
fn a_message_that_has_arrived_is_caught() {
    let link = format!("{SHARDING}&do=0.delay.K-A.1.300ms~100ms.leave.K.C~200ms.view.R.63");
    let sentence = "The handoff from Node C has not arrived.";
    assert_caught(&link, "Node A receives the new map", sentence, "has arrived");
    assert_caught(&link, "The cluster starts", "A write is still on its way.", "in flight");
}

#[test]
fn groups_that_do_not_exist_are_caught() {
    let link = "quorum?n=3&skip=all&do=0.split.A~10ms.split.B";
    let sentence = "The network splits: Clinic A, Clinic C | Clinic B.";
    assert_caught(link, "Clinic B | Clinic C", sentence, "within a group");
    let sentence = "The network splits: Clinic A | Clinic B | Clinic C.";
    assert_caught(link, "Clinic B, Clinic C", sentence, "still reaches");
}

#[test]
fn a_rule_that_is_off_is_caught() {
    let link = "failure-detector?detector=swim&members=5&skip=all&off=later-wins&do=3s.crash.M4";
    assert_caught(link, "crashes", "It is dead: no other news overrides it.", "later-wins");
}

#[test]
fn a_request_without_its_name_is_caught() {
    let link = Link::parse("idempotency?skip=all&do=0.drop.Ana-S.1~100ms.pay.Ana~300ms.pay.Ana");
    let mut trace = catalog().run(&link).expect("a pattern of the catalog");
    assert!(falsehoods(&trace).is_empty());
    let part = trace.parts.iter_mut().find(|part| part.name == "confirmed");
    part.expect("a confirmation").text = "Ana's phone stops retrying.".to_string();
    assert_matches!(&falsehoods(&trace)[..], [one] if one.why.contains("which purchase"));
}
