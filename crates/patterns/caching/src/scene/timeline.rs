//! Draws the panel that compares the database's price with the cache's copy over time. It marks the
//! last two things that happened to the copy, so that a late Set is seen behind its Delete.

use super::View;
use crate::engine::database::FIRST_PRICE;
use crate::engine::message::{Note, Price, Token};
use crate::engine::protocol::CACHE;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Room, Shape, things};
use lesson::run::trace::FaultIntervalKind;
use lesson::sort_by_key;
use pieces::scene::Tile;
use sim::{Span, Time};

/// The time that the panel covers in free play. Otherwise it covers the whole run so far.
const LIVE_WINDOW: Span = Span::seconds(5);
const LABEL_GAP: f64 = 12.0;

#[derive(Copy, Clone, PartialEq)]
enum Content {
    Empty,
    Lease(Token),
    Copy(Price),
}

/// The state after a note, or after a crash of the cache, which has no note.
#[derive(Copy, Clone)]
struct Step {
    time: Time,
    note: Option<Note>,
    price: Price,
    content: Content,
}

/// Maps times to positions within `frame`.
struct Axis {
    frame: Rect,
    start: Time,
    now: Time,
}

impl Axis {
    fn x(&self, time: Time) -> f64 {
        let share = time.since(self.start).as_ms() / self.now.since(self.start).as_ms().max(1.0);
        self.frame.x + self.frame.width * share
    }
}

pub(super) fn item(view: &View<'_>) -> Item {
    let frame = view.layout.timeline;
    let (title, name, indent, top, height, gap) = match view.layout.room {
        Room::Wide => ("Over time", "Database", 184.0, 12.0, 26.0, 8.0),
        Room::Presenting => ("Over time", "Database", 170.0, 6.0, 22.0, 4.0),
        Room::Narrow => ("", "DB", 54.0, 4.0, 20.0, 2.0),
    };
    let upper = frame.sub_rect(indent, top, frame.width - indent - 42.0, height);
    let lower = upper.sub_rect(0.0, height + gap, upper.width, height);
    let now = view.shot.now();
    let is_live = view.shot.has_cue(lesson::live::LIVE_SCENE_CUE);
    let start = if is_live { Time(now.0.saturating_sub(LIVE_WINDOW.0)) } else { Time(0) };
    let steps = steps(view);

    let label = |row: Rect, x: f64, text: &str, anchor| {
        Shape::text(row.at(x, height / 2.0 + 5.0), text, MIN_FONT_SIZE).anchor(anchor)
    };
    let baseline = [lower.at(0.0, height / 2.0), lower.at(lower.width, height / 2.0)];
    let cache_axis = Axis { frame: lower, start, now };
    things::titled_panel("timeline", frame, title, Color::ThinLine)
        .shapes([
            label(upper, -8.0, name, Anchor::End),
            label(lower, -8.0, "Cache", Anchor::End),
            label(upper, upper.width + 7.0, "now", Anchor::Start).fill(Color::MutedText),
            Shape::line(&baseline).stroke(Color::ThinLine, 2.0).dash(Dash::Dotted),
        ])
        .children(bars("price", &Axis { frame: upper, start, now }, &steps, price_bar))
        .children(bars("copy", &cache_axis, &steps, copy_bar))
        .children(marks(&cache_axis, frame, &steps))
}

/// Replays the run's notes and the cache's crashes so far.
fn steps(view: &View<'_>) -> Vec<Step> {
    let trace = view.shot.trace;
    let crashes =
        trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(CACHE));
    let mut events: Vec<_> = view.shot.notes().iter().map(|it| (it.0, Some(it.2))).collect();
    events.extend(
        crashes.filter(|it| it.start_event <= view.shot.event).map(|it| (it.start_event, None)),
    );
    sort_by_key(&mut events, |(event, note)| (*event, note.is_none()));

    let mut step = Step { time: Time(0), note: None, price: FIRST_PRICE, content: Content::Empty };
    let mut steps = vec![step];
    for (event, note) in events {
        match (note, step.content) {
            (Some(Note::Saved(_, price)), _) => step.price = price,
            (Some(Note::Leased(_, token)), _) => step.content = Content::Lease(token),
            (Some(Note::Stored(price, _) | Note::Updated(_, price)), _) => {
                step.content = Content::Copy(price);
            }
            (Some(Note::Deleted(..) | Note::Expired(_)), Content::Copy(_))
            | (Some(Note::Revoked(_) | Note::LeaseExpired(_)), Content::Lease(_))
            | (None, _) => step.content = Content::Empty,
            (Some(Note::Deleted(..) | Note::Rejected(_)), _) => {}
            _ => continue,
        }
        steps.push(Step { time: trace.record(event).time, note, ..step });
    }
    steps
}

