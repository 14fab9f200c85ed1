//! A survey measures a pattern over many seeds, for **Many runs** and for sweeps. This file limits
//! the number of runs, picks the values of a varied setting, and splits the seeds among workers. It
//! finds broken guarantees and typical runs in the results. `page/src/measure/survey/mod.rs` sets
//! how many runs the page asks for.
//!
//! A survey is a Monte Carlo study, whose results are compared with the values that theory
//! predicts.
//!
//! A `Survey` can vary one parameter. Its results have three levels: lines, rows and runs. A *line*
//! is one curve in the chart. Each line has its own values for the parameters that are not varied.
//! A line has one *row* for each value of the varied parameter. A row has one *run* for each seed.
//!
//! A survey is either a [`Sweep`] that the pattern declares, or an ad hoc survey of the current
//! link. An ad hoc survey has a single line. The runs are split into batches that any worker can
//! execute.

mod table;
mod tally;

use crate::wording::missing_reason;
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::live::whole_run;
use lesson::run::SampleSummary;
use lesson::statement::violation_text_by_title;
use lesson::{
    AnyLesson, AxisScale, Kind, MetricKind, Params, Plot, Sweep, TheoreticalMean, Value, Values,
};
use sim::sorted::{SortedMap, sort_by_key};
pub use tally::SeedBatchResults;
use tally::seeded;

/// Maximum number of runs per row.
pub const RUNS_MAX: u32 = 10_000;
/// Maximum number of values that are picked from the range of a number parameter.
const ROWS_MAX: i64 = 9;

/// Many runs of a link, or of several links that differ in a parameter or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    /// The base link, from which the links of all runs are derived.
    pub link: Link,
    /// The varied parameter, if any.
    pub varied_param: Option<VariedParam>,
    /// The requested number of runs per row.
    pub runs_per_row: u32,
    /// The results. There is at least one line.
    pub curves: Vec<SurveyCurve>,
}

/// The parameter that is varied.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct VariedParam {
    /// Its name in links.
    pub name: &'static str,
    /// Its label in the settings form.
    pub label: &'static str,
    /// Whether its values are spaced linearly or logarithmically on a chart's axis.
    pub spacing: AxisScale,
}

/// One curve of a survey: runs that differ only in the varied parameter and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct SurveyCurve {
    /// The line's name. Empty if the survey has only one line.
    pub name: &'static str,
    /// Its link, before the parameter is varied.
    pub link: Link,
    /// The results. There is at least one row.
    pub rows: Vec<SurveyRow>,
}

/// The runs for one value of the varied parameter.
#[derive(Clone, Debug, PartialEq)]
pub struct SurveyRow {
    /// The value, as text; empty when nothing is varied.
    pub value: String,
    /// The value as a number, in microseconds for a duration. `None` if it is not numeric.
    pub numeric_value: Option<i64>,
    /// Number of completed runs.
    pub completed_runs: u32,
    /// All measured values, by metric.
    pub samples: SortedMap<&'static str, MetricSamples>,
    /// Maps the title of each broken guarantee to the number of runs that broke it and the lowest
    /// seed among those runs.
    pub broken_guarantees: SortedMap<&'static str, (u32, u32)>,
    /// The theoretical predictions. Empty before the first run.
    pub theoretical_means: Vec<TheoreticalMean>,
    link: Link,
    /// The inclusive ranges of seeds that have been run, in ascending order.
    finished_seeds: Vec<(u32, u32)>,
}

/// A guarantee that is broken in some runs of a survey.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Finding {
    /// The violation, in plain language.
    pub statement: String,
    /// Number of runs in which it happened.
    pub count: u32,
    /// One of those runs.
    pub example: Link,
}

/// A batch of pending runs: the row's index in `Survey::rows`, the row's link, and an inclusive
/// range of seeds.
pub type SeedBatch = (usize, Link, (u32, u32));

/// The measured values of one metric.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MetricSamples {
    /// The metric's display label.
    pub label: &'static str,
    /// The values, in order of seed.
    pub figures: Vec<f64>,
    /// The seed of each value.
    pub seeds: Vec<u32>,
}

