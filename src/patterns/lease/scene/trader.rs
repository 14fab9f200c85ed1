//! Draws the traders, each with the price of their last trade, and a panel (the bill) that compares
//! what they paid. Also draws the pattern's picture for the home page (its poster).

use super::SceneContext;
use super::labels::{Remark, amount, bold};
use super::layout::TraderLayout;
use super::trades::Trade;
use crate::draw::text::{MIN_SIZE, width};
use crate::draw::things::{self, Mood, Outfit, Tail};
use crate::draw::{Anchor, Color, Geometry, Item, Point, Rect, Shape, Sign};
use crate::lesson::Shot;
use crate::patterns::lease::Lease;
use crate::patterns::lease::message::{Note, SHARES};
use crate::patterns::lease::text::{price, role};

fn appearance(number: u16) -> (Color, Outfit) {
    (Color::Id(number + 2), Outfit::Casual)
}

/// Returns the items of Trader 1 or 2.
pub(super) fn items(ctx: &SceneContext<'_>, number: u16) -> Vec<Item> {
    let (id, index) = (ctx.lease.trader_id(number), usize::from(number - 1));
    let (layout, trade) = (ctx.layout.traders[index], ctx.trades[index]);
    let mood = match trade {
        Some(trade) if trade.is_stale() => Mood::Sad,
        Some(_) => Mood::Glad,
        None => Mood::Plain,
    };
    let key = format!("trader-{number}");
    let person = things::person(&key, layout.feet, &role::trader(number), appearance(number), mood);
    let mut notes = ctx.current_notes();
    let is_unanswered =
        notes.any(|(_, by, note)| *by == id && matches!(note, Note::Unanswered { .. }));
    let speech = match (things::outage(ctx.shot.status(id)), trade) {
        (Some((word, color, _)), _) => Some(("has", word.to_string(), color)),
        _ if is_unanswered => Some(("no", "answer".to_string(), Color::Warn)),
        (None, Some(trade)) => {
            let paid = amount(trade.paid, layout.bubble.width - 8.0);
            Some(match layout.loss_chip {
                None if trade.is_stale() => ("stale", paid, Color::Bad),
                _ if trade.is_stale() => ("sees", paid, Color::Bad),
                _ if trade.paid == ctx.price() => ("sees", paid, Color::Answer),
                _ => ("saw", paid, Color::Soft),
            })
        }
        (None, None) => None,
    };
    let bubble =
        speech.map(|speech| bubble(&format!("bubble-{number}"), layout, speech).part_of(id));
    let loss_chip =
        trade.filter(|it| it.is_stale()).zip(layout.loss_chip).and_then(|(trade, slot)| {
            let (error, direction) = trade.error();
            let text = format!("{} {direction}", amount(error, 60.0));
            let remark = Remark::new(&[&text], Color::Bad, Sign::Cross);
            remark.chip(&format!("harm-{number}"), slot.center(), slot.width)
        });
    [person.node(id)].into_iter().chain(bubble).chain(loss_chip).collect()
}

fn bubble(key: &str, layout: TraderLayout, (caption, text, color): (&str, String, Color)) -> Item {
    let frame = layout.bubble;
    let tail = if frame.bottom() < layout.feet.y - 56.0 {
        Shape::path(Point::new(layout.feet.x, frame.bottom() - 1.0), "M-6 0l6 10 6-10")
    } else if frame.x > layout.feet.x {
        Shape::path(frame.at(1.0, frame.height / 2.0), "M0-6l-9 6 9 6")
    } else {
        Shape::path(frame.at(frame.width - 1.0, frame.height / 2.0), "M0-6l9 6-9 6")
    };
    let caption = Shape::text(frame.at(frame.width / 2.0, frame.height * 0.35), caption, MIN_SIZE);
    let center = frame.at(frame.width / 2.0, frame.height * 0.68);
    let value = Shape::label(center, text, frame.height * 0.45).fit(frame.width - 8.0);
    Item::new(key, frame).shapes([
        Shape::rect(frame, 12.0).tinted(color),
        tail.tinted(color),
        caption.anchor(Anchor::Middle).fill(color),
        value.fill(color).counting(),
    ])
}

