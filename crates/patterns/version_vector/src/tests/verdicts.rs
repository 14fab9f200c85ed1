//! Tests that verdicts and metrics follow what was really shipped, written and received, and that a
//! stock count excuses only the error that it causes.

use super::run;
use crate::VersionVectors;
use crate::checks::guarantees::{
    CONVERGED, COUNTED, GROWS, KEEPS, LAWS, NOT_OVERSOLD, STOCK, TRUE_CONFLICTS,
};
use testing::{assert_holds, assert_not_judged, assert_violated, excuse};

#[test]
fn different_records_that_are_all_alone_have_not_converged() {
    let ship = |faults: &str| run(&format!("skip=all&do=100ms.ship.A.5~{faults}"));
    assert_not_judged(&ship("0.split.A.B.C"), CONVERGED);
    assert_not_judged(&ship("0.crash.B~0.crash.C"), CONVERGED);
    assert_holds(&ship("0.crash.C"), CONVERGED);
}

#[test]
fn a_count_whose_missed_movements_cancel_out_excuses_no_broken_rule() {
    let count = "10ms.ship.B.5~11ms.receive.B.5~12ms.count.A.100";
    let query = format!("off=movements-once&skip=all&do={count}~5s.ship.A.7~5s.ship.B.9");
    for guarantee in [COUNTED, STOCK] {
        assert_eq!(excuse::<VersionVectors>(&query, guarantee), None, "{guarantee}");
    }
}

#[test]
fn overselling_counts_although_no_record_shows_it() {
    let rules = ["resolve=keep-highest", "resolve=priority", "resolve=keep-siblings"];
    for setting in rules.into_iter().chain(["scheme=last-writer-wins", "sync=off"]) {
        let query = format!("{setting}&skip=all&do=10ms.ship.A.8~11ms.ship.B.7");
        assert_violated(&run(&format!("{query}&opening=10")), NOT_OVERSOLD);
        assert_holds(&run(&format!("{query}&opening=15")), NOT_OVERSOLD);
    }
}

#[test]
fn timestamps_have_no_vector_to_judge() {
    assert_not_judged(&run("scheme=last-writer-wins"), GROWS);
}

#[test]
fn pruning_makes_the_order_of_syncs_matter() {
    let query = "scheme=dotted&warehouses=4&workload=busy&sync=200ms";
    assert_holds(&run(query), LAWS);
    assert_violated(&run(&format!("{query}&prune=2")), LAWS);
}

/// Warehouse A names two writes A.1, and the others have the first one.
const REUSED: &str = "off=number-once&sync=off&skip=all&do=10ms.receive.A.20~20ms.sync.A~\
                      100ms.crash.A~110ms.restart.A~120ms.receive.A.10";

#[test]
fn a_write_is_lost_where_it_is_taken_for_another_with_its_dot() {
    for guarantee in [KEEPS, COUNTED] {
        assert_holds(&run(REUSED), guarantee);
        assert_violated(&run(&format!("{REUSED}~150ms.sync.A")), guarantee);
        // The second write has also read B.1, so its vector is larger after all.
        let larger = run(&format!("{REUSED}~11ms.ship.B.1~50ms.sync.B~150ms.sync.A"));
        assert_holds(&larger, guarantee);
    }
    assert_eq!(measured(REUSED, "movements"), Some(2.0));
}

#[test]
fn a_reused_dot_does_not_make_a_real_conflict_false() {
    // B.1 has read only the first A.1.
    let trace = run(&format!("{REUSED}~40ms.ship.C.1~50ms.sync.C~45ms.ship.B.1~150ms.sync.A"));
    assert_holds(&trace, TRUE_CONFLICTS);
}

fn measured(query: &str, name: &str) -> Option<f64> {
    run(query).metrics.iter().find(|metric| metric.name == name).expect("a metric").value
}

#[test]
fn a_write_that_never_spreads_has_no_time_to_converge() {
    for fault in ["crash", "pause"] {
        let query = format!("warehouses=2&skip=all&do=0.{fault}.B~10ms.ship.A.1");
        assert_eq!(measured(&query, "converge_ms"), None, "{fault}");
    }
    assert!(measured("skip=all&do=0.crash.B~10ms.ship.A.1", "converge_ms") > Some(0.0));
}
