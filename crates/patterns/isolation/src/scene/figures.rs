//! The small drawings that several parts of the scene share: heads, passengers and an eye.

use super::color_of;
use crate::checks::boat::Passenger;
use crate::engine::rows::Row;
use lesson::draw::things::Mood;
use lesson::draw::{Color, Item, Point, Rect, Shape};
use sim::NodeId;

const HAIR: &str = "M-14-1c-2-19 30-19 28 0-6-2-10-5-12-8-3 4-9 7-16 8z";
const CAP: &str = "M-14-4c0-17 28-17 28-3h8v3z";
const DOG_EARS: &str = "M-8-12c-14-2-15 20-8 19 5-1 6-12 8-19zM8-12c14-2 15 20 8 19-5-1-6-12-8-19z";
const CAT_EARS: &str = "M-13-5l-1-14 11 5zM13-5l1-14-11 5z";
const DOG_NOSE: &str = "M-2 3h4l-2 2z";
const WHISKERS: &str = "M-9 4l-10-1M-9 7l-9 3M9 4l10-1M9 7l9 3";

/// Returns a path whose line gets thinner as it gets smaller.
pub(crate) fn outline(at: Point, scale: f64, path: &'static str) -> Shape {
    Shape::path(at, path).scaled(scale).stroke(Color::Ink, 1.5 * scale)
}

/// Returns the head of a passenger, with a radius of 14 units at scale 1.
pub(crate) fn head(center: Point, scale: f64, row: Row, mood: Mood) -> Vec<Shape> {
    head_with_hair(center, scale, row, mood, Color::MutedText)
}

/// Returns the head that stands for a clerk, or for one of that clerk's transactions.
pub(crate) fn face(key: &str, center: Point, scale: f64, clerk: NodeId, mood: Mood) -> Item {
    let shapes = head_with_hair(center, scale, Row::Adults, mood, color_of(clerk));
    Item::new(key, Rect::around(center, 28.0 * scale, 28.0 * scale)).shapes(shapes)
}

fn head_with_hair(center: Point, scale: f64, row: Row, mood: Mood, hair: Color) -> Vec<Shape> {
    let line = |path| outline(center, scale, path);
    let (skin, top, snout) = match row {
        Row::Adults => (Color::SKIN, line(HAIR).fill(hair), None),
        Row::Kids => (Color::SKIN, line(CAP).fill(Color::GOLD), None),
        Row::Dogs => (Color::WOOD, line(DOG_EARS).fill(Color::Id(2)), Some(DOG_NOSE)),
        Row::Cats => (Color::METAL, line(CAT_EARS).fill(Color::ThinLine), Some(WHISKERS)),
    };
    let mouth = match mood {
        Mood::Plain => "M-3 8h6",
        Mood::Glad => "M-4 7q4 4 8 0",
        Mood::Sad => "M-4 10q4-5 8 0",
    };
    // Fur is dark in the dark theme.
    let features = if skin == Color::SKIN { Color::FACE_FEATURES } else { Color::Ink };
    let mut shapes = vec![
        Shape::circle(center, 14.0 * scale).fill(skin).stroke(Color::Ink, 1.5 * scale),
        top,
        line("M-5 1v.5M5 1v.5").stroke(features, 2.4 * scale),
        line(mouth).stroke(features, 1.5 * scale),
    ];
    shapes.extend(snout.map(line));
    shapes
}

/// Returns a passenger, who wears the color of the clerk who served them.
pub(crate) fn passenger(key: String, feet: Point, scale: f64, who: Passenger, mood: Mood) -> Item {
    let bounds = Rect::around(feet.offset(0.0, -26.0 * scale), 36.0 * scale, 52.0 * scale);
    let scale = if who.row == Row::Adults { scale } else { 0.86 * scale };
    let shirt = who.clerk.map_or(Color::METAL, color_of);
    Item::new(key, bounds)
        .shape(outline(feet, scale, "M-17 0c0-17 6-22 17-22s17 5 17 22z").fill(shirt))
        .shapes(head(feet.offset(0.0, -35.0 * scale), scale, who.row, mood))
}

/// Returns the raised arm and the ticket of a passenger who stands at `feet`.
pub(crate) fn raised_ticket(feet: Point, scale: f64, who: Passenger) -> [Shape; 3] {
    let sleeve = who.clerk.map_or(Color::METAL, color_of);
    let hand = feet.offset(23.0 * scale, -49.0 * scale);
    let ticket = "M-11-7h22v4a3 3 0 0 0 0 6v4h-22v-4a3 3 0 0 0 0-6z";
    [
        outline(feet, scale, "M12-14q10-6 10-27").stroke(sleeve, 5.0 * scale),
        outline(hand, scale, ticket).fill(Color::GOLD).rotated(-15.0),
        outline(hand, scale, "M-4-2h8M-4 2h5").rotated(-15.0),
    ]
}

/// Returns an eye, which stands for a read. It is 18 units wide.
pub(crate) fn eye(center: Point, color: Color) -> [Shape; 2] {
    [
        Shape::path(center, "M-9 0q9-10 18 0-9 10-18 0").stroke(color, 1.5),
        Shape::circle(center, 3.2).flat_fill(color),
    ]
}
