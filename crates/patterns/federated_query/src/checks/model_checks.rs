//! The model checks that **All orderings** offers, with their bounds.
//!
//! Time advances in ticks of 100 ms. A sub-query takes one tick, the timeout is two ticks, and
//! messages arrive instantly in any order. Prices do not change, and the tables are small.

use super::guarantees::{EQUAL, MISSING_REPORTED, ONCE};
use crate::kit::tables::{breaks, holds};
use crate::lesson::{Bounds, Check, Pace, Timers};
use crate::sim::Span;
use crate::text::check;

const CALM: Pace =
    Pace { tick: Span::ms(100), ticks: 8, longest: 0, rates: &[], failing: &[], pauses: 0 };

/// The nodes of a feed may crash.
pub(crate) const CRASHES: Bounds = Bounds {
    crashes: 2,
    timers: Timers::Counted(&Pace { failing: &["FA1", "FA2"], ..CALM }),
    ..Bounds::CALM
};

/// A replica may pause.
pub(crate) const PAUSE: Bounds = Bounds {
    timers: Timers::Counted(&Pace { failing: &["P2"], pauses: 1, ..CALM }),
    ..Bounds::CALM
};

const SMALL: &str = "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind";
const ASK: &[&str] = &["ask.M"];

/// The model checks. Each entry ends in a number. With `holds`, an exhaustive search must visit
/// that many states and find no violation. With `breaks`, a rule is switched off, and the shortest
/// counterexample must have that many moves.
pub(crate) const CHECKS: &[Check] = &[
    holds(check("equal-crashes"), SMALL, ASK, CRASHES, EQUAL, 40_498),
    holds(check("said-crashes"), SMALL, ASK, CRASHES, MISSING_REPORTED, 40_498),
    holds(check("once-paused"), SMALL, ASK, PAUSE, ONCE, 41_493),
    breaks(
        check("say-missing"),
        "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=silent",
        ASK,
        CRASHES,
        MISSING_REPORTED,
        13,
    ),
    breaks(
        check("count-once"),
        "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&mistake=double",
        ASK,
        PAUSE,
        ONCE,
        17,
    ),
];
