//! Draws the portfolio manager's screen: her question as the title, the first three rows of the
//! result, the total, the warning about a missing source, and the "stale" tag beside a row.

use super::result::{Row, ShownResult};
use super::shapes::{self, plain};
use super::{SceneContext, format};
use crate::Federation;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::queries::Question;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, DeliveryProgress, Item, Rect, Scene, Shape, Sign};
use lesson::kit::words::dollars;

/// The width of the age column.
const AGE_WIDTH: f64 = 74.0;
/// Number of result rows shown. The narrow layout shows only one.
const ROWS: u8 = 3;

/// Returns the screen. In free play, the total is an item of its own, so that it can be clicked.
pub(super) fn items<'s>(ctx: &SceneContext<'s>, shown: Option<&ShownResult<'s>>) -> Vec<Item> {
    let mut screen = screen(ctx, shown);
    let is_live = ctx.shot.has_cue(lesson::live::LIVE_SCENE_CUE);
    let Some(total) = screen.children.pop_if(|it| is_live && it.key == "total") else {
        return vec![screen];
    };
    screen.bounds.height = total.bounds.y - screen.bounds.y;
    vec![screen, total.with_click_node(MANAGER)]
}

fn screen<'s>(ctx: &SceneContext<'s>, shown: Option<&ShownResult<'s>>) -> Item {
    let (layout, frame) = (&ctx.layout, ctx.layout.screen);
    let line = |row: f64| line(ctx, row);
    let count = if layout.is_narrow() { 1 } else { ROWS };
    let foot = layout.pick([42.0, 31.0, 23.0]);
    let foot = frame.sub_rect(14.0, frame.height - foot, frame.width - 28.0, foot - 1.0);
    let mut screen = shapes::laptop("screen", frame).with_click_node(MANAGER);
    let wordings = question(ctx.lesson);
    if !layout.is_narrow() {
        let title = text::first_fitting(&wordings, 14.0, foot.width);
        let rule = Shape::line(&[foot.at(0.0, 0.0), foot.at(foot.width, 0.0)]);
        let title = Shape::text(line(0.0).at(8.0, -10.0), title, 14.0).bold();
        screen = screen.shapes([title, rule.stroke(Color::ThinLine, 1.0)]);
    }
    let Some(shown) = shown else {
        let blank = |row: u8| {
            let line = line(f64::from(row));
            Shape::rect(Rect::around(line.center(), foot.width, 12.0), 6.0).flat_fill(Color::METAL)
        };
        let blanks = Item::new("blank", line(0.0).union(line(f64::from(count - 1))));
        let blanks = if layout.is_narrow() {
            blanks.shape(shapes::fitted(line(0.0).center(), &wordings, foot.width, Color::Ink))
        } else {
            Item { opacity: 0.5, ..blanks.shapes((0..count).map(blank)) }
        };
        return screen.child(blanks).child(waiting(ctx, foot));
    };
    let first = first_row(shown);
    let (rows, more) = shown.rows(ctx, (count - first).into());
    let rest = match more {
        _ if layout.is_narrow() => None,
        0 => rows.is_empty().then(|| "no rows".to_string()),
        _ => Some(format!("{more} more")),
    };
    let rest = rest.map(|it| plain(line(3.0).at(17.0, 8.0), &it, Anchor::Start, Color::MutedText));
    screen
        .children(warning(ctx, shown, line(0.0)))
        .children((first..).zip(&rows).map(|(at, it)| row(at, it, line(f64::from(at)))))
        .children(rest.map(|it| Item::of_text("more", it)))
        .child(total(shown, foot, layout.pick([22.0, 19.0, 16.0])))
}

/// Returns the frame of a line of the result.
fn line(ctx: &SceneContext<'_>, row: f64) -> Rect {
    let (layout, frame) = (&ctx.layout, ctx.layout.screen);
    let (top, pitch) = (layout.pick([33.0, 29.0, 3.0]), layout.pick([24.0, 20.0, 20.0]));
    frame.sub_rect(6.0, top + pitch * row, frame.width - 12.0, pitch - 1.0)
}

