//! Draws a clinic as a building, with its copy of the patient's chart on a clipboard. The chart's
//! color and labels ("repaired", "hint") are chosen here, as is the look of a crashed clinic.

use super::crack::named_side;
use super::cue::{NO_QUORUMS, RESTARTS};
use super::labels::{self, capitalized, first_fitting};
use super::{READ, SceneContext, WRITE};
use crate::engine::chart;
use crate::engine::record::{Copy, clinic as name, letter};
use crate::text::names::entry_count;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Item, Rect, Room, Shape, Sign, things};
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, Status};

/// Minimum width at which a clinic has a window and a door.
const FULL_WIDTH: f64 = 140.0;
/// Minimum height of a chart with two lines.
const TWO_LINES: f64 = 45.0;
/// The colors of the roofs that name their side of a split.
const SIDE_COLORS: [Color; 3] = [Color::Bad, Color::Request, Color::Warn];

pub(super) fn clinic(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let (frame, status) = (ctx.layout.clinic(id), ctx.shot.status(id));
    let outage = things::outage_label(status);
    let paint = |shape: Shape, fill: Color| match outage {
        Some((_, color, _)) => shape.tinted(color).dash(Dash::Dashed),
        None => shape.fill(fill),
    };
    let (ink, sign) =
        outage.map_or((Color::Ink, Sign::MedicalCross), |(_, color, sign)| (color, sign));
    let emblem = |at| sign.shape(at, if outage.is_some() { ink } else { Color::Bad }, 0.8);
    let (roof, eave) = if ctx.layout.room == Room::Wide { (46.0, 5.0) } else { (25.0, 1.0) };
    let (middle, width) = (frame.width / 2.0, frame.width);
    let walls = frame.sub_rect(eave, roof, width - 2.0 * eave, frame.height - roof);
    let (outline, heading) = if ctx.layout.room == Room::Wide {
        let gable = (middle - 12.0).min(24.0);
        let half = [(0.0, roof), (11.0, 22.0), (middle - gable, 22.0), (middle, 0.0)];
        let label = first_fitting(&[name(id), letter(id.0).to_string()], (width - 16.0) * 0.9);
        let title = Shape::centered_label(frame.at(middle, 35.0), label, 15.0).fill(ink);
        (half.to_vec(), [emblem(frame.at(middle, 15.0)), title])
    } else {
        let label = if width >= 90.0 { name(id) } else { letter(id.0).to_string() };
        let sign = emblem(frame.at(middle - 3.0 - text::width(&label, 14.0) / 2.0, 15.5));
        let title = Shape::centered_label(frame.at(middle + 6.0, 15.5), label, 14.0).fill(ink);
        (vec![(0.0, roof), (3.0, 7.0), (middle, 0.0)], [sign, title])
    };
    let side = named_side(ctx, id);
    let heading = match side {
        Some(side) => vec![side_title(id, side, walls).fill(ink)],
        None => heading.to_vec(),
    };
    let roof_color =
        side.map_or(Color::ROOF, |side| SIDE_COLORS[usize::from(side) % SIDE_COLORS.len()].tint());
    let left = outline.iter().map(|(x, y)| frame.at(*x, *y));
    let right = outline.iter().rev().map(|(x, y)| frame.at(width - x, *y));
    let outline: Vec<_> = left.chain(right).collect();
    let item = Item::new(format!("clinic-{}", letter(id.0)), frame)
        .shape(paint(Shape::rect(walls, 0.0), Color::WALL))
        .shape(paint(Shape::polygon(&outline), roof_color))
        .shapes(heading);
    let inside = match outage {
        Some((word, ..)) => {
            let short = if status == Status::Down { "off" } else { "idle" };
            let label = first_fitting(&[word.to_string(), short.to_string()], walls.width - 2.0);
            vec![Item::of_text(
                word,
                Shape::centered_label(walls.center(), label, MIN_FONT_SIZE).fill(ink),
            )]
        }
        None => interior(ctx, id, walls),
    };
    item.children(inside).node(id)
}

