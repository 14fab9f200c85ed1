//! The results of the runs behind **All values**. Each link is a survey with one row, which holds
//! only the figures that are drawn.

use super::{Column, FigureSource, FigureUnit, Spread, Statistic};
use crate::measure::jobs::Request;
use lesson::AnyLesson;
use lesson::link::Link;
use measure::survey::{SeedBatchResults, SurveyRow};
use measure::wording::MISSING;
use sim::sorted::sort_by_key;

/// Number of links beyond which results that nothing shows are dropped.
const LINKS_MAX: usize = 1_000;
/// The percentage of a probe's runs that is done after each round.
const ROUND_PERCENTS: [u32; 4] = [2, 15, 55, 100];

/// The text of a failure that is possible, but that no run had.
pub(super) const RARE: &str = "rare";

/// The runs of one link, with seeds from 1, and the figures to read from them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeasurementPlan {
    pub runs: u32,
    pub link: Link,
    spread: Spread,
    sources: Vec<FigureSource>,
}

impl MeasurementPlan {
    pub(super) fn new<'s>(
        (link, spread): (Link, Spread),
        all: impl Iterator<Item = &'s FigureSource>,
        runs: u32,
    ) -> MeasurementPlan {
        let mut sources = Vec::new();
        for source in all {
            if !sources.contains(source) {
                sources.push(source.clone());
            }
        }
        MeasurementPlan { runs, link, spread, sources }
    }

    /// Returns the job that runs an inclusive range of seeds.
    pub fn survey_request(&self, seeds: (u32, u32)) -> Request {
        Request::Figures(self.link.clone(), self.spread, self.sources.clone(), seeds)
    }
}

/// One figure of the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct MeasuredFigure {
    /// `None` if no run had the figure.
    pub value: Option<f64>,
    /// The value with its unit.
    pub text: String,
    pub unit: FigureUnit,
    /// Whether all its runs are done.
    pub is_final: bool,
    /// The lowest seed of a run that **Show one** can play.
    pub failing_seed: Option<u32>,
    /// The share of the runs that lack the figure, and so are left out of it.
    pub missing_share: f64,
    /// Whether no run had the failure, although the settings [allow it](Column::is_possible).
    pub is_rare: bool,
}

impl MeasuredFigure {
    /// Returns the text for a cell of a grid.
    pub fn short_text(&self) -> String {
        let value = self.value.filter(|_| !self.is_rare);
        value.map_or_else(|| self.text.clone(), |value| self.unit.short_text(Some(value)))
    }
}

/// The results so far.
#[derive(Default)]
pub struct Measurements(Vec<(MeasurementPlan, SurveyRow)>);

impl Measurements {
    /// Number of rounds in which a probe is measured. The first is short, for a first figure.
    pub const ROUNDS: usize = ROUND_PERCENTS.len();

    fn row(&self, probe: &MeasurementPlan) -> Option<&SurveyRow> {
        self.0.iter().find(|(known, _)| known == probe).map(|(_, row)| row)
    }

    /// Returns the inclusive ranges of seeds, up to `runs`, that `probe` still needs.
    pub fn pending_seeds(&self, probe: &MeasurementPlan, runs: u32) -> Vec<(u32, u32)> {
        let runs = runs.min(probe.runs);
        let Some(row) = self.row(probe) else { return vec![(1, runs)] };
        let ranges = row.pending_seeds(probe.runs).filter(|(first, _)| *first <= runs);
        ranges.map(|(first, last)| (first, last.min(runs))).collect()
    }

    /// Returns the inclusive range of seeds that `probe` still needs in this round.
    pub fn seeds_for_round(&self, probe: &MeasurementPlan, round: usize) -> Option<(u32, u32)> {
        let end = |round: usize| (probe.runs * ROUND_PERCENTS[round]).div_ceil(100);
        let start = round.checked_sub(1).map_or(0, end) + 1;
        let (first, last) = self.pending_seeds(probe, end(round)).pop()?;
        (start <= last).then_some((first.max(start), last))
    }

    /// Returns the share of the runs of `probes` that is done.
    pub fn progress(&self, probes: &[MeasurementPlan]) -> f64 {
        let done: u32 = probes.iter().filter_map(|it| Some(self.row(it)?.completed_runs)).sum();
        f64::from(done) / f64::from(probes.iter().map(|it| it.runs).sum::<u32>().max(1))
    }

