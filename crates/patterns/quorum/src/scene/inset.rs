//! Draws the inset: the panel below the clinics that shows who is in each quorum and where the
//! quorums overlap. Also draws the legend of versions and labels such as "missed it".
//!
//! The inset has one row for the write quorum and one for each read quorum, with a cell below each
//! clinic. A clinic that is in both the write quorum and the read quorum gets a frame.

use super::clinic::is_current;
use super::cue::{APART, NO_OVERLAP, NO_QUORUMS, TRADE_OFF, WRITE_BACK};
use super::labels::{self, first_fitting};
use super::requests::{Request, State};
use super::results::results;
use super::{READ, SceneContext, WRITE, repair};
use crate::Handoff;
use crate::engine::message::{Message, OpKind};
use crate::engine::record::{Copy, letter};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Room, Shape, Sign, things};
use lesson::kit::words::pluralize;
use sim::{NodeId, SortedSet, Status};

/// The title of the row of an add that is still reading the chart.
pub(super) const READS_FIRST: &str = "Reads first";

/// One quorum's row in the inset.
pub(super) struct Row<'s> {
    key: &'static str,
    pub(super) title: &'static str,
    pub(super) color: Color,
    pub(super) request: Option<&'s Request>,
}

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let mut items: Vec<Item> = legend(ctx).into_iter().collect();
    if ctx.shot.has_cue(NO_QUORUMS) {
        items.extend(ctx.nodes().filter_map(|id| write_status(ctx, id)));
        return items;
    }
    let rows = rows(ctx);
    items.extend(overlaps(ctx, &rows));
    items.extend(separate_quorums(ctx, &rows));
    items.extend(rows.iter().enumerate().map(|(index, it)| row(ctx, index, it)));
    items.extend(results(ctx, &rows));
    items
}

/// Returns the first read, if the story shows its write-back and that write-back has begun.
pub(super) fn written_back<'s>(ctx: &'s SceneContext<'_>) -> Option<&'s Request> {
    let first = ctx.requests.earlier_read.as_ref().or(ctx.requests.read.as_ref())?;
    let has_begun = first.state == State::WritingBack || !first.written_back.is_empty();
    (has_begun && ctx.shot.has_cue(WRITE_BACK)).then_some(first)
}

pub(super) fn is_write_back(ctx: &SceneContext<'_>, row: &Row<'_>) -> bool {
    row.color == WRITE && written_back(ctx).is_some()
}

/// Returns whether clinic `id` is in the quorum of `row`.
pub(super) fn is_member(ctx: &SceneContext<'_>, row: &Row<'_>, id: NodeId) -> bool {
    row.request.is_some_and(|request| {
        if is_write_back(ctx, row) {
            request.written_back.iter().take(ctx.lesson.w.into()).any(|it| *it == id)
        } else {
            request.has_reply_from(id)
        }
    })
}

/// Whether the reply of the clinic `id` to `request` has arrived or is on its way.
fn has_replied(ctx: &SceneContext<'_>, request: &Request, id: NodeId) -> bool {
    let flights = ctx.shot.visible_messages();
    let mut replies = flights.iter().filter(|(it, sent)| it.is_in_transit() && sent.from == id);
    request.has_reply_from(id)
        || replies.any(|(_, sent)| match sent.message {
            Message::Ack { op, .. } => *op == request.op,
            Message::Has { op, .. } => *op == request.op && request.version.is_none(),
            _ => false,
        })
}

/// Returns the number of running clinics, if `request` is waiting and they are too few for it.
pub(super) fn too_few(ctx: &SceneContext<'_>, request: &Request) -> Option<usize> {
    let is_up = |id: &NodeId| ctx.shot.status(*id) != Status::Down;
    // The reply of a clinic that has crashed since still counts.
    let may_count = |id: &NodeId| is_up(id) || has_replied(ctx, request, *id);
    let possible = ctx.lesson.replicas().filter(may_count).count();
    let is_waiting = match request.state {
        State::Waiting => ctx.lesson.handoff != Handoff::Sloppy,
        State::Querying => request.reads_first(),
        _ => false,
    };
    let running = ctx.lesson.replicas().filter(is_up).count();
    (is_waiting && possible < usize::from(request.needs)).then_some(running)
}

