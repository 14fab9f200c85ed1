//! Draws the hatched bands labeled "2 holders" in the space-time diagram, up to a limit. A band
//! marks a violation of mutual exclusion: two nodes hold the same resource, such as a lease, at
//! once.
//!
//! The band joins the two nodes' bars where they overlap in time. Below, nodes A and B hold a lease
//! with the fencing tokens 33 and 34, and their bars overlap for 420 ms:
//!
//! ```text
//! A   ├──── holds, 33 ──╱╱╱╱┤
//!                       ╱╱╱╱  2 holders: 420ms
//! B                    ├╱╱╱╱─────── holds, 34 ────┤
//! ```

use super::bars::BAR_TOP;
use super::layout::Plot;
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use crate::svg::path::PathData;
use lesson::run::intervals::Overlap;
use lesson::run::trace::Trace;

/// Maximum number of overlaps drawn.
const OVERLAPS_MAX: usize = 40;
/// Spacing of the hatch lines.
const HATCH: f64 = 5.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;

/// Returns an upper bound on the number of shapes for a run's overlaps.
pub fn shape_count(trace: &Trace) -> usize {
    5 * trace.overlaps().len().min(OVERLAPS_MAX)
}

/// An overlap with its bounding box.
struct VisibleOverlap {
    overlap: Overlap,
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
}

/// Returns the overlaps that are at least partly within the window. They are cut off at the last
/// event that the story has revealed.
fn visible_overlaps(plot: &Plot<'_>) -> Vec<VisibleOverlap> {
    let last_revealed = if plot.options.hides_future { plot.cursor } else { plot.last_revealed };
    let revealed_until = plot.trace.record(last_revealed).time;
    let until = |it: Overlap| {
        if last_revealed == plot.trace.last() {
            it
        } else {
            Overlap { to: it.to.min(revealed_until), ..it }
        }
    };
    let to_visible = |overlap: Overlap| {
        let intervals = [overlap.interval_indexes.0, overlap.interval_indexes.1];
        let [a, b] = intervals.map(|number| plot.trace.state_intervals[number as usize].node);
        plot.lanes.row(a).and(plot.lanes.row(b))?;
        let [left, right] = [overlap.from, overlap.to].map(|it| plot.scale.x_time(plot.trace, it));
        let (left, right) = (left.max(plot.scale.left), right.min(plot.scale.right));
        let (a, b) = (plot.lane_y(a), plot.lane_y(b));
        let (top, bottom) = (a.min(b) + BAR_TOP, a.max(b) + BAR_TOP + plot.lane_spacing.min(11.0));
        (right > left).then_some(VisibleOverlap { overlap, left, right, top, bottom })
    };
    plot.trace.overlaps().into_iter().map(until).filter_map(to_visible).take(OVERLAPS_MAX).collect()
}

/// Draws the hatched bands.
pub fn bands(plot: &Plot<'_>) -> Vec<Shape> {
    let (trace, now) = (plot.trace, plot.trace.record(plot.cursor).time);
    let band = |VisibleOverlap { overlap, left, right, top, bottom }: VisibleOverlap| {
        let Overlap { interval_indexes, from, to } = overlap;
        let [a, b] = [interval_indexes.0, interval_indexes.1]
            .map(|number| &trace.state_intervals[number as usize]);
        let (at, width, height, r) = (Point::new(left, top), right - left, bottom - top, 2.0);
        let (holder, other) = (trace.name(a.node), trace.name(b.node));
        let (what, span) = (a.state.sole.unwrap_or_default(), to.since(from));
        let label =
            format!("{holder} and {other} both have {what}, from {from} until {to}: {span}");
        Shape::Group(Group {
            class: if from > now { "overlap future" } else { "overlap" }.into(),
            target: Some(Target::Event(b.start_event)),
            label: Some(label),
            shapes: vec![
                Shape::Rect { at, width, height, r, class: "overlap-box".into() },
                Shape::path(hatching(left, right, top, bottom), "overlap-hatch"),
            ],
            ..Group::default()
        })
    };
    visible_overlaps(plot).into_iter().map(band).collect()
}

/// Labels each overlap with its duration, where there is room.
pub fn labels(plot: &Plot<'_>, placer: &mut Placer) -> Vec<Shape> {
    let now = plot.trace.record(plot.cursor).time;
    let mut shapes = Vec::new();
    for VisibleOverlap { overlap, left, right, top, bottom } in visible_overlaps(plot) {
        let text = format!("2 holders: {}", overlap.to.since(overlap.from));
        let width = text_width(&text, TEXT_SIZE, Face::Sans);
        let inside = |at: &Point| plot.scale.contains(at.x) && plot.scale.contains(at.x + width);
        let y = (top + bottom) / 2.0 + 4.2;
        let mut candidates = vec![Point::new(right + 4.0, y), Point::new(left - 4.0 - width, y)];
        candidates.retain(inside);
        let middle = |at: &Point| Point::new(at.x + width / 2.0, at.y - 4.2);
        let boxes = candidates.iter().map(|at| BoundingBox::around(middle(at), width, TEXT_SIZE));
        if let Some(index) = placer.place(boxes) {
            let class = if overlap.from > now { "overlap-text future" } else { "overlap-text" };
            shapes.push(Shape::text(candidates[index], Anchor::Start, text, class));
        }
    }
    shapes
}

/// Returns the path of the diagonal lines that hatch a rectangle.
fn hatching(left: f64, right: f64, top: f64, bottom: f64) -> PathData {
    let height = bottom - top;
    let count = (((right - left + height) / HATCH) as usize).min(400);
    (1..=count).fold(PathData::default(), |stroke, number| {
        // Each line runs from the left or bottom edge up to the top or right edge.
        let along = HATCH * number as f64;
        let (x, y) =
            if along <= height { (left, top + along) } else { (left + along - height, bottom) };
        let width = right - left;
        let (to_x, to_y) =
            if along <= width { (left + along, top) } else { (right, top + along - width) };
        stroke.move_to(x, y).line_to(to_x, to_y)
    })
}
