//! Draws the engine of the close-up, and chooses the board inside it: a headline above one picture.
//! If a chart takes the middle of the scene, the engine shrinks to its title and one line.

use super::{CloseUp, plan};
use crate::engine::cast::ENGINE;
use crate::scene::{cue, format};
use crate::text::short_duration;
use lesson::draw::{Anchor, Color, Item, Rect, Shape, text, things};

/// A headline of at most two lines, and the picture that supports it.
pub(super) type Board = (String, Item);

/// Returns `content` as a headline whose first line starts at the top left corner of `area`.
pub(super) fn headline(area: Rect, content: &str, color: Color) -> Item {
    let size = if area.width > 300.0 { 17.0 } else { 14.5 };
    let lines = (0_u8..).zip(text::wrap(content, size, area.width)).map(|(index, line)| {
        let at = area.at(0.0, size * (1.25 * f64::from(index) + 0.65));
        Shape::centered_label(at, line, size).anchor(Anchor::Start).fill(color)
    });
    Item::new("headline", area).shapes(lines).into_backdrop()
}

fn shell(view: &CloseUp<'_, '_>, content: &str, color: Color) -> Item {
    let (shot, frame) = (view.ctx.shot, view.seats.engine);
    let below = things::TITLE_HEIGHT + 5.0;
    let area = frame.sub_rect(12.0, below, frame.width - 24.0, frame.height - below);
    things::server("engine", frame, shot.trace.name(ENGINE), Color::Ink, shot.status(ENGINE))
        .child(headline(area, content, color))
        .node(ENGINE)
}

pub(super) fn engine(view: &CloseUp<'_, '_>) -> Item {
    let special = if view.ctx.is_central() {
        Some(plan::copies(view))
    } else if view.has(cue::JOIN) {
        plan::join(view)
    } else if view.has(cue::LATENCY) {
        plan::latencies(view)
    } else {
        None
    };
    let (content, picture) = special.unwrap_or_else(|| plan::steps(view));
    shell(view, &content, Color::Ink).child(picture.into_backdrop())
}

/// Returns the engine with one line that says where its prices come from.
pub(super) fn short_engine(view: &CloseUp<'_, '_>) -> Item {
    let (ctx, feed) = (view.ctx, view.ctx.lesson.last_feed());
    let copy = ctx.engine().and_then(|it| it.copies.get(&(feed, "quotes".into())));
    let quote = copy.and_then(|it| Some((it.version, ctx.quote(feed, it.version as usize)?)));
    match (quote, ctx.lesson.freshness) {
        (Some((version, (symbol, cents))), _) => {
            let color = if ctx.has_jumped(feed, version) { Color::Bad } else { Color::Ink };
            shell(view, &format!("Its copy: {symbol} {}", format::price(cents)), color)
        }
        (None, Some(bound)) => {
            shell(view, &format!("Freshness bound: {}", short_duration(bound)), Color::Warn)
        }
        (None, None) => shell(view, "Reads from the replica", Color::Ink),
    }
}
