//! Draws the store's price history: its latest prices, oldest first, each in its writer's color. A
//! price that is out of order is red.

use super::labels::{bold, fitting};
use super::{SceneContext, color, cue};
use crate::checks::ledger::RECENT_MAX;
use crate::engine::roles::FIRST_PRICE;
use crate::text::price;
use lesson::draw::text::{MIN_FONT_SIZE, width};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape};

const CELL_HEIGHT: f64 = 22.0;

/// Returns the latest prices with their colors, oldest first. Returns none before the first update,
/// and none in a chapter as long as the history is in order.
fn latest(ctx: &SceneContext<'_>) -> Vec<(String, Color)> {
    let ledger = ctx.shot.world.history().ledger();
    if ledger.begun == 0 || (ctx.shot.has_cue(cue::NO_HISTORY) && ledger.out_of_order == 0) {
        return Vec::new();
    }
    let stored = ledger.recent().map(|entry| {
        (price(entry.price), if entry.newer.is_some() { Color::Bad } else { color(entry.by) })
    });
    let first =
        (ledger.recent().count() < RECENT_MAX).then(|| (price(FIRST_PRICE), Color::MutedText));
    first.into_iter().chain(stored).collect()
}

/// Returns the strip beside the store. Long prices leave room for fewer of them.
pub(super) fn strip(ctx: &SceneContext<'_>) -> Option<Item> {
    let (frame, mut prices) = (ctx.layout.history?, latest(ctx));
    let pitch = |text: &str| width(text, MIN_FONT_SIZE) + 9.0;
    while prices.iter().map(|it| pitch(&it.0)).sum::<f64>() > frame.width {
        prices.remove(0);
    }
    prices.first()?;
    let (titles, ink) = match ctx.shot.world.history().ledger().out_of_order {
        0 => (vec!["Price history".to_string()], Color::MutedText),
        count => {
            let title = |name| format!("{name}{count} out of order");
            (["Price history: ", "History: ", ""].map(title).to_vec(), Color::Bad)
        }
    };
    let title = bold(frame.at(1.0, 14.0), fitting(&titles, frame.width - 2.0), ink, Anchor::Start);
    let (mut item, mut x) = (Item::new("history", frame).shape(title), 0.0);
    for (text, color) in prices {
        let cell = frame.sub_rect(x, frame.height - CELL_HEIGHT, pitch(&text) - 3.0, CELL_HEIGHT);
        x += pitch(&text);
        let outline = Shape::rect(cell, 4.0).tinted(color).stroke(color, 1.0);
        let (outline, ink) = if color == Color::Bad {
            (outline.fill(color), Color::TextOnFill)
        } else {
            (outline, color)
        };
        item = item
            .shapes([outline, Shape::centered_label(cell.center(), text, MIN_FONT_SIZE).fill(ink)]);
    }
    Some(item.with_click_node(ctx.lease.store()))
}

/// Returns the last two prices as a line inside the store, centered on the baseline at `at`. It
/// replaces the strip where that has no room.
pub(super) fn line(ctx: &SceneContext<'_>, at: Point, max_width: f64) -> Option<Item> {
    const ARROW: f64 = 18.0;
    let prices = latest(ctx);
    let [.., (before, first), (last, second)] = &prices[..] else { return None };
    let widths = [before, last].map(|text| width(text, MIN_FONT_SIZE));
    let total = widths[0] + ARROW + widths[1];
    let start = at.offset(-total / 2.0, 0.0);
    let shapes = [
        bold(start, before, *first, Anchor::Start),
        Shape::path(start.offset(widths[0] + 4.0, -4.5), "M0 0h10M6-3l4 3-4 3")
            .hollow()
            .stroke(Color::MutedText, 1.3),
        bold(start.offset(total, 0.0), last, *second, Anchor::End),
    ];
    let bounds = shapes.iter().filter_map(Shape::as_text).map(|it| it.bounds()).reduce(Rect::union);
    let is_shown = ctx.layout.history.is_none() && total <= max_width;
    bounds.filter(|_| is_shown).map(|bounds| Item::new("history", bounds).shapes(shapes))
}
