//! Draws the chart "Time of each sub-query" in the scene's inset, including the chart's bars,
//! labels and time axis. Dashed bars show how long the same sub-queries would take if they ran one
//! after another.

use super::shapes::{fitted, plain};
use super::timeline::{Attempt, Outcome, Timeline};
use super::{INSET, SceneContext};
use crate::Execution;
use crate::engine::message::Why;
use crate::text::{PORTFOLIO, short_duration};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, things};
use sim::Span;

/// The area of the bars, and the time span that its width represents.
#[derive(Copy, Clone)]
struct Plot {
    area: Rect,
    span: Span,
}

impl Plot {
    fn x(self, time: Span) -> f64 {
        self.area.x + self.area.width * (time.0 as f64 / self.span.0.max(1) as f64).min(1.0)
    }

    fn bar(self, lane: Rect, start: Span, end: Span) -> Rect {
        Rect::new(self.x(start), lane.y, (self.x(end) - self.x(start)).max(2.0), lane.height)
    }
}

/// Returns how long the sub-queries would have taken one after another. Returns `None` unless the
/// query finished without retries and parallel execution saved more than 1 ms.
fn sequential_total(timeline: &Timeline<'_>) -> Option<Span> {
    let is_comparable = timeline.answer.is_some() && timeline.is_first_try();
    Some(timeline.total()).filter(|total| is_comparable && total.0 > timeline.elapsed.0 + 1_000)
}

/// Returns the label of the line that marks the current time or the end of the query.
fn time_label(ctx: &SceneContext<'_>, timeline: &Timeline<'_>) -> (String, Color) {
    let time = short_duration(timeline.elapsed);
    let timed_out = |it: &Attempt| it.outcome == Outcome::TimedOut && it.end == timeline.elapsed;
    if timeline.answer.is_none() {
        (format!("now: {time}"), Color::Request)
    } else if timeline.attempts.is_empty() {
        ("no source was asked".to_string(), Color::Answer)
    } else if let Some(attempt) = timeline.attempts.iter().rfind(|it| timed_out(it)) {
        (format!("{} timeout", short_duration(attempt.latency())), Color::Bad)
    } else if ctx.lesson.execution == Execution::Sequential {
        (format!("one by one: {time}"), Color::Warn)
    } else if sequential_total(timeline).is_some() {
        (format!("in parallel: {time}"), Color::Answer)
    } else {
        (
            format!("slowest: {time}"),
            if timeline.is_first_try() { Color::Answer } else { Color::Warn },
        )
    }
}

/// Returns a one-line summary of the inset.
pub(super) fn summary(ctx: &SceneContext<'_>) -> (String, Color) {
    let Some(timeline) = &ctx.timeline else { return (String::new(), Color::MutedText) };
    let (label_text, color) = time_label(ctx, timeline);
    match sequential_total(timeline) {
        _ if timeline.attempts.is_empty() => ("No source was asked".to_string(), color),
        Some(total) => (format!("Sub-queries {label_text}, not {}", short_duration(total)), color),
        None if timeline.answer.is_none() => {
            (format!("Waiting for rows: {}", short_duration(timeline.elapsed)), color)
        }
        None => (format!("Sub-queries, {label_text}"), color),
    }
}

pub(super) fn inset(ctx: &SceneContext<'_>) -> Item {
    let (lesson, frame) = (ctx.lesson, ctx.layout.inset);
    let (top, pitch) = (ctx.layout.pick([33.0, 29.0, 0.0]), ctx.layout.pick([21.0, 16.0, 0.0]));
    let area = frame.sub_rect(84.0, top, frame.width - 100.0, 4.0 * pitch);
    // The time axis must not reveal how long a running query will take. Base its minimum length on
    // the mean latency of a sub-query, plus 10%.
    let usual = (2 * lesson.delay.0 + lesson.work.0) * 11 / 10;
    let span = match &ctx.timeline {
        Some(timeline) if !timeline.is_first_try() => timeline.elapsed.0.max(usual * 3 / 2),
        Some(timeline) => {
            let longest = sequential_total(timeline).unwrap_or(timeline.elapsed);
            longest.0.max(usual * timeline.sub_queries.len() as u64)
        }
        None => usual,
    };
    let plot = Plot { area, span: Span(span) };
    let axes = [area.at(0.0, -2.0), area.at(0.0, area.height), area.at(area.width, area.height)];
    let mut inset = things::titled_panel(INSET, frame, "Time of each sub-query", Color::ThinLine)
        .shape(Shape::line(&axes).stroke(Color::ThinLine, 1.0));

    // Portfolio databases share a row, in which each has a thin bar.
    let color = |part: usize| ctx.color(lesson.split.parts[part].query.source);
    let mut sources: Vec<u8> = lesson.all_sources().collect();
    sources.dedup_by_key(|source| ctx.color(*source));
    let mut lanes = vec![Rect::default(); lesson.split.parts.len()];
    for (row, source) in (0_u8..).zip(sources) {
        let (row_color, y) = (ctx.color(source), area.y + pitch * f64::from(row));
        let parts: Vec<usize> = (0..lanes.len()).filter(|part| color(*part) == row_color).collect();
        let height = (pitch * 0.5 + 6.0) / parts.len().max(1) as f64;
        for (index, part) in (0_u8..).zip(&parts) {
            lanes[*part] = Rect::new(area.x, y + height * f64::from(index), 0.0, height);
        }
        let name = lesson.source_name(source);
        let name = if lesson.portfolios().contains(&source) { PORTFOLIO } else { &name };
        let at = Point::new(area.x - 7.0, y + pitch * 0.25 + 3.0);
        let ink = if parts.is_empty() { Color::MutedText } else { row_color };
        inset = inset.shape(plain(at, name, Anchor::End, ink).bold());
    }
    let Some(timeline) = &ctx.timeline else { return inset };
    let lane = |attempt: &Attempt| lanes[usize::from(attempt.id.sub_query)];
    let mut before = Span(0);
    for attempt in timeline.attempts.iter().filter(|_| sequential_total(timeline).is_some()) {
        let after = Span(before.0 + attempt.latency().0);
        let sequential = plot.bar(lane(attempt), before, after);
        let outline =
            Shape::rect(sequential, 3.0).hollow().stroke(Color::MutedText, 1.0).dash(Dash::Dashed);
        let key = format!("ghost-{}", attempt.id.sub_query);
        inset = inset.child(Item::new(key, sequential).shape(outline).into_backdrop());
        before = after;
    }
    let bars = timeline
        .attempts
        .iter()
        .map(|it| bar(ctx, timeline, it, plot.bar(lane(it), it.start, it.end)));
    inset.children(bars).children(time_markers(ctx, timeline, plot))
}

