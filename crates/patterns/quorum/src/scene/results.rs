//! Draws the text beside the rows of the inset: the sum R + W, the outcome of a conflict, or the
//! result of each request.

use super::clinic::{has_restarted, is_current};
use super::cue::{APART, NO_OVERLAP};
use super::entries::Listing;
use super::inset::{Row, too_few, written_back};
use super::labels::{self, first_fitting};
use super::requests::{Request, State};
use super::{READ, SceneContext, WRITE};
use crate::engine::chart;
use crate::text::names::entry_count;
use lesson::draw::{Anchor, Color, Item, Point, Shape};
use sim::NodeId;

/// Returns a cause and its effect: how the clinics have merged conflicting charts if that decided
/// the answer to `read`, and otherwise how R + W compares with N.
fn explanation(ctx: &SceneContext<'_>, read: Option<&Request>) -> Option<(String, String, Color)> {
    let Some(answer) = read.and_then(Request::answer) else {
        let has_conflict = ctx.lesson.replicas().any(|id| ctx.has_conflict(id));
        return has_conflict.then(|| ("Conflict".into(), "charts differ".into(), Color::Warn));
    };
    if ctx.shot.has_cue(NO_OVERLAP) {
        return None;
    }
    let r = ctx.lesson.replies_needed();
    let w = ctx.lesson.acks_needed();
    let n = ctx.lesson.n;
    let (missing, lost) = Listing::of(ctx).map_or((0, 0), |it| (it.missing.len(), it.lost));
    let is_stale = read?.missed_write(ctx.lesson, ctx.shot).is_some();
    Some(if lost > 0 {
        ("Last writer wins".into(), format!("{} lost", entry_count(lost)), Color::Bad)
    } else if answer.items().len() > 1 && missing == 0 && !is_stale {
        (labels::version(answer), "nothing is lost".into(), Color::Answer)
    } else if r + w <= n {
        let effect = if ctx.shot.has_cue(APART) { "no overlap" } else { "can miss" };
        (format!("{r} + {w} ≤ {n}"), effect.into(), Color::Bad)
    } else if missing > 0 {
        (format!("{r} + {w} > {n}"), format!("yet {missing} missing"), Color::Bad)
    } else if is_stale {
        // A stand-in, a lost disk or a wrong clock can defeat the overlap.
        (format!("{r} + {w} > {n}"), "yet stale".into(), Color::Bad)
    } else if ctx.requests.write.as_ref().is_some_and(|write| write.state != State::Saved) {
        // An unconfirmed write has no quorum to overlap with.
        return None;
    } else {
        (format!("{r} + {w} > {n}"), "must overlap".into(), Color::Answer)
    })
}

/// Returns the text to the right of the rows, which is normally the `explanation`. If the write
/// failed or two reads are shown, the text gives each request's result instead.
pub(super) fn results(ctx: &SceneContext<'_>, rows: &[Row<'_>]) -> Vec<Item> {
    const MAX_WIDTH: f64 = 112.0;
    let last = ctx.nodes().last().unwrap_or(NodeId(0));
    let line = |index: usize, label: String, color: Color| {
        let cell = ctx.layout.cell(last, index);
        let free = ctx.layout.room.area().width - cell.right() - 18.0;
        let text =
            Shape::centered_label(cell.at(cell.width + 14.0, cell.height / 2.0), label, 16.0);
        Item::of_text(
            format!("result-{index}"),
            text.anchor(Anchor::Start).fit_text(free).fill(color),
        )
    };
    let narrow_y = if ctx.layout.has_readable_charts() { 304.0 } else { 293.0 };
    let below = |label: String, color: Color| {
        Item::of_text(
            "result-0",
            Shape::centered_label(Point::new(180.0, narrow_y), label, 14.0).fill(color),
        )
    };
    if ctx.requests.has_two_writers {
        let fate = |(index, row): (usize, &Row<'_>)| {
            let write = row.request.filter(|write| write.state == State::Saved)?;
            let holds = |id| match chart::added(&write.value) {
                Some(entry) => chart::union(ctx.copy(id)).contains(&entry),
                None => ctx.copy(id).items().iter().any(|it| Some(it.version) == write.version),
            };
            let is_kept = ctx.lesson.replicas().any(holds);
            // A write that only fallback nodes have is neither kept nor lost yet.
            let version = write.version?;
            ctx.lesson.replicas().find(|id| ctx.copy(*id).covers(version, ctx.lesson.conflict))?;
            let (label, color) = if is_kept { ("kept", row.color) } else { ("lost", Color::Bad) };
            if ctx.layout.is_wide() {
                return Some(line(index, label.into(), color));
            }
            let which = ["earlier", "later"][index];
            (!is_kept).then(|| below(format!("The {which} write is lost"), color))
        };
        let most = if ctx.layout.is_wide() { 2 } else { 1 };
        return rows.iter().enumerate().filter_map(fate).take(most).collect();
    }
    if let Some(first) = written_back(ctx).filter(|_| ctx.layout.is_wide()) {
        let replies = first.counted.iter().filter_map(|(_, copy)| copy.as_ref());
        let found = replies.max_by_key(|copy| copy.newest()).map(labels::short_version);
        let next = rows.get(2).and_then(|row| row.request?.answer()).map(labels::short_version);
        let lines = [
            found.map(|it| line(0, format!("finds {it}"), READ)),
            first.answer().map(|_| line(1, "then answers".into(), WRITE)),
            next.map(|it| line(2, format!("finds {it}"), READ)),
        ];
        return lines.into_iter().flatten().collect();
    }
    let blocked = rows[0].request.and_then(|write| Some((too_few(ctx, write)?, write.needs)));
    if let Some((count, needs)) = blocked.filter(|_| ctx.layout.is_wide()) {
        return vec![line(0, format!("{count} up, needs {needs}"), Color::Bad)];
    }
    let failed = rows[0].request.filter(|write| write.has_failed());
    if rows.len() == 2 && failed.is_none() {
        let Some((cause, effect, color)) = explanation(ctx, rows[1].request) else {
            return Vec::new();
        };
        if ctx.layout.is_wide() {
            return vec![line(0, cause, color), line(1, effect, color)];
        }
        return vec![below(format!("{cause}: {effect}"), color)];
    }
    if !ctx.layout.is_wide() {
        let restarted: Vec<NodeId> = ctx.nodes().filter(|id| has_restarted(ctx, *id)).collect();
        let label = format!("{} restarted", labels::letters(restarted.iter()));
        return Vec::from_iter((!restarted.is_empty()).then(|| below(label, Color::Answer)));
    }
    let shortfall = failed.filter(|write| write.state != State::Full).map(|write| {
        line(0, format!("Only {} of {}", write.counted.len(), write.needs), Color::Warn)
    });
    let earlier = ctx.requests.earlier_read.as_ref().and_then(Request::answer);
    let has_seen_write = earlier.is_some_and(|copy| is_current(ctx, copy));
    let answers = rows.iter().enumerate().filter_map(|(index, row)| {
        let copy = row.request.filter(|_| row.color == READ)?.answer()?;
        let wordings = [labels::capitalized(&labels::allergies(copy)), labels::version(copy)];
        let color = if is_current(ctx, copy) {
            WRITE
        } else if index > 1 && has_seen_write {
            Color::Bad
        } else {
            Color::MutedText
        };
        Some(line(index, first_fitting(&wordings, MAX_WIDTH), color))
    });
    shortfall.into_iter().chain(answers).collect()
}
