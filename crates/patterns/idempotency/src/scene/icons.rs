//! Draws the shapes that several parts of the scene share. Dollar bills and parcels are red if
//! there are more than there should be, and a missing parcel is only an outline.

use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Point, Rect, Shape};
use pieces::scene::Icon;
pub(super) use pieces::scene::{missing_parcel, parcel};

/// A bill in front of a tile's label.
pub(super) const BILL: Icon =
    Icon::Custom(45.0, |left, color| bill(left.offset(19.0, 0.0), color).to_vec());

/// Returns a $40 bill, 38 × 22 units.
pub(super) fn bill(center: Point, color: Color) -> [Shape; 2] {
    let paper = Shape::rect(Rect::around(center, 38.0, 22.0), 3.0).fill(Color::BANKNOTE);
    let width = if color == Color::Ink { 1.2 } else { 2.0 };
    [paper.stroke(color, width), Shape::centered_label(center, "$40", MIN_FONT_SIZE)]
}

/// Returns the outline color of a bill or parcel: red for all but the first `expected` ones.
pub(super) fn outline_color(index: u32, expected: u32) -> Color {
    if index < expected { Color::Ink } else { Color::Bad }
}
