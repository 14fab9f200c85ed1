//! Draws the shop, with the number of orders of each customer, or only their total if it is low.
//! While the shop is not running, its status replaces the awning.

use super::{View, customer_color, icons};
use crate::engine::message::{Customer, Order};
use crate::engine::protocol::{Cluster, SHOP};
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Item, Rect, Shape};
use pieces::scene::{Tile, casing};

/// The height of the name and the awning.
const HEADER: f64 = 56.0;
const ROW: f64 = 44.0;

pub(crate) fn item(view: &View<'_>) -> Item {
    let orders = &view.shot.world.shop().orders;
    let most = view.layout.shop;
    if most.height < HEADER {
        let total = format!("Shop: {}", orders.len());
        return building(view, most)
            .shape(Shape::centered_label(most.at(most.width / 2.0, 27.0), total, MIN_FONT_SIZE))
            .child(awning(view, Rect { height: 18.0, ..most }));
    }
    let latest_of = |customer: &Customer| orders.iter().rfind(|it| it.customer == *customer);
    let latest: Vec<&Order> = Customer::ALL.iter().filter_map(latest_of).collect();
    let height = HEADER + ROW * latest.len().max(1) as f64 + 10.0;
    let frame = Rect::around(most.center(), most.width, height);
    let row =
        |index: usize| frame.sub_rect(4.0, HEADER + ROW * index as f64, frame.width - 8.0, ROW);
    let door = frame.sub_rect(frame.width / 2.0 - 13.0, height - 47.0, 26.0, 40.0);
    let door = Item::new("door", door).shape(Shape::rect(door, 1.0).fill(Color::WOOD));
    building(view, frame)
        .shape(
            Shape::rect(frame.sub_rect(0.0, height - 7.0, frame.width, 7.0), 3.0).fill(Color::WALL),
        )
        .shape(Shape::centered_label(frame.at(frame.width / 2.0, 14.0), "Shop", 15.0))
        .child(awning(view, frame.sub_rect(0.0, 27.0, frame.width, 26.0)))
        .children(latest.iter().enumerate().map(|(index, order)| tally(**order, row(index))))
        .children(latest.is_empty().then_some(door))
}

fn building(view: &View<'_>, frame: Rect) -> Item {
    let walls = Shape::rect(frame.sub_rect(3.0, 0.0, frame.width - 6.0, frame.height), 3.0);
    Item::new("shop", frame).node(SHOP).shape(casing(walls, view.shot.status(SHOP)))
}

fn awning(view: &View<'_>, frame: Rect) -> Item {
    if let Some((word, color, _)) = things::outage_label(view.shot.status(SHOP)) {
        return Tile::text(&[word], color).item("status", frame);
    }
    let width = frame.width / 5.0;
    let outline = if frame.height < 20.0 {
        "M0 0h18v9a9 7 0 0 1-18 0z"
    } else {
        "M0 0h18v18a9 7 0 0 1-18 0z"
    };
    let stripe = |index: u32| {
        let color = if index.is_multiple_of(2) { Color::Id(1) } else { Color::Panel };
        let corner = frame.at(width * f64::from(index), 0.0);
        Shape::path(corner, outline).fill(color).scaled(width / 18.0)
    };
    Item::new("awning", frame).shapes((0..5).map(stripe))
}

/// Draws the customer of `latest` with their number of orders.
fn tally(latest: Order, frame: Rect) -> Item {
    let color = customer_color(latest.customer);
    let width = frame.width - 34.0;
    let wordings = [format!("×{}", latest.nth), latest.nth.to_string()];
    let count = first_fitting(&wordings, MIN_FONT_SIZE, width);
    Item::new(latest.customer.name(), frame)
        .shapes(icons::figure(frame.at(frame.width / 4.0, 40.0), color, Mood::Plain, 0.64))
        .shape(
            Shape::centered_label(frame.at(32.0 + width / 2.0, 24.0), count, 17.0)
                .fill(color)
                .fit_text(width),
        )
}
