//! Draws the bill, a panel with bars that compare what the traders paid for their shares. With
//! leases, it appears only after a trade at an outdated price.

use super::SceneContext;
use super::labels::{amount, bold};
use super::trades::Trade;
use crate::engine::message::SHARES;
use crate::text::{price, role};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, Color, Item, Rect, Shape, Sign, things};

/// Returns the inset that compares what the traders paid. With leases, it appears only if some
/// trader's last trade used an outdated price.
pub(super) fn bill(ctx: &SceneContext<'_>) -> Option<Item> {
    let stale = ctx.trades.iter().flatten().find(|trade| trade.is_stale());
    let frame = ctx.layout.panel.filter(|_| stale.is_some() || !ctx.lease.is_leased())?;
    let border = if stale.is_some() { Color::Bad } else { Color::ThinLine };
    let mut inset =
        things::titled_panel("bill", frame, &format!("What {SHARES} shares cost"), border);
    let is_short = frame.height < 100.0;
    let (top, pitch, height) = if is_short { (29.0, 23.0, 19.0) } else { (36.0, 31.0, 24.0) };
    let prices = ctx.trades.iter().flatten().flat_map(|trade| [trade.paid, trade.correct]);
    let max_price =
        prices.chain(ctx.lease.clients().filter_map(|id| Some(ctx.client(id).copied?.price)));
    let max_price = max_price.max().unwrap_or(1);
    for (number, trade) in (1..).zip(ctx.trades) {
        let row =
            frame.sub_rect(12.0, top + pitch * f64::from(number - 1), frame.width - 24.0, height);
        inset.children.push(bill_row(number, row, trade, max_price));
    }
    Some(inset.children(stale.map(|trade| {
        let (error, direction) = trade.error();
        let text = format!("{} {direction}", amount(error, 70.0));
        if is_short {
            let end = frame.at(frame.width - 12.0, 22.0);
            return Item::of_text("result", bold(end, &text, Color::Bad, Anchor::End));
        }
        let line = frame.sub_rect(12.0, 100.0, frame.width - 24.0, 24.0);
        Item::new("result", line).shapes([
            Sign::Cross.shape(line.at(9.0, 12.0), Color::Bad, 1.0),
            Shape::text(line.at(26.0, 18.0), text, 17.0).bold().fill(Color::Bad),
        ])
    })))
}

fn bill_row(number: u16, row: Rect, trade: Option<Trade>, max_price: i64) -> Item {
    let baseline = row.height / 2.0 + 5.0;
    let rail = row.sub_rect(66.0, 0.0, row.width - 66.0, row.height);
    let length = |dollars: i64| rail.width * dollars as f64 / max_price as f64;
    let (paid, due) = trade.map_or((0, 0), |trade| (trade.paid, trade.correct));
    let (text, color) = match trade {
        Some(trade) if trade.is_stale() => (price(paid * SHARES), Color::Bad),
        Some(_) => (price(paid * SHARES), Color::Answer),
        None => ("has not bought yet".to_string(), Color::MutedText),
    };
    let fair = length(paid.min(due));
    Item::new(format!("trader-{number}"), row).shapes([
        Shape::text(row.at(0.0, baseline), role::trader(number), MIN_FONT_SIZE),
        Shape::rect(Rect { width: length(paid), ..rail }, 4.0).tinted(color),
        Shape::rect(rail.sub_rect(fair, 0.0, length(paid) - fair, rail.height), 3.0)
            .flat_fill(Color::Bad),
        bold(rail.at(8.0, baseline), &text, color, Anchor::Start),
    ])
}
