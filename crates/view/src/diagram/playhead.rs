//! Draws the playhead, the vertical line that marks the current event in the space-time diagram.
//! Also draws the playhead's drag handle, and computes how the playhead moves between events.

use super::Axis;
use super::layout::{HANDLE_HEIGHT, Plot, RAIL_Y};
use super::x_axis::Scale;
use crate::shapes::{DragHandle, Group, Motion, Point, Shape};
use crate::svg::path::PathData;
use lesson::run::trace::Trace;
use sim::time::Time;

/// Radius around the handle's tip within which the pointer can grab it.
const HIT_RADIUS: f64 = 11.0;

/// Draws the line at the cursor. During playback it moves toward the next event.
pub fn playhead(plot: &Plot<'_>) -> Option<Shape> {
    let trace = plot.trace;
    let x = plot.scale.x_event(trace, plot.cursor);
    if !plot.scale.contains(x) {
        return None;
    }
    let record = trace.record(plot.cursor);
    // The handle is at the bottom, because at the top it would cover the time labels.
    let bottom = plot.bottom();
    let handle =
        PathData::default().move_to(0.0, bottom).line_to(6.0, bottom + HANDLE_HEIGHT).right(-12.0);
    Some(Shape::Group(Group {
        at: Point::new(x, 0.0),
        class: "playhead".into(),
        label: Some(format!("playhead: event {}, {}", plot.cursor, record.time)),
        motion: motion(trace, &plot.scale, plot.options.axis, plot.cursor),
        shapes: vec![
            Shape::line(Point::new(0.0, RAIL_Y - 6.0), Point::new(0.0, bottom), "playhead-line"),
            Shape::Group(Group {
                class: "playhead-grip".into(),
                label: Some("drag the playhead to another event".into()),
                drag_handle: Some(DragHandle::Playhead),
                shapes: vec![
                    Shape::Circle {
                        at: Point::new(0.0, bottom),
                        r: HIT_RADIUS,
                        class: "catch".into(),
                    },
                    Shape::path(handle.closed(), "playhead-handle"),
                ],
                ..Group::default()
            }),
        ],
        ..Group::default()
    }))
}

/// Returns the playhead's animation. On the time axis it moves linearly from the previous event to
/// the next, so that steps in both directions are animated. On `Axis::Steps` it moves only from the
/// current event to the next.
pub fn motion(trace: &Trace, scale: &Scale, axis: Axis, cursor: u32) -> Option<Motion> {
    let next = (cursor + 1).min(trace.last());
    let (start, end) = match axis {
        // Clamp to the window, so that the playhead does not leave the drawing.
        Axis::Time => {
            let before = trace.record(cursor.saturating_sub(1)).time;
            let first = Time(scale.value(scale.left).max(0.0).ceil() as u64);
            let last = Time(scale.value(scale.right).max(0.0) as u64);
            (before.max(first), trace.record(next).time.min(last))
        }
        Axis::Steps => (trace.record(cursor).time, trace.record(next).time),
    };
    let (from, to) = match axis {
        Axis::Time => (scale.x_time(trace, start), scale.x_time(trace, end)),
        Axis::Steps => (scale.x_event(trace, cursor), scale.x_event(trace, next)),
    };
    let motion = Motion {
        from: Point::new(from, 0.0),
        to: Point::new(to.min(scale.right), 0.0),
        start,
        end,
    };
    // If the events have the same time, the motion would have no duration, so there is none.
    (motion.end > motion.start).then_some(motion)
}
