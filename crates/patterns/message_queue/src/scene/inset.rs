//! Draws the inset: the title and the line of an explanation, with its small picture except in the
//! narrow layout.

use super::View;
use super::explanation::{Explanation, Picture};
use super::icons::{self, Stamp};
use super::repeat::Repeat;
use crate::engine::broker::Broker;
use crate::engine::message::Order;
use crate::engine::packer::TRIES;
use crate::engine::protocol::Cluster;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Item, Point, Rect, Shape, Sign};
use pieces::scene::{missing_parcel, parcel};

/// The lag has a picture for up to this many orders.
const SLIPS_MAX: usize = 7;

pub(crate) fn item(view: &View<'_>, explanation: &Explanation<'_>) -> Item {
    let Explanation { title, line, color, .. } = explanation;
    let frame = view.layout.inset;
    let title = first_fitting(title, MIN_FONT_SIZE, frame.width - 16.0);
    let border = if *color == Color::Ink { Color::ThinLine } else { *color };
    let left = frame.at(12.0, frame.height / 2.0 + 12.0);
    let picture = picture(view, &explanation.picture, left);
    let x = picture.as_ref().map_or(left.x, |it| it.bounds.right() + 14.0);
    let width = frame.right() - 6.0 - x;
    let size = if view.layout.is_narrow() { 15.0 } else { 21.0 };
    let line = first_fitting(line, MIN_FONT_SIZE, width);
    let line = Shape::text(Point::new(x, left.y + size / 3.0), line, size).bold().fill(*color);
    // The line fades with its picture, and so never slides across another one.
    let key = format!("line-{}", picture.as_ref().map_or("", |it| &it.key));
    let line = Item::of_text(key, line.fit_text(width));
    things::titled_panel("inset", frame, title, border).children(picture).child(line)
}

/// Draws a picture from `left`, the middle of its left edge.
fn picture(view: &View<'_>, picture: &Picture<'_>, left: Point) -> Option<Item> {
    if view.layout.is_narrow() {
        return None;
    }
    Some(match *picture {
        Picture::Blank => return None,
        Picture::Order(order) => icons::small_slip(order, Stamp::Open, left.offset(12.0, 0.0)),
        Picture::Lag(broker) => lag(view, broker, left)?,
        Picture::Silence => strip("silence", left, 136.0).shapes([
            Sign::Heart.shape(left.offset(12.0, 0.0), Color::Bad, 1.3),
            Shape::path(left, "M30 2h8l5-16 7 28 5-12h78").stroke(Color::Bad, 2.4),
        ]),
        Picture::Failures(count) => failures(count, left),
        Picture::Repeat(repeat) => two_deliveries(repeat, left),
        Picture::Loss(order) => strip("loss", left, 102.0)
            .child(becomes(order, left))
            .shapes(missing_parcel(left.offset(83.0, 0.0), 1.2)),
    })
}

fn strip(key: &str, left: Point, width: f64) -> Item {
    Item::new(key, Rect::new(left.x, left.y - 17.0, width, 34.0))
}

/// Draws an order with an arrow to its result.
fn becomes(order: Order, left: Point) -> Item {
    let arrow = Shape::path(left, "M33 0h22m-6-5l6 5-6 5").stroke(Color::Ink, 2.0);
    icons::small_slip(order, Stamp::Open, left.offset(12.0, 0.0)).shape(arrow)
}

/// Draws every appended order, the oldest on the right as on a belt.
fn lag(view: &View<'_>, broker: &Broker, left: Point) -> Option<Item> {
    let orders = &view.shot.world.shop().orders[..broker.appended() as usize];
    if !(1..=SLIPS_MAX).contains(&orders.len()) {
        return None;
    }
    let slip = |(index, order): (usize, &Order)| {
        let is_open = broker.partitions.iter().any(|it| it.backlog().contains(order));
        let stamp = if is_open { Stamp::Open } else { Stamp::Committed };
        icons::small_slip(*order, stamp, left.offset(12.0 + 30.0 * index as f64, 0.0))
    };
    let slips = orders.iter().rev().enumerate().map(slip);
    Some(strip("lag", left, 30.0 * orders.len() as f64).children(slips))
}

fn failures(count: u32, left: Point) -> Item {
    let attempt = |index: u32| {
        let center = left.offset(56.0 + 33.0 * f64::from(index), 0.0);
        let ring = Shape::circle(center, 13.0);
        let item = Item::new(format!("try-{index}"), Rect::around(center, 26.0, 26.0));
        if index < count {
            item.shapes([ring.tinted(Color::Bad), Sign::Cross.shape(center, Color::Bad, 1.0)])
        } else {
            item.shape(ring.tinted(Color::ThinLine))
        }
    };
    strip("failures", left, 38.0 + 33.0 * f64::from(TRIES))
        .shape(icons::skull(left.offset(16.0, 0.0), Color::Bad, 1.6))
        .children((0..TRIES).map(attempt))
}

/// Draws one order, and each packer with what it has made of it.
fn two_deliveries(repeat: &Repeat, left: Point) -> Item {
    let [first, second] = repeat.packers;
    let item = strip("repeat", left, 214.0)
        .child(becomes(repeat.order, left))
        .shapes(icons::worker(left.offset(77.0, 16.0), first, Mood::Plain, 0.6))
        .shapes(parcel(left.offset(108.0, 4.0), 1.0, Color::Ink))
        .shape(Sign::MedicalCross.shape(left.offset(139.0, 2.0), Color::Ink, 0.8))
        .shapes(icons::worker(left.offset(166.0, 16.0), second, Mood::Plain, 0.6));
    let result = left.offset(197.0, 4.0);
    if repeat.is_skipped {
        item.shape(Sign::Cross.shape(result, Color::Answer, 1.3))
    } else {
        item.shapes(parcel(result, 1.0, Color::Bad))
    }
}
