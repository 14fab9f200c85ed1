//! A [`Picture`] declares what **All values** measures for a setting. A number gets a curve for
//! each column, a choice gets a row for each option, and two numbers get a grid.
//!
//! A chart must not hide a risk. Vary a fault's time with `Column::spread_over`, because a fault at
//! one instant can miss every message when delays are constant. Where the settings allow a failure,
//! `Column::possible_if` shows "rare" instead of 0. `Tables::missing_reasons` says why a run can
//! lack a metric, and `Picture::with_planned_fault` adds an assumption that is a fault and no
//! setting, such as **Clinics down**.

use super::{Figure, OutcomeFn, PlannedFault, Spread};
use crate::lesson::Values;
use sim::time::Span;

/// The measurements of one setting over its range.
///
/// The link of a run is built in this order: the learner's settings as for an
/// [effect](super::Effect::queries), `base_query`, the assumptions that the learner has changed,
/// the value, and the column's query.
#[derive(Clone, Debug)]
pub struct Picture {
    /// The values to measure, in link syntax and in ascending order. If empty, every option of a
    /// choice, or up to nine numbers. The values before and now are always added.
    pub setting_values: Vec<String>,
    /// Returns the columns for the settings of one value. Their ids do not depend on that value.
    pub columns: fn(&Values) -> Vec<Column>,
    /// A link query with the settings that all runs share.
    pub base_query: String,
    /// The text after the word "Assumes": "your 5 clinics and a read right after each write."
    pub assumptions_text: String,
    pub assumptions: Vec<Assumption>,
    /// The one of the `assumptions` that is a fault and no setting.
    pub planned_fault: Option<PlannedFault>,
    pub use_cases: Vec<UseCase>,
    /// The reason why some of the usual needs are left out, or `""`.
    pub missing_needs: String,
    /// For a grid, the settings of its columns and of its rows. The first of `columns` fills the
    /// squares, and the others are [beside them](Column::depending_only_on).
    pub grid_axis_settings: Option<[&'static str; 2]>,
    /// For a grid, a line around the squares that meet a condition, and its caption.
    pub grid_boundary: Option<(Condition, String)>,
}

type Condition = fn(&Values) -> bool;

impl Picture {
    pub fn new(columns: fn(&Values) -> Vec<Column>, assumes: impl Into<String>) -> Picture {
        Picture {
            setting_values: Vec::new(),
            columns,
            base_query: String::new(),
            assumptions_text: assumes.into(),
            assumptions: Vec::new(),
            planned_fault: None,
            use_cases: Vec::new(),
            missing_needs: String::new(),
            grid_axis_settings: None,
            grid_boundary: None,
        }
    }

    /// Sets the values, separated by spaces. Those outside the setting's range are left out.
    pub fn setting_values(self, all: &str) -> Picture {
        Picture { setting_values: all.split(' ').map(String::from).collect(), ..self }
    }

    pub fn base_query(self, query: impl Into<String>) -> Picture {
        Picture { base_query: query.into(), ..self }
    }

    /// Adds a control for the setting `name`, with (value in a link, display name) pairs.
    pub fn with_assumption(
        mut self,
        name: &'static str,
        label: &'static str,
        options: &'static [(&'static str, &'static str)],
    ) -> Picture {
        self.assumptions.push(Assumption { name, label, options });
        self
    }

    /// Adds a control for the size of `fault`, with options as for any other assumption.
    pub fn with_planned_fault(
        self,
        fault: PlannedFault,
        options: &'static [(&'static str, &'static str)],
    ) -> Picture {
        let picture = self.with_assumption(fault.size.name, fault.size.label, options);
        Picture { planned_fault: Some(fault), ..picture }
    }

    /// Returns the columns for the settings of one value, under a planned fault of this size.
    pub fn columns_under(&self, values: &Values, fault_size: u64) -> Vec<Column> {
        match &self.planned_fault {
            Some(fault) if fault_size > 0 => (fault.columns)(values, fault_size),
            _ => (self.columns)(values),
        }
    }

    /// Adds a [`UseCase`].
    pub fn need(
        mut self,
        title: &'static str,
        settings: impl Into<String>,
        reason: impl Into<String>,
    ) -> Picture {
        self.use_cases.push(UseCase {
            title,
            settings_query: settings.into(),
            reason: reason.into(),
        });
        self
    }

    pub fn with_grid_axes(self, columns: &'static str, rows: &'static str) -> Picture {
        Picture { grid_axis_settings: Some([columns, rows]), ..self }
    }

