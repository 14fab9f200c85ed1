//! The types in which a pattern declares a sweep, which runs many seeds for each value of one
//! setting and plots the metrics. The numbers of values, series, charts and runs are limited.
//!
//! A plot has the varied setting (the parameter) on the x-axis and a metric on the y-axis. It shows
//! one or more series. The sweep has a base link with the shared settings, and each series adds its
//! own settings to that link.
//!
//! Each point of a series is the mean of the metric over many seeds, with its 95% confidence
//! interval. If the pattern has a theoretical value for a point's settings, the plot shows that
//! value too.
//!
//! A pattern declares only the parameter to vary and the metrics to plot. The code for the runs,
//! the statistics, the chart and the table is shared by all patterns.
//!
//! # Adding a sweep
//!
//! A sweep measures a claim, which is a numbered advantage or limit of the pattern, and an
//! experiment must show that claim too. For the tutorial's pattern, which has no claim yet, add:
//!
//! ```text
//! // text/about.rs, in `ABOUT`
//! trade_offs: &[lesson::kit::tables::disadvantage(1, "A screen can stay behind.")],
//!
//! // activities/experiments.rs, in `EXPERIMENTS`
//! Experiment::claim(1, "lost", "An update is lost", "Watch Screen A.", "do=0.drop.S-A.2"),
//!
//! // activities/experiments.rs
//! use lesson::{AxisScale, Plot, Sweep};
//!
//! pub const SWEEPS: &[Sweep] = &[Sweep {
//!     name: "loss",
//!     title: "How many screens fall behind",
//!     watch: "A lost update is not sent again, so more loss leaves more screens behind.",
//!     claim_number: 1,
//!     base_query: "screens=3",
//!     over: "loss",
//!     values: &["0", "10", "30"],
//!     x_scale: AxisScale::Linear,
//!     declared_series: &[],
//!     plots: &[Plot::of("behind")],
//!     seeds: 50,
//! }];
//!
//! // lib.rs
//! const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
//!     .experiments(activities::experiments::EXPERIMENTS)
//!     .sweeps(activities::experiments::SWEEPS);
//! ```
//!
//! **Measure** lists it under **Fixed studies**, and `--sweep loss` prints it. Regenerate the
//! golden files, which record the new experiment.

use crate::link::Link;

/// The scale of an axis.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum AxisScale {
    /// Linear, starting at 0.
    #[default]
    Linear,
    /// Logarithmic.
    Log,
}

/// A chart of a sweep: one metric of the runs.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// The name of the metric.
    pub metric: &'static str,
    /// The kind of values that the metric has.
    pub metric_kind: MetricKind,
    /// The scale of the y-axis.
    pub y_scale: AxisScale,
}

/// The kind of values that a metric has, which determines the confidence interval of its mean.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum MetricKind {
    /// Quantities of any size.
    Amounts,
    /// Indicators: 1 for a run in which an outcome occurred, and 0 otherwise.
    Indicators,
}

impl Plot {
    /// Plots the mean of `metric` on a linear axis.
    pub const fn of(metric: &'static str) -> Plot {
        Plot { metric, metric_kind: MetricKind::Amounts, y_scale: AxisScale::Linear }
    }

    /// Plots the fraction of runs in which `metric` is 1 rather than 0.
    pub const fn share(metric: &'static str) -> Plot {
        Plot { metric, metric_kind: MetricKind::Indicators, y_scale: AxisScale::Linear }
    }

    /// Makes the y-axis logarithmic.
    pub const fn logarithmic(self) -> Plot {
        Plot { y_scale: AxisScale::Log, ..self }
    }
}

/// One data series of a sweep.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// A short label, such as "dotted".
    pub name: &'static str,
    /// The query that is added to the base link, such as "scheme=dotted".
    pub link: &'static str,
}

/// A survey of many runs over the values of one parameter.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Sweep {
    /// The name on the command line, such as "unavailability".
    pub name: &'static str,
    /// The question that the sweep answers, such as "What a shorter lease costs".
    pub title: &'static str,
    /// A hint that says what to look for in the result, and why it happens.
    pub watch: &'static str,
    /// The number of the claim that the sweep demonstrates, from 1.
    pub claim_number: u8,
    /// The query that all runs share, such as "workload=crash".
    pub base_query: &'static str,
    /// The parameter on the x-axis.
    pub over: &'static str,
    /// The parameter's values in link syntax, from left to right.
    pub values: &'static [&'static str],
    /// The scale of the x-axis. Non-numeric values are spaced evenly.
    pub x_scale: AxisScale,
    /// The data series. If empty, the base link is the only series.
    pub declared_series: &'static [Setting],
    /// The charts, from top to bottom.
    pub plots: &'static [Plot],
    /// Number of runs for each point, with seeds from 1.
    pub seeds: u32,
}

impl Sweep {
    /// Maximum number of values on the x-axis.
    pub const VALUES_MAX: usize = 12;
    /// Maximum number of data series. Each needs its own color.
    pub const SERIES_MAX: usize = 4;
    /// Maximum number of charts, which are stacked vertically.
    pub const PLOTS_MAX: usize = 3;
    /// Maximum total number of runs.
    pub const RUNS_MAX: usize = 4_000;

    /// Returns the link for the series `setting`: the base query plus the series' own query. The
    /// parameter on the x-axis is not set yet.
    pub fn link(&self, pattern: &str, setting: &Setting) -> Link {
        let (base, more) = (self.base_query, setting.link);
        let (base, more) = (format!("{pattern}?{base}"), format!("{pattern}?{more}"));
        let (mut link, more) = (Link::parse(&base), Link::parse(&more));
        for (name, value) in &more.params {
            link = link.with_param(name, Some(value));
        }
        link.interventions.extend(more.interventions);
        link.skipped_lines.extend(more.skipped_lines);
        link
    }

    /// Returns the data series. There is at least one.
    pub fn series(&self) -> &'static [Setting] {
        const BASE: &[Setting] = &[Setting { name: "", link: "" }];
        if self.declared_series.is_empty() { BASE } else { self.declared_series }
    }
}
