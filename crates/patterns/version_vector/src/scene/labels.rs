//! The scene's small building blocks: a version vector as colored cells, stock numbers (abbreviated
//! if large, as in "12k"), captions, arrowheads and multicolored lines of text.
//!
//! Numbers, vectors and lines of text are each fitted to an available width.

use super::color;
use crate::engine::version::{Vector, letter, number};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape};
use sim::NodeId;

/// The spans of one line of text, each with its color.
pub(super) type TextSpans = Vec<(String, Color)>;

/// Formats `value` in full if it fits in `max_width`, and otherwise abbreviates it, as in "12k" or
/// "3M".
pub(super) fn amount(mut value: i64, max_width: f64) -> String {
    let mut label = number(value);
    for suffix in ["k", "M", "B", "T", "P", "E"] {
        if text::width(&label, MIN_FONT_SIZE) <= max_width || value.unsigned_abs() < 1_000 {
            break;
        }
        value /= 1_000;
        label = format!("{}{suffix}", number(value));
    }
    label
}

/// Draws the number of items in stock, or a question mark if `value` is `None`.
pub(super) fn stock(center: Point, value: Option<i64>, size: f64, max_width: f64) -> Shape {
    let label = value.map_or("?".to_string(), |value| amount(value, max_width));
    Shape::centered_label(center, label, size).fit_text(max_width)
}

/// Returns centered text in a muted color.
pub(super) fn caption(center: Point, content: &str) -> Shape {
    let text = Shape::text(center.offset(0.0, 5.0), content, MIN_FONT_SIZE);
    text.anchor(Anchor::Middle).fill(Color::MutedText)
}

/// Returns a vector with one cell for each warehouse, or `None` if its numbers do not fit. The
/// cells of the warehouses in `filled` are highlighted.
pub(super) fn cells(frame: Rect, vector: &Vector, filled: &[NodeId]) -> Option<Item> {
    let pitch = frame.width / f64::from(vector.warehouses.max(1));
    let size = (frame.height * 0.62).max(MIN_FONT_SIZE);
    let mut item = Item::new("vector", frame);
    for (id, count) in (0..).map(NodeId).zip(vector.entries()) {
        let label = count.to_string();
        if text::width(&label, MIN_FONT_SIZE).max(11.0) + 2.0 > pitch {
            return None;
        }
        let cell = frame.sub_rect(pitch * f64::from(id.0) + 1.0, 0.0, pitch - 2.0, frame.height);
        let own = color(id);
        let (fill, ink) =
            if filled.contains(&id) { (own, Color::TextOnFill) } else { (own.tint(), own) };
        item = item.shapes([
            Shape::rect(cell, 5.0).fill(fill).stroke(own, 1.1),
            Shape::centered_label(cell.center(), label, size).fit_text(pitch - 2.0).fill(ink),
        ]);
    }
    Some(item)
}

/// Returns the warehouses' letters as column headers for [`cells`] in the same frame.
pub(super) fn letters(frame: Rect, warehouses: u16) -> impl Iterator<Item = Shape> {
    let pitch = frame.width / f64::from(warehouses);
    (0..warehouses).map(NodeId).map(move |id| {
        let center = frame.at(pitch * (f64::from(id.0) + 0.5), -10.0);
        Shape::centered_label(center, letter(id), MIN_FONT_SIZE).fill(color(id))
    })
}

/// Returns the width of `spans`, including a space between them.
pub(super) fn width(spans: &TextSpans, size: f64) -> f64 {
    spans.iter().map(|(span, _)| text::width(span, size) + 0.3 * size).sum::<f64>() - 0.3 * size
}

/// Returns a centered line of text on a panel-colored background, shrunk to fit in `max_width`, but
/// not below `MIN_FONT_SIZE`.
pub(super) fn line(key: &str, center: Point, spans: &TextSpans, size: f64, max_width: f64) -> Item {
    let size = size.min(size * max_width / width(spans, size).max(1.0)).max(MIN_FONT_SIZE);
    let frame = Rect::around(center, width(spans, size).max(0.0), size + 2.0);
    let mut item = Item::new(key, frame).shape(Shape::rect(frame, 4.0).flat_fill(Color::Panel));
    let mut left = frame.x;
    for (span, color) in spans {
        let width = text::width(span, size);
        let center = Point::new(left + width / 2.0, center.y);
        item = item.shape(Shape::centered_label(center, span, size).fill(*color));
        left += width + 0.3 * size;
    }
    item
}

/// Returns an arrowhead whose tip is at `tip`, rotated clockwise by `degrees`. At 0 degrees it
/// points up.
pub(super) fn arrowhead(tip: Point, degrees: f64, color: Color) -> Shape {
    Shape::path(tip, "M0 0l5 9h-10z").flat_fill(color).rotated(degrees)
}
