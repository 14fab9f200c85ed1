//! Converts a position in the space-time diagram to a time or to the nearest event. The result
//! decides where a click, a dragged playhead or a dragged cut lands.

use super::x_axis::{Scale, axis_length};
use super::{Axis, SpacetimeOptions, scale_of};
use crate::shapes::Point;
use lesson::run::trace::Trace;
use sim::time::{NodeId, Time};

/// Returns the event nearest to `point` along the axis. Of several events at one position, returns
/// the last.
pub fn event_near(trace: &Trace, options: &SpacetimeOptions, point: Point) -> u32 {
    let scale = scale_of(trace, options);
    let value = scale.value(point.x.clamp(scale.left, scale.right)).max(0.0);
    match options.axis {
        Axis::Steps => (value.round() as u32).min(trace.last()),
        Axis::Time => {
            let time = |at: usize| trace.records[at].time.0 as f64;
            let last = trace.records.len() - 1;
            let after = trace.records.partition_point(|r| (r.time.0 as f64) < value);
            let before = after.saturating_sub(1);
            let after = after.min(last);
            let nearest = if value - time(before) <= time(after) - value { before } else { after };
            trace.event_at(trace.records[nearest].time)
        }
    }
}

/// Returns the fraction (0 to 1) of the whole axis at coordinate `x`.
pub fn axis_fraction_at(trace: &Trace, options: &SpacetimeOptions, x: f64) -> f64 {
    let scale = scale_of(trace, options);
    (axis_value(&scale, x) / axis_length(trace, options.axis)).clamp(0.0, 1.0)
}

/// Returns the time at coordinate `x`. On `Axis::Steps`, it is interpolated linearly between
/// events.
pub fn time_at(trace: &Trace, options: &SpacetimeOptions, x: f64) -> Time {
    time_at_scale(trace, &scale_of(trace, options), options.axis, x)
}

/// Returns the time at coordinate `x` of `scale`.
pub fn time_at_scale(trace: &Trace, scale: &Scale, axis: Axis, x: f64) -> Time {
    let value = axis_value(scale, x).max(0.0);
    match axis {
        Axis::Time => Time((value + 0.5) as u64),
        Axis::Steps => {
            let before = (value as u32).min(trace.last());
            let (start, end) = (trace.record(before).time, trace.record(before + 1).time);
            let fraction = (value - f64::from(before)).clamp(0.0, 1.0);
            Time(start.0 + (end.since(start).0 as f64 * fraction + 0.5) as u64)
        }
    }
}

/// Returns the last event of `node` at or left of `x`, or 0 (the start) if there is none.
pub fn last_node_event_at(trace: &Trace, options: &SpacetimeOptions, node: NodeId, x: f64) -> u32 {
    let scale = scale_of(trace, options);
    let event_count = scale.count_events_until(trace, axis_value(&scale, x));
    let is_own = |at: &u32| trace.record(*at).node == Some(node);
    (0..event_count).rev().find(is_own).unwrap_or(0)
}

/// Returns the axis value (µs or event number) at `x`, with `x` clamped to the plot area.
fn axis_value(scale: &Scale, x: f64) -> f64 {
    let x = if x.is_nan() { scale.left } else { x };
    scale.value(x.clamp(scale.left, scale.right))
}