/// The long and the short label of a bar, and its color.
type Bar = ([String; 2], Color);

fn price_bar(step: &Step) -> Option<Bar> {
    let color = if step.price == FIRST_PRICE { Color::Ink } else { Color::Request };
    Some(([format!("${}", step.price), String::new()], color))
}

fn copy_bar(step: &Step) -> Option<Bar> {
    match step.content {
        Content::Empty => None,
        Content::Lease(token) => {
            Some(([format!("lease: token {token}"), "lease".into()], Color::Warn))
        }
        Content::Copy(price) if price == step.price => price_bar(step),
        Content::Copy(price) => {
            Some(([format!("${price}, stale"), format!("${price}")], Color::Bad))
        }
    }
}

/// Draws one bar for each series of steps that look the same.
fn bars(row: &str, axis: &Axis, steps: &[Step], look: fn(&Step) -> Option<Bar>) -> Vec<Item> {
    let first_shown = steps.iter().rposition(|step| step.time <= axis.start).unwrap_or(0);
    let mut changes: Vec<_> = steps[first_shown..].iter().map(|it| (it.time, look(it))).collect();
    changes.dedup_by(|later, earlier| later.1 == earlier.1);
    let ends = changes.iter().skip(1).map(|(time, _)| axis.x(*time)).chain([axis.frame.right()]);
    let mut items = Vec::new();
    for ((from, bar), end) in changes.iter().zip(ends) {
        let frame = Rect { x: axis.x(*from), width: end - axis.x(*from), ..axis.frame };
        if let Some(([long, short], color)) = bar.as_ref().filter(|_| frame.width >= 1.0) {
            let tile = Tile::text(&[long, short, ""], *color).item(row, frame);
            items.push(Item { key: format!("{row}-{}", from.0), ..tile });
        }
    }
    items
}

fn mark(step: &Step) -> Option<(String, Color)> {
    let is_late = step.content != Content::Copy(step.price);
    Some(match step.note {
        None => ("Crash".into(), Color::Bad),
        Some(Note::Stored(price, _)) if is_late => (format!("Late Set ${price}"), Color::Bad),
        Some(Note::Stored(price, _)) => (format!("Set ${price}"), Color::Ink),
        Some(Note::Updated(_, price)) if is_late => (format!("Late Update ${price}"), Color::Bad),
        Some(Note::Updated(_, price)) => (format!("Update ${price}"), Color::Request),
        Some(Note::Deleted(..)) => ("Delete".into(), Color::Request),
        Some(Note::Rejected(_)) => ("Set rejected".into(), Color::Answer),
        Some(Note::Expired(_)) => ("Expired".into(), Color::Ink),
        Some(Note::LeaseExpired(_)) => ("Lease expired".into(), Color::Warn),
        Some(_) => return None,
    })
}

/// Draws the last two marks. A label moves aside if it would cover the other or leave the panel.
fn marks(axis: &Axis, panel: Rect, steps: &[Step]) -> Vec<Item> {
    let shown = steps.iter().enumerate().skip(1).filter(|(_, step)| step.time >= axis.start);
    let all = shown.filter_map(|(index, step)| Some((index, axis.x(step.time), mark(step)?)));
    let latest: Vec<_> = all.rev().take(2).collect();
    let space = |label: &str| text::width(label, MIN_FONT_SIZE) + LABEL_GAP;
    let mut needed: f64 = latest.iter().map(|(.., (label, _))| space(label)).sum();
    let mut free_from = panel.x;
    let mut items = Vec::new();
    for (index, x, (label, color)) in latest.into_iter().rev() {
        let width = space(&label);
        let left = (x - width / 2.0).min(panel.right() - needed).max(free_from);
        free_from = left + width;
        needed -= width;
        let bottom = axis.frame.bottom();
        let tick = Shape::rect(Rect::new(x - 1.25, bottom - 6.0, 2.5, 9.0), 0.0).flat_fill(color);
        let text = Shape::centered_label(
            Point::new(left + width / 2.0, bottom + 11.0),
            label,
            MIN_FONT_SIZE,
        );
        items.push(Item::of_text(format!("mark-{index}"), text.fill(color)).shape(tick));
    }
    items
}
