//! Tests that each experiment shows what its text claims.

use super::{replies, run};
use crate::LeaderFollower;
use crate::checks::guarantees::{CONVERGED, DURABLE, FRESH, OWN_WRITES};
use testing::{self, assert_holds, assert_violated, badges, metric};

fn link(id: &str) -> &'static str {
    testing::experiment::<LeaderFollower>(id)
}

/// Returns the last address in the logs of A, B and C at the end of a run.
fn addresses(query: &str) -> Vec<String> {
    badges(&run(query))[2..5].to_vec()
}

#[test]
fn a_session_protects_only_its_own_user() {
    assert_eq!(replies(link("other-user")), ["Ana saved Elm", "Ben saw Oak", "Ana saw Elm"]);
    let trace = run(link("other-user"));
    assert_holds(&trace, OWN_WRITES);
    assert_violated(&trace, FRESH);
}

#[test]
fn reads_at_the_leader_are_fresh_and_fast() {
    let query = link("leader-reads");
    assert_eq!(replies(query), ["Ana saved Elm", "Ana saw Elm", "Ben saw Elm", "Ben saw Elm"]);
    assert_eq!(metric(&run(query), "reload_latency_ms"), Some(20.0));
}

#[test]
fn a_synchronous_save_waits_for_the_slowest_follower() {
    assert_eq!(replies(link("wait-for-all")), ["Ana saved Elm", "Ben saw Elm"]);
    assert_eq!(metric(&run(link("wait-for-all")), "save_latency_ms"), Some(530.0));
}

#[test]
fn a_crashed_follower_stops_only_synchronous_saves() {
    let query = link("follower-down");
    assert_eq!(replies(query), ["Ana gave up"]);
    assert_eq!(addresses(query), ["Elm St", "Elm St", "Oak St"]);
    let semi = run(&query.replace("=sync", "=semi"));
    assert_eq!(metric(&semi, "save_latency_ms"), Some(230.0));
}

#[test]
fn a_second_copy_does_not_make_reads_fresh() {
    assert_eq!(replies(link("safe-but-stale")), ["Ana saved Elm", "Ben saw Oak"]);
    assert_holds(&run(link("safe-but-stale")), DURABLE);
}

#[test]
fn a_failover_finds_the_second_copy_only_by_comparing_positions() {
    assert_eq!(replies(link("safe-failover")), ["Ana saved Elm", "Ana saw Elm"]);
    assert_holds(&run(link("safe-failover")), DURABLE);
    assert_eq!(replies(link("first-reply")), ["Ana saved Elm", "Ana saw Oak"]);
    assert_eq!(addresses(link("first-reply"))[2], "Oak St");
}

#[test]
fn an_isolated_leader_either_loses_a_change_or_stops_confirming() {
    let (available, consistent) = (link("stay-available"), link("stay-consistent"));
    assert_eq!(replies(available), ["Ana saved Elm", "Ben saved Pine"]);
    assert_violated(&run(available), DURABLE);
    assert_eq!(replies(consistent), ["Ben saved Pine", "Ana gave up"]);
    assert_holds(&run(consistent), DURABLE);
    for query in [available, consistent] {
        assert_eq!(addresses(query), ["Pine St"; 3]);
        assert_holds(&run(query), CONVERGED);
    }
}

#[test]
fn only_fencing_keeps_the_old_leader_from_confirming() {
    let query = link("no-fencing");
    assert_eq!(replies(query), ["Ana saved Elm", "Ben saved Pine"]);
    assert_violated(&run(query), DURABLE);
    assert_eq!(replies(&query.replace("&off=fence", "")), ["Ben saved Pine", "Ana gave up"]);
}
