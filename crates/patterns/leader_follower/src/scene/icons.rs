//! Draws the scene's small symbols: a building for each address, a numbered coin for a log
//! position, and a crown for the leader. Also sets each address's color, and shortens a street name
//! that does not fit.

use crate::engine::address::Address;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Point, Rect, Shape};

pub(crate) const OAK: Color = Color::Id(2);
pub(crate) const ELM: Color = Color::Id(0);
/// The height of the tallest building at scale 1.
pub(super) const BUILDING_HEIGHT: f64 = 43.0;

pub fn color(address: &Address) -> Color {
    match address {
        Address::Oak => OAK,
        Address::Elm => ELM,
        Address::Pine => Color::Id(1),
        Address::Other(_) => Color::Id(4),
    }
}

/// Returns the first label that fits in `max_width`: the full address, its street, or "Other".
pub(super) fn label(address: &Address, max_width: f64) -> String {
    let wordings = [&address.to_string(), address.street(), "Other"];
    text::first_fitting(&wordings, MIN_FONT_SIZE, max_width).to_string()
}

/// Returns a building that stands on `ground`: a tower for Elm St, and otherwise a house.
pub fn building(address: &Address, ground: Point, scale: f64) -> [Shape; 4] {
    let (walls, roof, windows) = match address {
        Address::Elm => (
            "M-14 0v-38h28V0z",
            "M-17-38v-5h34v5z",
            "M-9-33h7v7h-7zM2-33h7v7h-7zM-9-22h7v7h-7zM2-22h7v7h-7z",
        ),
        Address::Oak => ("M-17 0v-20h34V0z", "M-22-20L0-38l22 18z", "M8-15h5v5h-5z"),
        _ => ("M-20 0v-20h40V0z", "M-23-20l8-13h30l8 13z", "M-15-15h7v7h-7zM8-15h7v7h-7z"),
    };
    let (color, outline) = (color(address), scale.clamp(0.7, 1.0) * 1.5);
    let path = |d: &'static str| Shape::path(ground, d).scaled(scale).stroke(Color::Ink, outline);
    [
        path(walls).fill(color.tint()),
        path(roof).fill(color),
        path(windows).flat_fill(color),
        path("M-4 0v-11h8V0z").fill(Color::Panel),
    ]
}

pub(super) fn coin_width(number: u32) -> f64 {
    (text::width(&number.to_string(), MIN_FONT_SIZE) + 10.0).max(22.0)
}

/// Returns a gold coin whose left edge is at `left`.
pub fn coin(left: Point, number: u32) -> [Shape; 3] {
    let frame = Rect::new(left.x, left.y - 11.0, coin_width(number), 22.0);
    [
        Shape::rect(frame, 11.0).fill(Color::GOLD).stroke(Color::Ink, 1.2),
        // Put the number on a tinted center, because no text color is readable on gold in both
        // themes.
        Shape::rect(frame.grown(-3.0), 8.0).flat_fill(Color::Warn.tint()),
        Shape::centered_label(frame.center(), number.to_string(), MIN_FONT_SIZE),
    ]
}

pub(super) fn crown(center: Point) -> Shape {
    Shape::path(center, "M-9 7l-2-13 6 5 5-7 5 7 6-5-2 13z").fill(Color::GOLD)
}