    /// Keeps only the wanted results, if there are too many.
    pub fn evict_if_full(&mut self, is_wanted: impl Fn(&MeasurementPlan) -> bool) {
        if self.0.len() > LINKS_MAX {
            self.0.retain(|(probe, _)| is_wanted(probe));
        }
    }

    /// Adds the results of a [request](MeasurementPlan::survey_request).
    pub fn merge(&mut self, probe: &MeasurementPlan, tally: SeedBatchResults) {
        let index = self.0.iter().position(|(known, _)| known == probe).unwrap_or_else(|| {
            self.0.push((probe.clone(), SurveyRow::of(probe.link.clone())));
            self.0.len() - 1
        });
        self.0[index].1.merge(tally);
    }

    /// Runs what `probe` still needs up to `runs`, on this thread.
    pub fn measure(&mut self, lesson: &dyn AnyLesson, probe: &MeasurementPlan, runs: u32) {
        for seeds in self.pending_seeds(probe, runs) {
            self.merge(
                probe,
                SeedBatchResults::of_figures(
                    lesson,
                    (&probe.link, probe.spread),
                    &probe.sources,
                    seeds,
                    || true,
                ),
            );
        }
    }

    /// Returns the figure of `column`, which has one of `probes` for each query.
    pub(super) fn reading(
        &self,
        column: &Column,
        probes: &[MeasurementPlan],
    ) -> Option<MeasuredFigure> {
        let rows: Vec<&SurveyRow> = probes.iter().map(|it| self.row(it)).collect::<Option<_>>()?;
        let (key, factor) =
            (SeedBatchResults::metric_key(&column.figure.source), column.figure.factor);
        let runs = |row: &SurveyRow| -> Vec<(u32, f64)> {
            let sample = row.samples.iter().find(|(name, _)| **name == key);
            let all = sample.into_iter().flat_map(|(_, it)| it.seeds.iter().zip(&it.figures));
            all.map(|(seed, value)| (*seed, value * factor)).collect()
        };
        let (first, done) =
            rows.first().map_or((Vec::new(), 0), |row| (runs(row), row.completed_runs));
        let mut values: Vec<f64> = first.iter().map(|(_, value)| *value).collect();
        let (count, mut unit) = (values.len(), column.figure.unit);
        let value = match column.statistic {
            Statistic::Mean => (count > 0).then(|| values.iter().sum::<f64>() / count as f64),
            Statistic::Percentile(percent) => {
                sort_by_key(&mut values, |value| (value * 1_000.0) as i64);
                values.get((count * usize::from(percent)).div_ceil(100).saturating_sub(1)).copied()
            }
            Statistic::Share(is_met) => {
                unit = FigureUnit::Share;
                let met = values.iter().filter(|it| is_met(**it)).count();
                (count > 0).then(|| met as f64 / count as f64)
            }
            Statistic::PassingStreak(is_met) => {
                let met = |row: &SurveyRow| runs(row).iter().filter(|it| is_met(it.1)).count();
                Some(rows.iter().take_while(|row| met(row) == row.completed_runs as usize).count()
                    as f64)
            }
        };
        let failing_seed = column.failure_demo.as_ref().and_then(|failing_seed| {
            let mut all = rows.iter().flat_map(|row| runs(row));
            all.find(|(_, value)| (failing_seed.is_failure)(*value)).map(|(seed, _)| seed)
        });
        let is_final = rows.iter().zip(probes).all(|(row, probe)| row.completed_runs >= probe.runs);
        let missing_share = match column.statistic {
            // A run without the figure ends the streak, so it counts.
            Statistic::PassingStreak(_) => 0.0,
            _ => 1.0 - count as f64 / f64::from(done.max(1)),
        };
        let is_rare = column.is_possible && is_final && value == Some(0.0);
        let text = match value {
            None => column.text_if_missing.unwrap_or(MISSING).to_string(),
            Some(_) if is_rare => RARE.to_string(),
            Some(_) => unit.text(value),
        };
        Some(MeasuredFigure { value, text, unit, is_final, failing_seed, missing_share, is_rare })
    }
}
