//! The model checks of SWIM. Their titles are in `text/swim/guarantees.rs`.
//!
//! The tests in `tests/runs/checker` run larger model checks, which would be too slow in the
//! browser.

use super::guarantees::{FORWARD, LIVES, OWNER, REFUTES};
use crate::checks::model_checks::TIMERS;
use crate::kit::tables::{CRASH, breaks, holds};
use crate::lesson::{Bounds, Check};
use crate::text::swim::check;

/// The checks with their expected results. The last argument of `holds` is the number of states
/// explored. That of `breaks` is the length of the shortest counterexample.
pub const CHECKS: &[Check] = &[
    holds(
        check("lives"),
        "detector=swim&members=3",
        &[],
        Bounds { crashes: 3, restarts: 3, ..Bounds::CALM },
        LIVES,
        2853,
    ),
    holds(
        check("forward"),
        "detector=swim&members=3&k=0&gossip=0&suspicion=0&periods=1",
        &[],
        TIMERS,
        FORWARD,
        45229,
    ),
    breaks(
        check("own-incarnation"),
        "detector=swim&members=3&k=0&periods=3&mistake=raise-others",
        &[],
        TIMERS,
        OWNER,
        4,
    ),
    breaks(
        check("refute"),
        "detector=swim&members=3&k=0&periods=3&mistake=no-refutation&seed=2",
        &[],
        TIMERS,
        REFUTES,
        4,
    ),
    breaks(
        check("later-wins"),
        "detector=swim&members=3&k=0&periods=3&mistake=alive-again",
        &[],
        TIMERS,
        FORWARD,
        4,
    ),
    breaks(
        check("new-instance"),
        "detector=swim&members=3&periods=1&mistake=same-life",
        &[],
        CRASH,
        LIVES,
        2,
    ),
];
