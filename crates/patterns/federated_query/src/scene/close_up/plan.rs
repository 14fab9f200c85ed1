//! The boards inside the close-up's engine: its central copies, the steps of its plan, the time of
//! each sub-query, and the join. All but the join have a row beside each source.

use super::CloseUp;
use super::board::Board;
use super::source_cards::data_name;
use crate::Execution;
use crate::engine::central_copy::COPY_EVERY;
use crate::engine::message::Why;
use crate::scene::engine::{self, StepState};
use crate::scene::shapes::{self, CylinderStyle, Line, plain};
use crate::scene::timeline::{Attempt, Outcome, Timeline};
use crate::scene::{cue, format};
use crate::text::{rounded_rest, short_duration};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Track};
use sim::Span;

/// Number of rows of the result that the board of the join shows.
const JOINED_ROWS: usize = 3;

/// Returns a frame at the engine's right edge, level with the track to `source`.
fn beside(view: &CloseUp<'_, '_>, source: u8, width: f64) -> Rect {
    let seats = &view.seats;
    let (y, card) = (seats.entry(source, view.ctx.lesson.replicas - 1), seats.card(source));
    let height = (card.height - 8.0).clamp(24.0, 52.0);
    let top = (y - height / 2.0).min(card.bottom() - 3.0 - height);
    Rect::new(seats.engine.right() - 10.0 - width, top, width, height)
}

fn sends_at_once(view: &CloseUp<'_, '_>) -> bool {
    view.ctx.lesson.execution == Execution::Parallel && !view.ctx.lesson.split.has_bind_join()
}

pub(super) fn copies(view: &CloseUp<'_, '_>) -> Board {
    let (ctx, mut picture) = (view.ctx, Item::new("copies", view.seats.engine));
    for source in ctx.lesson.all_sources() {
        let frame = beside(view, source, view.seats.engine.width - 20.0);
        let (key, data) = (format!("copy-{source}"), data_name(view, source));
        let has_copy = ctx.engine().is_some_and(|it| it.copies.iter().any(|it| it.0.0 == source));
        let (style, label) = if has_copy {
            (CylinderStyle::new(ctx.color(source), Color::Ink), format!("copy of the {data}"))
        } else {
            (CylinderStyle::dashed(Color::ThinLine), "no copy yet".to_string())
        };
        let entry = view.seats.entry(source, ctx.lesson.replicas - 1);
        let tip = Point::new(view.seats.engine.right() + 2.0, entry);
        let line = [Line::plain(vec![label], Color::Ink)];
        picture = picture
            .shape(Shape::path(tip, "M0 0l10-6v12z").flat_fill(Color::MutedText))
            .child(shapes::cylinder(&key, frame, 0.0, style, &line));
    }
    (
        format!(
            "Copies all data every {}, and answers from the copies",
            short_duration(COPY_EVERY)
        ),
        picture,
    )
}

pub(super) fn steps(view: &CloseUp<'_, '_>) -> Board {
    let (ctx, frame) = (view.ctx, view.seats.engine);
    let states: Vec<StepState> =
        ctx.lesson.all_sources().map(|it| engine::scan_state(ctx, it)).collect();
    let has_rows = states.iter().any(|it| matches!(it, StepState::Done(..)));
    let is_done = ctx.timeline.as_ref().is_some_and(|it| it.answer.is_some());
    let join =
        Rect::around(frame.at(0.19 * frame.width, 0.6 * frame.height), 0.29 * frame.width, 52.0);
    let mut picture = Item::new("steps", frame);
    for (source, state) in ctx.lesson.all_sources().zip(states) {
        let scan = beside(view, source, 0.48 * frame.width);
        let (from, to) = (scan.at(0.0, scan.height / 2.0), join.at(join.width, join.height / 2.0));
        let track = Track::from(from).curve_to(
            Point::new(to.x + 8.0, from.y),
            Point::new(from.x - 8.0, to.y),
            to,
        );
        let color = matches!(state, StepState::Done(..)).then(|| ctx.color(source));
        // Until some rows are back, "waiting" on every step would say nothing.
        let state = if has_rows { state } else { StepState::Idle };
        let title = vec![format!("Read {}", data_name(view, source))];
        picture = picture.shape(engine::flow_line(&track, color)).child(engine::step(
            &format!("scan-{source}"),
            scan,
            title,
            state,
        ));
    }
    let (headline, state) = match ctx.timeline {
        _ if view.has(cue::ROWS) => {
            ("The source filters its rows, and sends only the matches", StepState::Idle)
        }
        None => ("Keeps no data: it reads the sources for each query", StepState::Idle),
        Some(_) if is_done => (
            "The join combines the rows of the sources",
            StepState::Done(vec!["done".into()], Color::Ink),
        ),
        Some(_) if has_rows => {
            ("The join waits until all four sources have answered", StepState::Waiting)
        }
        Some(_) if !sends_at_once(view) => {
            ("One query becomes four sub-queries, sent in turn", StepState::Idle)
        }
        Some(_) => ("One query becomes four sub-queries, all sent at once", StepState::Idle),
    };
    (headline.to_string(), picture.child(engine::step("join", join, vec!["Join".into()], state)))
}

