//! Draws the x-axis of the space-time diagram with its name, tick labels and grid lines.
//! `x_axis.rs` chooses the ticks.

use super::Axis;
use super::layout::{Plot, RAIL_Y};
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, Point, Shape};

/// Draws the grid lines at round values, their labels, and the axis line (the rail).
pub fn axis(plot: &Plot<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let (left, right) = (plot.scale.left, plot.scale.right);
    let name = match plot.options.axis {
        Axis::Time => "time",
        Axis::Steps => "event",
    };
    let name_right = 14.0 + text_width(name, FONT_SIZE_MIN, Face::Sans);
    for (x, text) in plot.scale.ticks() {
        let (top, bottom) = (Point::new(x, RAIL_Y), Point::new(x, plot.bottom()));
        shapes.push(Shape::line(top, bottom, "grid"));
        // Keep a label at the right end inside the drawing.
        let anchor = if x > right - 16.0 { Anchor::End } else { Anchor::Middle };
        let x = if anchor == Anchor::End { right + 10.0 } else { x };
        // In a narrow drawing, the first label would overlap the name of the axis.
        if x - text_width(&text, FONT_SIZE_MIN, Face::Sans) / 2.0 > name_right {
            shapes.push(Shape::text(Point::new(x, 14.0), anchor, text, "tick"));
        }
    }
    let at = Point::new(10.0, 14.0);
    shapes.push(Shape::text(at, Anchor::Start, name, "axis-name"));
    let (from, to) = (Point::new(left, RAIL_Y), Point::new(right, RAIL_Y));
    shapes.push(Shape::line(from, to, "rail"));
    shapes
}
