//! Runs every declared sweep and checks that its results have the claimed shape. There is one
//! module per pattern.

mod failure_detector;
mod federated_query;
mod leader_follower;
mod lease;
mod quorum;
mod sharding;
mod state_machine_replication;
mod two_phase_commit;
mod vector_clock;
mod version_vector;

use patternscope::lesson::{MetricKind, Plot, Setting, Sweep};
use patternscope::patterns::catalog;
use patternscope::session::survey::Survey;
use std::collections::BTreeSet;

/// A sweep and its results, measured with the declared settings.
struct Measured {
    sweep: Sweep,
    survey: Survey,
}

fn measured(pattern: &str, name: &str) -> Measured {
    let catalog = catalog();
    let lesson = catalog.get(pattern).expect("a pattern");
    let sweep = *lesson.sweeps().iter().find(|sweep| sweep.name == name).expect("a sweep");
    let mut survey = Survey::declared(lesson, &sweep);
    while survey.advance(lesson) {}
    Measured { sweep, survey }
}

impl Measured {
    fn plot(&self, metric: &str) -> &'static Plot {
        self.sweep.plots.iter().find(|plot| plot.metric == metric).expect("a chart of it")
    }

    /// Returns the mean of `metric` at each point of the series `line`, from left to right.
    fn means(&self, line: &str, metric: &str) -> Vec<f64> {
        let line = self.survey.lines.iter().find(|one| one.name == line).expect("a line");
        let plot = self.plot(metric);
        line.rows.iter().map(|row| row.summary(plot).expect("measured").mean).collect()
    }

    /// Asserts that every mean matches theory within twice the 95% interval (about four standard
    /// errors), plus a relative `slack` for effects that the theory omits. Returns the number of
    /// means compared.
    fn assert_matches_theory(&self, metric: &str, slack: f64) -> usize {
        let (plot, mut compared) = (self.plot(metric), 0);
        for row in self.survey.rows() {
            let Some(theory) = row.expected(metric) else { continue };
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

fn rises(values: &[f64]) -> bool {
    values.is_sorted_by(|a, b| a < b)
}

fn falls(values: &[f64]) -> bool {
    values.is_sorted_by(|a, b| a > b)
}

/// Returns the deviation from the line of best fit, relative to the largest value.
fn nonlinearity(xs: &[f64], ys: &[f64]) -> f64 {
    let mean = |all: &[f64]| all.iter().sum::<f64>() / all.len() as f64;
    let (x, y) = (mean(xs), mean(ys));
    let covariance: f64 = xs.iter().zip(ys).map(|(a, b)| (a - x) * (b - y)).sum();
    let slope = covariance / xs.iter().map(|a| (a - x) * (a - x)).sum::<f64>();
    let residuals = xs.iter().zip(ys).map(|(a, b)| (b - y - slope * (a - x)).abs());
    residuals.fold(0.0, f64::max) / ys.iter().copied().fold(0.0, f64::max)
}

#[test]
fn every_sweep_can_be_measured() {
    for lesson in catalog().iter() {
        let (name, params) = (lesson.about().name, lesson.params());
        let claims: BTreeSet<u8> = lesson
            .presets()
            .iter()
            .filter_map(|preset| match preset.shows {
                patternscope::lesson::Shows::Claim(claim) => Some(claim),
                patternscope::lesson::Shows::Mistake => None,
            })
            .collect();
        let mut names = BTreeSet::new();
        for sweep in lesson.sweeps() {
            let context = format!("{name}: {}", sweep.name);
            assert!(names.insert(sweep.name), "{context}: two of this name");
            assert!(claims.contains(&sweep.claim), "{context}: there is no claim {}", sweep.claim);
            assert!(sweep.title.len() > 10 && sweep.watch.ends_with('.'), "{context}");
            let settings = sweep.settings();
            assert!((2..=Sweep::VALUES_MAX).contains(&sweep.values.len()), "{context}");
            assert!(settings.len() <= Sweep::LINES_MAX, "{context}");
            assert!((1..=Sweep::PLOTS_MAX).contains(&sweep.plots.len()), "{context}");
            let runs = sweep.values.len() * settings.len() * sweep.seeds as usize;
            assert!(sweep.seeds >= 10 && runs <= Sweep::RUNS_MAX, "{context}: {runs} runs");
            let lines: BTreeSet<&str> = settings.iter().map(|setting| setting.name).collect();
            assert_eq!(lines.len(), settings.len(), "{context}: two lines of one name");
            let mut survey = Survey::declared(lesson, &Sweep { seeds: 1, ..*sweep });
            while survey.advance(lesson) {}
            for row in survey.rows() {
                let link = row.link(1);
                let (_, complaints) = params.resolve(&link.params);
                assert_eq!(complaints, [], "{context}: {link}");
                assert_eq!(lesson.run(&link).complaints, [], "{context}: {link}");
            }
            for plot in sweep.plots {
                let label = survey.label(plot.metric);
                assert!(!label.is_empty(), "{context}: nobody measures {}", plot.metric);
                let rows = survey.rows().filter_map(|row| row.samples.get(plot.metric));
                for value in rows.flat_map(|sample| &sample.figures) {
                    let share = *value == 0.0 || *value == 1.0;
                    assert!(share || plot.figures == MetricKind::Amounts, "{context}: {value}");
                }
            }
        }
    }
}

/// Later parameters override earlier ones, and interventions accumulate.
#[test]
fn a_line_adds_to_the_base_link() {
    let sweep = Sweep {
        base: "n=3&w=2&do=1ms.crash.A",
        ..catalog().get("quorum").expect("it").sweeps()[0]
    };
    let setting = Setting { name: "", link: "w=1&r=2&do=2ms.restart.A&skip=1" };
    let link = sweep.link("quorum", &setting).to_string();
    assert_eq!(link, "/quorum?n=3&w=1&r=2&do=1ms.crash.A~2ms.restart.A&skip=1");
}
