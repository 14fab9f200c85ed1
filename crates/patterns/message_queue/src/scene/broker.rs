//! Draws the broker: each partition with the records around its bookmark, the dead letters, and a
//! colored line from each partition to its owner.

use super::{View, customer_color, order_tile, packer_color};
use crate::draw::text::{self, MIN_SIZE};
use crate::draw::things::{self, TITLE_HEIGHT};
use crate::draw::{Anchor, Color, Item, Point, Rect, Room, Shape, Sign, Track};
use crate::engine::broker::{Broker, Partition};
use crate::engine::protocol::BROKER;
use crate::sim::Status;
use pieces::scene::{Grid, Tile};

/// The least height of a partition that has a line for its offset.
const TALL: f64 = 62.0;

pub fn item(view: &View<'_>, broker: &Broker) -> Item {
    let (frame, status) = (view.layout.broker, view.shot.status(BROKER));
    let rows = broker.partitions.iter().enumerate();
    things::server("broker", frame, "Broker", Color::Ink, status)
        .node(BROKER)
        .shapes(title_details(view, broker, status))
        .children(rows.map(|(index, it)| partition(view, index, it)))
        .children(dead_letters(view, broker))
}

/// Returns the disk and the generation, as far as the title bar has room for them.
fn title_details(view: &View<'_>, broker: &Broker, status: Status) -> Vec<Shape> {
    let (frame, generation) = (view.layout.broker, broker.generation);
    let label = |x, text| Shape::text(frame.at(x, 21.0), text, MIN_SIZE).bold().fill(Color::Soft);
    match view.layout.room {
        Room::Wide => vec![
            Sign::Disk.shape(frame.at(80.0, 16.0), Color::Soft, 1.0),
            label(100.0, format!("generation {generation}")),
        ],
        _ if status != Status::Up => Vec::new(),
        Room::Presenting => vec![label(74.0, format!("generation {generation}"))],
        Room::Narrow => vec![label(68.0, format!("gen. {generation}"))],
    }
}

/// Returns the frame of the dead letters, at the bottom of the broker.
fn tray(view: &View<'_>) -> Rect {
    let frame = view.layout.broker;
    let (margin, height) = if view.layout.is_narrow() { (4.0, 20.0) } else { (7.0, 24.0) };
    frame.part(margin, frame.height - height - margin, frame.width - 2.0 * margin, height)
}

fn row(view: &View<'_>, index: usize) -> Rect {
    let (tray, top) = (tray(view), view.layout.broker.y + TITLE_HEIGHT + 3.0);
    let area = Rect::new(tray.x, top, tray.width, tray.y - 3.0 - top);
    let cell = Grid::new(area, 1, view.settings.partitions.into(), 3.0).cell(index);
    Rect::around(cell.center(), cell.width, cell.height.min(78.0))
}

fn partition(view: &View<'_>, index: usize, partition: &Partition) -> Item {
    let frame = row(view, index);
    let color = partition.owner.map_or(Color::Warn, packer_color);
    let owner = partition.owner.map_or("no owner".to_string(), |owner| owner.to_string());
    let (baseline, height) = if frame.height < 70.0 { (14.0, 23.0) } else { (19.0, 26.0) };
    let label = |x, y, text| Shape::text(frame.at(x, y), text, MIN_SIZE).bold();
    let slots = if view.layout.room == Room::Wide { 4 } else { 3 };
    let gap = if view.layout.is_narrow() { 5.0 } else { 8.0 };
    let area = frame.part(gap + 1.0, baseline + 5.0, frame.width - 2.0 * gap - 2.0, height);
    let grid = Grid::new(area, slots, 1, gap);

    // One committed record stays in view, and more if the log ends within the slots.
    let (log, offset) = (&partition.log, partition.offset as usize);
    let first = offset.saturating_sub(1).min(log.len().saturating_sub(slots));
    let record = |(slot, at): (usize, usize)| {
        let color = if at < offset { Color::Soft } else { customer_color(log[at].customer) };
        Item { key: format!("record-{at}"), ..order_tile(log[at], color).item("", grid.cell(slot)) }
    };
    let x = area.x - gap / 2.0 + (offset - first) as f64 * (area.width + gap) / slots as f64;
    let hidden = log.len().saturating_sub(first + slots);
    let more = label(frame.width - 6.0, area.bottom() - frame.y + 16.0, format!("+{hidden}"));
    Item::new(format!("partition-{index}"), frame)
        .shapes([
            Shape::rect(frame, 8.0).solid(color.tint()),
            label(7.0, baseline, format!("Partition {index}")),
            label(frame.width - 7.0, baseline, owner).anchor(Anchor::End).fill(color),
        ])
        .shapes((hidden > 0 && frame.height >= TALL).then(|| more.anchor(Anchor::End)))
        .children((first..log.len()).take(slots).enumerate().map(record))
        .child(bookmark(frame, area, x, partition.offset))
}

/// Draws the committed offset as a bar at `x`, between two of the `records`.
fn bookmark(frame: Rect, records: Rect, x: f64, offset: u32) -> Item {
    let is_labeled = frame.height >= TALL;
    let height = records.height + if is_labeled { 19.0 } else { 3.0 };
    let bar = Rect::new(x - 1.5, records.y - 1.0, 3.0, height);
    let label = format!("offset {offset}");
    let fits_right = x + 10.0 + text::width(&label, MIN_SIZE) <= frame.right();
    let (dx, anchor) = if fits_right { (6.0, Anchor::Start) } else { (-6.0, Anchor::End) };
    let label = Shape::text(Point::new(x + dx, records.bottom() + 16.0), label, MIN_SIZE);
    let label = label.bold().anchor(anchor);
    let bounds = label.as_text().map_or(bar, |text| text.bounds().union(bar));
    let bar = Shape::rect(bar, 1.5).solid(Color::Ink);
    Item::new("bookmark", bounds).shape(bar).shapes(is_labeled.then_some(label)).backdrop()
}

fn dead_letters(view: &View<'_>, broker: &Broker) -> Option<Item> {
    let latest = broker.dead_letters.last()?;
    let wordings = match broker.dead_letters.len() {
        1 => [format!("Dead letter: {latest}, bad address"), format!("Dead letter: {latest}")],
        count => {
            [format!("{count} dead letters, latest {latest}"), format!("{count} dead letters")]
        }
    };
    Some(Tile::text(&[&wordings[0], &wordings[1]], Color::Bad).item("dead", tray(view)))
}

pub fn ownership_lines(view: &View<'_>, broker: &Broker) -> Vec<Item> {
    let line = |(index, partition): (usize, &Partition)| {
        let owner = partition.owner?;
        let card = view.layout.packer(owner);
        // The line ends above the owner's track, which stays free for messages.
        let end = card.at(0.0, card.height * (0.12 + 0.07 * index as f64));
        let row = row(view, index);
        let y = if end.y > row.bottom() { row.bottom() - 8.0 } else { row.y + 8.0 };
        let start = Point::new(view.layout.broker.right(), y);
        let bend = (end.x - start.x) / 2.0;
        let track =
            Track::from(start).curve_to(start.offset(bend, 0.0), end.offset(-bend, 0.0), end);
        Some(track.used(format!("owner-{index}"), packer_color(owner)))
    };
    broker.partitions.iter().enumerate().filter_map(line).collect()
}