    pub fn with_grid_boundary(self, is_inside: Condition, caption: impl Into<String>) -> Picture {
        Picture { grid_boundary: Some((is_inside, caption.into())), ..self }
    }
}

/// A setting of the measured runs that the learner can change, without changing their own run.
#[derive(Copy, Clone, Debug)]
pub struct Assumption {
    pub name: &'static str,
    pub label: &'static str,
    /// (value in a link, display name) pairs.
    pub options: &'static [(&'static str, &'static str)],
}

/// A requirement, and the settings that meet it.
#[derive(Clone, Debug)]
pub struct UseCase {
    /// "Survive one crash".
    pub title: &'static str,
    /// A link query: `r=2&w=4`.
    pub settings_query: String,
    /// "One clinic may be down."
    pub reason: String,
}

/// The way in which the figures of a column's runs become one.
#[derive(Copy, Clone, Debug)]
pub enum Statistic {
    Mean,
    /// The figure that this percentage of the runs does not exceed.
    Percentile(u8),
    /// The share of the runs whose figure meets the condition.
    Share(fn(f64) -> bool),
    /// Number of queries, from the first, in whose every run the figure meets the condition. With
    /// one more crash in each query, that is the number of crashes survived.
    PassingStreak(fn(f64) -> bool),
}

/// One figure of each value.
#[derive(Clone, Debug)]
pub struct Column {
    /// A stable id of letters and underscores.
    pub id: &'static str,
    /// The heading: "Outdated reads".
    pub label: &'static str,
    /// The link queries of the runs. Only `Statistic::PassingStreak` has more than one.
    pub queries: Vec<String>,
    /// Number of runs of each query, with seeds from 1. Columns with the same query share them.
    pub runs: u32,
    pub figure: Figure,
    pub statistic: Statistic,
    /// In a grid, the only one of its two settings that the figure depends on.
    pub only_relevant_setting: Option<&'static str>,
    pub failure_demo: Option<FailureDemo>,
    pub spread: Spread,
    /// Whether the settings allow the failure that the column counts. If no run has one, the figure
    /// then reads "rare" instead of 0.
    pub is_possible: bool,
    /// The word in place of a figure that no run has, if "never" would mislead.
    pub text_if_missing: Option<&'static str>,
}

/// The runs of a column that **Show one** can play.
#[derive(Clone, Debug)]
pub struct FailureDemo {
    /// Whether a run with this figure is a failure.
    pub is_failure: fn(f64) -> bool,
    /// The sentence above the scene.
    pub title: String,
    pub outcome_fn: OutcomeFn,
}

impl Column {
    /// Declares the mean of `figure` over `runs` runs of `query`.
    pub fn new(
        id: &'static str,
        label: &'static str,
        query: impl Into<String>,
        runs: u32,
        figure: Figure,
    ) -> Column {
        let (queries, statistic) = (vec![query.into()], Statistic::Mean);
        Column {
            id,
            label,
            queries,
            runs,
            figure,
            statistic,
            only_relevant_setting: None,
            failure_demo: None,
            spread: Spread::default(),
            is_possible: false,
            text_if_missing: None,
        }
    }

    pub fn statistic(self, statistic: Statistic) -> Column {
        Column { statistic, ..self }
    }

    /// Delays the last `count` interventions of each run, so that the runs cover `window` evenly.
    pub fn spread_over(self, window: Span, count: usize) -> Column {
        Column { spread: Spread { count, window_us: window.0 }, ..self }
    }

    /// Sets [`Column::is_possible`] to the value of `condition`.
    pub fn possible_if(self, condition: bool) -> Column {
        Column { is_possible: condition, ..self }
    }

    /// Replaces the query by a series, and counts how many [pass](Statistic::PassingStreak).
    pub fn passing_streak(self, queries: Vec<String>, passes: fn(f64) -> bool) -> Column {
        Column { queries, statistic: Statistic::PassingStreak(passes), ..self }
    }

    /// Sets [`Column::depending_only_on`](#structfield.only_relevant_setting).
    pub fn depending_only_on(self, setting: &'static str) -> Column {
        Column { only_relevant_setting: Some(setting), ..self }
    }

    /// Offers **Show one** for the runs whose figure meets `is_failure`.
    pub fn with_failure_demo(
        self,
        is_failure: fn(f64) -> bool,
        title: impl Into<String>,
        outcome_fn: OutcomeFn,
    ) -> Column {
        Column {
            failure_demo: Some(FailureDemo { is_failure, title: title.into(), outcome_fn }),
            ..self
        }
    }
}
