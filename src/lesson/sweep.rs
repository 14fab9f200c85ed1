//! A sweep: a question about a pattern whose answer is a curve, declared as data.
//!
//! ```text
//! measure ┤          ╱ ○  a line: the base link under its settings; ○ a mean over many seeds
//!         │      ○ ╱      with its 95 % band
//!         │  ○─ ─ ─ ─     theory beside it, wherever the pattern has one for that link
//!         └──┬───┬───┬──▶ the values of one parameter
//! ```
//!
//! Whoever declares one says what is varied and what is read off; the runs, the statistics, the
//! drawing and the table are the same for all patterns.

use crate::link::Link;

/// How values are spaced along an axis.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Spacing {
    /// In proportion, from 0 upwards.
    #[default]
    Linear,
    /// Each factor the same distance.
    Log,
}

/// A chart of a sweep: one metric of the runs.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// The name of the metric.
    pub metric: &'static str,
    /// What its figures are.
    pub figures: Figures,
    /// How the vertical is spaced.
    pub spacing: Spacing,
}

/// What the figures of a metric are, which decides how sure their mean is.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Figures {
    /// Amounts, of any size.
    Amounts,
    /// 1 for a run in which something happened, 0 for one in which it did not.
    Shares,
}

impl Plot {
    /// The means of a metric, from 0 upwards.
    pub const fn of(metric: &'static str) -> Plot {
        Plot { metric, figures: Figures::Amounts, spacing: Spacing::Linear }
    }

    /// The share of runs in which a metric is 1 and not 0.
    pub const fn share(metric: &'static str) -> Plot {
        Plot { metric, figures: Figures::Shares, spacing: Spacing::Linear }
    }

    /// The same on a logarithmic vertical.
    pub const fn logarithmic(self) -> Plot {
        Plot { spacing: Spacing::Log, ..self }
    }
}

/// A line of a sweep.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// What it is called, short: "dotted".
    pub name: &'static str,
    /// What it adds to the base link: "scheme=dotted".
    pub link: &'static str,
}

/// Many runs over the values of a parameter.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Sweep {
    /// Its name on the command line: "unavailability".
    pub name: &'static str,
    /// The question: "What a shorter lease costs".
    pub title: &'static str,
    /// What to look at in the answer, and what it comes from.
    pub watch: &'static str,
    /// The claim of the pattern that it shows, from 1.
    pub claim: u8,
    /// The link of all runs without the pattern's name: "workload=crash".
    pub base: &'static str,
    /// The parameter on the horizontal.
    pub over: &'static str,
    /// Its values, as links write them, from left to right.
    pub values: &'static [&'static str],
    /// How the horizontal is spaced. Values that are no amounts are spaced evenly.
    pub spacing: Spacing,
    /// Its lines; with none there is one, which is the base link.
    pub lines: &'static [Setting],
    /// Its charts, one below the other.
    pub plots: &'static [Plot],
    /// Runs for every point, with seeds from 1.
    pub seeds: u32,
}

impl Sweep {
    /// At most so many values, lines and charts.
    pub const VALUES_MAX: usize = 12;
    /// Every line has an ink of its own.
    pub const LINES_MAX: usize = 4;
    /// One below the other.
    pub const PLOTS_MAX: usize = 3;
    /// At most so many runs in all.
    pub const RUNS_MAX: usize = 4_000;

    /// The link of a line's runs, before the value is set.
    pub fn link(&self, pattern: &str, setting: &Setting) -> Link {
        let (base, more) = (self.base, setting.link);
        let (base, more) = (format!("{pattern}?{base}"), format!("{pattern}?{more}"));
        let (mut link, more) = (Link::parse(&base), Link::parse(&more));
        for (name, value) in &more.params {
            link = link.with_param(name, Some(value));
        }
        link.acts.extend(more.acts);
        link.skips.extend(more.skips);
        link
    }

    /// The lines, at least one.
    pub fn settings(&self) -> &'static [Setting] {
        const BASE: &[Setting] = &[Setting { name: "", link: "" }];
        if self.lines.is_empty() { BASE } else { self.lines }
    }
}
