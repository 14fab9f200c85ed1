//! Draws a server's latest comments in causal order. They appear beside the user's phone, or on the
//! server in a run without likes, and in the inset, the scene's explanatory panel. The inset marks
//! each as "shown", "waiting", "waited" or "too early".
//!
//! A comment is waiting while the server holds it back until an earlier comment arrives. A reply is
//! too early if it is shown without its parent.

use super::{INSET, SceneContext, color};
use crate::VectorClocks;
use crate::engine::feed::Comment;
use crate::engine::message::Note;
use crate::engine::slot;
use lesson::Shot;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Dash, Item, Rect, Shape, Sign, things};
use sim::NodeId;
use sim::sorted::sort_by_key;

#[derive(Copy, Clone, PartialEq, Eq)]
enum State {
    Shown,
    /// Shown without its parent comment.
    Early,
    Waiting,
}

/// Whether the run has comments but no likes. In free play, the learner can like at any time.
pub(super) fn are_the_subject(shot: &Shot<'_, VectorClocks>) -> bool {
    let has = |facts: &[&str]| {
        let mut notes = shot.trace.records.iter().flat_map(|record| &record.notes);
        notes.any(|note| facts.contains(&note.fact_id))
    };
    !shot.has_cue(lesson::live::LIVE_SCENE_CUE)
        && !has(&["likes", "unlikes"])
        && has(&["comments", "replies"])
}

pub(super) fn has_early_reply(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    comments(ctx, id).iter().any(|(_, state)| *state == State::Early)
}

/// Returns the comments of server `id` in causal order, with the held-back ones last. The result is
/// empty if the server is down.
fn comments<'s>(ctx: &SceneContext<'s>, id: NodeId) -> Vec<(&'s Comment, State)> {
    if ctx.is_down(id) {
        return Vec::new();
    }
    let server = ctx.world.node(id);
    let thread = &server.feed.thread;
    let shown = thread.comments().map(|comment| {
        let is_early = comment.answers.is_some_and(|dot| !thread.shows(&dot));
        (comment, if is_early { State::Early } else { State::Shown })
    });
    let mut all: Vec<_> =
        shown.chain(server.held.values().map(|it| (it, State::Waiting))).collect();
    sort_by_key(&mut all, |(comment, state)| {
        (*state == State::Waiting, comment.after.0.entries().map(|(_, count)| count).sum::<u64>())
    });
    all
}

pub(super) fn summary(ctx: &SceneContext<'_>, id: NodeId) -> Option<String> {
    let all = comments(ctx, id);
    let waiting = all.iter().filter(|(_, state)| *state == State::Waiting).count();
    let shown = all.len() - waiting;
    (!all.is_empty()).then(|| format!("comments: {shown} shown and {waiting} waiting"))
}

/// Draws a server's latest comments beside its user's phone, unless the server itself lists them.
pub(super) fn beside_phone(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let layout = ctx.layout.server_layout(id);
    let area = layout.comments.filter(|_| !ctx.is_about_comments)?;
    list(ctx, id, area, layout.phone.y).map(|list| list.with_click_node(id))
}

/// Draws a server's latest comments in `area`, which is a part of that server.
pub(super) fn on_server(ctx: &SceneContext<'_>, id: NodeId, area: Rect) -> Option<Item> {
    let label =
        Shape::centered_label(area.center(), "no comments", MIN_FONT_SIZE).fill(Color::MutedText);
    let empty = (!ctx.is_down(id)).then(|| Item::of_text("empty", label));
    list(ctx, id, area, area.y).or(empty)
}

/// Draws a short list of a server's latest comments. It is aligned with the edge of `area` that is
/// nearest to `anchor_y`, so that it grows away from there.
fn list(ctx: &SceneContext<'_>, id: NodeId, area: Rect, anchor_y: f64) -> Option<Item> {
    let pitch = (area.height / 2.0).clamp(21.0, 23.0);
    let all = comments(ctx, id);
    let (omitted, listed) = latest(&all, (area.height / pitch) as usize);
    let rows = (listed.len() + usize::from(omitted > 0)) as f64;
    let top = if area.bottom() <= anchor_y { area.height - rows * pitch } else { 0.0 };
    let frame = area.sub_rect(0.0, top, area.width, rows * pitch);
    let mut row_frames =
        (0..).map(|row| frame.sub_rect(0.0, f64::from(row) * pitch, frame.width, pitch - 2.0));
    let mut item = Item::new(format!("comments-{}", id.0 + 1), frame);
    if omitted > 0 {
        item = item.children(row_frames.next().map(|row_frame| omitted_label(row_frame, omitted)));
    }
    let pills = listed.iter().zip(row_frames).map(|((comment, state), row_frame)| {
        let waiting = ["waiting: ".to_string() + &comment.text, "1 waiting".to_string()];
        let wordings = wordings(comment);
        pill(
            comment,
            *state,
            row_frame,
            if *state == State::Waiting { &waiting } else { &wordings },
            MIN_FONT_SIZE,
        )
    });
    (!all.is_empty()).then(|| item.children(pills))
}

