//! Time-series charts of a run, which a pattern declares as data.
//!
//! ```text
//!  value ┤        ╱│          level (a parameter) ─ ─ ─ ─◯
//!        │   ╱│ ╱  │    ╱      line: sampled from the state, so it moves between events too
//!      0 ┼─╱──┴╱───┴──╱──────▶ time
//!           '  '   '           ticks: the events that feed the line
//! ```
//!
//! A trace stores no samples. To draw a time range, the run is replayed once from the nearest key
//! frame, and each line is sampled on a grid and on both sides of every discontinuity. At most four
//! samples are kept per line and grid interval, including the minimum and the maximum, so a long
//! run draws as fast as a short one.

use super::inspect::Tone;
use crate::link::params::{Kind, Param, Value, Values};
use crate::run::trace::Trace;
use crate::sim::time::{NodeId, Span, Time};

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
    pub top: Option<f64>,
    /// The data series. There must be at least one.
    pub lines: Vec<Line>,
    /// Thresholds, drawn as horizontal lines.
    pub levels: Vec<Level>,
}

/// One data series of a chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Line {
    /// A short label at the end of the line, such as "API".
    pub name: String,
    /// The node that the line describes. The line is emphasized while that node is selected.
    pub node: Option<NodeId>,
    /// The intervals that are shaded below the line.
    pub shades: Vec<Shade>,
}

/// Selects the intervals of a node's state ([`Lesson::lasting`](super::Lesson::lasting)) to shade.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shade {
    /// The node that has the state, such as the monitor that suspects a server.
    pub node: NodeId,
    /// The exact label of the state.
    pub words: String,
}

/// A threshold on a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Level {
    /// The label, such as "failover".
    pub label: &'static str,
    /// The value, in the chart's unit.
    pub value: f64,
    /// The parameter that dragging the threshold edits. It must be a number, or a duration if the
    /// chart's unit is "us", "ms" or "s".
    pub param: Option<&'static str>,
    /// The tone of crossing the threshold.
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
    pub axis: (f64, f64),
    /// The observed values.
    pub samples: Vec<f64>,
    /// The fitted probability density, as (x, density) points from left to right.
    pub fit: Vec<(f64, f64)>,
    /// The start of the measured tail, from which the density is shaded.
    pub tail: Option<f64>,
    /// A caption for the tail: "P(gap > 1.4 s) = 0.0000316, so φ = 4.5".
    pub words: String,
}

/// The samples of one line over a time range.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Curve {
    /// The samples in time order, to be joined by straight segments.
    pub dots: Vec<Dot>,
    /// The events that are marked as ticks.
    pub ticks: Vec<u32>,
}

/// A sample of a line.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Dot {
    /// The time of the sample.
    pub time: Time,
    /// The last event applied to the sampled state.
    pub after: u32,
    /// The value, which is always finite. `None` leaves a gap in the line.
    pub value: Option<f64>,
}

/// A cursor that replays a run forward, for sampling its state.
pub trait Walk {
    /// Applies the next event, and returns whether it took effect. Does nothing after the last
    /// event.
    fn step(&mut self) -> bool;
    /// See [`Lesson::sample`](super::Lesson::sample).
    fn sample(&self, chart: &str, line: usize, now: Time) -> Option<f64>;
    /// Whether the next event may cause a discontinuity in a line.
    fn jumps(&self, chart: &str, line: usize) -> bool;
    /// Returns the line on which the next event is marked as a tick.
    fn tick(&self, chart: &str) -> Option<usize>;
}

/// Maximum number of samples kept per line and grid interval.
const SAMPLES_MAX: usize = 4;

/// A line being sampled: the finished curve, and the samples of the current grid interval.
#[derive(Default)]
struct Sampler {
    curve: Curve,
    column: Vec<Dot>,
}

impl Sampler {
    fn push(&mut self, dot: Dot) {
        self.column.push(dot);
        if self.column.len() > 8 * SAMPLES_MAX {
            self.downsample();
        }
    }

    /// Downsamples the current interval to its first, last, minimum and maximum samples.
    fn downsample(&mut self) {
        let last = self.column.len().saturating_sub(1);
        if last < SAMPLES_MAX {
            return;
        }
        let (mut least, mut most) = (0, 0);
        for (at, dot) in self.column.iter().enumerate() {
            let value = |at: usize| self.column[at].value;
            let Some(is) = dot.value else { continue };
            if value(least).is_none_or(|was| is < was) {
                least = at;
            }
            if value(most).is_none_or(|was| is > was) {
                most = at;
            }
        }
        let kept = [0, least.min(most), least.max(most), last];
        let mut at = 0;
        self.column.retain(|_| {
            at += 1;
            kept.contains(&(at - 1))
        });
    }

    fn close(&mut self) {
        self.downsample();
        self.curve.dots.append(&mut self.column);
    }
}