fn bar(ctx: &SceneContext<'_>, timeline: &Timeline<'_>, attempt: &Attempt, frame: Rect) -> Item {
    let (id, time) = (attempt.id, short_duration(attempt.latency()));
    let color = ctx.color(ctx.lesson.source_of(attempt.to));
    let role = if ctx.lesson.replica_of(attempt.to) == 0 { "primary" } else { "replica" };
    let outline = Shape::rect(frame, 3.0);
    let (outline, ink, wordings) = match attempt.outcome {
        Outcome::Rows if attempt.why == Why::First => {
            (outline.fill(color), Color::TextOnFill, vec![time])
        }
        Outcome::Rows => {
            (outline.fill(color), Color::TextOnFill, vec![format!("{role}: {time}"), time])
        }
        Outcome::Running | Outcome::Overtaken => (outline.tinted(color), color, Vec::new()),
        Outcome::TooOld => (outline.tinted(Color::Bad), Color::Bad, vec!["too old".to_string()]),
        Outcome::TimedOut => {
            let long = format!("waiting for the {role}: {time}");
            (outline.tinted(Color::Bad), Color::Bad, vec![long, "no reply".to_string()])
        }
    };
    let outline = outline.stroke(if ink == Color::Bad { ink } else { color }, 1.0);
    let overlaps = |it: &Attempt| {
        it.id.sub_query == id.sub_query && it.id.attempt > id.attempt && it.start < attempt.end
    };
    let fits = |label_text: &&String| text::width(label_text, MIN_FONT_SIZE) + 2.0 <= frame.width;
    let is_legible = frame.height >= MIN_FONT_SIZE && !timeline.attempts.iter().any(overlaps);
    let label = wordings.iter().find(fits).filter(|_| is_legible);
    let label =
        label.map(|it| Item::of_text("time", fitted(frame.center(), &[it], frame.width, ink)));
    let key = format!("bar-{}-{}-{}", id.query, id.sub_query, id.attempt);
    Item::new(key, frame).shape(outline).children(label).into_backdrop()
}

/// Returns the labeled vertical lines: one at the query's elapsed time, and one at the end of the
/// dashed bars if they are shown.
fn time_markers(ctx: &SceneContext<'_>, timeline: &Timeline<'_>, plot: Plot) -> Vec<Item> {
    let (frame, area) = (ctx.layout.inset, plot.area);
    let y = (area.bottom() + frame.bottom()) / 2.0;
    let mut end = frame.right() - 8.0;
    let now_label = time_label(ctx, timeline);
    // Labels are placed from right to left. Reserve room on the left for the current-time label, so
    // that the label of the sequential total cannot crowd it out.
    let reserved =
        sequential_total(timeline).map_or(0.0, |_| 8.0 + text::width(&now_label.0, MIN_FONT_SIZE));
    let mut start = frame.x + 8.0 + reserved;
    let mut item = |key: &str, time: Span, (label_text, color): (String, Color)| {
        let (x, width) = (plot.x(time), text::width(&label_text, MIN_FONT_SIZE));
        let center = Point::new(x.max(start + width / 2.0).min(end - width / 2.0), y);
        (start, end) = (frame.x + 8.0, center.x - width / 2.0 - 8.0);
        let line = Rect::new(x - 0.75, area.y - 3.0, 1.5, area.height + 5.0);
        let label = plain(center, &label_text, Anchor::Middle, color);
        let label = if color == Color::MutedText { label } else { label.bold() };
        Item::new(key, frame)
            .shapes([Shape::rect(line, 0.0).flat_fill(color), label])
            .into_backdrop()
    };
    let sequential = sequential_total(timeline).map(|total| {
        item(
            "one-by-one",
            total,
            (format!("one by one: {}", short_duration(total)), Color::MutedText),
        )
    });
    sequential.into_iter().chain([item("now", timeline.elapsed, now_label)]).collect()
}
