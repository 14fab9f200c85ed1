//! Tests that captions, notes and story parts are true of their run.

use super::super::Sharding;
use lesson::run::Trace;
use testing::{self, metric, narration, sentences_of};

fn run(query: &str) -> Trace {
    testing::run::<Sharding>(&format!("latency=constant&skip=all&{query}"))
}

#[test]
fn a_request_that_waits_for_the_map_does_not_wait_for_the_handoff() {
    let trace = run("do=0.delay.K-A.1.300ms~100ms.leave.K.C~200ms.view.R.63");
    assert_eq!(sentences_of(&trace, "answered").len(), 1);
    assert_eq!(sentences_of(&trace, "waits"), [""; 0]);
    assert!(trace.parts.iter().all(|part| part.name != "held"));
    assert!(trace.records.iter().any(|it| it.text.contains("lacks the new map")));
}

#[test]
fn a_wait_for_one_of_several_handoffs_is_reported_once() {
    let trace = run("do=0.delay.C-D.1.300ms~200ms.join.K.D~220ms.view.R.63");
    assert!(sentences_of(&trace, "imports").len() > 1);
    assert_eq!(sentences_of(&trace, "waits").len(), 1);
}

#[test]
fn carts_that_were_created_later_count_as_carts() {
    let trace = run("carts=1&do=0.add.R.64.tea~0.add.R.65.tea~200ms.join.K.D");
    assert!(narration(&trace, "new-map").contains("3 of 3 carts"));
    assert!(narration(&trace, "move-done").contains("3 carts"));
    assert_eq!(metric(&trace, "moved_percent"), Some(100.0));
}

#[test]
fn a_cart_that_is_created_during_the_join_counts_only_if_it_moves() {
    let join = "carts=1&do=0.delay.K-R.1.500ms~0.delay.K-C.1.90ms~200ms.join.K.D";
    for later in ["210ms.add.R.64.tea", "2s.add.R.5.tea"] {
        assert_eq!(metric(&run(&format!("{join}~{later}")), "moved_percent"), Some(100.0));
    }
}

#[test]
fn a_handoff_that_a_crash_prevents_is_not_told_as_sent() {
    let trace = run("do=0.crash.A.0~200ms.join.K.D");
    let text = narration(&trace, "handoff");
    assert!(text.contains("about to hand cart 38"), "{text}");
    assert!(text.ends_with("before it sends anything."), "{text}");
}

fn has_caption(trace: &Trace, words: &str) -> bool {
    trace.records.iter().any(|record| record.text.contains(words))
}

#[test]
fn a_reply_that_a_crash_prevents_is_not_told_as_sent() {
    assert!(has_caption(&run("do=100ms.view.R.63"), "replies with"));
    assert!(!has_caption(&run("do=0.crash.C.0~100ms.view.R.63"), "replies with"));
}

#[test]
fn a_repeated_handoff_is_told_as_ignored_only_if_it_is() {
    let query = "do=0.drop.D-C.1~200ms.join.K.D";
    assert!(has_caption(&run(query), "stores nothing"));
    assert!(!has_caption(&run(&format!("{query}&off=import-once")), "stores nothing"));
}
