//! Tests when convergence is not judged, and which violations a failover excuses.

use super::run;
use crate::LeaderFollower;
use crate::checks::guarantees::{CONVERGED, DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use testing::{assert_holds, assert_not_judged, assert_violated, metric};

const PLAIN: &str = "latency=constant&skip=all";

fn excuse(query: &str, guarantee: &str) -> Option<String> {
    testing::excuse::<LeaderFollower>(&format!("{PLAIN}&{query}"), guarantee)
}

#[test]
fn unequal_logs_that_no_leader_can_repair_are_not_judged() {
    for (faults, obstacle) in [
        ("0.drop.A-C.1~400ms.failover.M~415ms.crash.M", "no node leads"),
        ("0.drop.A-C.1~200ms.crash.A", "Node A is not running"),
        ("0.crash.C", "Node C is not running"),
        ("0.cut.A-C", "cut"),
    ] {
        let trace = run(&format!("{PLAIN}&do=100ms.save.Ana.elm~{faults}"));
        let why = assert_not_judged(&trace, CONVERGED);
        assert!(why.contains(obstacle), "{faults}: {why}");
    }
    assert_holds(&run(&format!("{PLAIN}&do=100ms.save.Ana.elm~1s.crash.C")), CONVERGED);
}

#[test]
fn a_chosen_node_that_does_not_lead_yet_gives_no_stale_answer() {
    let query = "reads=leader&do=0.split.A,Ana~0.drop.M-B.2~100ms.save.Ana.elm~200ms.failover.M~\
                 400ms.reload.Ben.B";
    assert_holds(&run(&format!("{PLAIN}&{query}")), FRESH);
}

#[test]
fn a_read_from_the_old_leader_is_not_blamed_on_a_lost_change() {
    let query = "reads=leader&do=50ms.split.A,Ana~100ms.failover.M~200ms.save.Ben.pine~\
                 600ms.reload.Ana.A";
    for query in [query.replace("600ms", "400ms"), format!("replication=semi&{query}")] {
        assert_eq!(metric(&run(&format!("{PLAIN}&{query}")), "lost_writes"), Some(0.0));
        assert!(excuse(&query, FRESH).is_some_and(|why| why.contains("old leader")), "{query}");
    }
}

#[test]
fn a_failover_that_loses_the_change_excuses_the_read() {
    let query = "do=100ms.save.Ana.elm~130ms.reload.Ana.A~160ms.split.A~200ms.failover.M~\
                 600ms.reload.Ana.B";
    for guarantee in [OWN_WRITES, MONOTONIC] {
        assert!(excuse(query, guarantee).is_some_and(|why| why.contains("lose")), "{guarantee}");
    }
}

#[test]
fn a_harmless_failover_excuses_no_broken_rule() {
    let start = "do=10ms.failover.M~900ms.cut.A-C~1s.save.Ana.elm";
    let own = format!("off=wait-for-position&{start}~1.1s.reload.Ana.C");
    assert_eq!(excuse(&own, OWN_WRITES), None);
    let back = format!("off=remember-read&{start}~1.1s.reload.Ben.A~1.2s.reload.Ben.C");
    assert_eq!(excuse(&back, MONOTONIC), None);
}

/// The old leader's late log erases Ana's Pine St from Node B, which then uses its position again.
#[test]
fn a_save_is_lost_if_another_address_takes_its_position() {
    let trace = run(&format!(
        "{PLAIN}&replication=semi&off=fence,only-newer&do=0.hold.A-B.1~0.drop.A-C.1~\
         10ms.save.Ben.elm~15ms.cut.M-A~30ms.dup.A-B.1~300ms.failover.M~450ms.save.Ana.pine~\
         520ms.deliver.A-B.1~550ms.save.Ben.oak~2s.reload.Ana.B"
    ));
    assert_violated(&trace, DURABLE);
    assert_violated(&trace, OWN_WRITES);
    assert_eq!(metric(&trace, "lost_writes"), Some(1.0));
}
