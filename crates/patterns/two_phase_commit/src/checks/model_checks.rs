//! The model checks that **Proofs** offers, each with its expected result and its limits on
//! crashes, lost messages and timeouts. The searches for the shortest counterexample when a rule is
//! switched off are in `engine/algorithm.rs`.
//!
//! A model check tests a guarantee in every order of events within those limits. Larger model
//! checks would take too long in the browser, so they run as tests in `tests/runs/checker`.

use super::guarantees::{AGREEMENT, ATOMIC, ISOLATED, LOCKED, MONEY, TERMINATION};
use lesson::kit::tables::{expect_holds, expect_violation};
use lesson::{Bounds, DeliveryMode, TimerModel};
use pieces::{ModelChecks, model_checks};

/// Messages may be lost, duplicated or delayed without limit, and timers may fire at any moment.
const UNRELIABLE: Bounds = Bounds {
    delivery_mode: DeliveryMode::Redeliverable,
    timers: TimerModel::FireAnytime,
    ..Bounds::NO_FAULTS_OR_TIMERS
};
/// Like `UNRELIABLE`, and one node crashes and restarts.
const UNRELIABLE_AND_CRASH: Bounds = Bounds { max_crashes: 1, max_restarts: 1, ..UNRELIABLE };
/// Timers may fire at any moment, and messages arrive once.
const TIMEOUTS: Bounds = Bounds { timers: TimerModel::FireAnytime, ..Bounds::NO_FAULTS_OR_TIMERS };

const TRANSFER: &[&str] = &["transfer.C.N1.N2.1000"];
/// A transfer, and an audit at any moment after the transfer was requested.
const TRANSFER_AND_AUDIT: &[&str] = &["transfer.C.N1.N2.1000", "audit.C"];

/// The moves that are played before the search begins: both nodes vote yes, the coordinator crashes
/// after proposing COMMIT, and Node 1 asks it for the decision in vain. From there, Node 1 can ask
/// the backups, and one of them takes over.
const CRASH_AFTER_PROPOSAL: &[&str] = &[
    "command.C",
    "deliver.C-N1.PREPARE",
    "deliver.C-N2.PREPARE",
    "forced.N1",
    "forced.N2",
    "deliver.N1-C.YES",
    "deliver.N2-C.YES",
    "crash.C",
    "timer.N1",
];

/// The checks with their expected results. The last argument of `expect_holds` is the number of
/// states explored. That of `expect_violation` is the length of the shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "basic-agrees",
        expect_holds(
            "Basic: all nodes agree, with a crash and a restart",
            "protocol=basic",
            TRANSFER,
            UNRELIABLE_AND_CRASH,
            AGREEMENT,
            8390
        )
    ),
    (
        "presumed-abort-agrees",
        expect_holds(
            "Presumed abort: all nodes agree, with two crashes and restarts",
            "protocol=presumed-abort",
            TRANSFER,
            Bounds { max_crashes: 2, max_restarts: 2, ..UNRELIABLE },
            AGREEMENT,
            13092,
        )
    ),
    (
        "basic-keeps-money",
        expect_holds(
            "Basic: no money is lost, with a crash and a restart",
            "protocol=basic",
            TRANSFER,
            UNRELIABLE_AND_CRASH,
            MONEY,
            8390,
        )
    ),
    (
        "cooperative-agrees",
        expect_holds(
            "Cooperative: all nodes agree, whatever messages and timers do",
            "protocol=cooperative",
            TRANSFER,
            UNRELIABLE,
            AGREEMENT,
            3127,
        )
    ),
    (
        "no-protocol",
        expect_violation(
            "Without a protocol, a crash loses money on its way",
            "protocol=none&latency=constant",
            TRANSFER,
            Bounds { max_crashes: 1, ..Bounds::NO_FAULTS_OR_TIMERS },
            MONEY,
            3,
        )
    ),
    (
        "blocked",
        expect_violation(
            "Basic: the coordinator crashes, and a node stays in doubt",
            "protocol=basic&latency=constant",
            TRANSFER,
            Bounds { max_crashes: 1, ..TIMEOUTS },
            TERMINATION,
            8,
        )
    ),
    (
        "three-phase-disagrees",
        expect_violation(
            "Three-phase: silence is taken for a crash, and the nodes disagree",
            "protocol=three-phase&latency=constant",
            TRANSFER,
            TIMEOUTS,
            AGREEMENT,
            12,
        )
    ),
    (
        "never-guess",
        expect_violation(
            "Broken rule: a node in doubt decides alone",
            "mistake=decide-alone&latency=constant",
            TRANSFER,
            TIMEOUTS,
            AGREEMENT,
            9,
        )
    ),
    (
        "lock-again",
        expect_violation(
            "Broken rule: a restart forgets what was prepared",
            "mistake=forget-prepared&latency=constant",
            TRANSFER,
            Bounds { max_crashes: 1, max_restarts: 1, ..Bounds::NO_FAULTS_OR_TIMERS },
            LOCKED,
            4,
        )
    ),
    (
        "copies-agree",
        expect_holds(
            "3 coordinators: all nodes agree, with a crash",
            "coordinators=3",
            TRANSFER,
            Bounds { max_crashes: 1, timers: TimerModel::AtMost(1), ..Bounds::NO_FAULTS_OR_TIMERS },
            AGREEMENT,
            21594,
        )
    ),
    (
        "takes-over",
        expect_holds(
            "3 coordinators: one crashes, another takes over, and all agree",
            "coordinators=3",
            TRANSFER,
            Bounds {
                opening_moves: CRASH_AFTER_PROPOSAL,
                timers: TimerModel::AtMost(1),
                ..Bounds::NO_FAULTS_OR_TIMERS
            },
            AGREEMENT,
            32160,
        )
    ),
    (
        "saga-atomic",
        expect_holds(
            "Saga: all steps or none, with a crash and a restart",
            "protocol=saga",
            TRANSFER,
            UNRELIABLE_AND_CRASH,
            ATOMIC,
            3620
        )
    ),
    (
        "saga-keeps-money",
        expect_holds(
            "Saga: no money is lost, with a crash and a restart",
            "protocol=saga",
            TRANSFER,
            UNRELIABLE_AND_CRASH,
            MONEY,
            3620
        )
    ),
    (
        "saga-seen",
        expect_violation(
            "Saga: an audit sees a transfer that is half done",
            "protocol=saga&latency=constant",
            TRANSFER_AND_AUDIT,
            Bounds::NO_FAULTS_OR_TIMERS,
            ISOLATED,
            11,
        )
    ),
    // This check fits the page's limit on search states only because Nodes 2 and 3 are
    // interchangeable: states that differ only by swapping them are explored once.
    (
        "three-agree",
        expect_holds(
            "3 participants: all nodes agree, with a crash and a restart",
            "protocol=basic&participants=3",
            &["share.C.N1.1000"],
            UNRELIABLE_AND_CRASH,
            AGREEMENT,
            129322,
        )
    ),
];
