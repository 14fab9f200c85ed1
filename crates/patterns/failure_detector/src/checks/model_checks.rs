//! The model checks of the heartbeat monitor, and then those of SWIM.
//!
//! The model checker tries every interleaving of messages, timers and crashes. It does not model
//! time, so a timer may fire after any silence. Guarantees that depend on durations, such as when
//! suspicion begins, are therefore checked only in simulated runs and by tests.
//!
//! No check of the monitor is exhaustive: heartbeat sequence numbers grow without bound, so there
//! are infinitely many states. `tests/runs/checker` explores many of them with all rules on, and
//! finds no violation. It also runs larger checks of SWIM, which would be too slow in the browser.

use super::guarantees::{FOUNDED, LEARNT, NEWER};
use super::swim::guarantees::{FORWARD, LIVES, OWNER, REFUTES};
use lesson::kit::tables::{ONE_CRASH, expect_holds, expect_violation};
use lesson::{Bounds, TimerModel};
use pieces::{ModelChecks, model_checks};

/// Bounds that allow messages and timers to interleave in any order.
pub(crate) const TIMERS: Bounds =
    Bounds { timers: TimerModel::FireAnytime, ..Bounds::NO_FAULTS_OR_TIMERS };

/// The checks with their expected results. The last argument of `expect_holds` is the number of
/// states explored. That of `expect_violation` is the length of the shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "skip-outage",
        expect_violation(
            "Broken rule: an outage joins the statistics",
            "services=1&workload=empty&model=timeout&timeout=500ms&mistake=learns-outage",
            &[],
            TIMERS,
            LEARNT,
            5,
        ),
    ),
    (
        "two-thresholds",
        expect_violation(
            "Broken rule: an alert causes a failover",
            "services=1&workload=empty&mistake=acts-on-alert",
            &[],
            TIMERS,
            FOUNDED,
            3,
        ),
    ),
    (
        "newer-only",
        expect_violation(
            "Broken rule: a repeated heartbeat counts again",
            "services=1&workload=empty&mistake=counts-duplicates",
            &[],
            Bounds { max_duplicates: 1, ..TIMERS },
            NEWER,
            4,
        ),
    ),
    (
        "lives",
        expect_holds(
            "SWIM: after any crashes, no instance number comes twice",
            "detector=swim&members=3",
            &[],
            Bounds { max_crashes: 3, max_restarts: 3, ..Bounds::NO_FAULTS_OR_TIMERS },
            LIVES,
            2853,
        ),
    ),
    (
        "forward",
        expect_holds(
            "SWIM: in any order, news only goes forward",
            "detector=swim&members=3&k=0&gossip=0&suspicion=0&periods=1",
            &[],
            TIMERS,
            FORWARD,
            45229,
        ),
    ),
    (
        "own-incarnation",
        expect_violation(
            "Broken rule: any member may raise an incarnation",
            "detector=swim&members=3&k=0&periods=3&mistake=raise-others",
            &[],
            TIMERS,
            OWNER,
            4,
        ),
    ),
    (
        "refute",
        expect_violation(
            "Broken rule: a suspicion is not refuted",
            "detector=swim&members=3&k=0&periods=3&mistake=no-refutation&seed=2",
            &[],
            TIMERS,
            REFUTES,
            4,
        ),
    ),
    (
        "later-wins",
        expect_violation(
            "Broken rule: old news clears a suspicion",
            "detector=swim&members=3&k=0&periods=3&mistake=alive-again",
            &[],
            TIMERS,
            FORWARD,
            4,
        ),
    ),
    (
        "new-instance",
        expect_violation(
            "Broken rule: a member returns under its old number",
            "detector=swim&members=3&periods=1&mistake=same-life",
            &[],
            ONE_CRASH,
            LIVES,
            2,
        ),
    ),
];
