//! Draws chips (small status labels) and log records in a scene. A record that is on disk is drawn
//! solid, and a record that is only in memory is drawn dashed. Chips and records have the same
//! height.

use crate::draw::color::Color;
use crate::draw::geometry::{Point, Rect};
use crate::draw::item::Item;
use crate::draw::shape::{Dash, Shape};
use crate::draw::sign::Sign;
use crate::draw::text::{self, MIN_FONT_SIZE};

/// The height of a chip and of a log record.
pub const CHIP_HEIGHT: f64 = 26.0;

/// Returns the width of a [`chip`].
pub fn chip_width(label: &str, sign: Option<Sign>) -> f64 {
    text::width(label, MIN_FONT_SIZE) + if sign.is_some() { 34.0 } else { 16.0 }
}

/// Returns a small status label with an optional sign, centered on `center`.
pub fn chip(key: &str, center: Point, label: &str, color: Color, sign: Option<Sign>) -> Item {
    let frame = Rect::around(center, chip_width(label, sign), CHIP_HEIGHT);
    let shift = if sign.is_some() { 9.0 } else { 0.0 };
    Item::new(key, frame)
        .shape(Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.0))
        .shape(Shape::centered_label(center.offset(shift, 0.0), label, MIN_FONT_SIZE).fill(color))
        .shapes(sign.map(|sign| sign.shape(frame.at(14.0, CHIP_HEIGHT / 2.0), color, 0.8)))
}

/// The storage location of a log record.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Storage {
    /// On disk: drawn solid.
    Disk,
    /// Only in memory: drawn dashed.
    Memory,
}

/// Returns the width of a log [`log_record`].
pub fn record_width(label: &str) -> f64 {
    text::width(label, MIN_FONT_SIZE) + 14.0
}

/// Returns one record of a log, with its top left corner at `corner`.
pub fn log_record(key: &str, corner: Point, label: &str, color: Color, storage: Storage) -> Item {
    let frame = Rect::new(corner.x, corner.y, record_width(label), CHIP_HEIGHT);
    let (fill, dash) = match storage {
        Storage::Memory => (Color::Panel, Dash::Dashed),
        Storage::Disk if color == Color::Ink => (Color::METAL, Dash::Solid),
        Storage::Disk => (color.tint(), Dash::Solid),
    };
    Item::new(key, frame)
        .shape(Shape::rect(frame, 5.0).fill(fill).stroke(color, 1.3).dash(dash))
        .shape(Shape::centered_label(frame.center(), label, MIN_FONT_SIZE).fill(color))
}
