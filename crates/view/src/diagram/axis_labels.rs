//! Draws the x-axis of the space-time diagram with its name, tick labels and grid lines.
//! `x_axis.rs` chooses the ticks. An axis that counts events also gives their times.

use super::Axis;
use super::layout::{Plot, RAIL};
use crate::labels::{Face, SMALL, text_width};
use crate::shapes::{Anchor, Point, Shape};
use crate::sim::time::Time;

/// The room for an event's number with its time.
const TIMED_WIDTH: f64 = 100.0;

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
        let text = match time_of_tick(plot, x) {
            Some(time) => format!("{text} ({time})"),
            None => text,
        };
        // Keep a label at the right end inside the drawing.
        let anchor = if x > right - 16.0 { Anchor::End } else { Anchor::Middle };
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

/// Returns the time of the event whose tick is at `x`, if it is revealed and there is room for it.
fn time_of_tick(plot: &Plot<'_>, x: f64) -> Option<Time> {
    let Plot { trace, scale, .. } = plot;
    if plot.options.axis == Axis::Time || trace.is_imported() {
        return None;
    }
    let event = scale.value(x).round() as u32;
    let (step, distance) = scale.step();
    let has_room = distance >= TIMED_WIDTH || i64::from(event) / step.max(1) % 2 == 1;
    let is_inside = scale.contains(x - TIMED_WIDTH / 2.0) && scale.contains(x + TIMED_WIDTH / 2.0);
    (has_room && is_inside && event <= plot.last_revealed).then(|| trace.record(event).time)
}