/// Returns the inset that lists one server's comments, each with a status label.
pub(super) fn inset(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let (frame, layout, all) = (ctx.layout.inset(), &ctx.layout, comments(ctx, id));
    let has = |wanted: State| all.iter().any(|(_, state)| *state == wanted);
    let border = if has(State::Early) { Color::Bad } else { Color::ThinLine };
    let title = format!("Comments at {}", slot::server(id));
    let mut item = things::titled_panel(INSET, frame, &title, border);
    let (margin, top, pitch, rows) = layout.pick((16.0, 42.0, 46.0, 5), (8.0, 30.0, 29.0, 4));
    let (size, status_width) = layout.pick((16.0, 104.0), (MIN_FONT_SIZE, 82.0));
    let width = frame.width - 2.0 * margin - status_width;
    let height = layout.pick(38.0, 26.0);
    let mut row_frames =
        (0..).map(|row| frame.sub_rect(margin, top + f64::from(row) * pitch, width, height));
    let status = |key: &str, row_frame: Rect, (word, color, sign): (&str, Color, Sign)| {
        let sign = layout.is_wide().then_some(sign);
        let center = row_frame.at(width + 6.0 + things::chip_width(word, sign) / 2.0, height / 2.0);
        things::chip(&format!("{key}-{word}"), center, word, color, sign)
    };
    let has_gap = has(State::Early) || has(State::Waiting);
    let (omitted, listed) = latest(&all, rows - usize::from(has_gap));
    if omitted > 0 {
        item = item.children(row_frames.next().map(|row_frame| omitted_label(row_frame, omitted)));
    }
    let gap_before = listed.iter().position(|(_, state)| *state != State::Shown);
    for (index, (comment, state)) in listed.iter().enumerate() {
        if gap_before == Some(index)
            && let Some(row_frame) = row_frames.next()
        {
            let outline =
                Shape::rect(row_frame, 10.0).stroke(Color::ThinLine, 1.5).dash(Dash::Dashed);
            let label = Shape::centered_label(row_frame.center(), "Earlier comment", MIN_FONT_SIZE)
                .fill(Color::MutedText);
            item = item.child(Item::new("gap", row_frame).shapes([outline, label])).child(status(
                "gap",
                row_frame,
                ("missing", Color::Ink, Sign::Cross),
            ));
        }
        let Some(row_frame) = row_frames.next() else { break };
        let pill = pill(comment, *state, row_frame, &wordings(comment), size);
        let label = match state {
            State::Shown if was_held(ctx, id, comment) => ("waited", Color::Answer, Sign::Wait),
            State::Shown => ("shown", Color::Answer, Sign::Check),
            State::Early => ("too early", Color::Bad, Sign::Alert),
            State::Waiting => ("waiting", Color::Warn, Sign::Wait),
        };
        item = item.child(status(&pill.key, row_frame, label)).child(pill);
    }
    item
}

fn was_held(ctx: &SceneContext<'_>, id: NodeId, comment: &Comment) -> bool {
    ctx.shot.notes().iter().any(|(_, node, note)| {
        *node == id && matches!(note, Note::HeldBack { comment: held, .. } if held == comment)
    })
}

/// Shortens a list to fit the given number of rows. Returns the number of leading elements to omit,
/// and the remaining elements. If any are omitted, one row is reserved to show their number.
fn latest<T>(all: &[T], rows: usize) -> (usize, &[T]) {
    let omitted = if all.len() > rows { all.len() + 1 - rows } else { 0 };
    (omitted, &all[omitted..])
}

fn omitted_label(row_frame: Rect, count: usize) -> Item {
    let label = Shape::centered_label(row_frame.center(), format!("{count} more"), MIN_FONT_SIZE);
    Item::of_text("earlier", label.fill(Color::MutedText))
}

fn wordings(comment: &Comment) -> [String; 3] {
    let kind = if comment.answers.is_some() { "A reply" } else { "A comment" };
    [format!("{}: {}", comment.author, comment.text), comment.text.clone(), kind.to_string()]
}

fn pill(comment: &Comment, state: State, frame: Rect, wordings: &[String], size: f64) -> Item {
    let (edge, ink, dash) = match state {
        State::Shown => (color(comment.dot.participant.server), Color::Ink, Dash::Solid),
        State::Early => (Color::Bad, Color::Bad, Dash::Solid),
        State::Waiting => (Color::Warn, Color::Warn, Dash::Dashed),
    };
    let label = first_fitting(wordings, size, frame.width - 8.0);
    let start = frame.at(0.2 * frame.height + 2.0, frame.height / 2.0 + 0.36 * size);
    Item::new(format!("comment-{}-{}", comment.dot.participant, comment.dot.sequence_number), frame)
        .shapes([
            Shape::rect(frame, 0.3 * frame.height).tinted(edge).stroke(edge, 1.0).dash(dash),
            Shape::text(start, label, size).fit_text(frame.right() - start.x - 2.0).fill(ink),
        ])
}
