//! Draws ready-made objects that the scenes of several patterns use: people, speech bubbles,
//! servers, chips (small status labels), log records and insets (titled panels).

use super::color::Color;
use super::geometry::{Anchor, Point, Rect};
use super::item::Item;
use super::shape::{Dash, Shape};
use super::sign::Sign;
use super::text::{self, MIN_SIZE};
use crate::sim::Status;

/// The height of a chip and of a log record.
pub const CHIP_HEIGHT: f64 = 26.0;
/// The height of a server's title bar.
pub const TITLE_HEIGHT: f64 = 32.0;

/// A person's facial expression.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Mood {
    /// Neutral.
    Plain,
    /// Smiling.
    Glad,
    /// Unhappy.
    Sad,
}

/// A person's clothes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Outfit {
    /// A shirt in the person's color.
    Casual,
    /// A white coat with a red cross.
    Doctor,
}

/// Returns a figure of a person, 56 units high, who stands at the point `feet`. The name takes
/// another 22 units below that point.
pub fn person(key: &str, feet: Point, name: &str, appearance: (Color, Outfit), mood: Mood) -> Item {
    let (color, outfit) = appearance;
    let width = text::width(name, MIN_SIZE).max(44.0);
    let mouth = match mood {
        Mood::Plain => "M-3-30h6",
        Mood::Glad => "M-4-31q4 4 8 0",
        Mood::Sad => "M-4-29q4-4 8 0",
    };
    let clothes = if outfit == Outfit::Doctor { Color::Panel } else { color.tint() };
    let badge = Shape::path(feet, "M9-15v8M5-11h8").stroke(Color::Bad, 2.4);
    let name = Shape::text(feet.offset(0.0, 17.0), name, MIN_SIZE).anchor(Anchor::Middle);
    Item::new(key, Rect::new(feet.x - width / 2.0, feet.y - 56.0, width, 78.0))
        .shapes([
            Shape::path(feet, "M-21 0c0-17 8-24 21-24s21 7 21 24z").fill(clothes),
            Shape::circle(feet.offset(0.0, -38.0), 14.0).fill(Color::SKIN),
            Shape::path(feet, "M-14-39c-2-19 30-19 28 0-6-2-10-5-12-8-3 4-9 7-16 8z").fill(color),
            Shape::path(feet, "M-5-37v.5M5-37v.5").stroke(Color::Ink, 2.4),
            Shape::path(feet, mouth),
            name.fill(Color::Soft),
        ])
        .shapes((outfit == Outfit::Doctor).then_some(badge))
}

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
        Tail::Down => slot.part(0.0, slot.height - height, slot.width, height),
    };
    let tail = match tail {
        Tail::Left => Shape::path(frame.at(1.0, height / 2.0), "M0-6l-11 6 11 6"),
        Tail::Right => Shape::path(frame.at(frame.width - 1.0, height / 2.0), "M0-6l11 6-11 6"),
        Tail::Down => Shape::path(frame.at(frame.width / 2.0, height - 1.0), "M-6 0l6 11 6-11"),
    };
    let line = |(row, label): (u32, String)| {
        let center = frame.at(frame.width / 2.0, 7.0 + LINE * (f64::from(row) + 0.5));
        Shape::label(center, label, SIZE).fill(color)
    };
    Item::new(key, frame)
        .shapes([Shape::rect(frame, 12.0).tinted(color), tail.tinted(color)])
        .shapes((0..).zip(lines).map(line))
}

/// Returns the word, color and sign of a node that is not running.
pub fn outage(status: Status) -> Option<(&'static str, Color, Sign)> {
    match status {
        Status::Up => None,
        Status::Paused => Some(("paused", Color::Warn, Sign::Pause)),
        Status::Down => Some(("crashed", Color::Bad, Sign::Bolt)),
    }
}

