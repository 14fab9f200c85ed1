//! Draws the pattern's picture on the home page: a warehouse whose record still includes items that
//! were already shipped.

use super::crate_piles::Pile;
use super::warehouse::building;
use super::{SceneContext, color};
use crate::VersionVectors;
use crate::engine::version::number;
use lesson::Shot;
use lesson::draw::{Color, Item, POSTER, Room, Shape};
use sim::{NodeId, Status};

pub(crate) fn poster(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Vec<Item> {
    const SHIPPER: NodeId = NodeId(1);
    let Some(ctx) = SceneContext::new(lesson, shot, Room::Wide) else { return Vec::new() };
    let (stock, frame) = (ctx.stock(SHIPPER), POSTER.sub_rect(20.0, 18.0, 140.0, 100.0));
    let shown = stock.shown.unwrap_or(ctx.true_stock);
    let pile =
        Pile { corner: frame.at(22.0, 92.0), pitch: 19.5, columns: 5, unit: ctx.items_per_crate };
    let house = Item::new("warehouse", frame)
        .shapes(building(frame, 28.0, color(SHIPPER), Status::Up))
        .shape(Shape::rect(frame.sub_rect(0.0, 93.0, frame.width, 7.0), 2.0).fill(Color::WALL))
        .child(pile.item(shown, ctx.true_stock));
    let figure = |y: f64, value: i64, label: &str, (ink, soft): (Color, Color)| {
        Item::new(label, POSTER.sub_rect(184.0, y - 24.0, 120.0, 50.0)).shapes([
            Shape::text(POSTER.at(186.0, y), number(value), 26.0).bold().fill(ink),
            Shape::text(POSTER.at(186.0, y + 19.0), label, 14.0).fill(soft),
        ])
    };
    vec![
        house,
        figure(42.0, shown, "in the record", (stock.ink(), stock.ink())),
        figure(97.0, ctx.true_stock, "on the shelves", (Color::Ink, Color::MutedText)),
    ]
}
