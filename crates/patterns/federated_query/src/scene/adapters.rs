//! Draws the inset for sources of different formats. Each line follows one reply through the
//! engine: what the source sent, what the engine does with it, and what comes out.

use super::engine::flow_line;
use super::shapes::{self, Line};
use super::{INSET, SceneContext, format};
use crate::Asked;
use crate::engine::formats::Formats;
use lesson::draw::{Color, Dash, Item, Rect, Shape, Track, things};

/// The way of one reply through the engine.
pub(super) struct Passage {
    source: String,
    /// The heading of the value that comes out.
    outcome: String,
    color: Color,
    /// The part of the engine that handles the reply, and what it does.
    work: [&'static str; 2],
    /// The value before and after, once the reply has arrived.
    values: Option<[String; 2]>,
    is_wrong: bool,
}

/// Returns the replies to show. If the engine misreads a feed, that is the only one.
pub(super) fn passages(ctx: &SceneContext<'_>) -> Vec<Passage> {
    let file = file(ctx).filter(|_| ctx.lesson.misread_feed().is_none());
    file.into_iter().chain(cents(ctx)).collect()
}

fn file(ctx: &SceneContext<'_>) -> Option<Passage> {
    let lesson = ctx.lesson;
    (0..lesson.split.parts.len()).find(|at| lesson.reads_file(*at))?;
    let rows = ctx.timeline.as_ref().and_then(|it| lesson.file_rows(it.sub_queries));
    let work = match rows {
        Some(rows) if rows.kept < rows.sent => match lesson.query {
            Asked::Largest => "sorts",
            Asked::Crowded => "groups",
            _ => "filters",
        },
        Some(_) => "needs all",
        None => "reads CSV",
    };
    Some(Passage {
        source: crate::text::PORTFOLIO.to_string(),
        outcome: "Needed".to_string(),
        color: ctx.color(0),
        work: ["Engine", work],
        values: rows.map(|it| [it.sent, it.kept].map(|count| format::rows(count as usize))),
        is_wrong: false,
    })
}

fn cents(ctx: &SceneContext<'_>) -> Option<Passage> {
    let (lesson, feed) = (ctx.lesson, ctx.lesson.queried_json_feed()?);
    let all = ctx.timeline.iter().flat_map(|it| it.sub_queries);
    let mut replies = all.filter(|it| it.query.source == feed).filter_map(|it| it.reply());
    let price = replies.find_map(|reply| lesson.conversion(feed, &reply.rows));
    let is_changed = lesson.formats == Formats::Changed;
    Some(Passage {
        source: lesson.source_name(feed),
        outcome: price.as_ref().map_or_else(|| "Price".to_string(), |it| it.symbol.to_string()),
        color: ctx.color(feed),
        work: ["Adapter", if is_changed { "expects $" } else { "expects ¢" }],
        is_wrong: is_changed && price.is_some(),
        values: price.map(|it| [format!("{}¢", it.sent), format::price(it.used)]),
    })
}

/// Returns the narrow layout's line about the last of `passages` whose reply has arrived.
pub(super) fn summary(passages: &[Passage]) -> Option<(String, Color)> {
    passages.iter().rev().find_map(|it| {
        let ([before, after], source) = (it.values.as_ref()?, &it.source);
        Some(if it.is_wrong {
            (format!("{source}: {before} read as {after}"), Color::Bad)
        } else {
            (format!("{source}: {before} → {after}"), it.color)
        })
    })
}

pub(super) fn inset(frame: Rect, passages: &[Passage]) -> Item {
    let is_wrong = passages.iter().any(|it| it.is_wrong);
    let (title, border) = if is_wrong {
        ("The adapter takes cents for dollars", Color::Bad)
    } else {
        ("From the source into the engine", Color::ThinLine)
    };
    let area = frame.sub_rect(10.0, 30.0, frame.width - 20.0, frame.height - 34.0);
    let pitch = area.height / passages.len() as f64;
    let line = |(index, passage): (u8, &Passage)| {
        let slot = area.sub_rect(0.0, pitch * f64::from(index), area.width, pitch);
        line(index, passage, Rect::around(slot.center(), slot.width, (pitch - 4.0).min(52.0)))
    };
    things::titled_panel(INSET, frame, title, border).children((0..).zip(passages).map(line))
}

/// Draws three boxes with arrows between them.
fn line(index: u8, passage: &Passage, frame: Rect) -> Item {
    const GAP: f64 = 20.0;
    let Passage { source, outcome, color, work, values, is_wrong } = passage;
    let width = (frame.width - 2.0 * GAP) / 3.0;
    let ink = if *is_wrong { Color::Bad } else { Color::Ink };
    let value = |at: usize| values.as_ref().map(|it| it[at].as_str());
    let cells = [
        (source.as_str(), value(0), *color),
        (work[0], Some(work[1]), ink),
        (outcome.as_str(), value(1), if *is_wrong { ink } else { *color }),
    ];
    let mut item = Item::new(format!("passage-{index}"), frame).into_backdrop();
    for (column, (title, value, color)) in (0_u8..).zip(cells) {
        let cell = frame.sub_rect((width + GAP) * f64::from(column), 0.0, width, frame.height);
        let outline = Shape::rect(cell, 8.0);
        item = item.shape(match value {
            Some(_) if color == Color::Ink => outline.fill(Color::WALL),
            Some(_) => outline.tinted(color),
            None => outline.stroke(Color::ThinLine, 1.5).dash(Dash::Dashed),
        });
        let title = Line::plain(vec![title.to_string()], Color::MutedText);
        let value = value.map(|it| Line::bold(vec![it.to_string(), "…".to_string()], color));
        let lines: Vec<Line> = [title].into_iter().chain(value).collect();
        item = item.shapes(shapes::lines(cell.grown(-2.0), &lines));
        if column > 0 {
            let (tip, color) = (cell.at(-2.0, cell.height / 2.0), values.as_ref().map(|_| ink));
            let track = Track::from(tip.offset(2.0 - GAP, 0.0)).line_to(tip);
            let head =
                Shape::path(tip, "M-6-5l6 5-6 5").stroke(color.unwrap_or(Color::ThinLine), 1.8);
            item = item.shapes([flow_line(&track, color), head]);
        }
    }
    item
}
