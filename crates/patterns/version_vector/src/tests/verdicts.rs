//! Tests that convergence is judged only if there are records to compare, and that a stock count
//! excuses only the error that it causes.

use super::run;
use crate::VersionVectors;
use crate::checks::guarantees::{CONVERGED, COUNTED, STOCK};
use testing::{assert_holds, assert_not_judged, excuse};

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
