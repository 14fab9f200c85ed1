//! Draws each node's horizontal line (its lane) in the space-time diagram. Marks the intervals in
//! which the node is down, is paused, has a skewed clock, or has a slow disk. `layout.rs` spaces
//! the lanes and shortens their names.

use super::layout::Plot;
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use sim::time::NodeId;

/// Draws the visible lanes.
pub fn lanes(plot: &Plot<'_>) -> Vec<Shape> {
    let mut faults_by_node: Vec<Vec<&FaultInterval>> = vec![Vec::new(); plot.trace.cast.len()];
    for interval in &plot.trace.fault_intervals {
        let node = match interval.kind {
            FaultIntervalKind::Down(node) | FaultIntervalKind::Paused(node) => node,
            FaultIntervalKind::ClockSkewed(node) | FaultIntervalKind::SlowDisk(node) => node,
            FaultIntervalKind::Cut(_) => continue,
        };
        faults_by_node[node.index()].push(interval);
    }
    let shown = plot.lanes.nodes_with_lane();
    shown.map(|node| Shape::Group(lane(plot, node, &faults_by_node[node.index()]))).collect()
}

fn lane(plot: &Plot<'_>, node: NodeId, fault_intervals: &[&FaultInterval]) -> Group {
    let y = plot.lane_y(node);
    let mut shapes = Vec::new();
    if let Some(name) = plot.lane_name(node) {
        let at = Point::new(10.0, y + 4.0);
        shapes.push(Shape::text(at, Anchor::Start, name, "lane-name"));
    }
    let mut drawn_to = plot.scale.left;
    let mut status = String::new();
    for interval in fault_intervals {
        let (down, word) = match interval.kind {
            FaultIntervalKind::ClockSkewed(_) => (false, ", its clock is not true"),
            FaultIntervalKind::SlowDisk(_) => (false, ", its disk is not as usual"),
            FaultIntervalKind::Paused(_) => (false, ", paused"),
            _ => (true, ", down"),
        };
        if interval.start_event <= plot.cursor
            && interval.end_event.is_none_or(|end| end > plot.cursor)
        {
            status.push_str(word);
        }
        let offset = (plot.lane_spacing * 0.12).clamp(1.5, 4.0);
        match interval.kind {
            FaultIntervalKind::ClockSkewed(_) => {
                shapes.extend(fault_line(
                    plot,
                    interval,
                    y - offset,
                    ["lane-skew", "lane-skew future"],
                ));
                continue;
            }
            FaultIntervalKind::SlowDisk(_) => {
                shapes.extend(fault_line(
                    plot,
                    interval,
                    y + offset,
                    ["lane-disk", "lane-disk future"],
                ));
                continue;
            }
            _ => {}
        }
        let mut line = |from: f64, to: f64, class: &'static str| {
            if to > from {
                let (from, to) = (Point::new(from, y), Point::new(to, y));
                shapes.push(Shape::line(from, to, class));
            }
        };
        let Some((left, right)) = visible_range(plot, interval) else {
            continue;
        };
        line(drawn_to, left.max(drawn_to), "lane-line");
        for (from, to, future) in split_at_playhead(plot, interval, left.max(drawn_to), right) {
            let class = match (down, future) {
                (true, false) => "lane-line down",
                (true, true) => "lane-line down future",
                (false, false) => "lane-line paused",
                (false, true) => "lane-line paused future",
            };
            line(from, to, class);
        }
        drawn_to = drawn_to.max(right);
    }
    if plot.scale.right > drawn_to {
        let (from, to) = (Point::new(drawn_to, y), Point::new(plot.scale.right, y));
        shapes.push(Shape::line(from, to, "lane-line"));
    }
    let mut class = "lane".to_string();
    let target = Target::Node(node);
    plot.highlight_state.push_classes(&mut class, target);
    Group {
        class: class.into(),
        target: Some(target),
        label: Some(format!("{}{status}", plot.trace.name(node))),
        shapes,
        ..Group::default()
    }
}

/// Draws a second line along a lane: above it for clock skew, below it for a changed disk speed.
/// `classes` are for the past and the future part.
fn fault_line(
    plot: &Plot<'_>,
    interval: &FaultInterval,
    y: f64,
    classes: [&'static str; 2],
) -> Vec<Shape> {
    let Some((left, right)) = visible_range(plot, interval) else { return Vec::new() };
    let half = |(from, to, future): (f64, f64, bool)| {
        let class = classes[usize::from(future)];
        Shape::line(Point::new(from, y), Point::new(to, y), class)
    };
    split_at_playhead(plot, interval, left, right).into_iter().map(half).collect()
}

/// Returns the visible x-range of a fault interval, or `None` if none of it is visible.
pub(super) fn visible_range(plot: &Plot<'_>, interval: &FaultInterval) -> Option<(f64, f64)> {
    let (left, right) = (plot.scale.left, plot.revealed_x);
    let from = plot.scale.x_event(plot.trace, interval.start_event);
    let to = match interval.end_event.filter(|end| *end <= plot.last_revealed) {
        Some(end) => plot.scale.x_event(plot.trace, end),
        None => right,
    };
    if interval.start_event > plot.last_revealed {
        return None;
    }
    let (from, to) = (from.max(left), to.min(right));
    (from <= to && from <= right && to >= left).then_some((from, to))
}

/// Splits the x-range `left..right` of a fault interval at the playhead. Returns each nonempty part
/// as (left, right, is in the future).
pub(super) fn split_at_playhead(
    plot: &Plot<'_>,
    interval: &FaultInterval,
    left: f64,
    right: f64,
) -> Vec<(f64, f64, bool)> {
    let now = if interval.start_event > plot.last_past_event {
        left
    } else {
        plot.now_x.clamp(left.min(right), right)
    };
    let halves = [(left, now, false), (now, right, true)];
    halves.into_iter().filter(|(from, to, _)| to > from).collect()
}
