//! Draws a coordinator, the server that grants the lease. It shows the lease's state ("The lease is
//! free", "Waits out old leases"), a bar for the time left on its own clock, and a label about its
//! disk.

use super::key::Key;
use super::labels::{Remark, bold, fitting, seconds};
use super::{SceneContext, color};
use crate::Keeping;
use crate::engine::coordinator::{Coordinator, LeaseRecord};
use crate::text::node;
use lesson::draw::text::{MIN_FONT_SIZE, width};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};
use sim::{NodeId, Span, Status};

/// A coordinator's record of the lease, prepared for display.
pub(super) struct RecordView {
    /// Alternative texts for the record, longest first. The first one that fits is drawn.
    pub(super) wordings: Vec<String>,
    color: Color,
    /// Time left until the lease expires, or until the coordinator stops waiting out old leases.
    time_left: Option<Span>,
}

pub(super) fn record_view(ctx: &SceneContext<'_>, id: NodeId) -> RecordView {
    let slot = ctx.shot.world.slot(id);
    let now = slot.clock.monotonic(ctx.last_awake(id));
    let plain = |long: &str, short: &str, color, time_left| RecordView {
        wordings: vec![long.to_string(), short.to_string()],
        color,
        time_left,
    };
    match slot.node.coordinator().map(|it| &it.table) {
        _ if slot.status == Status::Down => plain("Grants nothing", "No grants", Color::Bad, None),
        Some(LeaseRecord::Kept(reservation)) => {
            let holder = node(reservation.holder);
            let long = match reservation.token {
                Some(token) => format!("{holder} has token {token}"),
                None => format!("Promised to {holder}"),
            };
            plain(&long, &holder, color(reservation.holder), Some(reservation.window.left(now)))
        }
        Some(LeaseRecord::Waiting(window)) => {
            plain("Waits out old leases", "Waits", Color::Warn, Some(window.left(now)))
        }
        Some(LeaseRecord::Free) | None => {
            plain("The lease is free", "Lease is free", Color::MutedText, None)
        }
    }
}

pub(super) fn items(ctx: &SceneContext<'_>, id: NodeId) -> impl Iterator<Item = Item> + use<> {
    let index = id.index() - ctx.layout.nodes.len();
    let (frame, slot) = (ctx.layout.coordinators[index], ctx.shot.world.slot(id));
    let key = if index == 0 { "coordinator".to_string() } else { format!("coordinator-{index}") };
    let (name, record) = (ctx.shot.trace.name(id), record_view(ctx, id));
    let share = record.time_left.map_or(0.0, |span| span.0 as f64 / ctx.lease.lease.0 as f64);
    let item = if frame.height > 80.0 {
        large(things::server(&key, frame, name, Color::Ink, slot.status), &record, share)
    } else {
        small(Item::new(key.clone(), frame), (name, slot.status), &record, share)
    };
    let is_free = slot.node.coordinator().is_some_and(|it| matches!(it.table, LeaseRecord::Free));
    let has_key = is_free && slot.status == Status::Up && ctx.lease.coordinators() == 1;
    let item = if has_key { with_key(item, ctx.lease.lease) } else { item };
    let disk = slot.node.coordinator().and_then(|it| disk_remark(ctx, it, slot.status));
    let remark = Remark::of_clock(&slot.clock).or(disk);
    let below = frame.at(frame.width / 2.0, frame.height + 16.0);
    let chip = remark.and_then(|it| it.chip(&format!("{key}-remark"), below, frame.width));
    [item.node(id)].into_iter().chain(chip)
}

/// Adds the key icon for a free lease and, if there is room, a label that says how long it
/// lasts.
fn with_key(item: Item, length: Span) -> Item {
    let frame = item.bounds;
    if frame.height <= 80.0 {
        return item.child(Key::Free.item(frame.at(frame.width - 44.0, 20.0), 0.55, Color::Ink));
    }
    let bow = frame.at(23.0, frame.height / 2.0 + 27.0);
    let wordings = [format!("It lasts {}", seconds(length)), seconds(length)];
    let label = fitting(&wordings, frame.width - 60.0);
    let offer = bold(bow.offset(30.0, 5.0), label, Color::Ink, Anchor::Start);
    item.child(Key::Free.item(bow, 0.45, Color::Ink)).child(Item::of_text("offer", offer))
}

fn disk_remark(
    ctx: &SceneContext<'_>,
    coordinator: &Coordinator,
    status: Status,
) -> Option<Remark> {
    if !coordinator.forcing.is_empty() && status != Status::Down {
        return Some(Remark::new(&["Writing to disk"], Color::Warn, Sign::Disk));
    }
    let (holder, _) = coordinator.disk.filter(|_| ctx.lease.keeping == Keeping::Durable)?;
    Some(Remark::new(&[&format!("On disk: {}", node(holder))], Color::Ink, Sign::Disk))
}

fn countdown(rail: Rect, share: f64, color: Color) -> [Shape; 2] {
    let filled = Rect { width: rail.width * share, ..rail };
    [(rail, Color::METAL), (filled, color)]
        .map(|(rect, color)| Shape::rect(rect, rail.height / 2.0).flat_fill(color))
}

fn large(server: Item, record: &RecordView, share: f64) -> Item {
    let frame = server.bounds;
    let top = frame.height / 2.0 + 14.0;
    let label = fitting(&record.wordings, frame.width - 24.0);
    let line = bold(frame.at(14.0, top - 2.0), label, record.color, Anchor::Start);
    let timer = record.time_left.map(|span| {
        let row = frame.sub_rect(14.0, top + 4.0, frame.width - 24.0, 18.0);
        let time_label = format!("{} left", seconds(span));
        Item::new("countdown", row)
            .shapes(countdown(row.sub_rect(0.0, 4.0, row.width - 78.0, 10.0), share, record.color))
            .shape(bold(row.at(row.width, 14.0), &time_label, record.color, Anchor::End))
    });
    server.child(Item::of_text(label, line)).children(timer)
}

fn small(item: Item, (name, status): (&str, Status), record: &RecordView, share: f64) -> Item {
    let (frame, outage) = (item.bounds, things::outage_label(status));
    let outline = match outage {
        Some((_, color, _)) => Shape::rect(frame, 10.0).tinted(color).dash(Dash::Dashed),
        None => Shape::rect(frame, 10.0),
    };
    let (note, ink) = match outage {
        Some((word, color, _)) => (word.to_string(), color),
        None => (record.time_left.map(seconds).unwrap_or_default(), record.color),
    };
    // Put the remaining time (or "crashed" or "paused") on the upper line, beside the name. If it
    // does not fit there, put it on the lower line, beside the record.
    let (available, needed) = (frame.width - 16.0, width(&note, MIN_FONT_SIZE) + 4.0);
    let (upper, lower) = (frame.height * 0.38, frame.height * 0.74);
    let (y, rest) = if width(name, MIN_FONT_SIZE) + needed <= available {
        (upper, available)
    } else {
        (lower, available - needed)
    };
    let label = fitting(&record.wordings, rest);
    let rail = frame.sub_rect(8.0, frame.height - 8.0, available, 4.0);
    item.shape(outline).shapes(countdown(rail, share, record.color)).shapes([
        bold(frame.at(8.0, upper), name, Color::Ink, Anchor::Start),
        bold(frame.at(frame.width - 8.0, y), &note, ink, Anchor::End),
        bold(frame.at(8.0, lower), label, record.color, Anchor::Start),
    ])
}
