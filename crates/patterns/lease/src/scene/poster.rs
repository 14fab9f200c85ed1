//! Draws the picture on the pattern's home page card: a sad trader who asks "Why do I pay $100?".

use super::trader::appearance;
use super::trades::Trade;
use crate::Lease;
use crate::text::price;
use lesson::Shot;
use lesson::draw::text::width;
use lesson::draw::things::{self, Mood, Tail};
use lesson::draw::{Anchor, Color, Geometry, Item, Point, Rect, Shape};

/// Draws the picture for the home page: the trader who paid an outdated price.
pub(crate) fn poster(lease: &Lease, shot: &Shot<'_, Lease>) -> Vec<Item> {
    const SIZE: f64 = 15.0;
    const SCALE: f64 = 1.6;
    let trade = |number| Some((number, Trade::last(shot, lease.trader_id(number))?));
    let Some((number, trade)) = (1..=2).filter_map(trade).find(|(_, it)| it.is_stale()) else {
        return Vec::new();
    };
    let feet = Point::new(62.0, 114.0);
    let mut person = things::person("trader", feet, "", appearance(number), Mood::Sad);
    person.bounds = Rect::new(26.0, 22.0, 72.0, 114.0);
    for shape in &mut person.shapes {
        *shape = shape.clone().scaled(SCALE);
        if let Geometry::Rect(head, radius) = &mut shape.geometry {
            let center = feet.toward(head.center(), SCALE);
            *head = Rect::around(center, head.width * SCALE, head.height * SCALE);
            *radius *= SCALE;
        }
    }
    let slot = Rect::new(120.0, 36.0, 174.0, 56.0);
    let mut bubble = things::bubble("bubble", slot, "\n", Color::Ink, Tail::Left);
    bubble.shapes.retain(|shape| shape.as_text().is_none());
    let (start, paid) = ("Why do I pay", format!("{}?", price(trade.paid)));
    let split = (width(start, SIZE) - width(&paid, SIZE)) / 2.0;
    let at = slot.center().offset(split, -10.0);
    let others = format!("Others pay {}.", price(trade.correct));
    let bubble = bubble.shapes([
        Shape::centered_label(at.offset(-2.0, 0.0), start, SIZE).anchor(Anchor::End),
        Shape::centered_label(at.offset(2.0, 0.0), paid, SIZE)
            .anchor(Anchor::Start)
            .fill(Color::Bad),
        Shape::centered_label(slot.center().offset(0.0, 10.0), others, SIZE),
    ]);
    vec![person, bubble]
}
