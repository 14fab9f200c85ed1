//! Draws a parcel, and the outline of one that is missing.

use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Point, Rect, Shape};

/// Returns a parcel, 30 × 24 units at scale 1.
pub fn parcel(center: Point, scale: f64, color: Color) -> [Shape; 2] {
    let frame = Rect::around(center, 30.0 * scale, 24.0 * scale);
    let tape = frame.sub_rect(12.0 * scale, 0.0, 6.0 * scale, 10.0 * scale);
    let width = if color == Color::Ink { 1.4 } else { 2.2 };
    [
        Shape::rect(frame, 2.0).fill(Color::WOOD).stroke(color, width),
        Shape::rect(tape, 0.0).stroke(Color::Ink, 1.0),
    ]
}

/// Returns the outline of a parcel that should exist.
pub fn missing_parcel(center: Point, scale: f64) -> [Shape; 2] {
    let outline = Shape::rect(Rect::around(center, 30.0 * scale, 24.0 * scale), 2.0).hollow();
    [
        outline.stroke(Color::Bad, 1.5).dash(Dash::Dashed),
        Shape::centered_label(center, "?", (14.0 * scale).max(MIN_FONT_SIZE)).fill(Color::Bad),
    ]
}
