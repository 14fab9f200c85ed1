//! Draws the lines above the inset in free play: the countdown to the next gossip round, and the
//! likes and unlikes that the clocks add up to.

use super::SceneContext;
use super::cells::caption;
use crate::engine::slot::server;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Room};
use lesson::kit::words::pluralize;
use lesson::live::{LIVE_SCENE_CUE, duration};
use lesson::run::trace::RecordKind;
use sim::Span;

pub(super) fn items(ctx: &SceneContext<'_>, room: Room) -> Vec<Item> {
    let lines = match room {
        _ if !ctx.shot.has_cue(LIVE_SCENE_CUE) => return Vec::new(),
        Room::Wide => 2,
        Room::Presenting => 1,
        Room::Narrow => 0,
    };
    let texts = [("clicks", clicks(ctx)), ("countdown", countdown(ctx))];
    let texts = texts.into_iter().filter_map(|(key, text)| Some((key, text?))).take(lines);
    let line = |(row, (key, text)): (u16, (&str, String))| {
        let start = ctx.layout.inset().at(4.0, -11.0 - 20.0 * f64::from(row));
        Item::of_text(key, caption(start, text, MIN_FONT_SIZE).fill(Color::MutedText))
    };
    (0..).zip(texts).map(line).collect()
}

fn clicks(ctx: &SceneContext<'_>) -> Option<String> {
    let history = ctx.world.history();
    let likes = pluralize(history.likes() as u32, "like");
    let unlikes = pluralize(history.unlikes() as u32, "unlike");
    (history.unlikes() > 0).then(|| format!("Clocks count both: {likes} + {unlikes}"))
}

/// Returns the time left on the first of the armed gossip timers to fire.
fn countdown(ctx: &SceneContext<'_>) -> Option<String> {
    const STEP_US: u64 = 10_000;
    let (trace, event) = (ctx.shot.trace, ctx.shot.event);
    let round = (event + 1..=trace.last()).map(|later| trace.record(later)).find(|record| {
        let was_armed = record.cause.is_some_and(|cause| cause <= event);
        record.kind == RecordKind::Timer && was_armed && !record.sent.is_empty()
    })?;
    let left = Span(round.time.since(ctx.shot.now()).0.next_multiple_of(STEP_US));
    Some(format!("{} sends its copy in {}", server(round.node?), duration(left)))
}
