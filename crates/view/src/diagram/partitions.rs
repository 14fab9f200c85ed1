//! Draws network partitions in the space-time diagram as shaded bands. Adds an arrow for each
//! network link that is cut in only one direction.

use super::lanes::{split_at_playhead, visible_range};
use super::layout::{Plot, RAIL_Y};
use crate::shapes::{Group, Point, Shape, Target};
use crate::svg::path::PathData;
use crate::symbols;
use lesson::run::trace::FaultIntervalKind;
use sim::time::NodeId;

/// Maximum number of arrows drawn for the links that a partition cuts in one direction only.
const ONE_WAY_MAX: usize = 4;

/// Draws partitions as shaded bands across the lanes.
pub fn partitions(plot: &Plot<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for interval in &plot.trace.fault_intervals {
        let FaultIntervalKind::Cut(pairs) = &interval.kind else { continue };
        let end = interval.end_event.filter(|end| *end <= plot.last_revealed);
        let Some((left, right)) = visible_range(plot, interval) else {
            continue;
        };
        let record = plot.trace.record(interval.start_event);
        let until = match end {
            Some(end) => format!(" until {}", plot.trace.record(end).time),
            None if plot.is_fully_revealed() => " until the end".to_string(),
            None => String::new(),
        };
        let one_way = one_way(pairs);
        let (top, bottom) = match lanes_of(plot, &one_way) {
            // If every cut of this partition is one-way, shade only the lanes involved.
            Some(lanes) if one_way.len() == pairs.len() => lanes,
            _ => (RAIL_Y, plot.bottom()),
        };
        let mut inner = Vec::new();
        for (from, to, future) in split_at_playhead(plot, interval, left, right) {
            inner.push(Shape::Rect {
                at: Point::new(from, top),
                width: to - from,
                height: bottom - top,
                r: 0.0,
                class: if future { "split-band future" } else { "split-band" }.into(),
            });
        }
        if plot.scale.contains(plot.scale.x_event(plot.trace, interval.start_event)) {
            inner.push(symbols::cross(Point::new(left, RAIL_Y), 4.0, "cross"));
            inner.extend(cut_arrows(plot, &one_way, left));
        }
        let mut class =
            if one_way.is_empty() { "split".to_string() } else { "split one-way".to_string() };
        let target = Target::Event(interval.start_event);
        plot.push_state_classes(&mut class, target, interval.start_event, None);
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
    let reach = plot.lane_spacing * 0.3;
    Some((plot.lane_y(nodes().min()?) - reach, plot.lane_y(nodes().max()?) + reach))
}

/// Draws a crossed-out arrow for each link that is cut in one direction, up to `ONE_WAY_MAX`.
fn cut_arrows(plot: &Plot<'_>, pairs: &[(NodeId, NodeId)], left: f64) -> Option<Shape> {
    let mut stroke = PathData::default();
    for (k, (from, to)) in pairs.iter().take(ONE_WAY_MAX).enumerate() {
        let x = left + 7.0 + 7.0 * k as f64;
        let (start, tip) = (Point::new(x, plot.lane_y(*from)), Point::new(x, plot.lane_y(*to)));
        let back = tip.y - (tip.y - start.y).signum() * 5.0;
        stroke = stroke.move_to(x, start.y).line_to(x, tip.y);
        stroke = stroke.move_to(x - 3.0, back).line_to(x, tip.y).line_to(x + 3.0, back);
        stroke = symbols::append_cross(stroke, start.toward(tip, 0.6), 3.0);
    }
    (!stroke.is_empty() && left + 14.0 < plot.scale.right).then(|| Shape::path(stroke, "cut-arrow"))
}
