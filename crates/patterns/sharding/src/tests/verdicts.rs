//! Tests which outages excuse a move that does not finish.

use crate::Sharding;
use crate::checks::guarantees::SETTLED;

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
    testing::assert_no_violations(&testing::run::<Sharding>(query));
}