/// Returns the labels of a clinic whose absence from a quorum decides the outcome: it is down while
/// too few clinics are up, or it has the write that a read has missed.
fn gap_labels(ctx: &SceneContext<'_>, row: &Row<'_>, id: NodeId) -> Vec<String> {
    let Some(request) = row.request else { return Vec::new() };
    let is_needed = too_few(ctx, request).is_some() || request.state == State::TimedOut;
    if is_needed && ctx.shot.status(id) == Status::Down && !has_replied(ctx, request, id) {
        return ["cannot answer", "down", "×"].map(String::from).into();
    }
    let write = ctx.requests.write.as_ref().filter(|write| write.has_reply_from(id));
    let shows_miss = row.key == "second-read-row" || ctx.shot.has_cue(APART);
    let has_missed = shows_miss && request.answer().is_some_and(|copy| !is_current(ctx, copy));
    match write.and_then(|write| write.version).filter(|_| has_missed) {
        Some(version) => vec![format!("v{} missed", version.counter), "missed".into(), "×".into()],
        None => Vec::new(),
    }
}

pub(super) fn rows<'s>(ctx: &'s SceneContext<'_>) -> Vec<Row<'s>> {
    let (write, read) = (ctx.requests.write.as_ref(), ctx.requests.read.as_ref());
    if let Some(first) = written_back(ctx) {
        let next = Row { key: "read-row", title: "Next read", color: READ, request: read };
        let steps = [
            Row { key: "first-read-row", title: "First read", color: READ, request: Some(first) },
            Row { key: "write-row", title: "Write-back", color: WRITE, request: Some(first) },
        ];
        return steps.into_iter().chain(ctx.requests.earlier_read.as_ref().map(|_| next)).collect();
    }
    if ctx.requests.has_two_writers {
        let row = |key, title, color, request: Option<&'s Request>| {
            let title = if request.is_some_and(Request::reads_first) { READS_FIRST } else { title };
            Row { key, title, color, request }
        };
        return vec![
            row("write-row", "Earlier write", WRITE, write),
            row("read-row", "Later write", READ, read),
        ];
    }
    let title = match write {
        Some(write) if write.has_failed() => "Failed write",
        Some(write) if write.reads_first() => READS_FIRST,
        _ => "Write quorum",
    };
    let mut rows = vec![Row { key: "write-row", title, color: WRITE, request: write }];
    let reads = match &ctx.requests.earlier_read {
        Some(earlier) => vec![("First read", Some(earlier)), ("Next read", read)],
        None if read.is_some_and(Request::has_failed) => vec![("Failed read", read)],
        None if read.is_some() && ctx.requests.active() == OpKind::Write => {
            vec![("Earlier read", read)]
        }
        None => vec![("Read quorum", read)],
    };
    let keyed = ["read-row", "second-read-row"].into_iter().zip(reads);
    rows.extend(keyed.map(|(key, (title, request))| Row { key, title, color: READ, request }));
    rows
}

fn row(ctx: &SceneContext<'_>, index: usize, row: &Row<'_>) -> Item {
    let cell = |id: NodeId| {
        let frame = ctx.layout.cell(id, index);
        let counted = row.request.and_then(|it| it.counted.iter().find(|(from, _)| *from == id));
        let (outline, gap) = (Shape::rect(frame, 6.0), gap_labels(ctx, row, id));
        let (state, outline, wordings, ink) = match counted {
            _ if is_write_back(ctx, row) && is_member(ctx, row, id) => {
                let version = labels::short_version(ctx.copy(id));
                let wordings = vec![format!("stored {version}"), version];
                ("written", outline.flat_fill(row.color), wordings, Color::TextOnFill)
            }
            Some((_, copy)) if !is_write_back(ctx, row) => {
                let owners = row.request.into_iter().flat_map(|it| it.replaced_by(id)).collect();
                let mut wordings = read_labels(ctx, row, id, copy.as_ref());
                wordings.extend(reply_labels(copy.as_ref(), &owners));
                ("counted", outline.flat_fill(row.color), wordings, Color::TextOnFill)
            }
            _ if is_write_back(ctx, row)
                && row.request.is_some_and(|it| it.written_back.contains(&id)) =>
            {
                let outline = outline.hollow().stroke(Color::ThinLine, 1.2).dash(Dash::Dashed);
                ("late", outline, vec!["stored, late ACK".into(), "late".into()], row.color)
            }
            _ if !gap.is_empty() => {
                ("gap", outline.tinted(Color::Bad).dash(Dash::Dashed), gap, Color::Bad)
            }
            _ => {
                let outline = outline.hollow().stroke(Color::ThinLine, 1.2).dash(Dash::Dashed);
                let read = row.request.filter(|_| row.color == READ);
                match read.and_then(|it| repair::reply(ctx, it, id)).map(labels::short_version) {
                    Some(it) => {
                        let wordings = vec![format!("late reply: {it}"), format!("late {it}"), it];
                        ("late", outline, wordings, row.color)
                    }
                    None => ("empty", outline, Vec::new(), Color::MutedText),
                }
            }
        };
        let label = Shape::centered_label(
            frame.center(),
            first_fitting(&wordings, frame.width - 6.0),
            MIN_FONT_SIZE,
        );
        Item::new(format!("{}-{state}", letter(id.0)), frame).shapes([outline, label.fill(ink)])
    };
    let mut cells: Vec<Item> = ctx.nodes().map(cell).collect();
    if ctx.layout.has_row_titles() {
        let first = cells[0].bounds;
        let (gap, size) = if ctx.layout.is_wide() { (16.0, 14.0) } else { (6.0, MIN_FONT_SIZE) };
        let first_word = row.title.split(' ').next().unwrap_or_default();
        let wordings = [row.title, first_word];
        let title = text::first_fitting(&wordings, size, first.x - gap);
        let title = Shape::centered_label(first.at(-gap, first.height / 2.0), title, size);
        cells.push(Item::of_text(row.title, title.anchor(Anchor::End).fill(row.color)));
    }
    let bounds = cells.iter().map(|cell| cell.bounds).reduce(Rect::union).unwrap_or_default();
    Item::new(row.key, bounds).children(cells)
}

