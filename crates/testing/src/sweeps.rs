//! Test helpers that run a declared sweep, and check that its results have the claimed shape.

use lesson::{AnyLesson, Plot, Sweep};
use measure::survey::Survey;

/// A sweep and its results, measured with the declared settings.
pub struct Measured {
    pub sweep: Sweep,
    pub survey: Survey,
}

pub fn measured(lesson: &dyn AnyLesson, name: &str) -> Measured {
    measure(lesson, find(lesson, name))
}

/// Like `measured`, with fewer seeds at the quick level. For a slow sweep whose effect is large.
pub fn sampled(lesson: &dyn AnyLesson, name: &str) -> Measured {
    let sweep = find(lesson, name);
    measure(lesson, Sweep { seeds: effort::by_level(4, sweep.seeds, sweep.seeds), ..sweep })
}

fn find(lesson: &dyn AnyLesson, name: &str) -> Sweep {
    *lesson.tables().sweeps.iter().find(|sweep| sweep.name == name).expect("a sweep")
}

fn measure(lesson: &dyn AnyLesson, sweep: Sweep) -> Measured {
    let mut survey = Survey::from_sweep(lesson, &sweep);
    while survey.advance(lesson) {}
    Measured { sweep, survey }
}

impl Measured {
    pub fn plot(&self, metric: &str) -> &'static Plot {
        self.sweep.plots.iter().find(|plot| plot.metric == metric).expect("a chart of it")
    }

    /// Returns the mean of `metric` at each point of the series `line`, from left to right.
    pub fn means(&self, line: &str, metric: &str) -> Vec<f64> {
        let line = self.survey.curves.iter().find(|one| one.name == line).expect("a line");
        let plot = self.plot(metric);
        line.rows.iter().map(|row| row.summary(plot).expect("measured").mean).collect()
    }

    /// Asserts that every mean matches theory within twice the 95% interval (about four standard
    /// errors), plus a relative `slack` for effects that the theory omits. Returns the number of
    /// means compared.
    pub fn assert_matches_theory(&self, metric: &str, slack: f64) -> usize {
        let (plot, mut compared) = (self.plot(metric), 0);
        for row in self.survey.rows() {
            let Some(theory) = row.prediction_for(metric) else { continue };
            let summary = row.summary(plot).expect("measured");
            let tolerance = summary.margin() + slack * theory.mean + 1e-9;
            assert!(
                summary.contains(theory.mean, tolerance),
                "{}: {summary:?}, theory {}",
                row.value,
                theory.mean
            );
            compared += 1;
        }
        compared
    }
}

pub fn rises(values: &[f64]) -> bool {
    values.is_sorted_by(|a, b| a < b)
}

pub fn falls(values: &[f64]) -> bool {
    values.is_sorted_by(|a, b| a > b)
}

/// Returns the deviation from the line of best fit, relative to the largest value.
pub fn nonlinearity(xs: &[f64], ys: &[f64]) -> f64 {
    let mean = |all: &[f64]| all.iter().sum::<f64>() / all.len() as f64;
    let (x, y) = (mean(xs), mean(ys));
    let covariance: f64 = xs.iter().zip(ys).map(|(a, b)| (a - x) * (b - y)).sum();
    let slope = covariance / xs.iter().map(|a| (a - x) * (a - x)).sum::<f64>();
    let residuals = xs.iter().zip(ys).map(|(a, b)| (b - y - slope * (a - x)).abs());
    residuals.fold(0.0, f64::max) / ys.iter().copied().fold(0.0, f64::max)
}
