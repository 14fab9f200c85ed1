//! Tests the guarantees and the metrics against their wording.

use super::run;
use crate::checks::guarantees::{ENDS, NO_LOST_UPDATE, SERIALIZABLE};
use testing::{assert_holds, assert_violated, promised};

#[test]
fn an_earlier_add_does_not_hide_a_lost_update() {
    let after_add = |interventions| {
        run(&format!(
            "100ms.read.A.all~200ms.set.B.kids.0~300ms.commit.B~400ms.add.A.kids.1{interventions}\
             ~600ms.commit.A&level=read-committed"
        ))
    };
    assert_violated(after_add("~500ms.set.A.kids.2").trace(), NO_LOST_UPDATE);
    for interventions in ["", "~450ms.read.A.kids~500ms.set.A.kids.2", "~500ms.sell.A.kids.1"] {
        assert_holds(after_add(interventions).trace(), NO_LOST_UPDATE);
    }
}

#[test]
fn no_order_fits_a_read_of_a_write_that_stays_uncommitted() {
    let dirty_read = |more| {
        run(&format!("0.set.A.kids.2~1s.read.B.kids~1s.commit.B{more}&level=read-uncommitted"))
    };
    for more in ["&off=idle", "~2s.crash.D"] {
        assert_violated(dirty_read(more).trace(), SERIALIZABLE);
    }
    assert_holds(dirty_read("~2s.commit.A").trace(), SERIALIZABLE);
}

#[test]
fn a_cycle_tells_two_transactions_of_one_clerk_apart() {
    let cycle = run("100ms.read.B.kids~200ms.set.A.kids.2~300ms.commit.A~400ms.read.A.all\
                     ~500ms.commit.A~600ms.set.B.adults.4~700ms.commit.B");
    let why = assert_violated(cycle.trace(), SERIALIZABLE);
    assert!(why.contains("transaction 2 saw the write to kids by Ana's transaction 1"), "{why}");
}

#[test]
fn a_reply_that_never_arrives_leaves_the_transaction_open() {
    for fault in ["115ms.pause.A", "125ms.pause.A", "0.hold.D-A.1"] {
        let stuck = run(&format!("100ms.set.A.kids.2~{fault}"));
        assert_holds(stuck.trace(), ENDS);
        assert_eq!(promised(stuck.with("off=idle").breaks(&[ENDS]).trace(), ENDS), Ok(()));
    }
}

#[test]
fn a_stopped_database_excuses_an_open_transaction_unless_a_rule_is_off() {
    for fault in ["crash", "pause"] {
        let open = run(&format!("0.read.A.all~1s.{fault}.D"));
        assert!(promised(open.breaks(&[ENDS]).trace(), ENDS).is_err());
        assert_eq!(promised(open.with("off=idle").trace(), ENDS), Ok(()));
        assert_holds(run(&format!("0.read.A.all~0.commit.A~1s.{fault}.D")).trace(), ENDS);
    }
}

#[test]
fn the_boat_counts_more_passengers_than_a_row_can() {
    run("0.set.A.adults.0~0.set.A.kids.0~0.commit.A~1s.sell.A.adults.6~1s.sell.B.adults.6\
         ~2s.commit.A~3s.commit.B&level=read-committed")
    .metrics(&[("adults", 6), ("overbooked", 6)]);
}

#[test]
fn a_deadlock_and_its_waits_count_although_they_never_end() {
    // The waits begin at 1.01 s, and the run ends with the clerks' timeouts at 13 s.
    run("0.add.A.adults.1~0.add.B.kids.1~1s.add.A.kids.1~1s.add.B.adults.1&off=deadlock")
        .metrics(&[("deadlocks", 1), ("aborts", 0), ("wait_ms", 2 * 11_990)]);
}

#[test]
fn only_a_committed_attempt_counts_as_turning_customers_away() {
    for (end, count) in [("", 0), ("~1s.rollback.A", 0), ("~1s.commit.A", 3), ("~6s.commit.A", 3)] {
        run(&format!("0.sell.A.kids.3{end}")).metrics(&[("turned_away", count)]);
    }
}
