//! Tests which runs leave a guarantee open, and which faults excuse a violation.

use super::run;
use crate::Raft;
use crate::checks::guarantees::{DURABLE, ELECTED, HEARD, IN_ORDER, MATCHING, ONE_LEADER, TAKEN};
use crate::engine::algorithm::RULES;
use testing::{assert_holds, assert_not_judged, excuse, rules};

const THREE: &str = "nodes=3&latency=constant&skip=all";

#[test]
fn a_subscriber_that_never_gets_an_event_is_not_judged() {
    let alert = format!("{THREE}&do=1s.alert.S1");
    for (fault, who) in [("0.cut.ES-OP", "operator"), ("0.crash.DB", "database")] {
        let why = assert_not_judged(&run(&format!("{alert}~{fault}")), TAKEN);
        assert!(why.contains(who) && why.contains("event 1"), "{why}");
    }
    assert_holds(&run(&alert), TAKEN);
    assert_holds(&run(&format!("{alert}~400ms.unsubscribe.OP")), TAKEN);
}

#[test]
fn an_operator_that_restarts_while_subscribing_gets_the_event_and_the_guarantee_holds() {
    let trace = run(&format!(
        "{THREE}&do=400ms.unsubscribe.OP~500ms.subscribe.OP~0.drop.OP-ES.2~510ms.crash.OP~\
         520ms.restart.OP~1s.alert.S1"
    ));
    let mut notes = trace.records.iter().flat_map(|record| &record.notes);
    let has_event =
        notes.any(|it| it.fact_id == "takes-event" && Some(it.node) == trace.node_by_code("OP"));
    assert!(has_event);
    assert_holds(&trace, TAKEN);
}

#[test]
fn the_election_is_not_judged_without_a_connected_majority() {
    assert_not_judged(&run(&format!("{THREE}&do=0.crash.A~0.crash.B")), ELECTED);
    assert_holds(&run(&format!("{THREE}&do=0.crash.A")), ELECTED);
}

#[test]
fn a_leader_that_stays_paused_without_a_majority_is_excused() {
    let query = "skip=all&do=350ms.split.C.A,B,D,E~360ms.pause.C";
    assert!(excuse::<Raft>(query, HEARD).is_some_and(|why| why.contains("Node C")));
}

#[test]
fn without_replication_nothing_about_leaders_terms_or_commits_is_judged() {
    let trace = run("replication=none");
    for id in [ONE_LEADER, HEARD, MATCHING, IN_ORDER, DURABLE] {
        assert_not_judged(&trace, id);
    }
}

#[test]
fn a_slow_clock_only_delays_an_isolated_leader_and_excuses_no_rule() {
    let isolated = "skip=all&do=350ms.split.C.A,B,D,E";
    let slow = format!("{isolated}~340ms.clock.C.0,10%");
    assert_holds(&run(&slow), HEARD);
    for query in [slow, format!("{isolated}~0.crash.S1.5")] {
        assert_eq!(excuse::<Raft>(&format!("off=quorum-check&{query}"), HEARD), None, "{query}");
    }
}

#[test]
fn the_excuse_names_a_disk_that_held_the_lost_entry() {
    // Node A is down from the start, so its disk never has an entry.
    let query =
        format!("{THREE}&do=0.damage.A~1ms.crash.A~2s.damage.B~2.1s.crash.B~2.2s.restart.B");
    assert!(excuse::<Raft>(&query, DURABLE).is_some_and(|why| why.contains("Node B")));
}

#[test]
fn harmless_faults_excuse_no_broken_rule() {
    let harmless = "1us.clock.A.0,10%~2us.clock.A.0,100%~3us.damage.A";
    rules::no_rule_is_excused_by::<Raft>(&RULES, harmless);
}
