//! Tests that verdicts and metrics agree with what a run did, and which outages excuse a move that
//! does not finish.

use std::assert_matches;

use crate::Sharding;
use crate::checks::guarantees::{FRESH, ONE_OWNER, SETTLED};
use lesson::run::trace::VerdictStatus;
use testing::{assert_holds, assert_violated, experiment, metric, run, verdict_status};

/// In this run, Node D joins, and only Node C hands it a cart.
const JOIN: &str = "latency=constant&skip=all&do=200ms.join.K.D";

fn excuse(query: &str) -> Option<String> {
    testing::excuse::<Sharding>(query, SETTLED)
}

#[test]
fn the_excuse_names_the_outage_that_blocks_the_move() {
    for (fault, cause) in [
        ("0.crash.D", "Node D is not running"),
        ("205ms.crash.K", "the coordinator is not running"),
        ("0.cut.A-B~0.cut.C-D", "Node C cannot reach Node D"),
        ("0.cut.D-C", "Node D cannot reach Node C"),
        ("0.cut.B-K", "Node B cannot reach the coordinator"),
    ] {
        let why = excuse(&format!("{JOIN}~{fault}"));
        assert!(why.as_ref().is_some_and(|why| why.contains(cause)), "{fault}: {why:?}");
    }
}

#[test]
fn an_outage_that_is_not_the_cause_does_not_hide_the_missing_resend() {
    // The move never uses the first connection. The other faults come after it has stalled.
    for fault in ["0.cut.A-B", "0.crash.R", "5s.crash.D", "5s.split.C"] {
        assert_eq!(excuse(&format!("off=resend&{JOIN}~0.drop.C-D.1~{fault}")), None, "{fault}");
    }
    assert!(excuse(&format!("off=resend&{JOIN}~0.crash.D")).is_some());
}

/// The cut does not affect the first move, which message loss only delays.
#[test]
fn a_run_goes_on_to_the_postponed_move_that_is_blocked() {
    let query = "nodes=4&vnodes=1&loss=50%&seed=212&skip=all&do=192ms.add.R.7.item0~\
        201ms.add.R.7.item1~502ms.add.R.55.item2~656ms.add.R.13.item3~541ms.join.K.A~\
        780ms.add.R.7.item5~514ms.leave.K.B~294ms.view.R.63~643ms.view.R.63~945ms.leave.K.C~\
        337054us.join.K.B~313134us.cut.A,D-C";
    testing::assert_no_violations(&run::<Sharding>(query));
}

#[test]
fn an_old_owner_that_checks_nothing_is_a_second_owner() {
    let trace = run::<Sharding>(experiment::<Sharding>("stale-map"));
    assert_matches!(verdict_status(&trace, ONE_OWNER), VerdictStatus::Broken(..=20, _));
    assert_holds(&run::<Sharding>("off=check-owner&skip=all&do=1s.view.R.63"), ONE_OWNER);
}

#[test]
fn a_crashed_node_answers_for_no_cart() {
    let query = format!("off=wait-for-cart&{JOIN}~0.crash.C");
    assert_holds(&run::<Sharding>(&query), ONE_OWNER);
    assert_violated(&run::<Sharding>(&format!("{query}~1s.restart.C")), ONE_OWNER);
}

#[test]
fn an_owner_answers_for_a_cart_that_it_never_got() {
    let query = format!("off=hand-off&{JOIN}~900ms.cut.K-D~1s.leave.K.D");
    assert!(assert_violated(&run::<Sharding>(&query), ONE_OWNER).contains("Node D"));
}

#[test]
fn a_view_from_the_cache_is_judged() {
    let query = "off=hand-off&nodes=4&traffic=1&hot=100%&cache=on&latency=constant&skip=all&\
        do=1ms.leave.K.B~200ms.add.R.55.tea";
    assert!(assert_violated(&run::<Sharding>(query), FRESH).contains("cache"));
}

#[test]
fn a_cart_has_moved_once_it_has_arrived() {
    let lost = run::<Sharding>(experiment::<Sharding>("delete-early"));
    assert_eq!(metric(&lost, "moved"), Some(2.0));
    assert_eq!(metric(&lost, "moved_percent"), Some(100.0 * 2.0 / 12.0));
    let stuck = run::<Sharding>(&format!("{JOIN}~0.crash.D"));
    assert_eq!(["moved", "fullest"].map(|it| metric(&stuck, it)), [Some(0.0), Some(4.0)]);
    let repeated = run::<Sharding>(&format!("off=import-once&{JOIN}~0.drop.D-C.1"));
    assert_eq!(metric(&repeated, "moved"), Some(3.0));
}

#[test]
fn the_first_join_may_follow_a_leave() {
    let trace = run::<Sharding>("nodes=4&skip=all&do=200ms.leave.K.B~1s.join.K.B");
    assert_eq!(metric(&trace, "moved_percent"), Some(25.0));
}

#[test]
fn an_app_server_that_stays_paused_answers_no_request() {
    let trace = run::<Sharding>("skip=all&do=200ms.view.R.63~201ms.pause.R");
    assert_eq!(metric(&trace, "unanswered"), Some(1.0));
}
