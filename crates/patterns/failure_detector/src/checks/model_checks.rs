//! The model checks of the heartbeat monitor, joined into one list with those of SWIM. Their titles
//! are in `text/guarantees.rs`.
//!
//! The model checker tries every interleaving of messages, timers and crashes. It does not model
//! time, so a timer may fire after any silence. Guarantees that depend on durations, such as when
//! suspicion begins, are therefore checked only in simulated runs and by tests.
//!
//! No check here is exhaustive: heartbeat sequence numbers grow without bound, so there are
//! infinitely many states. `tests/runs/checker` explores many of them with all rules on, and finds
//! no violation.

use super::guarantees::{FOUNDED, LEARNT, NEWER};
use crate::kit::tables::breaks;
use crate::lesson::{Bounds, Check, Timers};
use crate::text::{both, check};

/// The model checks of both detectors.
pub(crate) const CHECKS: &[Check] = both!(MONITOR_CHECKS, super::swim::model_checks::CHECKS);

/// Bounds that allow messages and timers to interleave in any order.
pub(crate) const TIMERS: Bounds = Bounds { timers: Timers::Any, ..Bounds::CALM };

/// Checks that find the shortest counterexample when a rule of the monitor is switched off.
const MONITOR_CHECKS: &[Check] = &[
    breaks(
        check("skip-outage"),
        "services=1&workload=empty&model=timeout&timeout=500ms&mistake=learns-outage",
        &[],
        TIMERS,
        LEARNT,
        5,
    ),
    breaks(
        check("two-thresholds"),
        "services=1&workload=empty&mistake=acts-on-alert",
        &[],
        TIMERS,
        FOUNDED,
        3,
    ),
    breaks(
        check("newer-only"),
        "services=1&workload=empty&mistake=counts-duplicates",
        &[],
        Bounds { duplicates: 1, ..TIMERS },
        NEWER,
        4,
    ),
];
