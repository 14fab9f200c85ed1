//! Computes how far the ring view (the nodes as a ring of cards) may be enlarged on a large screen.

use super::layout::{NodeForm, ring};
use super::{TopologyOptions, with_valid_size};
use lesson::run::trace::Trace;

/// Returns the largest zoom factor, up to `max`, at which a stage of this size still has room for
/// full cards and for the messages between them. The result is between 1 and 5.
pub fn max_zoom(trace: &Trace, (width, height): (f64, f64), max: f64) -> f64 {
    /// Maximum fraction of the stage's area that the cards may cover.
    const MAX_COVERAGE: f64 = 0.2;
    const STEP: f64 = 0.1;
    let at = |zoom: f64| {
        let (width, height) = (width / zoom, height / zoom);
        ring(
            trace,
            &with_valid_size(&TopologyOptions { width, height, ..TopologyOptions::default() }),
        )
    };
    let unzoomed = at(1.0);
    let fits = |zoom: &f64| {
        let ring = at(*zoom);
        let card_area = ring.width * ring.height * ring.centers.len() as f64 * zoom * zoom;
        (ring.form, ring.has_cells) == (NodeForm::Card, unzoomed.has_cells)
            && card_area <= MAX_COVERAGE * width * height
    };
    let steps = ((max - 1.0) / STEP).clamp(0.0, 40.0) as u32;
    (1..=steps).rev().map(|step| 1.0 + STEP * f64::from(step)).find(fits).unwrap_or(1.0)
}
