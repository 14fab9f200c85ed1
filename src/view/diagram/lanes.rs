//! Draws the axis and the lanes of the space-time diagram. A lane is a node's horizontal line. This
//! file also draws the intervals of node and network faults.

use super::Axis;
use super::layout::{Plot, RAIL};
use crate::run::trace::{Stretch, StretchKind};
use crate::sim::time::NodeId;
use crate::view::labels::{Face, SMALL, text_width};
use crate::view::marks;
use crate::view::shapes::{Anchor, Group, Point, Shape, Target};
use crate::view::svg::path::PathData;

/// Maximum number of arrows drawn for the links that a partition cuts in one direction only.
const ONE_WAY_MAX: usize = 4;

/// Width of the flag that marks where this run diverges from another.
pub const DIVERGENCE_FLAG_WIDTH: f64 = 155.0;

/// Draws the grid lines at round values, their labels, and the axis line (the rail).
pub fn axis(plot: &Plot<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let (left, right) = (plot.scale.left, plot.scale.right);
    let name = match plot.options.axis {
        Axis::Time => "time",
        Axis::Steps => "event",
    };
    let name_right = 14.0 + text_width(name, SMALL, Face::Sans);
    for (x, text) in plot.scale.ticks() {
        let (top, bottom) = (Point::new(x, RAIL), Point::new(x, plot.bottom()));
        shapes.push(Shape::line(top, bottom, "grid"));
        // Keep a label at the right end inside the drawing.
        let anchor = match x > right - 16.0 {
            true => Anchor::End,
            false => Anchor::Middle,
        };
        let x = if anchor == Anchor::End { right + 10.0 } else { x };
        // In a narrow drawing, the first label would overlap the name of the axis.
        if x - text_width(&text, SMALL, Face::Sans) / 2.0 > name_right {
            shapes.push(Shape::text(Point::new(x, 14.0), anchor, text, "tick"));
        }
    }
    let at = Point::new(10.0, 14.0);
    shapes.push(Shape::text(at, Anchor::Start, name, "axis-name"));
    let (from, to) = (Point::new(left, RAIL), Point::new(right, RAIL));
    shapes.push(Shape::line(from, to, "rail"));
    shapes
}

/// Draws partitions as shaded bands across the lanes.
pub fn partitions(plot: &Plot<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for stretch in &plot.trace.stretches {
        let StretchKind::Cut(pairs) = &stretch.kind else { continue };
        let end = stretch.to.filter(|end| *end <= plot.last_revealed);
        let Some((left, right)) = visible_range(plot, stretch) else {
            continue;
        };
        let record = plot.trace.record(stretch.from);
        let until = match end {
            Some(end) => format!(" until {}", plot.trace.record(end).time),
            None if plot.is_fully_revealed() => " until the end".to_string(),
            None => String::new(),
        };
        let one_way = one_way(pairs);
        let (top, bottom) = match lanes_of(plot, &one_way) {
            // If all links are cut in one direction only, shade only the lanes involved.
            Some(lanes) if one_way.len() == pairs.len() => lanes,
            _ => (RAIL, plot.bottom()),
        };
        let mut inner = Vec::new();
        for (from, to, future) in split_at_playhead(plot, stretch, left, right) {
            inner.push(Shape::Rect {
                at: Point::new(from, top),
                width: to - from,
                height: bottom - top,
                r: 0.0,
                class: if future { "split-band future" } else { "split-band" }.into(),
            });
        }
        if plot.scale.contains(plot.scale.x_event(plot.trace, stretch.from)) {
            inner.push(marks::cross(Point::new(left, RAIL), 4.0, "cross"));
            inner.extend(cut_arrows(plot, &one_way, left));
        }
        let mut class = match one_way.is_empty() {
            true => "split".to_string(),
            false => "split one-way".to_string(),
        };
        let target = Target::Event(stretch.from);
        plot.push_state_classes(&mut class, target, stretch.from, None);
        shapes.push(Shape::Group(Group {
            class: class.into(),
            target: Some(target),
            label: Some(format!("{}: {}{until}", record.time, record.text)),
            shapes: inner,
            ..Group::default()
        }));
    }
    shapes
}

/// Returns the links that are cut in one direction only.
fn one_way(pairs: &[(NodeId, NodeId)]) -> Vec<(NodeId, NodeId)> {
    pairs.iter().filter(|(a, b)| !pairs.contains(&(*b, *a))).copied().collect()
}

/// Returns the vertical extent of the lanes that these links connect.
fn lanes_of(plot: &Plot<'_>, pairs: &[(NodeId, NodeId)]) -> Option<(f64, f64)> {
    let nodes = || pairs.iter().flat_map(|(a, b)| [*a, *b]);
    let reach = plot.gap * 0.3;
    Some((plot.lane_y(nodes().min()?) - reach, plot.lane_y(nodes().max()?) + reach))
}

/// Draws a crossed-out arrow for each link that is cut in one direction.
fn cut_arrows(plot: &Plot<'_>, pairs: &[(NodeId, NodeId)], left: f64) -> Option<Shape> {
    let mut stroke = PathData::default();
    for (k, (from, to)) in pairs.iter().take(ONE_WAY_MAX).enumerate() {
        let x = left + 7.0 + 7.0 * k as f64;
        let (start, tip) = (Point::new(x, plot.lane_y(*from)), Point::new(x, plot.lane_y(*to)));
        let back = tip.y - (tip.y - start.y).signum() * 5.0;
        stroke = stroke.move_to(x, start.y).line_to(x, tip.y);
        stroke = stroke.move_to(x - 3.0, back).line_to(x, tip.y).line_to(x + 3.0, back);
        stroke = marks::append_cross(stroke, start.toward(tip, 0.6), 3.0);
    }
    (!stroke.is_empty() && left + 14.0 < plot.scale.right).then(|| Shape::path(stroke, "cut-arrow"))
}