/// Returns the inset that compares what the traders paid. With leases, it appears only if some
/// trader's last trade used an outdated price.
pub(super) fn bill(ctx: &SceneContext<'_>) -> Option<Item> {
    let stale = ctx.trades.iter().flatten().find(|trade| trade.is_stale());
    let frame = ctx.layout.panel.filter(|_| stale.is_some() || !ctx.lease.is_leased())?;
    let border = if stale.is_some() { Color::Bad } else { Color::Edge };
    let mut inset = things::inset("bill", frame, &format!("What {SHARES} shares cost"), border);
    let is_low = frame.height < 100.0;
    let (top, pitch, height) = if is_low { (29.0, 23.0, 19.0) } else { (36.0, 31.0, 24.0) };
    let prices = ctx.trades.iter().flatten().flat_map(|trade| [trade.paid, trade.correct]);
    let max_price =
        prices.chain(ctx.lease.clients().filter_map(|id| Some(ctx.client(id).copied?.price)));
    let max_price = max_price.max().unwrap_or(1);
    for (number, trade) in (1..).zip(ctx.trades) {
        let row = frame.part(12.0, top + pitch * f64::from(number - 1), frame.width - 24.0, height);
        inset.children.push(bill_row(number, row, trade, max_price));
    }
    Some(inset.children(stale.map(|trade| {
        let (error, direction) = trade.error();
        let text = format!("{} {direction}", amount(error, 70.0));
        if is_low {
            let end = frame.at(frame.width - 12.0, 22.0);
            return Item::of_text("result", bold(end, &text, Color::Bad, Anchor::End));
        }
        let line = frame.part(12.0, 100.0, frame.width - 24.0, 24.0);
        Item::new("result", line).shapes([
            Sign::Cross.shape(line.at(9.0, 12.0), Color::Bad, 1.0),
            Shape::text(line.at(26.0, 18.0), text, 17.0).bold().fill(Color::Bad),
        ])
    })))
}

fn bill_row(number: u16, row: Rect, trade: Option<Trade>, max_price: i64) -> Item {
    let baseline = row.height / 2.0 + 5.0;
    let rail = row.part(66.0, 0.0, row.width - 66.0, row.height);
    let length = |dollars: i64| rail.width * dollars as f64 / max_price as f64;
    let (paid, due) = trade.map_or((0, 0), |trade| (trade.paid, trade.correct));
    let (text, color) = match trade {
        Some(trade) if trade.is_stale() => (price(paid * SHARES), Color::Bad),
        Some(_) => (price(paid * SHARES), Color::Answer),
        None => ("has not bought yet".to_string(), Color::Soft),
    };
    let fair = length(paid.min(due));
    Item::new(format!("trader-{number}"), row).shapes([
        Shape::text(row.at(0.0, baseline), role::trader(number), MIN_SIZE),
        Shape::rect(Rect { width: length(paid), ..rail }, 4.0).tinted(color),
        Shape::rect(rail.part(fair, 0.0, length(paid) - fair, rail.height), 3.0).solid(Color::Bad),
        bold(rail.at(8.0, baseline), &text, color, Anchor::Start),
    ])
}

/// Draws the picture for the home page: the trader who paid an outdated price.
pub(in crate::patterns::lease) fn poster(lease: &Lease, shot: &Shot<'_, Lease>) -> Vec<Item> {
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
        Shape::label(at.offset(-2.0, 0.0), start, SIZE).anchor(Anchor::End),
        Shape::label(at.offset(2.0, 0.0), paid, SIZE).anchor(Anchor::Start).fill(Color::Bad),
        Shape::label(slot.center().offset(0.0, 10.0), others, SIZE),
    ]);
    vec![person, bubble]
}
