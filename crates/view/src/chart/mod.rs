//! Draws three kinds of charts: histograms, parameter sweeps, and the time series below the
//! space-time diagram. This file sets the number of colors and dash patterns that are available for
//! a chart's lines.

pub mod histogram;
pub mod sweep;
mod time_series;
pub(super) mod y_axis;

pub use time_series::{ChartOptions, chart, line_of_target, sample_times};

/// Number of colors and of dash patterns. The two cycle independently, which gives twelve distinct
/// line styles.
const COLORS: usize = 4;
const DASHES: usize = 3;

/// Returns the CSS classes for the color and dash pattern of the chart line with index `at`.
pub fn line_class(at: usize) -> String {
    format!("curve ink-{} dash-{}", at % COLORS, at % DASHES)
}
