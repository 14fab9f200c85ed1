//! The types in which a pattern declares time-series charts and histograms. A chart can show a
//! setting as a threshold line. When the user drags that line, it snaps to the nearest valid value.
//!
//! A chart has three kinds of elements:
//!
//! - A *line* plots a value over time. The value is sampled from the state, so it can also change
//!   between events.
//! - A *level* is a horizontal threshold. If it stands for a parameter, the user can drag it.
//! - A *tick* is a mark on the time axis. It marks an event that provides data for a line.

use super::inspect::Tone;
use crate::link::params::{Kind, Param, Values};
use sim::time::{NodeId, Time};

/// A time-series chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    /// The id by which the pattern recognizes the chart, such as "phi".
    pub name: &'static str,
    /// The displayed title, such as "Suspicion level φ".
    pub title: &'static str,
    /// The unit of the y-axis: "" for none, or "us", "ms" or "s" for a duration.
    pub unit: &'static str,
    /// The maximum of the y-axis, which starts at 0. Larger values are clamped. `None` fits the
    /// axis to the run.
    pub y_max: Option<f64>,
    /// The data series. There must be at least one.
    pub series: Vec<ChartSeries>,
    /// Thresholds, drawn as horizontal lines.
    pub thresholds: Vec<ChartThreshold>,
}

/// One data series of a chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChartSeries {
    /// A short label at the end of the line, such as "API".
    pub name: String,
    /// The node that the line describes. The line is emphasized while that node is selected.
    pub node: Option<NodeId>,
    /// The intervals that are shaded below the line.
    pub shaded_states: Vec<ShadedState>,
}

/// Selects the time intervals to shade: those in which a node is in a given state, as reported by
/// [`Diagram::node_states`](crate::Diagram::node_states).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShadedState {
    /// The node that has the state, such as the monitor that suspects a server.
    pub node: NodeId,
    /// The exact label of the state.
    pub state_label: String,
}

/// A threshold on a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartThreshold {
    /// The label, such as "failover".
    pub label: &'static str,
    /// The value, in the chart's unit.
    pub value: f64,
    /// The parameter that dragging the threshold edits. It must be a number, or a duration if the
    /// chart's unit is "us", "ms" or "s".
    pub param: Option<&'static str>,
    /// The tone that says how serious it is to cross the threshold.
    pub tone: Tone,
}

/// The distribution of a quantity at one moment, such as the gaps between heartbeats.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Distribution {
    /// The title, such as "Gaps between heartbeats of API".
    pub title: String,
    /// The unit of the x-axis.
    pub unit: &'static str,
    /// The range of the x-axis. Use the same range throughout a run, so that the picture does not
    /// jump.
    pub x_range: (f64, f64),
    /// The observed values.
    pub samples: Vec<f64>,
    /// The fitted probability density, as (x, density) points from left to right.
    pub fitted_density: Vec<(f64, f64)>,
    /// The x value from which the area under the density is shaded, such as the time since the last
    /// heartbeat.
    pub tail_start: Option<f64>,
    /// A caption for the tail: "P(gap > 1.4 s) = 0.0000316, so φ = 4.5".
    pub tail_caption: String,
}

/// The samples of one line over a time range.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SampledSeries {
    /// The samples in time order, to be joined by straight segments.
    pub samples: Vec<CurveSample>,
    /// The numbers of the events that are marked as ticks.
    pub tick_events: Vec<u32>,
}

/// A sample of a line.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct CurveSample {
    /// The time of the sample.
    pub time: Time,
    /// The number of the last event before the sample was taken.
    pub after_event: u32,
    /// The value, which is always finite. `None` leaves a gap in the line.
    pub value: Option<f64>,
}

/// A cursor that replays a run forward, for sampling its state.
pub trait ReplayCursor {
    /// Applies the next event, and returns whether it took effect. Does nothing after the last
    /// event.
    fn step(&mut self) -> bool;
    /// See [`Charts::sample`](crate::Charts::sample).
    fn sample(&self, chart: &str, line: usize, now: Time) -> Option<f64>;
    /// Whether the next event may cause a discontinuity in the line with index `line`.
    fn may_jump_next(&self, chart: &str, line: usize) -> bool;
    /// Returns the index of the line on which the next event is marked as a tick, if any.
    fn next_tick_line(&self, chart: &str) -> Option<usize>;
}

impl Chart {
    /// Converts `value`, in this chart's unit, to the nearest value that `param` accepts under the
    /// settings `values`. Returns it as text for a link.
    pub fn param_text(&self, param: &Param, values: &Values, value: f64) -> String {
        let amount = (value * self.unit_factor(param)).round();
        let (min, max) = param.range_for(values);
        // A float-to-integer cast saturates, and turns NaN into 0.
        param.text(param.value_from_amount((amount as i64).clamp(min, max)))
    }

    /// Returns the conversion factor from this chart's unit to the integer unit of `param`, such as
    /// 1,000 from milliseconds to microseconds.
    pub fn unit_factor(&self, param: &Param) -> f64 {
        match (param.kind, self.unit) {
            (Kind::Number { decimals, .. }, _) => 10_i64.pow(u32::from(decimals)) as f64,
            (Kind::Span, "s") => 1e6,
            (Kind::Span, "ms") => 1e3,
            (Kind::Span | Kind::Choice(_) | Kind::Subset(_), _) => 1.0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_level_round_trips_through_its_parameter() {
        let number = Param::number("phi", "φ", 1, "").range(|_| (5, 160));
        let span = Param::span("timeout", "Timeout").range(|_| (1_000, 9_000_000));
        let ms = Chart { unit: "ms", ..Chart::default() };
        for (param, value, text) in [
            (&number, 8.0, "8"),
            (&number, 2.96, "3"),
            (&number, -3.0, "0.5"),
            (&number, 1e300, "16"),
            (&number, f64::NAN, "0.5"),
            (&span, 250.0, "250ms"),
            (&span, 0.0, "1ms"),
            (&span, 12_000.0, "9s"),
        ] {
            let typed = ms.param_text(param, &Values::default(), value);
            assert_eq!(typed, text, "{value}");
            let read = param.parse(&typed, &Values::default()).expect("it is a value");
            assert_eq!(param.text(read), text, "it is found again");
        }
    }
}