impl Survey {
    /// Creates a survey of `link` with seeds 1 to `runs`. If `vary` names a parameter, the survey
    /// tries all its available choices, or up to nine numbers or durations.
    pub fn new(lesson: &dyn AnyLesson, link: &Link, vary: Option<&str>, runs: u32) -> Survey {
        let params = lesson.params();
        let (values, _) = params.resolve(&link.params);
        let found =
            vary.and_then(|name| Some((params.get(name)?, values_to_try(&params, &values, name)?)));
        let (varied_param, texts) = match found {
            Some((param, texts)) => {
                let spacing = match param.kind {
                    Kind::Span => AxisScale::Log,
                    _ => AxisScale::Linear,
                };
                (Some(VariedParam { name: param.name, label: param.label, spacing }), texts)
            }
            None => (None, vec![String::new()]),
        };
        let link = whole_run(&lesson.play_setup(), link);
        let rows = texts.into_iter().map(|text| SurveyRow::new(&params, &link, varied_param, text));
        let curves = vec![SurveyCurve { name: "", link: link.clone(), rows: rows.collect() }];
        Survey { link, varied_param, runs_per_row: runs.clamp(1, RUNS_MAX), curves }
    }

    /// Gives each row the run that `link_for` returns for the varied parameter and the row's value.
    pub fn with_row_links(
        mut self,
        link_for: impl Fn(&'static str, &str) -> Option<Link>,
    ) -> Survey {
        let Some(varied) = self.varied_param else { return self };
        for row in self.curves.iter_mut().flat_map(|line| &mut line.rows) {
            if let Some(link) = link_for(varied.name, &row.value) {
                row.link = Link { cursor_event: row.link.cursor_event.take(), ..link.run_inputs() };
            }
        }
        self
    }

    /// Creates the survey for a sweep that `lesson` declares.
    ///
    /// # Panics
    ///
    /// Panics if the varied parameter does not exist. That is a bug in the pattern, which a test
    /// catches.
    pub fn from_sweep(lesson: &dyn AnyLesson, sweep: &Sweep) -> Survey {
        let (params, pattern) = (lesson.params(), lesson.about().name);
        let param = params.get(sweep.over).expect("a sweep over a parameter of the pattern");
        let varied_param =
            Some(VariedParam { name: param.name, label: param.label, spacing: sweep.x_scale });
        let line = |setting| {
            let link = sweep.link(pattern, setting);
            let row = |text: &&str| SurveyRow::new(&params, &link, varied_param, text.to_string());
            let rows = sweep.values.iter().map(row).collect();
            SurveyCurve { name: setting.name, link, rows }
        };
        let link = Link::parse(&format!("{pattern}?{}", sweep.base_query));
        let curves = sweep.series().iter().map(line).collect();
        Survey { link, varied_param, runs_per_row: sweep.seeds.clamp(1, RUNS_MAX), curves }
    }

    /// Returns a link that measures the pattern under a workload instead of the story's script.
    /// `measure` is the query that selects the workload, such as `workload=probe`. The result is
    /// `link` with those settings, and without interventions or skipped script lines. Returns
    /// `None` if `measure` changes no setting.
    pub fn workload_link(link: &Link, measure: &str) -> Option<Link> {
        let workload = Link::parse(&format!("{}?{measure}", link.pattern)).params;
        let set = |link: Link, (name, value): &(String, String)| link.with_param(name, Some(value));
        let bare = workload.iter().fold(link.run_inputs(), set);
        (bare.params != link.params).then(|| Link {
            interventions: Vec::new(),
            skipped_lines: Vec::new(),
            ..bare
        })
    }

    /// Simulates one more run, or returns false if none is left. Rows advance round-robin, so that
    /// partial results cover all of them.
    pub fn advance(&mut self, lesson: &dyn AnyLesson) -> bool {
        let rows = self.rows().enumerate();
        let pending = rows.filter_map(|(at, row)| {
            Some((at, row, row.pending_seeds(self.runs_per_row).next()?.0))
        });
        let Some((at, row, seed)) = pending.min_by_key(|(_, row, _)| row.completed_runs) else {
            return false;
        };
        let tally = SeedBatchResults::of(lesson, &row.link, (seed, seed), || false);
        self.merge(at, tally);
        true
    }

    /// Splits the pending runs into batches for about `workers` workers.
    pub fn batches(&self, workers: usize) -> Vec<SeedBatch> {
        let pending = self.rows().enumerate().flat_map(|(at, row)| {
            row.pending_seeds(self.runs_per_row).map(move |(from, to)| (at, row, from, to))
        });
        let pending: Vec<_> = pending.collect();
        let parts = workers.div_ceil(pending.len().max(1)) as u32;
        let batch = |(at, row, from, to): (usize, &SurveyRow, u32, u32)| {
            let size = (to - from + 1).div_ceil(parts).max(1);
            let first = (from..=to).step_by(size as usize);
            let batch = move |first| (at, row.link.clone(), (first, to.min(first + size - 1)));
            first.map(batch).collect::<Vec<SeedBatch>>()
        };
        pending.into_iter().flat_map(batch).collect()
    }

    /// Merges a batch's results into the row with index `at` in `Survey::rows`.
    pub fn merge(&mut self, at: usize, tally: SeedBatchResults) {
        if let Some(row) = self.curves.iter_mut().flat_map(|line| &mut line.rows).nth(at) {
            row.merge(tally);
        }
    }

    /// Returns the rows of all lines.
    pub fn rows(&self) -> impl Iterator<Item = &SurveyRow> {
        self.curves.iter().flat_map(|line| &line.rows)
    }

    /// Returns the guarantees that are broken in any row, the most frequent first.
    pub fn findings(&self, lesson: &dyn AnyLesson) -> Vec<Finding> {
        let mut all: Vec<Finding> = Vec::new();
        for row in self.rows() {
            for (title, &(count, seed)) in &row.broken_guarantees {
                let statement = violation_text_by_title(lesson, title);
                match all.iter_mut().find(|known| known.statement == statement) {
                    Some(known) => known.count += count,
                    None => all.push(Finding { statement, count, example: row.link(seed) }),
                }
            }
        }
        sort_by_key(&mut all, |finding| u32::MAX - finding.count);
        all
    }

    /// Returns a sentence about the runs that have no value for `metric`, which its means leave
    /// out. Returns `None` if every run has one.
    pub fn missing_note(&self, lesson: &dyn AnyLesson, metric: &str) -> Option<String> {
        let mut all: Vec<String> = Vec::new();
        for (line, row) in
            self.curves.iter().flat_map(|it| it.rows.iter().map(move |row| (it, row)))
        {
            let measured = row.samples.get(metric).map_or(0, |it| it.figures.len() as u32);
            let (missing, runs) = (row.completed_runs - measured, row.completed_runs);
            let value = self.varied_param.map(|it| format!(" with {} = {}", it.label, row.value));
            let series = (!line.name.is_empty()).then(|| format!(" ({})", line.name));
            let place: String = value.into_iter().chain(series).collect();
            all.extend((missing > 0).then(|| format!("{missing} of {runs}{place}")));
        }
        let reason = missing_reason(&lesson.tables().statements, metric);
        (!all.is_empty())
            .then(|| format!("Runs in which {reason} have no figure: {}.", english_list(&all)))
    }

    /// Returns the number of completed runs of all rows.
    pub fn completed_runs(&self) -> u32 {
        self.rows().map(|row| row.completed_runs).sum()
    }

    /// Returns the fraction of runs completed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let done = self.completed_runs();
        f64::from(done) / (f64::from(self.runs_per_row) * self.rows().count().max(1) as f64)
    }

