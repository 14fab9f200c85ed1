//! Draws the panel that states a chapter's rules, such as how many ACKs a write needs. The panel
//! appears at the start of a chapter, in the space where messages are drawn later. Also draws the
//! comparison of two choices of R and W.

use super::{READ, SceneContext, WRITE};
use crate::Quorum;
use crate::engine::message::OpKind;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Point, Room, Shape, Sign, things};
use sim::NodeId;

/// Compares majorities with R = 1 and W = N.
pub(super) fn trade_off(ctx: &SceneContext<'_>) -> Item {
    let (n, area) = (ctx.lesson.n, ctx.layout.room.area());
    let (majority, spare) = (n / 2 + 1, (n - 1) / 2);
    let choices = [
        (format!("R = {majority}, W = {majority}: works with {spare} down"), Color::Answer, -1.0),
        (format!("R = 1, W = {n}: fast reads, but no write with 1 down"), Color::Warn, 1.0),
    ];
    let [usual, fast] = choices.map(|(label, color, side)| {
        if ctx.layout.is_wide() {
            let x = side * (things::chip_width(&label, None) / 2.0 + 6.0) - 60.0;
            let center = Point::new(area.center().x + x, area.bottom() - 13.5);
            things::chip(&label, center, &label, color, None)
        } else {
            let center = Point::new(area.center().x, 302.5 + side * 8.5);
            Item::of_text(
                label.clone(),
                Shape::centered_label(center, label, MIN_FONT_SIZE).fill(color),
            )
        }
    });
    Item::new("trade-off", usual.bounds.union(fast.bounds)).children([usual, fast])
}

pub(super) fn rules(ctx: &SceneContext<'_>) -> Item {
    let Quorum { n, r, w, .. } = ctx.lesson;
    let write = (format!("A write needs {w} of {n} ACKs"), WRITE, None);
    let read = if ctx.lesson.read_repair {
        (format!("A read needs {r} of {n} replies"), READ, None)
    } else {
        ("Read repair is off".to_string(), Color::Warn, Some(Sign::Cross))
    };
    let chip = |(side, (label, color, sign)): (OpKind, (String, Color, Option<Sign>))| {
        let frame = ctx.layout.coordinator(side);
        let middle = (frame.bottom() + ctx.layout.clinic(NodeId(0)).y) / 2.0;
        let shift = match (ctx.layout.room, side) {
            (Room::Narrow, OpKind::Write) => -15.0,
            (Room::Narrow, OpKind::Read) => 15.0,
            _ => 0.0,
        };
        let center = Point::new(frame.center().x, middle + shift);
        things::chip(&format!("{side:?}"), center, &label, color, sign)
    };
    let [write, read] = [(OpKind::Write, write), (OpKind::Read, read)].map(chip);
    Item::new("rules", write.bounds.union(read.bounds)).children([write, read])
}
