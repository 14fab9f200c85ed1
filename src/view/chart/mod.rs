//! Draws charts: time series below the space-time diagram, histograms and parameter sweeps. This
//! file sets how many colors and dash patterns their lines cycle through.

pub mod histogram;
pub mod sweep;
mod time_series;
pub(super) mod y_axis;

pub use time_series::{ChartOptions, chart, chosen, grid};

/// Number of colors and of dash patterns. The two cycle independently, which gives twelve distinct
/// line styles.
const COLORS: usize = 4;
const DASHES: usize = 3;

/// Returns the CSS classes for the color and dash pattern of line `at`.
#[doc(hidden)]
pub fn line_class(at: usize) -> String {
    format!("curve ink-{} dash-{}", at % COLORS, at % DASHES)
}
