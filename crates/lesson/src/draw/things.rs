//! Ready-made objects that the scenes of several patterns share. This file has the padlock and the
//! inset, a panel with a title. People, servers, speech bubbles and chips are in `things/`.

mod bubble;
mod chip_and_record;
mod person;
mod server;

use super::color::Color;
use super::geometry::{Point, Rect};
use super::item::Item;
use super::shape::Shape;
use super::text::MIN_FONT_SIZE;

pub use bubble::bubble_color;
pub use bubble::{Tail, bubble};
pub use chip_and_record::{CHIP_HEIGHT, Storage, chip, chip_width, log_record, record_width};
pub use person::is_person;
pub use person::{Mood, Outfit, person};
pub use server::{TITLE_HEIGHT, outage_label, server};

/// Returns an empty panel with a title, for an explanation or a worked example. The border is thin
/// if `border` is [`Color::ThinLine`], and thick otherwise.
pub fn titled_panel(key: &str, frame: Rect, title: &str, border: Color) -> Item {
    let width = if border == Color::ThinLine { 1.0 } else { 2.0 };
    Item::new(key, frame).shape(Shape::rect(frame, 12.0).stroke(border, width)).shape(
        Shape::text(frame.at(12.0, 22.0), title, MIN_FONT_SIZE).bold().fill(Color::MutedText),
    )
}

/// Returns a closed padlock, 16 × 20 units at scale 1.
pub fn padlock(key: &str, center: Point, scale: f64) -> Item {
    let part = |d: &'static str| Shape::path(center, d).scaled(scale);
    Item::new(key, Rect::around(center, 18.0 * scale, 22.0 * scale)).shapes([
        part("M-5-2v-3a5 5 0 0 1 10 0v3").stroke(Color::Ink, 1.8 * scale),
        part("M-8-2h16v12h-16z").fill(Color::GOLD).stroke(Color::Ink, 1.3 * scale),
        part("M0 2v4").stroke(Color::Ink, 2.0 * scale),
    ])
}