pub(super) fn latencies(view: &CloseUp<'_, '_>) -> Option<Board> {
    let (ctx, frame) = (view.ctx, view.seats.engine);
    let timeline = ctx.timeline.as_ref()?;
    let (left, full) = (frame.x + 12.0, frame.width - 30.0);
    let x = |time: Span| left + full * (time.0 as f64 / timeline.elapsed.0.max(1) as f64).min(1.0);
    let mut picture = Item::new("latencies", frame);
    for attempt in &timeline.attempts {
        let source = ctx.lesson.source_of(attempt.to);
        let (is_followed, card) = (view.follows(source), view.seats.card(source));
        let (y, height) = match view.seats.enlarged {
            None => (card.center().y, 0.6 * card.height),
            Some(_) if !is_followed => (card.center().y + 8.0, 4.0),
            Some(_) => (view.seats.entry(source, ctx.lesson.replica_of(attempt.to)), 22.0),
        };
        let width = (x(attempt.end) - x(attempt.start)).max(2.0);
        let bar = Rect::new(x(attempt.start), y - height / 2.0, width, height);
        let is_slowest =
            sends_at_once(view) && timeline.answer.is_some() && attempt.end == timeline.elapsed;
        let key =
            format!("bar-{}-{}-{}", attempt.id.query, attempt.id.sub_query, attempt.id.attempt);
        let item = Item::new(key, frame).into_backdrop();
        if !is_followed {
            let (name, label) = (ctx.lesson.source_name(source), attempt_label(view, attempt).0);
            let label = format!("{name}: {label}");
            let label =
                plain(Point::new(left, bar.y - 9.0), &label, Anchor::Start, Color::MutedText);
            // A thin row has room for one label.
            let last = timeline.attempts.iter().rfind(|it| ctx.lesson.source_of(it.to) == source);
            let label = last.is_some_and(|it| it.id == attempt.id).then_some(label);
            let item = item.shape(Shape::rect(bar, 2.0).flat_fill(ctx.color(source)));
            picture = picture.child(item.shapes(label));
            continue;
        }
        let (label, color) = match attempt.outcome {
            Outcome::Rows if is_slowest && attempt.why == Why::First => {
                (format!("{}: the slowest", short_duration(attempt.latency())), ctx.color(source))
            }
            _ => attempt_label(view, attempt),
        };
        let needed = text::width(&label, MIN_FONT_SIZE) + 14.0;
        let at = if needed <= width {
            bar.at(7.0, height / 2.0)
        } else if bar.right() + needed <= frame.right() - 6.0 {
            bar.at(width + 7.0, height / 2.0)
        } else {
            Point::new(frame.right() - 12.0 - needed, bar.y - 11.0)
        };
        picture = picture.child(item.shapes([
            Shape::rect(bar, 4.0).tinted(color),
            plain(at, &label, Anchor::Start, color).bold(),
        ]));
    }
    Some((latency_headline(view, timeline), picture))
}