    /// Returns a metric's display label, which is empty until the metric is first measured.
    pub fn label(&self, metric: &str) -> &'static str {
        let labels = self.rows().filter_map(|row| Some(row.samples.get(metric)?.label));
        labels.into_iter().next().unwrap_or_default()
    }

    /// Returns the formulas or references (`TheoreticalMean::derivation`) behind a metric's
    /// theoretical predictions, without duplicates.
    pub fn theory_sources(&self, metric: &str) -> Vec<&'static str> {
        let mut all: Vec<&str> = Vec::new();
        for theory in self.rows().filter_map(|row| row.prediction_for(metric)) {
            if !all.contains(&theory.derivation) {
                all.push(theory.derivation);
            }
        }
        all
    }

    /// Whether `link` is one of the survey's runs, ignoring the seed.
    pub fn contains_run(&self, link: &Link) -> bool {
        let plain = |link: &Link| link.run_inputs().with_param("seed", None);
        let wanted = plain(link);
        self.rows().any(|row| plain(&row.link) == wanted)
    }

    /// Returns the names of the parameters that can be varied under the current `values`.
    pub fn variable_params(params: &Params, values: &Values) -> Vec<&'static str> {
        super::variants::VariantComparison::comparable_params(params, values)
    }
}

impl SurveyRow {
    fn new(params: &Params, line: &Link, over: Option<VariedParam>, value: String) -> SurveyRow {
        let link = match over {
            Some(over) => line.clone().with_param(over.name, Some(&value)),
            None => line.clone(),
        };
        let (values, _) = params.resolve(&link.params);
        let numeric_value = over.and_then(|over| match values.get(over.name) {
            Value::Number(numeric_value) => Some(numeric_value),
            Value::Span(span) => i64::try_from(span.0).ok(),
            _ => None,
        });
        SurveyRow { value, numeric_value, ..SurveyRow::of(link) }
    }

