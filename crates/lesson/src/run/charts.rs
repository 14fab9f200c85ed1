//! Computes the data of a run's charts: a limited number of points for each line, a chart's largest
//! value, and a line's value or distribution at a given moment.
//!
//! A trace stores no samples. To sample a time range, this file replays the run once from the
//! nearest key frame (a snapshot of the cluster).
//!
//! The caller chooses a grid of times. Each line of the chart is sampled at every grid time. A line
//! is also sampled just before and just after every event at which its value jumps. Between two
//! grid times, a line keeps at most four samples: the first, last, minimum and maximum. The number
//! of points is therefore bounded by the grid, however long the run is.

use super::trace::Trace;
use crate::lesson::chart::{CurveSample, Distribution, ReplayCursor, SampledSeries};
use sim::time::Time;

/// Maximum number of samples kept per line and grid interval.
const SAMPLES_MAX: usize = 4;

/// A line being sampled: the finished curve, and the samples of the current grid interval.
#[derive(Default)]
struct Sampler {
    curve: SampledSeries,
    column: Vec<CurveSample>,
}

impl Sampler {
    fn push(&mut self, dot: CurveSample) {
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
        let (mut min_at, mut max_at) = (0, 0);
        for (at, dot) in self.column.iter().enumerate() {
            let value = |at: usize| self.column[at].value;
            let Some(sample) = dot.value else { continue };
            if value(min_at).is_none_or(|best| sample < best) {
                min_at = at;
            }
            if value(max_at).is_none_or(|best| sample > best) {
                max_at = at;
            }
        }
        let kept = [0, min_at.min(max_at), min_at.max(max_at), last];
        let mut at = 0;
        self.column.retain(|_| {
            at += 1;
            kept.contains(&(at - 1))
        });
    }

    fn close(&mut self) {
        self.downsample();
        self.curve.samples.append(&mut self.column);
    }
}

impl Trace {
    /// Samples the lines of the chart with index `chart`, from the first to the last moment in
    /// `grid`, which must be sorted. Returns one curve per line, or none if the chart does not
    /// exist.
    pub fn curves(&self, chart: usize, grid: &[Time]) -> Vec<SampledSeries> {
        let (Some(chart), Some(first)) = (self.charts.get(chart), grid.first()) else {
            return Vec::new();
        };
        let name = chart.name;
        let mut lines: Vec<Sampler> = chart.series.iter().map(|_| Sampler::default()).collect();
        let mut before: Vec<Option<CurveSample>> = vec![None; lines.len()];
        let mut at = self.event_at(*first);
        let mut walk = self.stage.replay_cursor(at);
        let dot = |walk: &dyn ReplayCursor, line: usize, time: Time, after_event: u32| {
            let value = walk.sample(name, line, time).filter(|value| value.is_finite());
            CurveSample { time, after_event, value }
        };
        for now in grid {
            while at < self.last() && self.record(at + 1).time <= *now {
                let time = self.record(at + 1).time;
                let ticked = walk.next_tick_line(name);
                for (line, before) in before.iter_mut().enumerate() {
                    *before = walk.may_jump_next(name, line).then(|| dot(&*walk, line, time, at));
                }
                let took_effect = walk.step();
                at += 1;
                for (line, before) in before.iter().enumerate() {
                    let Some(before) = *before else { continue };
                    let after_event = dot(&*walk, line, time, at);
                    if before.value != after_event.value {
                        lines[line].push(before);
                        lines[line].push(after_event);
                    }
                }
                if let Some(line) =
                    ticked.and_then(|line| lines.get_mut(line)).filter(|_| took_effect)
                {
                    line.curve.tick_events.push(at);
                }
            }
            for (number, line) in lines.iter_mut().enumerate() {
                line.push(dot(&*walk, number, *now, at));
                line.close();
            }
        }
        lines.into_iter().map(|line| line.curve).collect()
    }

    /// Returns the value of every line of the chart with index `chart` at time `now`, in the state
    /// after the last event at or before `now`.
    pub fn chart_values_at_time(&self, chart: usize, now: Time) -> Vec<Option<f64>> {
        self.values_after(chart, self.event_at(now), now)
    }

    /// Returns the value of every line of the chart with index `chart` right after event `at`.
    pub fn chart_values_at_event(&self, chart: usize, at: u32) -> Vec<Option<f64>> {
        self.values_after(chart, at, self.record(at).time)
    }

    fn values_after(&self, chart: usize, at: u32, now: Time) -> Vec<Option<f64>> {
        let Some(chart) = self.charts.get(chart) else { return Vec::new() };
        let mut values = self.stage.chart_values(chart, at, now);
        values.iter_mut().for_each(|value| *value = value.filter(|value| value.is_finite()));
        values
    }

    /// Returns the probability distribution behind a line's value right after event `at`, such as
    /// the heartbeat gaps behind φ. `chart` and `line` are indexes. Infinite and NaN values are
    /// removed.
    pub fn distribution(&self, chart: usize, line: usize, at: u32) -> Option<Distribution> {
        let (name, now) = (self.charts.get(chart)?.name, self.record(at).time);
        let mut it = self.stage.distribution((name, line), at, now)?;
        it.samples.retain(|sample| sample.is_finite());
        it.fitted_density.retain(|(x, density)| x.is_finite() && density.is_finite());
        it.tail_start = it.tail_start.filter(|tail| tail.is_finite());
        let (from, to) = it.x_range;
        (from.is_finite() && to.is_finite() && from < to).then_some(it)
    }

    /// Returns the largest sampled value of any line of the chart with index `chart`, over the
    /// whole run. The result is at least 0.
    pub fn chart_max(&self, chart: usize) -> f64 {
        const COLUMNS: u64 = 256;
        let maxima = self.cache.chart_maxima.get_or_init(|| {
            let end = self.record(self.last()).time.0;
            let times = (0..COLUMNS).map(|k| end / COLUMNS * k).chain([end]);
            let grid: Vec<Time> = times.map(Time).collect();
            let greatest = |chart: usize| {
                let curves = self.curves(chart, &grid);
                let dots = curves.iter().flat_map(|curve| &curve.samples);
                dots.filter_map(|dot| dot.value).fold(0.0, f64::max)
            };
            (0..self.charts.len()).map(greatest).collect()
        });
        maxima.get(chart).copied().unwrap_or(0.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn downsampled(values: &[Option<f64>]) -> Vec<Option<f64>> {
        let mut line = Sampler::default();
        for (at, value) in (0..).zip(values) {
            line.push(CurveSample { time: Time(at), after_event: 0, value: *value });
        }
        line.close();
        assert!(line.curve.samples.is_sorted_by_key(|dot| dot.time));
        line.curve.samples.iter().map(|dot| dot.value).collect()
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
}
