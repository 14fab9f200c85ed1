//! Draws the query engine, with a simplified query plan inside. This includes the state of each
//! step, such as "waiting" or "skipped", and the small labels (tags) for the freshness bound, the
//! cache and the queue.
//!
//! The plan has a box for each source's scan, one for the join or union, and one for the result. If
//! the engine keeps a central copy of the sources' tables, a cylinder replaces each scan.

use super::shapes::{self, CylinderStyle, Line};
use super::{SceneContext, format, sources};
use crate::engine::answer::Answer;
use crate::engine::cast::ENGINE;
use crate::engine::query_engine::{Stage, SubQueryRun};
use crate::text::{self, short_duration};
use crate::{Asked, Moment};
use lesson::Switch;
use lesson::draw::{Color, Dash, Item, Rect, Shape, Sign, Track, things};
use lesson::kit::words::{dollars, pluralize};

/// The state of a step of the plan.
pub(super) enum StepState {
    /// No query has been sent.
    Idle,
    Waiting,
    /// The step has no rows, for this reason.
    Unused(&'static str),
    Missing,
    /// The step is done. Holds alternative labels for its output, longest first, and their color.
    Done(Vec<String>, Color),
}

pub(super) fn engine(ctx: &SceneContext<'_>) -> Item {
    let (layout, lesson) = (&ctx.layout, ctx.lesson);
    let name = ctx.shot.trace.name(ENGINE);
    let mut item =
        things::server("engine", layout.engine, name, Color::Ink, ctx.shot.status(ENGINE));
    if let Some((word, color, icon)) = things::outage_label(ctx.shot.status(ENGINE)) {
        // The title bar of a small engine has no room for the outage label, so show the label in a
        // chip inside the engine.
        let frame =
            Rect::around(layout.sum().center().toward(layout.join().center(), 0.5), 76.0, 22.0);
        if item.children.iter().all(|child| child.texts().is_empty()) {
            let chip = Item::new("outage", frame).shape(Shape::rect(frame, 7.0).tinted(color));
            item = item.child(chip.shapes(shapes::lines(frame, &[Line::state(word, color, icon)])));
        }
    }
    for source in lesson.all_sources() {
        let state = scan_state(ctx, source);
        let color = matches!(state, StepState::Done(..)).then(|| ctx.color(source));
        let is_used = lesson.split.queried.contains(&source);
        item = item.shapes(is_used.then(|| flow_line(&scan_to_join(ctx, source), color)));
        item = item.child(match lesson.centralised {
            Switch::On => copy_cylinder(ctx, source),
            Switch::Off => {
                let title = scan_title(ctx, source);
                step(&format!("scan-{source}"), layout.scan(source), title, state)
            }
        });
    }
    let answer = ctx.timeline.as_ref().and_then(|it| it.answer);
    let state = |output: fn(&SceneContext<'_>, &Answer) -> Vec<String>| match answer {
        Some(answer) => StepState::Done(output(ctx, answer), Color::Ink),
        None if ctx.timeline.is_some() => StepState::Waiting,
        None => StepState::Idle,
    };
    let (first, last) = step_titles(ctx);
    item.shapes(join_to_sum(ctx, answer.map(|_| Color::Ink)))
        .child(step("join", layout.join(), vec![first.to_string()], state(join_labels)))
        .child(step("sum", layout.sum(), last, state(sum_labels)))
        .children(tags(ctx))
        .node(ENGINE)
}

fn step_titles(ctx: &SceneContext<'_>) -> (&'static str, Vec<String>) {
    match ctx.lesson.query {
        // Avoid the word "Join": the story shows the central copy before it explains joins.
        Asked::Holdings if ctx.is_central() => ("Combine", vec!["Sum".into()]),
        Asked::Holdings => ("Join", vec!["Sum".into()]),
        Asked::Sectors => ("Join", vec!["Sum by sector".into(), "Sum".into()]),
        Asked::Limits => {
            ("Join", vec!["Sum and filter".into(), "Sum, filter".into(), "Sum".into()])
        }
        Asked::Movers | Asked::Largest | Asked::Crowded => {
            ("Union", vec![format!("Top {}", ctx.lesson.top)])
        }
    }
}

fn join_labels(ctx: &SceneContext<'_>, answer: &Answer) -> Vec<String> {
    let (input, output) =
        (answer.reads.iter().map(|it| it.rows).sum::<u64>(), answer.rows.rows().len());
    let label = match ctx.lesson.query {
        Asked::Holdings => pluralize(output as u64, "holding"),
        Asked::Sectors | Asked::Limits => "done".to_string(),
        Asked::Movers | Asked::Largest | Asked::Crowded => pluralize(input, "row"),
    };
    vec![label, "done".to_string()]
}

fn sum_labels(_: &SceneContext<'_>, answer: &Answer) -> Vec<String> {
    let total = answer.total.map(|total| [format::price(total), dollars(total / 100)]);
    total.into_iter().flatten().chain([format::rows(answer.rows.rows().len())]).collect()
}

fn scan_title(ctx: &SceneContext<'_>, source: u8) -> Vec<String> {
    let parts = ctx.lesson.split.parts.iter().filter(|part| part.query.source == source);
    let tables: Vec<_> = parts.flat_map(|part| &part.query.tables).collect();
    let long = match tables[..] {
        [] => None,
        _ if ctx.lesson.is_feed(source) => Some(format!("Scan {}", ctx.lesson.source_name(source))),
        [table] => Some(format!("Scan {}", text::table_in_scene(table))),
        _ => Some(format!("Scan {} tables", tables.len())),
    };
    long.into_iter().chain(["Scan".to_string()]).collect()
}

pub(super) fn scan_state(ctx: &SceneContext<'_>, source: u8) -> StepState {
    let split = &ctx.lesson.split;
    if !split.queried.contains(&source) {
        return StepState::Unused(if split.pruned.contains(&source) {
            "skipped"
        } else {
            "unused"
        });
    }
    let Some(timeline) = &ctx.timeline else { return StepState::Idle };
    let own = || timeline.sub_queries.iter().filter(|sub| sub.query.source == source);
    if own().any(|sub| sub.stage == Stage::Missing) {
        return StepState::Missing;
    }
    if own().all(|sub| sub.stage == Stage::Waiting) {
        let needs_keys =
            split.parts.iter().any(|it| it.query.source == source && !it.depends_on.is_empty());
        return StepState::Unused(if needs_keys { "needs keys" } else { "not sent" });
    }
    if !own().all(SubQueryRun::is_closed) {
        return StepState::Waiting;
    }
    if own().all(|sub| sub.reply().is_none()) {
        return StepState::Unused("no keys");
    }
    let count = own().filter_map(SubQueryRun::reply).map(|reply| reply.rows.rows().len()).sum();
    let (rows, color) = (format::rows(count), ctx.color(source));
    if own().any(|sub| !sub.extra_replies.is_empty()) {
        StepState::Done(vec![format!("{rows} twice"), "twice".into()], Color::Bad)
    } else if count > 0 && ctx.lesson.misread_feed() == Some(source) {
        StepState::Done(vec!["prices × 100".into(), "× 100".into()], Color::Bad)
    } else if own().filter_map(SubQueryRun::reply).all(|reply| reply.is_cached) {
        StepState::Done(vec![format!("{count} cached"), "cached".into()], color)
    } else {
        StepState::Done(vec![rows, count.to_string()], color)
    }
}

/// Returns the box for a step of the plan, which is dashed until its rows arrive. A frame that is
/// less than 30 units high gets one line of text instead of two.
pub(super) fn step(key: &str, frame: Rect, title: Vec<String>, state: StepState) -> Item {
    let outline = Shape::rect(frame, 8.0);
    let dashed = outline.clone().stroke(Color::ThinLine, 1.5).dash(Dash::Dashed);
    let face = frame.sub_rect(3.0, 2.0, frame.width - 6.0, frame.height - 4.0);
    let is_flat = frame.height < 30.0;
    let (outline, value) = match state {
        StepState::Idle => (dashed, None),
        StepState::Waiting => (dashed, Some(Line::state("waiting", Color::MutedText, Sign::Wait))),
        StepState::Unused(why) => (dashed, Some(Line::plain(vec![why.into()], Color::MutedText))),
        StepState::Missing => {
            let value = Line::state("missing", Color::Bad, Sign::Cross);
            (outline.tinted(Color::Bad).dash(Dash::Dashed), Some(value))
        }
        StepState::Done(output, color) => {
            let outline =
                if color == Color::Ink { outline.fill(Color::WALL) } else { outline.tinted(color) };
            if is_flat {
                let name = title.last().map_or("", String::as_str);
                let colon = if name.ends_with(|c: char| c.is_ascii_digit()) { ":" } else { "" };
                let both = output.iter().map(|it| format!("{name}{colon} {it}"));
                let line = Line::bold(both.chain([name.to_string()]).collect(), color);
                return Item::new(key, frame).shape(outline).shapes(shapes::lines(face, &[line]));
            }
            (outline, Some(Line::bold(output, color)))
        }
    };
    let title = Line::plain(title, Color::MutedText);
    let content: Vec<Line> = [title].into_iter().chain(value.filter(|_| !is_flat)).collect();
    Item::new(key, frame).shape(outline).shapes(shapes::lines(face, &content))
}

/// Returns the cylinder that represents the central copy of a source's tables.
fn copy_cylinder(ctx: &SceneContext<'_>, source: u8) -> Item {
    let (key, frame) = (format!("copy-{source}"), ctx.layout.scan(source));
    let copies = ctx.engine().into_iter().flat_map(|engine| engine.copies.iter());
    let oldest = copies
        .filter(|((origin, _), _)| *origin == source)
        .map(|(_, it)| it)
        .min_by_key(|it| it.as_of);
    let Some(copy) = oldest else {
        let empty = Line::plain(vec!["no copy yet".into(), "no copy".into()], Color::MutedText);
        return shapes::cylinder(
            &key,
            frame,
            0.0,
            CylinderStyle::dashed(Color::ThinLine),
            &[empty],
        );
    };
    let mut content = sources::content(ctx, source, copy.version as usize);
    let is_misread = ctx.lesson.misread_feed() == Some(source);
    if is_misread {
        content = vec!["prices × 100".into(), "× 100".into()];
    }
    let age = format::age(ctx.clock(ENGINE).since(copy.as_of));
    let is_stale = ctx.has_jumped(source, copy.version);
    let (style, lines) = if is_stale || is_misread {
        (CylinderStyle::stale(), [Line::bold(content, Color::Bad), Line::bold(age, Color::Bad)])
    } else {
        let style = CylinderStyle::new(ctx.color(source), Color::Ink);
        (style, [Line::plain(content, Color::Ink), Line::bold(age, Color::MutedText)])
    };
    shapes::cylinder(&key, frame, 0.0, style, &lines)
        .children(is_stale.then(|| shapes::warning(frame)))
}

/// Returns a line along which rows flow. It is solid if `color` is given, and dashed otherwise.
pub(super) fn flow_line(track: &Track, color: Option<Color>) -> Shape {
    let line = track.trail(1.0, Color::ThinLine);
    color.map_or(line.clone().stroke(Color::ThinLine, 1.5).dash(Dash::Dashed), |it| {
        line.stroke(it, 2.2)
    })
}

fn scan_to_join(ctx: &SceneContext<'_>, source: u8) -> Track {
    let (scan, join) = (ctx.layout.scan(source), ctx.layout.join());
    let share = (f64::from(source) + 1.0) / (f64::from(ctx.lesson.sources) + 1.0);
    if ctx.layout.is_narrow() {
        let (start, end) =
            (scan.at(scan.width / 2.0, 0.0), join.at(join.width * share, join.height));
        return Track::from(start).curve_to(start.offset(0.0, -6.0), end.offset(0.0, 6.0), end);
    }
    let (start, end) = (scan.at(0.0, scan.height / 2.0), join.at(join.width, join.height * share));
    let gap = scan.x - ctx.layout.sum().right();
    Track::from(start).curve_to(start.offset(-gap, 0.0), end.offset(scan.x - end.x, 0.0), end)
}

fn join_to_sum(ctx: &SceneContext<'_>, color: Option<Color>) -> [Shape; 2] {
    let (join, sum) = (ctx.layout.join(), ctx.layout.sum());
    let (start, end, degrees) = if ctx.layout.is_narrow() {
        (join.at(join.width, join.height / 2.0), sum.at(-1.0, sum.height / 2.0), 90.0)
    } else {
        (join.at(join.width / 2.0, 0.0), sum.at(join.width / 2.0, sum.height + 2.0), 0.0)
    };
    let head = Shape::path(end, "M-5 6l5-6 5 6").rotated(degrees);
    [
        flow_line(&Track::from(start).line_to(end), color),
        head.stroke(color.unwrap_or(Color::ThinLine), 1.8),
    ]
}

/// Returns the small labels inside the engine that show the snapshot age or the freshness bound,
/// the cache duration, and the queue length. Each appears only if it applies.
fn tags(ctx: &SceneContext<'_>) -> Vec<Item> {
    let (lesson, mut tags) = (ctx.lesson, Vec::new());
    if lesson.cut == Moment::Common {
        tags.push((
            ["Prices as of", "As of", ""],
            format!("{} ago", short_duration(lesson.snapshot_lag())),
            Color::Warn,
        ));
    } else if let Some(bound) = lesson.freshness {
        tags.push((["Freshness", "Bound", "bound: "], short_duration(bound), Color::Warn));
    }
    if let Some(time) = lesson.cache.filter(|_| !ctx.is_central()) {
        tags.push((["Cache for", "Cache", ""], short_duration(time), Color::Request));
    }
    if let Some(engine) = ctx.engine().filter(|it| !it.queue.is_empty()) {
        tags.push((["In the queue", "Queue", ""], engine.queue.len().to_string(), Color::Warn));
    }
    let tag = |(index, ([long, name, lead], value, color)): (u8, ([&str; 3], String, Color))| {
        let frame = ctx.layout.tag(index)?;
        let lines = if ctx.layout.is_narrow() {
            vec![Line::bold(vec![format!("{name} {value}"), value], color)]
        } else {
            let value = Line::bold(vec![format!("{lead}{value}"), value], color);
            vec![Line::plain(vec![long.into(), name.into()], color), value]
        };
        let outline = Shape::rect(frame, 8.0).tinted(color).stroke(color, 1.0);
        Some(Item::new(name, frame).shape(outline).shapes(shapes::lines(frame.grown(-1.0), &lines)))
    };
    (0..).zip(tags).filter_map(tag).collect()
}
