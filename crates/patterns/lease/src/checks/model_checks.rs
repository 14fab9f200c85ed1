//! The model checks of **Proofs**, with their bounds on time steps (ticks), clock rates,
//! delays, pauses and crashes.
//!
//! The model checks use discrete time, in ticks of 100 ms. The coordinator reserves a lease for six
//! ticks. The holder stops using the lease at its deadline, after four ticks. The lease therefore
//! tolerates clock rates that differ by a factor of up to 1.5. Clocks at 82% and 122% of true speed
//! differ by a factor of 1.49, just within that limit.
//!
//! The tests in `tests/runs/checker` use larger bounds, which would take too long to check in the
//! browser.

use super::guarantees::{FRESH, ONE, ORDER};
use lesson::kit::tables::{expect_holds, expect_violation};
use lesson::{Bounds, TimedBounds, TimerModel};
use pieces::{ModelChecks, model_checks};
use sim::Span;

/// Expands to link parameters in which all durations are whole ticks, followed by `$more`.
macro_rules! ticking {
    ($more:literal) => {
        concat!("lease=600ms&deadline=400ms&retry=300ms&", $more)
    };
}

pub(crate) use ticking;

const DRIFT_RATES_PPM: &[u32] = &[820_000, 1_000_000, 1_220_000];

/// The base timing: nine ticks, clocks without drift, and messages that take no time.
pub(crate) const BASE_PACE: TimedBounds = TimedBounds {
    tick: Span::ms(100),
    last_tick: 9,
    max_delay_ticks: 0,
    clock_rates: &[],
    fallible_nodes: &[],
    max_pauses: 0,
};
const DRIFTING: TimedBounds = TimedBounds {
    max_delay_ticks: 1,
    clock_rates: &[("A", DRIFT_RATES_PPM), ("L", DRIFT_RATES_PPM)],
    ..BASE_PACE
};
/// Node A's clock is so slow that it takes seven ticks to count four. That exceeds the drift that
/// the lease tolerates.
const EXCESS_DRIFT: TimedBounds =
    TimedBounds { max_delay_ticks: 1, clock_rates: &[("A", &[571_429])], ..BASE_PACE };
/// The clock of Node A is a little slow.
pub(crate) const SLOW: TimedBounds = TimedBounds { clock_rates: &[("A", &[900_000])], ..BASE_PACE };
/// Node A may be paused.
pub(crate) const PAUSED: TimedBounds =
    TimedBounds { last_tick: 8, fallible_nodes: &["A"], max_pauses: 1, ..BASE_PACE };
/// Messages take up to four ticks.
pub(crate) const LATE: TimedBounds = TimedBounds { max_delay_ticks: 4, ..BASE_PACE };
/// The coordinator may crash.
pub(crate) const CRASHING: TimedBounds = TimedBounds { fallible_nodes: &["L"], ..BASE_PACE };
const BOTH_CRASH: TimedBounds = TimedBounds { fallible_nodes: &["B", "L"], ..BASE_PACE };

/// Returns bounds for a timed check with the given `pace`, without crashes or lost messages.
pub(crate) const fn timed(pace: &'static TimedBounds) -> Bounds {
    Bounds { timers: TimerModel::DiscreteTime(pace), ..Bounds::NO_FAULTS_OR_TIMERS }
}

/// Node B and the coordinator may crash and restart.
pub(crate) const CRASH_RESTART: Bounds =
    Bounds { max_crashes: 2, max_restarts: 2, ..timed(&BOTH_CRASH) };

/// The model checks. Those that stay within the lease's assumptions must hold in every
/// interleaving. Those that break one assumption or rule must find a shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "drift",
        expect_holds(
            "Never two holders while clock speeds differ within the ratio",
            ticking!("renew=600ms"),
            &[],
            timed(&DRIFTING),
            ONE,
            12_294
        )
    ),
    (
        "slow-clock",
        expect_violation(
            "A clock that is too slow makes two holders",
            ticking!("renew=600ms"),
            &[],
            timed(&EXCESS_DRIFT),
            ONE,
            18
        )
    ),
    (
        "pause",
        expect_violation(
            "Without fencing, a paused node overwrites a newer price",
            ticking!("renew=600ms&work=0&fencing=off"),
            &["update.A.95", "update.B.96"],
            timed(&PAUSED),
            ORDER,
            24,
        )
    ),
    (
        "pause-fenced",
        expect_holds(
            "With fencing, no write of a paused node comes too late",
            ticking!("renew=600ms&work=0"),
            &["update.A.95", "update.B.96"],
            timed(&PAUSED),
            ORDER,
            35_137,
        )
    ),
    (
        "pause-fresh",
        expect_holds(
            "A holder that was paused shows no outdated price",
            ticking!("renew=600ms&work=0"),
            &["update.B.96", "read.T1.A"],
            timed(&PAUSED),
            FRESH,
            42_209,
        )
    ),
    (
        "forgets",
        expect_holds(
            "Never two holders, though the coordinator forgets its table",
            ticking!("renew=600ms"),
            &[],
            CRASH_RESTART,
            ONE,
            35_272
        )
    ),
    (
        "wait-after-crash",
        expect_violation(
            "Broken rule: a coordinator forgets and does not wait",
            ticking!("renew=600ms&mistake=no-wait"),
            &[],
            CRASH_RESTART,
            ONE,
            8,
        )
    ),
    (
        "count-from-request",
        expect_violation(
            "Broken rule: the holder counts from the grant",
            ticking!("renew=600ms&mistake=from-answer"),
            &[],
            timed(&LATE),
            ONE,
            13,
        )
    ),
    (
        "no-late-renewal",
        expect_violation(
            "Broken rule: an expired lease is renewed",
            ticking!("renew=300ms&mistake=renew-expired"),
            &[],
            timed(&LATE),
            ONE,
            17,
        )
    ),
];