impl Trace {
    /// Samples the lines of chart number `chart` from the first to the last time of `grid`, which
    /// must be sorted. Returns no curves if the chart does not exist.
    pub fn curves(&self, chart: usize, grid: &[Time]) -> Vec<Curve> {
        let (Some(chart), Some(first)) = (self.charts.get(chart), grid.first()) else {
            return Vec::new();
        };
        let name = chart.name;
        let mut lines: Vec<Sampler> = chart.lines.iter().map(|_| Sampler::default()).collect();
        let mut before: Vec<Option<Dot>> = vec![None; lines.len()];
        let mut at = self.event_at(*first);
        let mut walk = self.stage.walk(at);
        let dot = |walk: &dyn Walk, line: usize, time: Time, after: u32| {
            let value = walk.sample(name, line, time).filter(|value| value.is_finite());
            Dot { time, after, value }
        };
        for now in grid {
            while at < self.last() && self.record(at + 1).time <= *now {
                let time = self.record(at + 1).time;
                let ticked = walk.tick(name);
                for (line, before) in before.iter_mut().enumerate() {
                    *before = walk.jumps(name, line).then(|| dot(&*walk, line, time, at));
                }
                let done = walk.step();
                at += 1;
                for (line, before) in before.iter().enumerate() {
                    let Some(before) = *before else { continue };
                    let after = dot(&*walk, line, time, at);
                    if before.value != after.value {
                        lines[line].push(before);
                        lines[line].push(after);
                    }
                }
                if let Some(line) = ticked.and_then(|line| lines.get_mut(line)).filter(|_| done) {
                    line.curve.ticks.push(at);
                }
            }
            for (number, line) in lines.iter_mut().enumerate() {
                line.push(dot(&*walk, number, *now, at));
                line.close();
            }
        }
        lines.into_iter().map(|line| line.curve).collect()
    }

    /// Returns the value of every line of chart number `chart` at time `now`, in the state after
    /// the last event at or before `now`.
    pub fn values(&self, chart: usize, now: Time) -> Vec<Option<f64>> {
        self.values_after(chart, self.event_at(now), now)
    }

    /// Returns the value of every line of chart number `chart` right after event `at`.
    pub fn values_at(&self, chart: usize, at: u32) -> Vec<Option<f64>> {
        self.values_after(chart, at, self.record(at).time)
    }

    fn values_after(&self, chart: usize, at: u32, now: Time) -> Vec<Option<f64>> {
        let Some(chart) = self.charts.get(chart) else { return Vec::new() };
        let mut values = self.stage.values(chart, at, now);
        values.iter_mut().for_each(|value| *value = value.filter(|value| value.is_finite()));
        values
    }

    /// Returns the distribution behind a line of a chart right after event `at`, without non-finite
    /// values.
    pub fn distribution(&self, chart: usize, line: usize, at: u32) -> Option<Distribution> {
        let (name, now) = (self.charts.get(chart)?.name, self.record(at).time);
        let mut it = self.stage.distribution((name, line), at, now)?;
        it.samples.retain(|sample| sample.is_finite());
        it.fit.retain(|(x, density)| x.is_finite() && density.is_finite());
        it.tail = it.tail.filter(|tail| tail.is_finite());
        let (from, to) = it.axis;
        (from.is_finite() && to.is_finite() && from < to).then_some(it)
    }
}

impl Chart {
    /// Converts a `value` on this chart to the nearest value that `param` accepts under `values`,
    /// in link syntax.
    pub fn typed(&self, param: &Param, values: &Values, value: f64) -> String {
        let amount = (value * self.amounts(param)).round();
        let (least, most) = param.range_for(values);
        // A float-to-integer cast saturates, and turns NaN into 0.
        param.text(param.of((amount as i64).clamp(least, most)))
    }

    /// Returns the number of the smallest units of `param` in one unit of this chart.
    pub fn amounts(&self, param: &Param) -> f64 {
        match (param.kind, self.unit) {
            (Kind::Number { decimals, .. }, _) => 10_i64.pow(u32::from(decimals)) as f64,
            (Kind::Span, "s") => 1e6,
            (Kind::Span, "ms") => 1e3,
            (Kind::Span | Kind::Choice(_) | Kind::Several(_), _) => 1.0,
        }
    }

    /// Converts a `value` of `param` to this chart's unit. Returns `None` if it is off or not
    /// numeric.
    pub fn level(&self, param: &Param, value: Value) -> Option<f64> {
        match value {
            Value::Number(amount) => Some(amount as f64 / self.amounts(param)),
            Value::Span(Span(us)) => Some(us as f64 / self.amounts(param)),
            Value::Choice(_) | Value::Off | Value::Several(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn downsampled(values: &[Option<f64>]) -> Vec<Option<f64>> {
        let mut line = Sampler::default();
        for (at, value) in (0..).zip(values) {
            line.push(Dot { time: Time(at), after: 0, value: *value });
        }
        line.close();
        assert!(line.curve.dots.is_sorted_by_key(|dot| dot.time));
        line.curve.dots.iter().map(|dot| dot.value).collect()
    }

    #[test]
    fn downsampling_keeps_the_ends_and_the_extremes() {
        let some = |values: &[f64]| values.iter().copied().map(Some).collect::<Vec<_>>();
        for (all, kept) in [
            (&[1.0, 2.0, 3.0][..], &[1.0, 2.0, 3.0][..]),
            (&[1.0, 9.0, 2.0, -4.0, 3.0, 5.0], &[1.0, 9.0, -4.0, 5.0]),
            (&[7.0, 1.0, 2.0, 3.0, 0.0], &[7.0, 0.0]),
            (&[4.0; 50], &[4.0, 4.0]),
        ] {
            assert_eq!(downsampled(&some(all)), some(kept), "{all:?}");
        }
        let mut long = vec![Some(1.0); 1_000];
        (long[10], long[700], long[999]) = (Some(-2.0), Some(30.0), None);
        assert_eq!(downsampled(&long), [Some(1.0), Some(-2.0), Some(30.0), None]);
        assert_eq!(downsampled(&[None; 40]), [None, None]);
        long[0] = None;
        assert_eq!(downsampled(&long), [None, Some(-2.0), Some(30.0), None]);
    }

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
            let typed = ms.typed(param, &Values::default(), value);
            assert_eq!(typed, text, "{value}");
            let read = param.parse(&typed, &Values::default()).expect("it is a value");
            let again = ms.typed(param, &Values::default(), ms.level(param, read).unwrap());
            assert_eq!(again, text, "it is found again");
        }
        assert_eq!(ms.level(&number, Value::Off), None);
    }
}