/// Returns the text on the roof above `walls`: the clinic's letter and its side of a split.
fn side_title(id: NodeId, side: u16, walls: Rect) -> Shape {
    let letter = letter(id.0);
    let number = side + 1;
    let wordings =
        [format!("{letter}: side {number}"), format!("{letter}:{number}"), letter.to_string()];
    Shape::centered_label(
        walls.at(walls.width / 2.0, -10.0),
        first_fitting(&wordings, walls.width),
        MIN_FONT_SIZE,
    )
}

fn interior(ctx: &SceneContext<'_>, id: NodeId, walls: Rect) -> Vec<Item> {
    if ctx.layout.clinic(id).width < FULL_WIDTH {
        let margin = if walls.width > 80.0 { 5.0 } else { 1.0 };
        let board = walls.sub_rect(margin, 8.0, walls.width - 2.0 * margin, walls.height - 13.0);
        return vec![clipboard(ctx, id, board)];
    }
    let entrance = walls.sub_rect(walls.width - 26.0, 10.0, 20.0, walls.height - 10.0);
    let entrance = Item::new("entrance", entrance).shapes([
        Shape::rect(entrance.sub_rect(0.0, 0.0, 20.0, 16.0), 2.0).fill(Color::Request.tint()),
        Shape::rect(entrance.sub_rect(0.0, 24.0, 20.0, 36.0), 0.0).fill(Color::WOOD),
        Shape::circle(entrance.at(5.0, 43.0), 1.3).flat_fill(Color::Ink),
    ]);
    vec![clipboard(ctx, id, walls.sub_rect(5.0, 11.0, 100.0, 52.0)), entrance]
}

/// Returns whether `copy` holds or supersedes the latest write. If there is no write with a version
/// to compare against, returns whether `copy` differs from the initial record.
pub(super) fn is_current(ctx: &SceneContext<'_>, copy: &Copy) -> bool {
    let latest = ctx.requests.write.as_ref().and_then(|write| write.version);
    latest.map_or(!labels::is_blank(copy), |version| copy.covers(version, ctx.lesson.conflict))
}

/// Whether the story asks to show restarts, and clinic `id` has been down.
pub(super) fn has_restarted(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    let mut outages =
        ctx.shot.trace.fault_intervals.iter().filter(|it| it.start_event <= ctx.shot.event);
    ctx.shot.has_cue(RESTARTS) && outages.any(|it| it.kind == FaultIntervalKind::Down(id))
}

/// Returns the first line of a clipboard, and wordings for the second one, from long to short. The
/// lines name the allergy, both of two entries, or else the latest entry and the number of entries.
fn lines(ctx: &SceneContext<'_>, copy: &Copy, max_width: f64) -> (String, Vec<String>) {
    let (entries, version) = (chart::union(copy), labels::version(copy));
    let name = |entry: &str| {
        let text = capitalized(entry);
        if ctx.layout.has_readable_charts() {
            return labels::shortened(&text, max_width);
        }
        // The legend spells out what a narrow chart has no room for.
        let initial = text.chars().take(1).collect();
        first_fitting(&[text, initial], max_width)
    };
    let two_lines = |first: &str, second: &str| {
        (name(first), vec![format!("{}, {version}", name(second)), name(second)])
    };
    match entries[..] {
        [] => (first_fitting(&["No allergies".into(), "None".into()], max_width), Vec::new()),
        [only] if !chart::has_chart(copy) => match only.text.split_once(", ") {
            Some((first, rest)) => two_lines(first, rest),
            None => (name(only.text), vec![format!("allergy, {version}")]),
        },
        [first, second] => two_lines(first.text, second.text),
        [.., latest] => {
            let count = entry_count(entries.len());
            let has_others = entries.len() > 1;
            let with_version = format!("{count}, {version}");
            (
                name(latest.text),
                [with_version].into_iter().chain(has_others.then_some(count)).collect(),
            )
        }
    }
}