    /// Creates a row for the runs of `link`, with nothing varied.
    pub fn of(link: Link) -> SurveyRow {
        let (samples, broken_guarantees) = (SortedMap::new(), SortedMap::new());
        let (value, theoretical_means, finished_seeds) = (String::new(), Vec::new(), Vec::new());
        SurveyRow {
            value,
            numeric_value: None,
            completed_runs: 0,
            samples,
            broken_guarantees,
            theoretical_means,
            link,
            finished_seeds,
        }
    }

    /// Returns the link to the run with this seed.
    pub fn link(&self, seed: u32) -> Link {
        seeded(&self.link, seed)
    }

    /// Returns the summary statistics for `plot`, or `None` if no run had its metric.
    pub fn summary(&self, plot: &Plot) -> Option<SampleSummary> {
        let figures = &self.samples.get(plot.metric)?.figures;
        match plot.metric_kind {
            MetricKind::Amounts => SampleSummary::of(figures),
            MetricKind::Indicators => SampleSummary::proportion(figures),
        }
    }

    /// Returns the link of the run whose value for the metric of `plot` is closest to the mean.
    pub fn typical_run(&self, plot: &Plot) -> Option<Link> {
        self.run_nearest_to(plot, self.summary(plot)?.mean)
    }

    /// Returns the link of the run whose value for the metric of `plot` is closest to `figure`.
    pub fn run_nearest_to(&self, plot: &Plot, figure: f64) -> Option<Link> {
        let sample = self.samples.get(plot.metric)?;
        let all = sample.figures.iter().zip(&sample.seeds);
        let distance = |(value, _): &(&f64, &u32)| (**value - figure).abs();
        let nearest = all.min_by(|a, b| distance(a).total_cmp(&distance(b)));
        nearest.map(|(_, seed)| self.link(*seed))
    }

    /// Returns the theoretical prediction for the mean of `metric`.
    pub fn prediction_for(&self, metric: &str) -> Option<&TheoreticalMean> {
        self.theoretical_means.iter().find(|theory| theory.metric == metric)
    }
}

/// Returns the values to try for the parameter `name`, as text: all available choices, or up to
/// nine numbers or durations within its range. For a multi-select parameter, they are the empty
/// selection and the current one.
pub fn values_to_try(params: &Params, values: &Values, name: &str) -> Option<Vec<String>> {
    let param = params.get(name)?;
    let (least, most) = param.range_for(values);
    let amounts: Vec<i64> = match param.kind {
        Kind::Choice(words) => {
            let words = words.iter().map(|(word, _)| *word);
            let offered =
                words.filter(|word| param.is_option_available(values, Value::Choice(word)));
            return Some(offered.map(str::to_string).collect());
        }
        Kind::Subset(_) => {
            let chosen = param.text(values.get(name));
            let mut texts = vec![param.text(Value::Subset(0)), chosen];
            texts.dedup();
            return Some(texts);
        }
        Kind::Number { .. } => {
            let steps = (most - least).clamp(1, ROWS_MAX - 1);
            (0..=steps).map(|step| least + (most - least) * step / steps).collect()
        }
        // Durations span orders of magnitude, so double at each step, from a sixteenth of the
        // current value to sixteen times that value.
        Kind::Span => {
            let current = values.span_or_off(name).map_or(least.max(1_000), |span| span.0 as i64);
            (-4..=4)
                .map(|k: i32| if k < 0 { current >> -k } else { current << k })
                .filter(|us| (least..=most).contains(us))
                .collect()
        }
    };
    let mut texts: Vec<String> =
        amounts.into_iter().map(|amount| param.text(param.value_from_amount(amount))).collect();
    texts.dedup();
    (!texts.is_empty()).then_some(texts)
}

#[cfg(test)]
mod tests;
