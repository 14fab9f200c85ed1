//! The vertical layout of a time-series chart: the range of the y-axis, the decimal places of
//! values, the margins, the number of rows of event marks, and how far a drag or a key press moves
//! a threshold. `time_series.rs` draws the axes.
//!
//! From top to bottom, a chart has its title, the plot area, the rows of event marks and the time
//! labels. The y-axis starts at 0. A value beyond its range is drawn at the edge of the plot area.

use super::ChartOptions;
use crate::diagram::x_axis::nice_ceil;
use lesson::chart::Chart;
use lesson::run::trace::Trace;

/// Height of the top margin, which holds the title and half of the highest value's label.
const MARGIN_TOP: f64 = 22.0;
/// The height of a row of event marks.
pub const ROW_HEIGHT: f64 = 6.0;
/// Height of the time labels at the bottom.
pub const TIME_LABELS_HEIGHT: f64 = 17.0;
/// Maximum number of rows of event marks. Each plotted line normally has its own row. If there are
/// more lines than this, they share a single row. Highlighting a line then limits that row to its
/// marks.
pub const ROWS_MAX: usize = 4;

/// The y-axis of a chart.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct YAxis {
    /// The value at the top of the axis. The value at the bottom is 0.
    pub max_value: f64,
    /// The y-coordinate of the top.
    pub top_y: f64,
    /// The y-coordinate of the bottom.
    pub bottom_y: f64,
}

impl YAxis {
    /// Returns the y-axis of the chart that `options` selects.
    pub fn new(trace: &Trace, options: &ChartOptions) -> YAxis {
        let chart = &trace.charts[options.chart_index];
        let levels = chart.thresholds.iter().map(|level| level.value).fold(0.0, f64::max);
        let top = match options.fixed_y_max.or(chart.y_max) {
            Some(top) if options.fixed_y_max.is_some() => top,
            Some(top) => top.max(levels),
            // Leave 8% of headroom, because a threshold at the very top of the axis could not be
            // dragged up.
            None => trace.chart_max(options.chart_index).max(levels) * 1.08,
        };
        let floor = options.height - TIME_LABELS_HEIGHT - ROW_HEIGHT * rows(chart) as f64;
        YAxis {
            max_value: top.max(1e-9),
            top_y: MARGIN_TOP,
            bottom_y: floor.max(MARGIN_TOP + 20.0),
        }
    }

    /// Returns the y-coordinate of a value, clamped to the axis.
    pub fn y(&self, value: f64) -> f64 {
        self.bottom_y - (self.bottom_y - self.top_y) * (value / self.max_value).clamp(0.0, 1.0)
    }

    /// Returns the value at a y-coordinate, rounded to the resolution of the axis.
    pub fn value(&self, y: f64) -> f64 {
        let step = step(self.max_value / (self.bottom_y - self.top_y));
        let value =
            self.max_value * ((self.bottom_y - y) / (self.bottom_y - self.top_y)).clamp(0.0, 1.0);
        (value / step).round() * step
    }

    /// Returns the amount by which one key press moves a threshold (`Level`).
    pub fn keyboard_step(&self) -> f64 {
        step(self.max_value / 200.0)
    }

    /// Formats a value with a precision that suits the axis, or as a dash if it is `None`.
    pub fn format_value(&self, value: Option<f64>) -> String {
        let digits = match self.max_value {
            top if top < 20.0 => 2,
            top if top < 200.0 => 1,
            _ => 0,
        };
        value.map_or("–".to_string(), |value| format!("{value:.digits$}"))
    }
}

/// Returns the number of rows of event marks.
pub fn rows(chart: &Chart) -> usize {
    if chart.series.len() > ROWS_MAX { 1 } else { chart.series.len() }
}

/// Rounds up to a value in the sequence …, 0.1, 0.2, 0.5, 1, 2, 5, ….
pub fn step(min: f64) -> f64 {
    nice_ceil(min * 1e6) / 1e6
}