fn clipboard(ctx: &SceneContext<'_>, id: NodeId, frame: Rect) -> Item {
    let clinic = ctx.shot.world.node(id);
    let copy = ctx.copy(id);
    let hints = labels::letters(clinic.hints.keys());
    let hints = [format!("hint for {hints}"), format!("for {hints}"), "hint".to_string()];
    let hints = if clinic.hints.is_empty() { &[][..] } else { &hints };
    let read = ctx.requests.read.as_ref().filter(|_| ctx.shot.has_cue(NO_QUORUMS));
    let second_write = ctx.requests.read.as_ref().and_then(|request| request.version);
    let stale_read = read.filter(|read| read.missed_write(ctx.lesson, ctx.shot).is_some());
    let color = match copy {
        _ if stale_read.is_some_and(|read| read.has_reply_from(id)) => Color::Bad,
        _ if !ctx.lesson.is_replica(id) && !hints.is_empty() => Color::Warn,
        _ if second_write == Some(copy.newest()) => READ,
        copy if is_current(ctx, copy) => WRITE,
        _ => Color::MutedText,
    };
    let max_width = frame.width - 4.0;
    let (value, version) = if ctx.lesson.is_replica(id) {
        let version = labels::version(copy);
        let with_hints =
            hints.iter().take(1).chain(hints.last()).map(|it| format!("{version}, {it}"));
        let plain = [version.clone(), labels::short_version(copy)];
        let is_repaired = color == WRITE && ctx.requests.repaired.contains(&id);
        let repaired = is_repaired.then(|| format!("{version}, repaired"));
        let status = repaired.or(has_restarted(ctx, id).then(|| format!("{version}, restarted")));
        let (value, captions) = lines(ctx, copy, max_width);
        let has_one_line = frame.height < TWO_LINES;
        let captions = captions.into_iter().filter(|_| !has_one_line);
        // If only one line fits, the version would make conflicting charts look the same.
        let rival = (has_one_line && ctx.has_conflict(id)).then(|| value.clone());
        let versions: Vec<_> =
            with_hints.chain(status).chain(captions).chain(rival).chain(plain).collect();
        (value, first_fitting(&versions, max_width))
    } else {
        (
            first_fitting(&["Fallback".to_string(), "Spare".to_string()], max_width),
            first_fitting(hints, max_width),
        )
    };
    let value = if frame.height < TWO_LINES { String::new() } else { value };
    let is_allergy = color == WRITE && !chart::has_chart(copy);
    let has_alert =
        is_allergy && !value.is_empty() && text::width(&value, MIN_FONT_SIZE) + 20.0 < max_width;
    let (middle, shift) = (frame.width / 2.0, if has_alert { 9.0 } else { 0.0 });
    let (center, pitch) = (frame.height / 2.0 + 2.5, if value.is_empty() { 0.0 } else { 9.0 });
    let alert = frame.at(middle - text::width(&value, MIN_FONT_SIZE) / 2.0 - 1.0, center - pitch);
    let ink = if color == Color::MutedText { Color::Ink } else { color };
    let clip = (frame.width * 0.3).min(26.0);
    let sibling = Shape::rect(frame.sub_rect(3.0, 3.0, frame.width, frame.height), 5.0);
    Item::new("chart", frame)
        .shapes((copy.items().len() > 1).then(|| sibling.tinted(READ).stroke(READ, 1.4)))
        .shapes([
            Shape::rect(frame, 5.0).tinted(color).stroke(color, 1.4),
            Shape::rect(frame.sub_rect(middle - clip / 2.0, -4.0, clip, 8.0), 3.0)
                .fill(Color::METAL),
            Shape::centered_label(frame.at(middle + shift, center - pitch), value, MIN_FONT_SIZE)
                .fill(ink),
            Shape::centered_label(frame.at(middle, center + pitch), version, MIN_FONT_SIZE)
                .fill(color),
        ])
        .children(has_alert.then(|| {
            let sign = Sign::Alert.shape(alert, color, 0.75);
            Item::new("alert", Rect::around(alert, 14.0, 14.0)).shape(sign)
        }))
}
