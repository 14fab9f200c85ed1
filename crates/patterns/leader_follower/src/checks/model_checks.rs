//! Defines the model checks of the **Proofs** tool. Each tries every ordering of a few
//! commands and their messages, within bounds on the number of faults.

use super::guarantees::{CONVERGED, DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use lesson::Bounds;
use lesson::kit::tables::{
    ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
};
use pieces::{ModelChecks, model_checks};

/// The model checks. In `expect_holds`, the last argument is the expected number of states. In
/// `expect_violation`, it is the length of the shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "own-writes",
        expect_holds(
            "With sessions, Ana sees her own change despite a lost and a duplicated message",
            "",
            &["save.Ana.elm", "reload.Ana.C"],
            Bounds { max_duplicates: 1, ..ONE_LOST_MESSAGE },
            OWN_WRITES,
            3_178,
        )
    ),
    (
        "monotonic",
        expect_holds(
            "With sessions, Ben never goes back in time despite a crash",
            "",
            &["save.Ana.elm", "reload.Ben.B", "reload.Ben.C"],
            ONE_CRASH,
            MONOTONIC,
            11_914,
        )
    ),
    (
        "fresh",
        expect_holds(
            "With synchronous replication, a reload is up to date despite a failover",
            "replication=sync&reads=any",
            &["save.Ana.elm", "failover.M", "reload.Ben.C"],
            Bounds::NO_FAULTS_OR_TIMERS,
            FRESH,
            89_692,
        )
    ),
    (
        "durable",
        expect_holds(
            "With semi-synchronous replication, a failover loses no saved change",
            "replication=semi",
            &["save.Ana.elm", "failover.M"],
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            21_402,
        )
    ),
    (
        "converged",
        expect_holds(
            "A follower ends up with the leader’s log despite late and duplicated messages",
            "nodes=2",
            &["save.Ana.elm", "save.Ana.pine"],
            ONE_DUPLICATE,
            CONVERGED,
            756,
        )
    ),
    (
        "no-sessions",
        expect_violation(
            "Without sessions, Ana misses her own change",
            "reads=any",
            &["save.Ana.elm", "reload.Ana.C"],
            Bounds::NO_FAULTS_OR_TIMERS,
            OWN_WRITES,
            6,
        )
    ),
    (
        "async-failover",
        expect_violation(
            "With asynchronous replication, a failover loses a saved change",
            "",
            &["save.Ana.elm", "failover.M"],
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            9,
        )
    ),
];