fn latency_headline(view: &CloseUp<'_, '_>, timeline: &Timeline<'_>) -> String {
    let ctx = view.ctx;
    let waited = short_duration(timeline.elapsed);
    let is_given_up = |it: &&Attempt| {
        it.outcome == Outcome::TimedOut
            && timeline.answer.is_some_and(|answer| answer.absent.contains(&it.id.sub_query))
    };
    let timeout = timeline.attempts.iter().find(is_given_up);
    let has_rejection = timeline.attempts.iter().any(|it| it.outcome == Outcome::TooOld);
    match (timeline.answer, timeout) {
        (None, _) => format!("After {waited}, the join is still waiting for rows"),
        (Some(_), Some(attempt)) => {
            let name = ctx.lesson.source_name(ctx.lesson.source_of(attempt.to));
            format!(
                "It gives up after {}, and answers without {name}",
                short_duration(attempt.latency())
            )
        }
        (Some(_), None) if timeline.is_first_try() && !sends_at_once(view) => {
            format!("Sub-queries wait for each other, and take {waited} in all")
        }
        (Some(_), None) if timeline.is_first_try() => {
            format!(
                "As slow as the slowest: {waited}\n(one by one: {})",
                short_duration(timeline.total())
            )
        }
        (Some(_), None) if has_rejection => {
            "Fresh data costs an extra round trip to the primary".to_string()
        }
        (Some(_), None) => "A replica is late, so the engine asks the primary".to_string(),
    }
}

fn attempt_label(view: &CloseUp<'_, '_>, attempt: &Attempt) -> (String, Color) {
    let (lesson, time) = (view.ctx.lesson, short_duration(attempt.latency()));
    let color = view.ctx.color(lesson.source_of(attempt.to));
    let role = if lesson.replica_of(attempt.to) == 0 { "primary" } else { "replica" };
    match attempt.outcome {
        Outcome::Rows if attempt.why == Why::First => (time, color),
        Outcome::Rows => (format!("{role}: {time}"), color),
        Outcome::Running | Outcome::Overtaken => (format!("{role}: waiting"), Color::Warn),
        Outcome::TooOld => (format!("{role}: too old ({time})"), Color::Bad),
        Outcome::TimedOut => (format!("{role}: no reply for {time}"), Color::Bad),
    }
}

/// Returns the first holdings beside their prices, their sum, and the parts of the manager's wait.
pub(super) fn join(view: &CloseUp<'_, '_>) -> Option<Board> {
    let (ctx, frame, shown) = (view.ctx, view.seats.engine, view.shown?);
    let top = view.seats.card(0).y + 2.0;
    let area = Rect::new(frame.x + 12.0, top, frame.width - 24.0, frame.bottom() - 8.0 - top);
    let pitch = area.height / 7.6;
    let line = |index: f64| area.sub_rect(0.0, pitch * index, area.width, 0.82 * pitch);
    let cell = |frame: Rect, content: &str, color: Color| {
        let label = plain(frame.center(), content, Anchor::Middle, color).bold();
        [Shape::rect(frame, 6.0).tinted(color).stroke(color, 1.0), label]
    };
    let (rows, more) = shown.rows(ctx, JOINED_ROWS);
    let mut picture = Item::new("join", frame);
    for (index, row) in (0_u8..).zip(rows) {
        let (line, width) = (line(f64::from(index)), 0.44 * area.width);
        let holding = format!("{} {}", row.detail.trim_end_matches(" ×"), row.name);
        let price = format!("{} {}", row.name, row.value);
        picture = picture
            .shapes(cell(Rect { width, ..line }, &holding, ctx.color(0)))
            .shape(Shape::centered_label(line.center(), "×", 18.0))
            .shapes(cell(
                line.sub_rect(line.width - width, 0.0, width, line.height),
                &price,
                row.color,
            ));
    }
    let total = format!("Sum: {}", format::price(shown.answer.total?));
    let (waited, sources) =
        (*ctx.shot.world.history().stats.latencies.last()?, ctx.timeline.as_ref()?.elapsed);
    let (bar, trip) = (line(6.7), rounded_rest(waited, sources));
    // Each piece keeps room for its label.
    let split = bar.width * (sources.0 as f64 / waited.0.max(1) as f64).clamp(0.45, 0.68);
    let wait = format!("The manager waited {}:", short_duration(waited));
    let picture = picture
        .shape(plain(
            line(2.9).center(),
            &format!("and {more} more"),
            Anchor::Middle,
            Color::MutedText,
        ))
        .shape(Shape::centered_label(line(3.9).center(), total, 20.0))
        .shape(plain(line(5.8).at(0.0, 0.5 * pitch), &wait, Anchor::Start, Color::MutedText))
        .shapes(cell(
            Rect { width: split, ..bar },
            &format!("sources {}", short_duration(sources)),
            Color::Answer,
        ))
        .shapes(cell(
            bar.sub_rect(split, 0.0, bar.width - split, bar.height),
            &format!("trip {}", short_duration(trip)),
            Color::Request,
        ));
    Some(("The join matches each holding with its price".to_string(), picture))
}
