//! Draws a person in a scene. The person has a name and a face that shows a mood, and wears either
//! a shirt or a doctor's coat.

use crate::draw::color::Color;
use crate::draw::geometry::{Anchor, Point, Rect};
use crate::draw::item::Item;
use crate::draw::shape::Shape;
use crate::draw::text::{self, MIN_FONT_SIZE};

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
    let width = text::width(name, MIN_FONT_SIZE).max(44.0);
    let mouth = match mood {
        Mood::Plain => "M-3-30h6",
        Mood::Glad => "M-4-31q4 4 8 0",
        Mood::Sad => "M-4-29q4-4 8 0",
    };
    let clothes = if outfit == Outfit::Doctor { Color::Panel } else { color.tint() };
    let badge = Shape::path(feet, "M9-15v8M5-11h8").stroke(Color::Bad, 2.4);
    let name = Shape::text(feet.offset(0.0, 17.0), name, MIN_FONT_SIZE).anchor(Anchor::Middle);
    Item::new(key, Rect::new(feet.x - width / 2.0, feet.y - 56.0, width, 78.0))
        .shapes([
            Shape::path(feet, "M-21 0c0-17 8-24 21-24s21 7 21 24z").fill(clothes),
            Shape::circle(feet.offset(0.0, -38.0), 14.0).fill(Color::SKIN),
            Shape::path(feet, "M-14-39c-2-19 30-19 28 0-6-2-10-5-12-8-3 4-9 7-16 8z").fill(color),
            Shape::path(feet, "M-5-37v.5M5-37v.5").stroke(Color::FACE_FEATURES, 2.4),
            Shape::path(feet, mouth).stroke(Color::FACE_FEATURES, 1.5),
            name.fill(Color::MutedText),
        ])
        .shapes((outfit == Outfit::Doctor).then_some(badge))
}

/// Whether `item` is a person.
pub fn is_person(item: &Item) -> bool {
    item.shapes.iter().any(|shape| shape.fill == Some(Color::SKIN))
}
