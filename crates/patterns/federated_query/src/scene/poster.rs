//! Draws the pattern's picture on the home page. The picture compares two prices of a stock: the
//! price on the portfolio manager's screen, and the price at which the shares were actually sold.

use super::format::{price, seconds};
use super::shapes;
use crate::Federation;
use crate::engine::message::Note;
use lesson::Shot;
use lesson::draw::{Color, Item, Point, Rect, Shape};

/// Draws the last sale, or nothing if there was none.
pub(in super::super) fn poster(shot: &Shot<'_, Federation>) -> Vec<Item> {
    let sale = shot.notes().iter().rev().find_map(|(.., note)| match note {
        Note::Sold { expected, paid, answer, .. } => Some((*expected, *paid, answer.age())),
        _ => None,
    });
    let Some((expected, paid, age)) = sale else { return Vec::new() };
    let screen = shapes::laptop("screen", Rect::new(26.0, 22.0, 130.0, 84.0)).shapes([
        Shape::centered_label(Point::new(91.0, 54.0), price(expected), 22.0).fill(Color::Bad),
        Shape::centered_label(Point::new(91.0, 80.0), format!("{} old", seconds(age)), 14.0)
            .fill(Color::Bad),
    ]);
    let real = Item::new("real", Rect::new(180.0, 36.0, 124.0, 60.0)).shapes([
        Shape::text(Point::new(184.0, 64.0), price(paid), 26.0).bold().fit_text(118.0),
        Shape::text(Point::new(184.0, 85.0), "is the real price", 14.0).fill(Color::MutedText),
    ]);
    vec![screen, real]
}
