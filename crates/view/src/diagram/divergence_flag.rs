//! Draws the flag "the run changes here" in the space-time diagram. When two runs are compared,
//! such as before and after the user's last change, it marks the first event that differs.

use super::layout::{Plot, RAIL_Y};
use crate::label_placement::{BoundingBox, Placer};
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use crate::svg::path::PathData;

/// Width of the flag that marks where this run diverges from another.
pub const DIVERGENCE_FLAG_WIDTH: f64 = 155.0;
const FLAG_HEIGHT: f64 = 15.0;

/// Returns the first event that differs and its x-coordinate, if the diagram shows it.
fn pole(plot: &Plot<'_>) -> Option<(u32, f64)> {
    let at = plot.options.divergence_event.filter(|at| *at <= plot.last_revealed)?;
    let x = plot.scale.x_event(plot.trace, at);
    plot.scale.contains(x).then_some((at, x))
}

/// Returns −1 if the flag at `x` points left, as it does near the right edge, or else 1.
fn side(plot: &Plot<'_>, x: f64) -> f64 {
    if x + DIVERGENCE_FLAG_WIDTH > plot.scale.right { -1.0 } else { 1.0 }
}

/// Keeps the labels away from the flag.
pub(super) fn reserve(plot: &Plot<'_>, placer: &mut Placer) {
    let Some((_, x)) = pole(plot) else { return };
    let across = x + side(plot, x) * DIVERGENCE_FLAG_WIDTH / 2.0;
    let middle = Point::new(across, plot.bottom() - FLAG_HEIGHT / 2.0);
    placer.reserve(BoundingBox::around(middle, DIVERGENCE_FLAG_WIDTH, FLAG_HEIGHT));
}

/// Draws the flag at the first event where this run differs from another.
pub fn divergence_flag(plot: &Plot<'_>) -> Option<Shape> {
    let (at, x) = pole(plot)?;
    let (bottom, width, height) = (plot.bottom(), DIVERGENCE_FLAG_WIDTH, FLAG_HEIGHT);
    let side = side(plot, x);
    let banner = PathData::default().move_to(0.0, bottom - height).right(side * width).down(height);
    let anchor = if side > 0.0 { Anchor::Start } else { Anchor::End };
    let text = Point::new(side * 4.0, bottom - 3.5);
    Some(Shape::Group(Group {
        at: Point::new(x, 0.0),
        class: "differs".into(),
        target: Some(Target::Event(at)),
        label: Some(format!("from event {at} on, this run differs from the one before")),
        shapes: vec![
            Shape::line(Point::new(0.0, RAIL_Y), Point::new(0.0, bottom), "differs-line"),
            Shape::path(banner.right(-side * width).closed(), "differs-flag"),
            Shape::text(text, anchor, "the run changes here", "differs-text"),
        ],
        ..Group::default()
    }))
}