/// Draws the flag at the first event where this run differs from another.
pub fn divergence_flag(plot: &Plot<'_>) -> Option<Shape> {
    let at = plot.options.differs.filter(|at| *at <= plot.last_revealed)?;
    let x = plot.scale.x_event(plot.trace, at);
    if !plot.scale.contains(x) {
        return None;
    }
    let (bottom, width, height) = (plot.bottom(), DIVERGENCE_FLAG_WIDTH, 15.0);
    // Near the right edge, the flag points left so that it stays inside the plot.
    let side = if x + width > plot.scale.right { -1.0 } else { 1.0 };
    let banner = PathData::default().move_to(0.0, bottom - height).right(side * width).down(height);
    let anchor = if side > 0.0 { Anchor::Start } else { Anchor::End };
    let text = Point::new(side * 4.0, bottom - 3.5);
    Some(Shape::Group(Group {
        at: Point::new(x, 0.0),
        class: "differs".into(),
        target: Some(Target::Event(at)),
        label: Some(format!("from event {at} on, this run differs from the one before")),
        shapes: vec![
            Shape::line(Point::new(0.0, RAIL), Point::new(0.0, bottom), "differs-line"),
            Shape::path(banner.right(-side * width).closed(), "differs-flag"),
            Shape::text(text, anchor, "the run changes here", "differs-text"),
        ],
        ..Group::default()
    }))
}

/// Draws the visible lanes.
pub fn lanes(plot: &Plot<'_>) -> Vec<Shape> {
    let mut of_node: Vec<Vec<&Stretch>> = vec![Vec::new(); plot.trace.cast.len()];
    for stretch in &plot.trace.stretches {
        let node = match stretch.kind {
            StretchKind::Down(node) | StretchKind::Paused(node) => node,
            StretchKind::Skewed(node) | StretchKind::Slow(node) => node,
            StretchKind::Cut(_) => continue,
        };
        of_node[node.index()].push(stretch);
    }
    let shown = plot.lanes.all();
    shown.map(|node| Shape::Group(lane(plot, node, &of_node[node.index()]))).collect()
}

fn lane(plot: &Plot<'_>, node: NodeId, stretches: &[&Stretch]) -> Group {
    let y = plot.lane_y(node);
    let mut shapes = Vec::new();
    if let Some(name) = plot.lane_name(node) {
        let at = Point::new(10.0, y + 4.0);
        shapes.push(Shape::text(at, Anchor::Start, name, "lane-name"));
    }
    let mut drawn_to = plot.scale.left;
    let mut status = String::new();
    for stretch in stretches {
        let (down, word) = match stretch.kind {
            StretchKind::Skewed(_) => (false, ", its clock is not true"),
            StretchKind::Slow(_) => (false, ", its disk is not as usual"),
            StretchKind::Paused(_) => (false, ", paused"),
            _ => (true, ", down"),
        };
        if stretch.from <= plot.cursor && stretch.to.is_none_or(|end| end > plot.cursor) {
            status.push_str(word);
        }
        let offset = (plot.gap * 0.12).clamp(1.5, 4.0);
        match stretch.kind {
            StretchKind::Skewed(_) => {
                shapes.extend(fault_line(
                    plot,
                    stretch,
                    y - offset,
                    ["lane-skew", "lane-skew future"],
                ));
                continue;
            }
            StretchKind::Slow(_) => {
                shapes.extend(fault_line(
                    plot,
                    stretch,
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
        let Some((left, right)) = visible_range(plot, stretch) else {
            continue;
        };
        line(drawn_to, left.max(drawn_to), "lane-line");
        for (from, to, future) in split_at_playhead(plot, stretch, left.max(drawn_to), right) {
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
    plot.focus.mark(&mut class, target);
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
    stretch: &Stretch,
    y: f64,
    classes: [&'static str; 2],
) -> Vec<Shape> {
    let Some((left, right)) = visible_range(plot, stretch) else { return Vec::new() };
    let half = |(from, to, future): (f64, f64, bool)| {
        let class = classes[usize::from(future)];
        Shape::line(Point::new(from, y), Point::new(to, y), class)
    };
    split_at_playhead(plot, stretch, left, right).into_iter().map(half).collect()
}

/// Returns the visible x-range of a fault interval, or `None` if none of it is visible.
fn visible_range(plot: &Plot<'_>, stretch: &Stretch) -> Option<(f64, f64)> {
    let (left, right) = (plot.scale.left, plot.revealed_x);
    let from = plot.scale.x_event(plot.trace, stretch.from);
    let to = match stretch.to.filter(|end| *end <= plot.last_revealed) {
        Some(end) => plot.scale.x_event(plot.trace, end),
        None => right,
    };
    if stretch.from > plot.last_revealed {
        return None;
    }
    let (from, to) = (from.max(left), to.min(right));
    (from <= to && from <= right && to >= left).then_some((from, to))
}

/// Splits the x-range `left..right` of a fault interval at the playhead. Returns each nonempty part
/// as (left, right, is in the future).
fn split_at_playhead(
    plot: &Plot<'_>,
    stretch: &Stretch,
    left: f64,
    right: f64,
) -> Vec<(f64, f64, bool)> {
    let now = match stretch.from > plot.last_past {
        true => left,
        false => plot.now_x.clamp(left.min(right), right),
    };
    let halves = [(left, now, false), (now, right, true)];
    halves.into_iter().filter(|(from, to, _)| to > from).collect()
}
