//! Tests that the store recovers from a stale map, a coordinator's crash and lost messages. The
//! digests are those of release 0.3.0, which did not.

use super::{SETTLED, Sharding, count, row};
use lesson::run::digest::{DigestMatch, compare};
use testing::{assert_holds, assert_no_violations, metric, run};

/// The app server misses the map without Node C, which is then switched off.
pub(super) const STALE_MAP: &str = "latency=constant&skip=all&do=0.drop.K-R.1~100ms.leave.K.C~\
    400ms.crash.C~500ms.view.R.63~3s.view.R.63";

#[test]
fn a_stale_map_is_replaced_after_a_timeout() {
    let trace = run::<Sharding>(STALE_MAP);
    assert_eq!(["gives-up", "reroutes", "answered"].map(|fact| count(&trace, fact)), [1, 1, 1]);
    assert_eq!(row(&trace, "R", "map"), row(&trace, "K", "map"));
    assert_no_violations(&trace);
    let part = trace.parts.iter().find(|part| part.name == "no-answer").expect("a timeout");
    assert!(part.text.contains("stale map"), "{}", part.text);
    assert_eq!(compare("f19-5emZJaqjPk7fJn6ftZd6sk4", &trace), DigestMatch::FromEarlierRelease(19));
}

#[test]
fn the_map_is_requested_again_if_the_request_or_the_reply_is_lost() {
    let trace = run::<Sharding>(&format!("{STALE_MAP}~0.drop.R-K.1~0.drop.K-R.2"));
    assert_eq!(["doubts-map", "answered"].map(|fact| count(&trace, fact)), [3, 1]);
}

#[test]
fn a_current_map_does_not_send_a_request_twice() {
    let trace = run::<Sharding>("skip=all&do=100ms.crash.C~200ms.view.R.63~3s.view.R.63");
    assert_eq!(["gives-up", "reroutes"].map(|fact| count(&trace, fact)), [2, 0]);
}

#[test]
fn a_postponed_change_survives_a_crash_of_the_coordinator() {
    let trace = run::<Sharding>(
        "latency=constant&skip=all&do=100ms.join.K.D~120ms.leave.K.A~150ms.crash.K~160ms.restart.K",
    );
    assert_eq!(row(&trace, "K", "map").as_deref(), Some("version 3: B, C, D"));
    assert_holds(&trace, SETTLED);
    assert_eq!(
        compare("f20-FehDJoPnLzda_uSMEEsQvkqX", &trace),
        DigestMatch::FromEarlierRelease(20)
    );
}

#[test]
fn a_cut_that_the_move_does_not_cross_does_not_end_the_run() {
    for seed in 1..=effort::cases(100) {
        let query = format!("skip=all&loss=30%&do=0.cut.A-B~200ms.join.K.D&seed={seed}");
        assert_eq!(count(&run::<Sharding>(&query), "move-done"), 1, "{query}");
    }
    let trace = run::<Sharding>("skip=all&loss=30%&do=0.cut.A-B~200ms.join.K.D");
    assert_holds(&trace, SETTLED);
    assert_eq!(compare("f30-9kXkJLF3Q6ylSVqcq5AQ2q7or1Cmj9Q0-N", &trace), DigestMatch::Same);
}

#[test]
fn a_request_that_a_crash_of_the_app_server_loses_counts_as_unanswered() {
    for restart in ["", "~300ms.restart.R"] {
        let trace = run::<Sharding>(&format!("skip=all&do=100ms.view.R.63~101ms.crash.R{restart}"));
        assert_eq!(metric(&trace, "unanswered"), Some(1.0));
    }
}
