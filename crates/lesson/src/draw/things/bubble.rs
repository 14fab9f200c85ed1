//! Draws a speech bubble in a scene, with its tail and its wrapped text.

use crate::draw::color::Color;
use crate::draw::geometry::Rect;
use crate::draw::item::Item;
use crate::draw::shape::{Geometry, Shape};
use crate::draw::text;

/// The outlines of a tail that points left, right and down.
const TAILS: [&str; 3] = ["M0-6l-11 6 11 6", "M0-6l11 6-11 6", "M-6 0l6 11 6-11"];

/// The side of a speech bubble that points at the speaker.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Tail {
    /// The speaker is on the left.
    Left,
    /// The speaker is on the right.
    Right,
    /// The speaker is below.
    Down,
}

/// Returns a speech bubble as wide as `slot` and as high as its wrapped `label` needs. The tail
/// reaches 10 units beyond the slot.
pub fn bubble(key: &str, slot: Rect, label: &str, color: Color, tail: Tail) -> Item {
    const SIZE: f64 = 14.0;
    const LINE: f64 = 19.0;
    let lines = text::wrap(label, SIZE, slot.width - 12.0);
    let height = 14.0 + LINE * lines.len() as f64;
    let frame = match tail {
        Tail::Left | Tail::Right => Rect::around(slot.center(), slot.width, height),
        Tail::Down => slot.sub_rect(0.0, slot.height - height, slot.width, height),
    };
    let tail = match tail {
        Tail::Left => Shape::path(frame.at(1.0, height / 2.0), TAILS[0]),
        Tail::Right => Shape::path(frame.at(frame.width - 1.0, height / 2.0), TAILS[1]),
        Tail::Down => Shape::path(frame.at(frame.width / 2.0, height - 1.0), TAILS[2]),
    };
    let line = |(row, label): (u32, String)| {
        let center = frame.at(frame.width / 2.0, 7.0 + LINE * (f64::from(row) + 0.5));
        Shape::centered_label(center, label, SIZE).fill(color)
    };
    Item::new(key, frame)
        .shapes([Shape::rect(frame, 12.0).tinted(color), tail.tinted(color)])
        .shapes((0..).zip(lines).map(line))
}

/// Returns the color of `item`, if it is a speech bubble.
pub fn bubble_color(item: &Item) -> Option<Color> {
    let tail = item.shapes.get(1)?;
    let is_tail = matches!(&tail.geometry, Geometry::Path { d, .. } if TAILS.contains(&&**d));
    tail.stroke.filter(|_| is_tail)
}