/// Returns the labels of a reply to a read that say more than its version: which of two reads it
/// belongs to if the rows have no titles, or that the read has written a newer copy back.
fn read_labels(
    ctx: &SceneContext<'_>,
    row: &Row<'_>,
    id: NodeId,
    reply: Option<&Copy>,
) -> Vec<String> {
    let Some((read, reply)) = row.request.zip(reply) else { return Vec::new() };
    let version = labels::short_version(reply);
    if let Some(earlier) = &ctx.requests.earlier_read
        && !ctx.layout.has_row_titles()
    {
        let which = if read.op == earlier.op { "first" } else { "next" };
        return vec![format!("{which} {version}"), which.to_string()];
    }
    let is_updated = read.written_back.contains(&id) && written_back(ctx).is_none();
    let newer = read.answer().filter(|answer| is_updated && *answer != reply);
    Vec::from_iter(newer.map(|it| format!("{version}, got {}", labels::short_version(it))))
}

/// Returns the labels of a counted reply. `owners` are the replicas for which it stands in.
fn reply_labels(copy: Option<&Copy>, owners: &SortedSet<NodeId>) -> Vec<String> {
    if !owners.is_empty() {
        let (letters, count) = (labels::letters(owners.iter()), owners.len());
        let (long, short) = (format!("ACK for {letters}"), format!("for {letters}"));
        return vec![long, short, pluralize(count as u64, "ACK"), format!("×{count}")];
    }
    let Some(copy) = copy else { return vec!["ACK".into(), "W".into()] };
    let version = labels::short_version(copy);
    vec![format!("replied {version}"), format!("read {version}"), version, "R".into()]
}

/// Returns the clinics that both acknowledged the write and replied to the read, or `None` if the
/// scene does not compare the quorums. Of two reads, the one directly below the write counts.
pub(super) fn in_both(ctx: &SceneContext<'_>, rows: &[Row<'_>]) -> Option<Vec<NodeId>> {
    let at = usize::from(written_back(ctx).is_some());
    let pair = rows.get(at..at + 2)?;
    let is_answered = pair[1].request.is_some_and(|read| read.answer().is_some());
    // If the read is older than the write, their overlap means nothing.
    let is_later = ctx.requests.active() == OpKind::Read;
    let has_written = !pair[0].request?.reads_first();
    if !(is_answered && is_later && has_written) || ctx.shot.has_cue(NO_OVERLAP) {
        return None;
    }
    Some(ctx.nodes().filter(|id| pair.iter().all(|row| is_member(ctx, row, *id))).collect())
}

