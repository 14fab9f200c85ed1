//! Tests that verdicts and metrics follow what the servers have received and shown.

use super::{assert_reached, run};
use crate::checks::guarantees::{CAUSAL, COMPLETE, CONVERGED, MET, ORDERED, SAME};
use lesson::run::trace::VerdictStatus;
use testing::{assert_holds, assert_not_judged, assert_violated, verdict_status};

#[test]
fn different_servers_that_are_all_alone_have_not_converged() {
    let like = |faults: &str| run(&format!("servers=3&skip=all&do=100ms.like.S1.Ana~{faults}"));
    assert_not_judged(&like("0.split.S1.S2.S3"), CONVERGED);
    assert_not_judged(&like("0.crash.S2~0.crash.S3"), CONVERGED);
    assert_holds(&like("0.crash.S3"), CONVERGED);
    assert_holds(&like("5s.split.S1.S2.S3"), CONVERGED);
}

#[test]
fn the_clock_condition_covers_every_kind_of_event() {
    for (rule, interventions) in [
        ("merge-clock", "10ms.comment.S1.A.hi~50ms.comment.S2.B.yes"),
        ("count-events", "10ms.comment.S1.A.hi"),
        ("count-events", "10ms.like.S1.A~10ms.like.S1.B"),
        ("count-events", "10ms.like.S1.A~20ms.sync.S1"),
        ("count-events", "10ms.unlike.S1.A~20ms.unlike.S1.A"),
    ] {
        let query = format!("gossip=off&skip=all&do={interventions}");
        assert_holds(&run(&query), ORDERED);
        let trace = run(&format!("{query}&off={rule}"));
        assert!(
            matches!(verdict_status(&trace, ORDERED), VerdictStatus::Broken(2, _)),
            "{interventions}"
        );
    }
    assert_holds(&run("off=count-events&gossip=off&skip=all&do=10ms.double.S1.A"), ORDERED);
}

#[test]
fn a_server_has_heard_of_a_like_that_it_drops() {
    for mistake in ["overwrite", "compare-by-sum"] {
        let query =
            format!("mistake={mistake}&gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C");
        assert_holds(&run(&query), COMPLETE);
        assert_violated(&run(&format!("{query}~20ms.sync.S1")), COMPLETE);
    }
}

#[test]
fn a_hidden_timestamp_does_not_make_likes_differ() {
    let query = "mistake=shared-slot&skip=all&do=10ms.like.S1.B~12ms.like.S2.C";
    let trace = run(&format!("{query}&merge=last-writer-wins"));
    assert_holds(&trace, SAME);
    assert_reached(&trace, MET);
    assert_violated(&run(&format!("{query}&merge=set-of-users")), SAME);
}

#[test]
fn a_copy_on_a_lost_disk_equals_no_other() {
    let query = "gossip=off&skip=all&do=10ms.like.S1.B~20ms.sync.S1~21ms.crash.S1";
    assert_reached(&run(query), MET);
    let lost = run(&format!("{query}&disk=lost"));
    assert_eq!(*verdict_status(&lost, MET), VerdictStatus::NeverReached);
}

#[test]
fn another_comment_with_the_same_id_is_not_the_one_that_a_reply_answers() {
    let query = "disk=lost&gossip=off&skip=all&do=10ms.comment.S1.A.hi~30ms.crash.S1~\
                 40ms.restart.S1~50ms.comment.S1.B.where~70ms.comment.S1.C.here";
    assert_holds(&run(query), CAUSAL);
    assert_violated(&run(&format!("{query}&mistake=reuse-slot")), CAUSAL);
}

fn measured(query: &str, name: &str) -> Option<f64> {
    run(query).metrics.iter().find(|metric| metric.name == name).expect("a metric").value
}

#[test]
fn a_like_that_never_spreads_has_no_time_to_converge() {
    for fault in ["crash", "pause"] {
        let query = format!("skip=all&do=0.{fault}.S2~10ms.like.S1.B");
        assert_eq!(measured(&query, "converge_ms"), None, "{fault}");
    }
    assert!(measured("servers=3&skip=all&do=0.crash.S2~10ms.like.S1.B", "converge_ms") > Some(0.0));
}

#[test]
fn a_reply_inside_a_copy_can_be_early_too() {
    let query = "servers=4&causal=off&gossip=off&skip=all&do=0.drop.S1-S3.1~0.drop.S1-S4.1~\
                 0.drop.S2-S4.1~10ms.comment.S1.A.hi~30ms.comment.S2.B.yes";
    assert_eq!(measured(query, "comments_early"), Some(1.0));
    let synced = format!("{query}~50ms.sync.S3~70ms.sync.S3");
    assert_eq!(measured(&synced, "comments_early"), Some(2.0));
}

#[test]
fn under_last_write_wins_the_same_count_and_timestamp_have_converged() {
    let query = "merge=last-writer-wins&gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C";
    assert_holds(&run(&format!("{query}~50ms.sync.S2")), CONVERGED);
    assert_violated(&run(&format!("{query}~50ms.sync.S1")), CONVERGED);
    assert_violated(
        &run(&format!("{query}~50ms.sync.S2~90ms.comment.S1.A.hi~0.drop.S1-S2.1")),
        CONVERGED,
    );
}