/// Returns a computer: a title bar with its name and status, and room below for its state.
///
/// The status is spelled out if it fits beside the name. Otherwise only its sign is shown, and the
/// caller should add the word below.
pub fn server(key: &str, frame: Rect, name: &str, color: Color, status: Status) -> Item {
    let outage = outage(status);
    let (edge, dash) = outage.map_or((Color::Ink, Dash::Solid), |(_, it, _)| (it, Dash::Dashed));
    let title_fill = match color {
        _ if outage.is_some() => edge.tint(),
        Color::Ink => Color::METAL,
        _ => color.tint(),
    };
    let body = if status == Status::Down { edge.tint() } else { Color::Panel };
    let title = Shape::text(frame.at(12.0, 21.5), name, 15.0).bold().fit(frame.width - 40.0);
    let free = frame.width - 12.0 - title.as_text().map_or(0.0, |text| text.bounds().width);
    let rule = [frame.at(0.0, TITLE_HEIGHT), frame.at(frame.width, TITLE_HEIGHT)];
    Item::new(key, frame)
        .shapes([
            Shape::rect(frame, 12.0).solid(body),
            Shape::rect(frame.part(0.0, 0.0, frame.width, TITLE_HEIGHT), 12.0).solid(title_fill),
            Shape::rect(frame.part(0.0, 16.0, frame.width, TITLE_HEIGHT - 16.0), 0.0)
                .solid(title_fill),
            Shape::line(&rule).stroke(edge, 1.0),
            Shape::rect(frame, 12.0).hollow().stroke(edge, 1.5).dash(dash),
            title.fill(if outage.is_some() { edge } else { color }),
        ])
        .child(status_light(frame.at(frame.width, TITLE_HEIGHT / 2.0), free, status))
}

/// Returns the status indicator at the right end of a title bar. It takes at most `max_width` units
/// to the left of `end`.
fn status_light(end: Point, max_width: f64, status: Status) -> Item {
    let frame = |width: f64| Rect::new(end.x - width, end.y - 11.0, width, 22.0);
    let Some((word, color, sign)) = outage(status) else {
        let light = Shape::circle(end.offset(-17.0, 0.0), 4.5).solid(Color::Answer);
        let vents = Shape::path(end, "M-54-4h22M-54 4h22").stroke(Color::Edge, 2.0);
        return Item::new("running", frame(26.0))
            .shape(light)
            .shapes((max_width > 64.0).then_some(vents));
    };
    let width = text::width(word, MIN_SIZE) + 28.0;
    if max_width < width + 2.0 {
        return Item::new(word, frame(26.0)).shape(sign.shape(end.offset(-16.0, 0.0), color, 0.85));
    }
    Item::new(word, frame(width)).shapes([
        sign.shape(end.offset(8.0 - width, 0.0), color, 0.85),
        Shape::label(end.offset(-10.0, 0.0), word, MIN_SIZE).anchor(Anchor::End).fill(color),
    ])
}

/// Returns the width of a [`chip`].
pub fn chip_width(label: &str, sign: Option<Sign>) -> f64 {
    text::width(label, MIN_SIZE) + if sign.is_some() { 34.0 } else { 16.0 }
}

/// Returns a small status label with an optional sign, centered on `center`.
pub fn chip(key: &str, center: Point, label: &str, color: Color, sign: Option<Sign>) -> Item {
    let frame = Rect::around(center, chip_width(label, sign), CHIP_HEIGHT);
    let shift = if sign.is_some() { 9.0 } else { 0.0 };
    Item::new(key, frame)
        .shape(Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.0))
        .shape(Shape::label(center.offset(shift, 0.0), label, MIN_SIZE).fill(color).counting())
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

/// Returns the width of a log [`record`].
pub fn record_width(label: &str) -> f64 {
    text::width(label, MIN_SIZE) + 14.0
}

/// Returns one record of a log, with its top left corner at `corner`.
pub fn record(key: &str, corner: Point, label: &str, color: Color, storage: Storage) -> Item {
    let frame = Rect::new(corner.x, corner.y, record_width(label), CHIP_HEIGHT);
    let (fill, dash) = match storage {
        Storage::Memory => (Color::Panel, Dash::Dashed),
        Storage::Disk if color == Color::Ink => (Color::METAL, Dash::Solid),
        Storage::Disk => (color.tint(), Dash::Solid),
    };
    Item::new(key, frame)
        .shape(Shape::rect(frame, 5.0).fill(fill).stroke(color, 1.3).dash(dash))
        .shape(Shape::label(frame.center(), label, MIN_SIZE).fill(color))
}

/// Returns an empty titled panel, for a side calculation that shows the pattern's idea with the
/// run's values. The border is thin if `border` is [`Color::Edge`], and thick otherwise.
pub fn inset(key: &str, frame: Rect, title: &str, border: Color) -> Item {
    let width = if border == Color::Edge { 1.0 } else { 2.0 };
    Item::new(key, frame)
        .shape(Shape::rect(frame, 12.0).stroke(border, width))
        .shape(Shape::text(frame.at(12.0, 22.0), title, MIN_SIZE).bold().fill(Color::Soft))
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