/// Returns the index of the screen line on which the result's rows begin. This is 1 if line 0 holds
/// the warning about a missing source, and 0 otherwise.
fn first_row(shown: &ShownResult<'_>) -> u8 {
    u8::from(!shown.answer.missing.is_empty())
}

/// Returns a banner that names the missing source, or counts them if there are several.
pub(super) fn warning(
    ctx: &SceneContext<'_>,
    shown: &ShownResult<'_>,
    frame: Rect,
) -> Option<Item> {
    let label = match &shown.answer.missing[..] {
        [] => return None,
        [only] => format!("{} is missing", ctx.lesson.source_name(*only)),
        several => format!("{} sources missing", several.len()),
    };
    let wordings = [format!("Warning: {label}"), label];
    Some(Item::new("warning", frame).shapes([
        Shape::rect(frame, 5.0).flat_fill(Color::Bad),
        shapes::fitted(frame.center(), &wordings, frame.width - 8.0, Color::TextOnFill),
    ]))
}

/// Adds a "stale" tag beside each row whose price has jumped since it was read. The tag is drawn
/// outside the screen, because the manager does not know that the row is stale.
pub(super) fn add_stale_tags<'s>(
    ctx: &SceneContext<'s>,
    shown: Option<&ShownResult<'s>>,
    scene: &mut Scene,
) {
    // Hide the tags while a message travels between the manager and the engine. Only the manager
    // has a lower id than `ENGINE`.
    let is_track_busy = ctx.deliveries.iter().any(|(delivery, sent)| {
        sent.from.max(sent.to) == ENGINE && delivery.progress != DeliveryProgress::Arrived
    });
    let Some(shown) = shown.filter(|_| !ctx.layout.is_narrow() && !is_track_busy) else { return };
    let first = first_row(shown);
    let (rows, _) = shown.rows(ctx, (ROWS - first).into());
    for (index, _) in (first..).zip(rows).filter(|(_, row)| row.is_stale) {
        let line = line(ctx, f64::from(index));
        let frame = line.sub_rect(line.width + 16.0, 0.0, 48.0, line.height);
        if scene.items.iter().all(|it| it.is_backdrop || !it.bounds.overlaps(frame)) {
            scene.add(
                Item::new(format!("stale-{index}"), frame).shapes([
                    Shape::path(frame.at(1.0, frame.height / 2.0), "M0-6l-9 6 9 6z")
                        .flat_fill(Color::Bad),
                    Shape::rect(frame, 4.0).flat_fill(Color::Bad),
                    Shape::centered_label(frame.center(), "stale", MIN_FONT_SIZE)
                        .fill(Color::TextOnFill),
                ]),
            );
        }
    }
}

/// Returns the query as a title for the screen, in a long and a short wording.
fn question(lesson: &Federation) -> [String; 2] {
    match &lesson.question {
        Question::Holdings { client } | Question::Portfolio { client } => [
            format!("What are client {client}'s holdings worth?"),
            format!("Value of client {client}'s holdings"),
        ],
        Question::Exposure { sector: None } => {
            ["How much is in each sector?", "Holdings by sector"].map(String::from)
        }
        Question::Exposure { sector: Some(sector) } => {
            [format!("How much is invested in {sector}?"), format!("Holdings in {sector}")]
        }
        Question::OverLimit { risk } => {
            [format!("Which {risk} clients are over the limit?"), "Clients over their limit".into()]
        }
        Question::Movers { limit, .. } => {
            [format!("Which {limit} prices moved most?"), format!("Top {limit} price moves")]
        }
        Question::Largest { limit } => {
            [format!("Which {limit} positions are largest?"), format!("Top {limit} positions")]
        }
        Question::Crowded { limit } => {
            [format!("Which {limit} shares are held most?"), format!("{limit} most held shares")]
        }
    }
}

