//! Draws the traders, with their colors and moods. A trader's speech bubble shows the last price or
//! "no answer". If the trader bought at an outdated price, a label shows the loss.

use super::SceneContext;
use super::labels::{Remark, amount};
use super::layout::TraderLayout;
use crate::Lease;
use crate::engine::message::Note;
use crate::text::role;
use lesson::Shot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood, Outfit};
use lesson::draw::{Anchor, Color, Item, Point, Shape, Sign};
use sim::NodeId;

pub(super) fn appearance(number: u16) -> (Color, Outfit) {
    (Color::Id(number + 2), Outfit::Casual)
}

/// Whether the trader's last finished request got no answer.
pub(super) fn has_given_up(shot: &Shot<'_, Lease>, id: NodeId) -> bool {
    let last = shot.latest_note(|by, note| match note {
        Note::Unanswered { .. } if by == id => Some(true),
        Note::Traded { .. } if by == id => Some(false),
        _ => None,
    });
    last == Some(true)
}

/// Returns the items of Trader 1 or 2.
pub(super) fn items(ctx: &SceneContext<'_>, number: u16) -> Vec<Item> {
    let (id, index) = (ctx.lease.trader_id(number), usize::from(number - 1));
    let (layout, trade) = (ctx.layout.traders[index], ctx.trades[index]);
    let is_unanswered = if ctx.is_live() {
        ctx.current_notes().any(|(_, by, it)| *by == id && matches!(it, Note::Unanswered { .. }))
    } else {
        has_given_up(ctx.shot, id)
    };
    let mood = match trade {
        _ if is_unanswered => Mood::Sad,
        Some(trade) if trade.is_stale() => Mood::Sad,
        Some(_) => Mood::Glad,
        None => Mood::Plain,
    };
    let key = format!("trader-{number}");
    let person = things::person(&key, layout.feet, &role::trader(number), appearance(number), mood);
    let speech = match (things::outage_label(ctx.shot.status(id)), trade) {
        (Some((word, color, _)), _) => Some(("has", word.to_string(), color)),
        _ if is_unanswered => Some(("no", "answer".to_string(), Color::Warn)),
        (None, Some(trade)) => {
            let paid = amount(trade.paid, layout.bubble.width - 8.0);
            Some(match layout.loss_chip {
                None if trade.is_stale() && !trade.is_overwritten => ("stale", paid, Color::Bad),
                _ if trade.is_stale() => ("sees", paid, Color::Bad),
                _ if trade.paid == ctx.price() => ("sees", paid, Color::Answer),
                _ => ("saw", paid, Color::MutedText),
            })
        }
        (None, None) => None,
    };
    let bubble = speech
        .map(|speech| bubble(&format!("bubble-{number}"), layout, speech).with_click_node(id));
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
    let caption =
        Shape::text(frame.at(frame.width / 2.0, frame.height * 0.35), caption, MIN_FONT_SIZE);
    let center = frame.at(frame.width / 2.0, frame.height * 0.68);
    let value =
        Shape::centered_label(center, text, frame.height * 0.45).fit_text(frame.width - 8.0);
    Item::new(key, frame).shapes([
        Shape::rect(frame, 12.0).tinted(color),
        tail.tinted(color),
        caption.anchor(Anchor::Middle).fill(color),
        value.fill(color),
    ])
}
