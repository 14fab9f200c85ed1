//! The remedy for overselling: an inset in which one leader takes every order.

use super::crates::wooden;
use super::figures::{arrowhead, caption};
use super::{INSET, color, house};
use crate::draw::text::MIN_SIZE;
use crate::draw::things::{self, chip};
use crate::draw::{Color, Item, Point, Rect, Shape, Sign};
use crate::sim::{NodeId, Status};

/// Returns an inset in which both orders go to one leader, which accepts only the first.
pub(super) fn inset(frame: Rect, scale: f64) -> Item {
    let at = |dx: f64, y: f64| frame.at(frame.width / 2.0 + dx, y * scale);
    let house = Rect::around(at(0.0, 100.0), 150.0, 80.0);
    let mut inset = things::inset(INSET, frame, "With one leader for all sales", Color::Answer)
        .shapes(house::building(house, 28.0, color(NodeId(0)), Status::Up))
        .shapes(wooden(Rect::around(house.at(40.0, 55.0), 22.0, 22.0)))
        .shapes([
            Shape::label(house.at(75.0, 18.0), "Leader", 15.0).fill(color(NodeId(0))),
            Shape::label(house.at(90.0, 55.0), "1 item", 17.0),
            Shape::label(at(0.0, 350.0), "The stock never falls below zero,", MIN_SIZE),
            caption(at(0.0, 372.0), "but orders fail while the"),
            caption(at(0.0, 392.0), "leader cannot be reached."),
        ]);
    let outcomes = [("sold", Color::Answer, Sign::Check), ("sold out", Color::Warn, Sign::Cross)];
    for (number, (words, ink, sign)) in (1_u16..).zip(outcomes) {
        let dx = 110.0 * f64::from(number) - 165.0;
        let (feet, tip) = (at(dx, 256.0), Point::new(at(dx, 0.0).x, house.bottom() + 5.0));
        let (name, look) =
            (format!("Customer {number}"), (Color::Id(5 - number), things::Outfit::Casual));
        inset = inset
            .shape(Shape::line(&[feet.offset(0.0, -60.0), tip.offset(0.0, 6.0)]).stroke(ink, 2.5))
            .shape(arrowhead(tip, 0.0, ink))
            .child(things::person(&name, feet, &name, look, things::Mood::Plain))
            .child(chip(words, feet.offset(0.0, 40.0), words, ink, Some(sign)));
    }
    inset
}
