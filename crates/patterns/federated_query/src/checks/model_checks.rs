//! The model checks that **Proofs** offers, with their bounds.
//!
//! Time advances in ticks of 100 ms. A sub-query takes one tick, the timeout is two ticks, and
//! messages arrive instantly in any order. Prices do not change, and the tables are small.

use super::guarantees::{EQUAL, MISSING_REPORTED, ONCE};
use lesson::kit::tables::{expect_holds, expect_violation};
use lesson::{Bounds, TimedBounds, TimerModel};
use pieces::{ModelChecks, model_checks};
use sim::Span;

const CALM: TimedBounds = TimedBounds {
    tick: Span::ms(100),
    last_tick: 8,
    max_delay_ticks: 0,
    clock_rates: &[],
    fallible_nodes: &[],
    max_pauses: 0,
};

/// The nodes of a feed may crash.
pub(crate) const CRASHES: Bounds = Bounds {
    max_crashes: 2,
    timers: TimerModel::DiscreteTime(&TimedBounds { fallible_nodes: &["FA1", "FA2"], ..CALM }),
    ..Bounds::NO_FAULTS_OR_TIMERS
};

/// A replica may pause.
pub(crate) const PAUSE: Bounds = Bounds {
    timers: TimerModel::DiscreteTime(&TimedBounds {
        fallible_nodes: &["P2"],
        max_pauses: 1,
        ..CALM
    }),
    ..Bounds::NO_FAULTS_OR_TIMERS
};

const SMALL: &str = "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind";
const ASK: &[&str] = &["ask.M"];

/// The model checks. Each entry ends in a number. With `expect_holds`, an exhaustive search must
/// visit that many states and find no violation. With `expect_violation`, a rule is switched off,
/// and the shortest counterexample must have that many moves.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "equal-crashes",
        expect_holds(
            "Replicas crash: the result equals that of a single database",
            SMALL,
            ASK,
            CRASHES,
            EQUAL,
            40_498,
        )
    ),
    (
        "said-crashes",
        expect_holds(
            "Replicas crash: the result names what is missing",
            SMALL,
            ASK,
            CRASHES,
            MISSING_REPORTED,
            40_498,
        )
    ),
    (
        "once-paused",
        expect_holds(
            "A replica pauses and is late: its source counts once",
            SMALL,
            ASK,
            PAUSE,
            ONCE,
            41_493,
        )
    ),
    (
        "say-missing",
        expect_violation(
            "Broken rule: a missing source is not named",
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=silent",
            ASK,
            CRASHES,
            MISSING_REPORTED,
            13,
        ),
    ),
    (
        "count-once",
        expect_violation(
            "Broken rule: the late rows of a replica count as well",
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=double",
            ASK,
            PAUSE,
            ONCE,
            17,
        ),
    ),
];
