//! The panels that can take the middle of the close-up: the chart of a stale price, and the age of
//! a replica's data beside the freshness bound. They lie outside the engine, because it knows
//! neither the live price nor that age.

use super::board::headline;
use crate::engine::cast::MANAGER;
use crate::engine::message::Note;
use crate::scene::price_chart::PriceChart;
use crate::scene::result::ShownResult;
use crate::scene::timeline::Outcome;
use crate::scene::{INSET, SceneContext, cue, format};
use crate::text::short_duration;
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};

/// The height of a panel's headline.
const HEADLINE: f64 = 56.0;
/// The length of the age axis, in freshness bounds.
const BOUNDS: f64 = 2.0;

/// Returns the panel that the part asks for, if the run has the data for it yet.
pub(super) fn panel<'s>(
    ctx: &SceneContext<'s>,
    shown: Option<&ShownResult<'s>>,
    frame: Rect,
) -> Option<Item> {
    let area = frame.sub_rect(0.0, HEADLINE, frame.width, frame.height - HEADLINE);
    let (content, picture) = if ctx.shot.has_cue(cue::PRICE) {
        let chart = PriceChart::of(ctx)?;
        (price_headline(ctx, shown, &chart).to_string(), chart.chart(area))
    } else if ctx.shot.has_cue(cue::BOUND) {
        age(ctx, area)?
    } else {
        return None;
    };
    let title = headline(frame.grown(-12.0), &content, Color::Ink);
    let plate = Shape::rect(frame, 12.0).stroke(Color::ThinLine, 1.0);
    Some(Item::new(INSET, frame).shape(plate).child(title).child(picture))
}

fn price_headline<'s>(
    ctx: &SceneContext<'s>,
    shown: Option<&ShownResult<'s>>,
    chart: &PriceChart<'_>,
) -> &'static str {
    let last = ctx.shot.notes().iter().rev().find(|(_, node, _)| *node == MANAGER);
    // Before the part about the result, this headline would give away the answer to a question.
    let is_behind = ctx.shot.has_cue(cue::RESULT) && shown.is_some_and(|it| it.is_behind(ctx));
    match last {
        _ if !chart.has_missed_jump => "The prices are close together again",
        Some((.., Note::Sold { .. })) => "She sold at the live price, not at the one on her screen",
        _ if is_behind && ctx.is_central() => "Her next result still comes from the stale copy",
        _ if is_behind && ctx.lesson.cache.is_some() => "Her next result still has the old price",
        _ if is_behind => "A stale replica gives a stale result",
        _ if ctx.is_central() => "The price has fallen, but the copy has not changed",
        _ => "The price has fallen, but the replica gets no updates",
    }
}

/// Returns the age of the replica's data as a bar, with a line at the bound.
fn age(ctx: &SceneContext<'_>, frame: Rect) -> Option<(String, Item)> {
    let (bound, node) = (ctx.lesson.freshness?, ctx.lesson.replica(ctx.lesson.last_feed(), 1));
    let age = ctx.clock(node).since(ctx.source(node)?.as_of);
    let area = frame.sub_rect(12.0, 28.0, frame.width - 24.0, frame.height - 40.0);
    let limit = area.width / BOUNDS;
    let zone = area.sub_rect(limit, 0.0, area.width - limit, area.height);
    let width = (limit * age.0 as f64 / bound.0.max(1) as f64).clamp(2.0, area.width);
    let bar = area.sub_rect(0.0, 0.36 * area.height, width, 0.24 * area.height);
    let color = if age > bound { Color::Bad } else { Color::Answer };
    let label = |at: Point, content: &str, color: Color| {
        Shape::centered_label(at, content, 15.0).fill(color)
    };
    let verdict =
        |x: f64, content, color| label(area.at(x * limit, area.height - 16.0), content, color);
    let edge = [zone.at(0.0, -4.0), zone.at(0.0, zone.height)];
    let picture = Item::new("age", frame).into_backdrop().shapes([
        Shape::rect(Rect { width: limit, ..area }, 0.0).flat_fill(Color::Answer.tint()),
        Shape::rect(zone, 0.0).flat_fill(Color::Bad.tint()),
        Shape::rect(bar, 4.0).flat_fill(color),
        Shape::line(&edge).stroke(Color::Warn, 2.5).dash(Dash::Dashed),
        label(zone.at(0.0, -16.0), &format!("bound: {}", short_duration(bound)), Color::Warn),
        label(bar.at(limit / 2.0, -34.0), "The replica is", color),
        label(bar.at(limit / 2.0, -14.0), &format::age(age)[0], color),
        verdict(0.5, "fresh enough", Color::Answer),
        verdict(1.5, "too old", Color::Bad),
    ]);
    let mut attempts = ctx.timeline.iter().flat_map(|it| &it.attempts);
    let content = if attempts.any(|it| it.outcome == Outcome::TooOld) {
        "The replica is too old, so the engine asks the primary".to_string()
    } else if age > bound {
        "The replica’s data is older than the bound allows".to_string()
    } else {
        format!("The data may be at most {} old", short_duration(bound))
    };
    Some((content, picture))
}
