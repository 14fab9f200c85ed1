//! Simulated time and durations, both in whole microseconds, and [`NodeId`]. A node's clock, with
//! its offset and drift, is in `time/clock.rs`.

mod clock;
mod format;

pub use clock::{Clock, TRUE_RATE_PPM};
pub use format::{ExactDuration, Percent, parse_us};

use serde::Serialize;

/// Identifies a node by its index in [`Protocol::cast`](super::Protocol::cast).
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct NodeId(pub u16);

impl NodeId {
    /// Returns the id as a `usize` index.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// True time: microseconds since the start of the run.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Time(pub u64);

/// A duration in microseconds.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Span(pub u64);

/// A reading of a node's own clock, in microseconds. A negative offset can make it negative.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct LocalTime(pub i64);

impl Time {
    /// The latest representable time. Nothing is scheduled at it.
    pub const MAX: Time = Time(u64::MAX);

    /// Returns the time elapsed since `earlier`, saturating at zero.
    pub fn since(self, earlier: Time) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }

    /// Returns this time plus `span`.
    pub fn after(self, span: Span) -> Time {
        Time(self.0.saturating_add(span.0))
    }
}

impl Span {
    /// Creates a duration from whole milliseconds.
    pub const fn ms(ms: u64) -> Span {
        Span(ms * 1_000)
    }

    /// Creates a duration from whole seconds.
    pub const fn seconds(s: u64) -> Span {
        Span(s * 1_000_000)
    }

    /// Returns this duration multiplied by `times`.
    pub fn times(self, times: u64) -> Span {
        Span(self.0.saturating_mul(times))
    }

    /// Returns the duration in milliseconds, for statistics and axes.
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1_000.0
    }
}

impl LocalTime {
    /// Returns the time elapsed since `earlier` on the same clock, saturating at zero.
    pub fn since(self, earlier: LocalTime) -> Span {
        Span(u64::try_from(self.0.saturating_sub(earlier.0)).unwrap_or(0))
    }
}