/// Draws one row of the result: its name, a detail, its value and the age of its data. If the frame
/// is too narrow, the detail is dropped first and then the age.
fn row(index: u8, row: &Row, frame: Rect) -> Item {
    let width = |label: &str| text::width(label, MIN_FONT_SIZE);
    let at = |x: f64| frame.at(x, frame.height / 2.0);
    let emphasized = |shape: Shape| row.highlight.map_or(shape.clone(), |it| shape.fill(it).bold());
    let (left, right) = (21.0 + width(&row.name), frame.width - 6.0);
    let age = row.age.filter(|_| left + width(&row.value) + AGE_WIDTH <= right);
    let value_end = right - if age.is_some() { AGE_WIDTH } else { 0.0 };
    let detail_end = value_end - width(&row.value).max(52.0) - 7.0;
    let age = age.map(|age| {
        let wordings = format::age(age);
        let label = text::first_fitting(&wordings, MIN_FONT_SIZE, AGE_WIDTH - 4.0);
        emphasized(plain(at(right), label, Anchor::End, Color::MutedText))
    });
    let has_detail = !row.detail.is_empty() && left + width(&row.detail) <= detail_end;
    Item::new(format!("row-{index}"), frame)
        .shapes([
            Shape::rect(frame, 5.0).flat_fill(row.highlight.map_or(Color::Panel, Color::tint)),
            Shape::rect(Rect::around(at(8.5), 5.0, 13.0), 2.0).flat_fill(row.color),
            emphasized(plain(at(17.0), &row.name, Anchor::Start, Color::Ink).bold()),
        ])
        .shapes(
            has_detail.then(|| plain(at(detail_end), &row.detail, Anchor::End, Color::MutedText)),
        )
        .shape(emphasized(plain(at(value_end), &row.value, Anchor::End, Color::Ink)))
        .shapes(age)
}

pub(super) fn waiting(ctx: &SceneContext<'_>, frame: Rect) -> Item {
    let (start, end) =
        (frame.at(0.0, frame.height / 2.0), frame.at(frame.width, frame.height / 2.0));
    let is_waiting = ctx.manager().is_some_and(|it| !it.open.is_empty());
    let label = if is_waiting { "waiting" } else { "no result yet" };
    Item::new(label, frame)
        .shape(plain(start, "Result", Anchor::Start, Color::MutedText))
        .shape(plain(end, label, Anchor::End, Color::MutedText))
        .shapes(is_waiting.then(|| Sign::Wait.shape(end.offset(-62.0, 0.0), Color::MutedText, 0.9)))
}

pub(super) fn total(shown: &ShownResult<'_>, frame: Rect, size: f64) -> Item {
    let answer = shown.answer;
    let (label, wordings) = match answer.total {
        Some(total) => (
            ["Total", "Partial total", "Wrong total"],
            vec![format::price(total), dollars(total / 100)],
        ),
        None => (
            ["Result", "Partial result", "Wrong result"],
            vec![format::rows(answer.rows.rows().len())],
        ),
    };
    let start = frame.at(0.0, frame.height / 2.0);
    let (label, ink) = match label {
        [.., wrong] if shown.is_wrong => (wrong, Color::Bad),
        [_, partial, _] if !answer.missing.is_empty() => (partial, Color::Warn),
        [whole, ..] => (whole, Color::Ink),
    };
    let max_width = frame.width - text::width(label, MIN_FONT_SIZE) - 4.0;
    let value = text::first_fitting(&wordings, MIN_FONT_SIZE, max_width);
    let value =
        Shape::centered_label(start.offset(frame.width, 0.0), value, size).anchor(Anchor::End);
    let label = match ink {
        Color::Ink => plain(start, label, Anchor::Start, Color::MutedText),
        _ => plain(start, label, Anchor::Start, ink).bold(),
    };
    Item::new("total", frame).shapes([label, value.fit_text(max_width).fill(ink)])
}
