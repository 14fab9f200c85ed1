//! [`Charts`]: values over time, drawn under the diagram.

use crate::{Chart, Distribution, Lesson};
use sim::{Event, Time, World};

/// A pattern's time-series charts. A `line` is an index into the series of the named `chart`.
pub struct Charts<L: Lesson> {
    /// Declares the charts.
    pub list: fn(&L) -> Vec<Chart>,
    /// Returns the value of a line at the simulated time `now`. The world is the state after the
    /// last event before `now`. The value may depend on `now`, so a line can rise or fall between
    /// events.
    pub sample: fn(&L, chart: &str, line: usize, &World<L>, now: Time) -> Option<f64>,
    /// Whether an event may cause a discontinuity in a line. If so, the line is also sampled just
    /// before and just after the event. True is always correct, and false only saves those samples.
    pub may_jump: fn(chart: &str, line: usize, &Event<L>) -> bool,
    /// Returns the line that gets a tick mark if an event takes effect. For example, a delivered
    /// heartbeat is a tick on its sender's line.
    pub tick: fn(chart: &str, &Event<L>) -> Option<usize>,
    /// Returns the distribution from which a [sample](Self::sample) is computed, such as that of
    /// the gaps between heartbeats.
    pub distribution:
        fn(&L, chart: &str, line: usize, &World<L>, now: Time) -> Option<Distribution>,
}

impl<L: Lesson> Charts<L> {
    /// No charts.
    pub const DEFAULT: Self = Charts {
        list: |_| Vec::new(),
        sample: |_, _, _, _, _| None,
        may_jump: |_, _, _| true,
        tick: |_, _| None,
        distribution: |_, _, _, _, _| None,
    };
}
