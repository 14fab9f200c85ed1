//! Draws a cut through the space-time diagram, for the tool "Check a snapshot". The line has drag
//! handles, and is labeled "consistent" or "not consistent". The check itself is in
//! `crates/lesson/src/run/cut.rs`.
//!
//! A cut divides each node's events into a past (inside the cut) and a future. On each lane, the
//! line passes just right of the last event inside the cut.

use super::divergence_flag::DIVERGENCE_FLAG_WIDTH;
use super::layout::{Plot, RAIL_Y};
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, DragHandle, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::run::cut::Cut;
use sim::time::NodeId;

/// Maximum distance from the last event inside the cut to the line.
const OFFSET_MAX: f64 = 14.0;
/// Hit radius of a handle.
const HIT_RADIUS: f64 = 11.0;
const HANDLE_RADIUS: f64 = 5.0;
/// Length of the vertical segment on each side of a lane, as a fraction of the lane spacing.
const VERTICAL_FRACTION: f64 = 0.22;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;

/// Draws the cut with a drag handle on each lane, and a label that says whether it is consistent.
/// Returns `None` if there is no cut.
pub fn cut(plot: &Plot<'_>) -> Option<Group> {
    let cut = plot.options.cut.as_ref()?;
    let consistency = plot.highlight_state.cut_verdict.as_ref()?;
    let points = crossings(plot, cut);
    let (class, text) = if consistency.consistent {
        ("cut consistent", "consistent")
    } else {
        ("cut inconsistent", "not consistent")
    };
    let sentence = consistency.sentence(plot.trace);
    let d: String = line(plot, &points).into();
    let mut shapes = vec![Shape::Group(Group {
        class: "cut-whole".into(),
        label: Some(sentence.clone()),
        drag_handle: Some(DragHandle::WholeCut),
        shapes: vec![Shape::path(d.clone(), "hit"), Shape::path(d, "cut-path")],
        ..Group::default()
    })];
    let shown = points.iter().filter(|(_, x)| plot.scale.contains(*x));
    shapes.extend(shown.map(|(node, x)| handle(plot, cut, *node, *x)));
    let bottom_x = points.last().map_or(plot.scale.left, |(_, x)| *x);
    let bottom_x = bottom_x.clamp(plot.scale.left, plot.scale.right);
    let width = text_width(text, TEXT_SIZE, Face::Sans) + 6.0;
    // Prefer to put the label left of the line, unless the "run changes here" flag is in the way.
    let divergence_x = plot.options.divergence_event.map(|at| plot.scale.x_event(plot.trace, at));
    let hits_flag = |x: f64| bottom_x > x && bottom_x - width < x + DIVERGENCE_FLAG_WIDTH;
    let fits_left = bottom_x - width > plot.scale.left && !divergence_x.is_some_and(hits_flag);
    let right_x = match divergence_x.filter(|x| hits_flag(*x)) {
        Some(x) => (x + DIVERGENCE_FLAG_WIDTH).max(bottom_x) + 6.0,
        None => bottom_x + 6.0,
    };
    let left_of_both = divergence_x
        .map_or(bottom_x, |x| bottom_x.min(x - DIVERGENCE_FLAG_WIDTH))
        .max(plot.scale.left + width);
    let (x, anchor) = if fits_left {
        (bottom_x - 6.0, Anchor::End)
    } else if right_x + width > plot.scale.right {
        // If the text does not fit on the right either, put it left of both the line and the flag.
        (left_of_both - 6.0, Anchor::End)
    } else {
        (right_x, Anchor::Start)
    };
    let at = Point::new(x, plot.bottom() - 2.0);
    shapes.push(Shape::text(at, anchor, text, "cut-text"));
    Some(Group { class: class.into(), label: Some(sentence), shapes, ..Group::default() })
}

fn handle(plot: &Plot<'_>, cut: &Cut, node: NodeId, x: f64) -> Shape {
    let circle = |r: f64, class: &'static str| Shape::Circle {
        at: Point::default(),
        r: r.min(plot.lane_spacing / 2.0),
        class: class.into(),
    };
    let name = plot.trace.name(node);
    Shape::Group(Group {
        at: Point::new(x, plot.lane_y(node)),
        class: "cut-handle".into(),
        label: Some(format!("cut at {name}: after event {}", cut.frontier(node))),
        drag_handle: Some(DragHandle::CutPoint(node)),
        shapes: vec![circle(HIT_RADIUS, "catch"), circle(HANDLE_RADIUS, "cut-knob")],
        ..Group::default()
    })
}

/// Returns the x-coordinate at which the cut crosses each lane: right of the last event inside, but
/// at most halfway to the lane's next event.
fn crossings(plot: &Plot<'_>, cut: &Cut) -> Vec<(NodeId, f64)> {
    let trace = plot.trace;
    let nodes = trace.cast.len();
    let mut next: Vec<Option<u32>> = vec![None; nodes];
    let mut nodes_without_next = nodes;
    let ids = (0..).map(NodeId).take(nodes);
    let first = ids.clone().map(|node| cut.frontier(node)).min().unwrap_or(0);
    for at in first + 1..=trace.last() {
        let Some(node) = trace.record(at).node else { continue };
        if at > cut.frontier(node) && next[node.index()].is_none() {
            next[node.index()] = Some(at);
            nodes_without_next -= 1;
            if nodes_without_next == 0 {
                break;
            }
        }
    }
    let x = |at: u32| plot.scale.x_event(trace, at);
    let crossing = |(node, next): (NodeId, Option<u32>)| {
        let last = x(cut.frontier(node));
        let space = next.map_or(f64::INFINITY, |next| (x(next) - last) / 2.0);
        (node, last + space.min(OFFSET_MAX))
    };
    let shown = ids.zip(next).filter(|(node, _)| plot.lanes.row(*node).is_some());
    shown.map(crossing).collect()
}

/// Returns the cut's path from the top axis to the bottom of the diagram. The path is vertical
/// where it crosses a lane, and is clamped to the visible window.
fn line(plot: &Plot<'_>, crossings: &[(NodeId, f64)]) -> PathData {
    let clamped = |x: f64| x.clamp(plot.scale.left, plot.scale.right);
    let half_height = (plot.lane_spacing * VERTICAL_FRACTION).min(9.0);
    let mut points = Vec::with_capacity(2 * crossings.len() + 2);
    for (row, (node, x)) in crossings.iter().enumerate() {
        let y = plot.lane_y(*node);
        let first = points.is_empty().then_some(RAIL_Y);
        let last = (row + 1 == crossings.len()).then_some(plot.bottom());
        points.push(Point::new(clamped(*x), first.unwrap_or(y - half_height)));
        points.push(Point::new(clamped(*x), last.unwrap_or(y + half_height)));
    }
    PathData::through(&points)
}