/// Returns a frame around each clinic that is in both quorums.
fn overlaps(ctx: &SceneContext<'_>, rows: &[Row<'_>]) -> Vec<Item> {
    let at = usize::from(written_back(ctx).is_some());
    let frame = |id: NodeId| {
        let top = if rows.len() == 2 { ctx.layout.clinic(id) } else { ctx.layout.cell(id, at) };
        let margin = if ctx.layout.room == Room::Wide && rows.len() == 2 { 4.0 } else { 2.5 };
        let bounds = top.union(ctx.layout.cell(id, at + 1)).grown(margin);
        let shape = Shape::rect(bounds, 9.0).tinted(Color::Answer).stroke(Color::Answer, 2.2);
        Item::new(format!("overlap-{}", letter(id.0)), bounds).shape(shape).into_backdrop()
    };
    in_both(ctx, rows).unwrap_or_default().into_iter().map(frame).collect()
}

/// Returns a frame around each group of neighboring clinics in one quorum, in that quorum's color,
/// if the story shows that the quorums have no clinic in common.
fn separate_quorums(ctx: &SceneContext<'_>, rows: &[Row<'_>]) -> Vec<Item> {
    let margin = if ctx.layout.room == Room::Wide { 4.0 } else { 2.5 };
    let clinics: Vec<NodeId> = ctx.nodes().collect();
    let mut frames = Vec::new();
    for row in rows.iter().filter(|_| ctx.shot.has_cue(APART)) {
        for group in clinics.split(|id| !is_member(ctx, row, *id)) {
            let (Some(first), Some(last)) = (group.first(), group.last()) else { continue };
            let clinics = ctx.layout.clinic(*first).union(ctx.layout.clinic(*last));
            let bounds = clinics.union(ctx.layout.cell(*last, 1)).grown(margin);
            let shape = Shape::rect(bounds, 9.0).tinted(row.color).stroke(row.color, 2.2);
            let key = format!("apart-{}", letter(first.0));
            frames.push(Item::new(key, bounds).shape(shape).into_backdrop());
        }
    }
    frames
}

/// Returns the label below a clinic that shows whether the write reached it. The label appears only
/// after the write has been confirmed or has failed.
fn write_status(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    ctx.requests.write.as_ref().filter(|write| !write.is_open())?;
    let is_on_its_way = ctx.shot.visible_messages().iter().any(|(delivery, sent)| {
        delivery.is_in_transit() && sent.to == id && matches!(sent.message, Message::Write { .. })
    });
    let (long, short, color, sign) = if is_current(ctx, &ctx.shot.world.node(id).copy) {
        ("has the write", "has it", WRITE, Sign::Check)
    } else if is_on_its_way {
        ("write is slow", "slow", Color::Warn, Sign::Wait)
    } else {
        ("missed it", "missed", Color::Warn, Sign::Cross)
    };
    let (key, center) = (format!("{short}-{}", id.0), ctx.layout.cell(id, 0).center());
    Some(match ctx.layout.room {
        Room::Wide => things::chip(&key, center.offset(0.0, 6.0), long, color, Some(sign)),
        Room::Presenting => things::chip(&key, center.offset(0.0, 8.0), long, color, None),
        Room::Narrow => {
            Item::of_text(key, Shape::centered_label(center, short, MIN_FONT_SIZE).fill(color))
        }
    })
}

/// Returns a legend such as "v2: penicillin", for layouts in which the clinics' charts have room
/// only for the version number.
fn legend(ctx: &SceneContext<'_>) -> Option<Item> {
    let copies = || ctx.lesson.replicas().map(|id| ctx.copy(id));
    let newest = copies().max_by_key(|copy| copy.newest())?;
    let oldest = copies().min_by_key(|copy| copy.newest())?;
    let entry =
        |copy: &Copy| format!("{}: {}", labels::short_version(copy), labels::allergies(copy));
    let both = format!("{}  ·  {}", entry(newest), entry(oldest));
    let wordings = [both, entry(newest)];
    let wordings = &wordings[usize::from(newest == oldest)..];
    let (center, max_width) = match ctx.layout.room {
        _ if ctx.shot.has_cue(TRADE_OFF) => return None,
        _ if ctx.layout.has_readable_charts() => return None,
        Room::Narrow => (Point::new(180.0, 311.5), 350.0),
        _ if ctx.requests.earlier_read.is_some() => return None,
        Room::Wide => (Point::new(520.0, 424.0), 800.0),
        Room::Presenting => (Point::new(432.0, 340.0), 600.0),
    };
    let text = Shape::centered_label(center, first_fitting(wordings, max_width), MIN_FONT_SIZE)
        .fill(Color::MutedText);
    Some(Item::of_text("legend", text))
}
