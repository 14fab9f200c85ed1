//! Tests that a run which leaves a transfer open does not count as keeping a guarantee.

use super::run;
use crate::checks::guarantees::{AGREEMENT, MONEY, RESOLVED, TERMINATION};
use testing::{assert_holds, assert_not_judged, assert_violated, metric};

#[test]
fn more_crashes_do_not_make_termination_hold() {
    let blocked = "latency=constant&do=30ms.crash.C";
    assert_violated(&run(blocked), TERMINATION);
    let down = format!("{blocked}~40ms.crash.N1~40ms.crash.N2");
    let restarted = format!("{down}~60ms.restart.N1~60ms.restart.N2");
    for protocol in ["basic", "presumed-abort", "cooperative", "three-phase"] {
        let why =
            |query| assert_not_judged(&run(&format!("protocol={protocol}&{query}")), TERMINATION);
        assert!(why(&down).contains("Node 1 is down"), "{protocol}");
        assert!(why(&restarted).contains("Node 1 has restarted"), "{protocol}");
    }
    assert_holds(&run(&format!("{restarted}~1s.restart.C")), TERMINATION);
}

#[test]
fn termination_is_not_judged_while_a_restarted_node_reaches_no_replicated_coordinator() {
    let query = "coordinators=3&latency=constant&do=30ms.split.N1~40ms.crash.N1~60ms.restart.N1";
    assert_not_judged(&run(query), TERMINATION);
    assert_holds(&run(&format!("{query}~1s.heal")), TERMINATION);
}

#[test]
fn money_in_no_account_is_not_judged() {
    let none =
        "protocol=none&latency=constant&skip=all&do=50ms.crash.N2~200ms.transfer.C.N1.N2.500";
    let trace = run(none);
    assert_eq!(metric(&trace, "in_no_account"), Some(500.0));
    assert!(assert_not_judged(&trace, MONEY).contains("$500"));
    assert_not_judged(&trace, TERMINATION);
    assert_holds(&run(&format!("{none}~1s.restart.N2")), MONEY);
    // With a commit protocol, the credit is on the disk of the node that is down.
    assert_holds(&run("latency=constant&do=30ms.crash.N2"), MONEY);
}

#[test]
fn a_saga_that_cannot_take_its_first_step_is_not_judged() {
    let query = "protocol=saga&latency=constant&skip=all&do=0.crash.N1~100ms.transfer.C.N1.N2.500";
    assert_not_judged(&run(query), RESOLVED);
    assert_holds(&run(&format!("{query}~1s.restart.N1")), RESOLVED);
}

/// Node 1 commits, loses that record in a crash and then aborts, while the others have committed.
#[test]
fn a_reversed_decision_breaks_agreement() {
    for crash in ["54ms.crash.N1.1", "56ms.crash.N1"] {
        let trace = run(&format!(
            "off=log-then-ack&participants=3&latency=constant&\
             do={crash}~80ms.transfer.C.N2.N3.100~200ms.restart.N1"
        ));
        assert_violated(&trace, AGREEMENT);
    }
}
