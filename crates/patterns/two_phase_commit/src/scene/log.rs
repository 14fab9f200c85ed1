//! Draws the end of a node's log: as many of its newest records as fit, colored by kind. A record
//! that is only in memory has a dashed outline. A label says "on disk", "not on disk yet" or
//! "nothing on disk". Among several transactions, a record has its number, as in "COMMIT T2".

use super::{READS_LOG, SceneContext};
use crate::engine::record::Record;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, CHIP_HEIGHT, Storage};
use lesson::draw::{Color, Item, Rect, Shape, Sign};
use sim::{NodeId, Status};

const GAP: f64 = 5.0;
const DISK_WIDTH: f64 = 22.0;

fn label_and_color(record: &Record) -> (String, Color) {
    let color = match record {
        Record::Commit { .. } => Color::Request,
        Record::Abort { .. } | Record::Refused { .. } | Record::Compensated { .. } => Color::Warn,
        _ => Color::Ink,
    };
    (record.kind().to_string(), color)
}

/// Returns a disk icon and as many of the newest records as fit into one row of `slot`.
pub(super) fn tail(ctx: &SceneContext<'_>, node: NodeId, slot: Rect) -> Vec<Item> {
    let is_down = ctx.shot.status(node) == Status::Down;
    let lines = ctx.shot.world.node(node).wal().lines();
    let has_disk_icon = slot.width >= 118.0;
    let indent = if has_disk_icon { DISK_WIDTH } else { 0.0 };
    let (mut newest, mut used) = (Vec::new(), indent - GAP);
    for (number, line, is_durable) in lines.rev().filter(|(.., durable)| *durable || !is_down) {
        if matches!(line.record, Record::Moved { change: 0, .. }) {
            // An audit's read changes nothing, so its record would only distract.
            continue;
        }
        let (kind, color) = label_and_color(&line.record);
        let name =
            if ctx.has_numbers { format!("{kind} {}", line.record.tx()) } else { kind.clone() };
        let storage = if is_durable { Storage::Disk } else { Storage::Memory };
        used += things::record_width(&name) + GAP;
        if used > slot.width {
            // A single record cannot be confused with another, so it may lose its number.
            if newest.is_empty() && indent + things::record_width(&kind) <= slot.width {
                newest.push((number, kind, color, storage));
            }
            break;
        }
        newest.push((number, name, color, storage));
        // The story of a takeover does not explain the records that lead to the decision.
        if ctx.successor().is_some() {
            break;
        }
    }
    let mut items = Vec::new();
    if has_disk_icon && !newest.is_empty() {
        items.push(disk(slot));
    }
    let storage_labels = newest.first().map(|(.., storage)| match storage {
        Storage::Disk => &["on disk"][..],
        Storage::Memory => &["not on disk yet", "not on disk", "unsaved"][..],
    });
    let mut corner = slot.at(indent, (slot.height - CHIP_HEIGHT) / 2.0);
    for (number, name, color, storage) in newest.into_iter().rev() {
        items.push(things::log_record(
            &format!("log-{number}-{name}"),
            corner,
            &name,
            color,
            storage,
        ));
        corner.x += things::record_width(&name) + GAP;
    }
    let has_restarted = ctx.shot.trace.record(ctx.shot.event).node == Some(node);
    let read = items.last().filter(|_| has_restarted && ctx.shot.has_cue(READS_LOG));
    items.extend(read.map(|record| glow(record.bounds)));
    let has_room = |name: &&str| corner.x + text::width(name, MIN_FONT_SIZE) <= slot.right();
    items.extend(storage_labels.and_then(|all| all.iter().copied().find(has_room)).map(|name| {
        let label = Shape::text(corner.offset(0.0, CHIP_HEIGHT / 2.0 + 5.0), name, MIN_FONT_SIZE);
        Item::of_text(name, label.fill(Color::MutedText))
    }));
    items
}

/// Like [`tail`], but shows a label if the disk is empty.
pub(super) fn tail_or_empty(ctx: &SceneContext<'_>, node: NodeId, slot: Rect) -> Vec<Item> {
    const EMPTY: &str = "nothing on disk";
    let items = tail(ctx, node, slot);
    let has_room = text::width(EMPTY, 14.0) + DISK_WIDTH <= slot.width;
    let is_empty = ctx.shot.world.node(node).wal().durable().next().is_none();
    if !(items.is_empty() && is_empty && has_room) {
        return items;
    }
    let at = slot.at(DISK_WIDTH + 2.0, slot.height / 2.0 + 5.0);
    vec![disk(slot), Item::of_text("empty", Shape::text(at, EMPTY, 14.0).fill(Color::MutedText))]
}

fn disk(slot: Rect) -> Item {
    let frame = Rect::around(slot.at(8.0, slot.height / 2.0), 16.0, 18.0);
    Item::new("disk", frame).shape(Sign::Disk.shape(frame.center(), Color::MutedText, 1.0))
}

/// Returns the ring around a record that recovery reads.
fn glow(record: Rect) -> Item {
    let frame = Rect::around(record.center(), record.width + 2.0, record.height + 2.0);
    Item::new("read", frame)
        .shape(Shape::rect(frame, 7.0).hollow().stroke(Color::GOLD, 3.0))
        .into_backdrop()
}
