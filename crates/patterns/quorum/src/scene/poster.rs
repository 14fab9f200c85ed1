//! Draws the picture for the pattern's card on the home page: a doctor who trusts a stale chart.

use super::READ;
use super::labels::{allergies, capitalized};
use super::requests::Requests;
use crate::Quorum;
use lesson::Shot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Geometry, Item, Point, Rect, Shape, Sign};

pub(crate) fn poster(lesson: &Quorum, shot: &Shot<'_, Quorum>) -> Vec<Item> {
    let requests = Requests::of(lesson, shot);
    let (Some(write), Some(read)) = (&requests.write, &requests.read) else { return Vec::new() };
    let Some(seen) = read.answer() else { return Vec::new() };
    let text = format!("{}. I can\ngive {}.", capitalized(&allergies(seen)), write.value);
    let slot = Rect::new(120.0, 26.0, 174.0, 56.0);
    let mut items = vec![doctor(), things::bubble("speech", slot, &text, Color::Ink, Tail::Left)];
    if read.missed_write(lesson, shot).is_some() {
        let text = Shape::text(Point::new(144.0, 109.0), "The patient is allergic", MIN_FONT_SIZE);
        items.push(Item::new("warning", Rect::new(120.0, 94.0, 186.0, 22.0)).shapes([
            Sign::Alert.shape(Point::new(130.0, 104.0), Color::Bad, 0.85),
            text.bold().fill(Color::Bad),
        ]));
    }
    items
}

/// Returns the reading doctor, enlarged and without her name.
fn doctor() -> Item {
    const SCALE: f64 = 1.6;
    let feet = Point::new(62.0, 114.0);
    let person = things::person("doctor", feet, "", (READ, Outfit::Doctor), Mood::Plain);
    let enlarge = |shape: Shape| match shape.geometry {
        Geometry::Rect(head, radius) => {
            Some(Shape::circle(feet.toward(head.center(), SCALE), radius * SCALE).fill(Color::SKIN))
        }
        Geometry::Text(_) => None,
        _ if shape.stroke_width > 2.0 => {
            Some(Shape { stroke_width: shape.stroke_width * SCALE, ..shape.scaled(SCALE) })
        }
        _ => Some(shape.scaled(SCALE)),
    };
    Item::new("doctor", Rect::new(26.0, 24.0, 72.0, 92.0))
        .shapes(person.shapes.into_iter().filter_map(enlarge))
}
