//! Draws a partition as a belt that runs toward the packers, so its oldest record is on the right.
//! A flag marks the committed offset. The belt shows the slots around it, and stacks later records.

use super::icons::{self, Stamp};
use super::layout::{BRACKET, FLAG, Row};
use super::{View, packer_color};
use crate::engine::broker::Partition;
use crate::engine::protocol::Cluster;
use lesson::draw::text::{self, MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Item, Point, Rect, Shape};

/// The width of a belt's title, which the flag keeps clear of.
const TITLE_WIDTH: f64 = 76.0;
/// The width of a flag beyond that of its text.
const FLAG_PADDING: f64 = 17.0;

/// The part of a log that is in view.
struct Slots {
    row: Row,
    /// The offset of the rightmost slot.
    first: usize,
    count: usize,
    /// The distance from each end of the belt to its slots.
    margin: f64,
}

impl Slots {
    /// Keeps one committed record in view, or two if there is room and the log is short.
    fn new(view: &View<'_>, index: usize, partition: &Partition) -> Slots {
        let row = view.layout.row(index);
        let count = if view.layout.is_narrow() { 3 } else { 4 };
        let margin = if view.layout.is_narrow() { 2.0 } else { row.belt.height / 2.0 };
        let offset = partition.offset as usize;
        let first = offset.saturating_sub(1).min(partition.log.len().saturating_sub(count));
        Slots { row, first: first.max(offset.saturating_sub(count - 2)), count, margin }
    }

    fn end(&self) -> usize {
        self.first + self.count
    }

    fn pitch(&self) -> f64 {
        (self.row.belt.width - 2.0 * self.margin) / self.count as f64
    }

    /// Returns the right edge of the slot of `offset`.
    fn edge(&self, offset: usize) -> f64 {
        self.row.belt.right() - self.margin - (offset - self.first) as f64 * self.pitch()
    }

    fn record(&self, offset: usize) -> Rect {
        let height = self.row.record_height;
        let x = self.edge(offset) - self.pitch() / 2.0;
        let center = Point::new(x, self.row.belt.y - 1.0 - height / 2.0);
        Rect::around(center, self.pitch() * 0.87, height)
    }
}

pub(crate) fn item(view: &View<'_>, index: usize, partition: &Partition) -> Item {
    let slots = Slots::new(view, index, partition);
    let Row { frame, belt, record_height } = slots.row;
    let color = partition.owner.map_or(Color::Warn, packer_color);
    let baseline = belt.at(2.0, 13.5 - FLAG - record_height);
    let outlet = Rect::around(belt.at(belt.width - 3.0, belt.height / 2.0), 15.0, 11.0);
    Item::new(format!("partition-{index}"), frame)
        .shape(
            Shape::text(baseline, format!("Partition {index}"), MIN_FONT_SIZE).bold().fill(color),
        )
        .shape(Shape::rect(outlet, 0.0).tinted(color))
        .shapes(conveyor(&slots))
        .children(records(view, &slots, partition))
        .child(flag(&slots, partition.offset))
        .children(bracket(view, &slots, partition))
}

/// Returns the band, with the offset of each slot and the rollers between them.
fn conveyor(slots: &Slots) -> Vec<Shape> {
    let belt = slots.row.belt;
    let radius = belt.height / 2.0;
    let y = belt.center().y;
    let mut shapes = vec![Shape::rect(belt, radius).fill(Color::MutedText)];
    for offset in slots.first..slots.end() {
        let center = Point::new(slots.record(offset).center().x, y);
        shapes.push(
            Shape::centered_label(center, offset.to_string(), MIN_FONT_SIZE)
                .fill(Color::TextOnFill),
        );
    }
    for offset in slots.first..=slots.end() {
        let x = slots.edge(offset).max(belt.x + radius).min(belt.right() - radius);
        let hub = Shape::circle(Point::new(x, y), radius * 0.38).fill(Color::Ink);
        shapes.push(hub.stroke(Color::METAL, radius * 0.46));
    }
    shapes
}

fn records(view: &View<'_>, slots: &Slots, partition: &Partition) -> Vec<Item> {
    let log = &partition.log;
    let record = |offset: usize| {
        if offset + 1 == slots.end() && log.len() > slots.end() {
            return stack(slots.record(offset), log.len() - offset);
        }
        let stamp = if offset >= partition.offset as usize {
            Stamp::Open
        } else if view.lost.contains(&log[offset]) {
            Stamp::Lost
        } else {
            Stamp::Committed
        };
        icons::slip(log[offset], stamp, slots.record(offset))
    };
    (slots.first..slots.end().min(log.len())).map(record).collect()
}

fn stack(frame: Rect, count: usize) -> Item {
    let sheet = |x, y| frame.sub_rect(x, y, frame.width - 4.0, frame.height * 0.92);
    let front = sheet(0.0, frame.height * 0.08);
    Item::new("stack", frame)
        .shapes(
            [sheet(4.0, 0.0), front].map(|it| Shape::rect(it, 2.0).stroke(Color::MutedText, 1.3)),
        )
        .shape(Shape::centered_label(front.center(), format!("+{count}"), MIN_FONT_SIZE))
}

/// Draws the flag in front of the first record that is not committed. It points at that record,
/// unless the belt's title is in the way.
fn flag(slots: &Slots, offset: u32) -> Item {
    let belt = slots.row.belt;
    let height = slots.row.record_height + FLAG;
    let top = Point::new(slots.edge(offset as usize), belt.y - height);
    let left = top.x - belt.x - TITLE_WIDTH;
    let wordings = [format!("offset {offset}"), offset.to_string()];
    // The skull of a low record reaches up to the flag, which must then stay short.
    let room = if slots.row.record_height < 30.0 { 0.0 } else { left.max(belt.right() - top.x) };
    let label = first_fitting(&wordings, MIN_FONT_SIZE, room - FLAG_PADDING);
    let width = text::width(label, MIN_FONT_SIZE) + FLAG_PADDING;
    let direction = if width <= left { -1.0 } else { 1.0 };
    let at = |(x, y): (f64, f64)| top.offset(direction * x, y);
    let cloth = [(0.0, 0.0), (width - 7.0, 0.0), (width, 9.0), (width - 7.0, 18.0), (0.0, 18.0)];
    let label = Shape::centered_label(at((width / 2.0 - 2.0, 9.0)), label, MIN_FONT_SIZE);
    Item::new("flag", Rect::around(at((width / 2.0, height / 2.0)), width, height))
        .shape(Shape::polygon(&cloth.map(at)).fill(Color::GOLD).stroke(Color::Ink, 1.2))
        .shape(Shape::line(&[top, top.offset(0.0, height)]).stroke(Color::Ink, 3.0))
        .shape(label.fill(Color::Material("--on-gold")))
        .into_backdrop()
}

/// Marks the orders behind one that the owner has failed to pack, if the row has room for that.
fn bracket(view: &View<'_>, slots: &Slots, partition: &Partition) -> Option<Item> {
    let job = view.shot.world.job(view.settings.node_of(partition.owner?))?;
    let [next, _, ..] = partition.backlog() else { return None };
    let top = slots.row.belt.bottom();
    if job.order != *next || job.failures == 0 || top + BRACKET > slots.row.frame.bottom() {
        return None;
    }
    let left = slots.edge(slots.end().min(partition.log.len())) - 2.0;
    let width = slots.edge(partition.offset as usize + 1) + 2.0 - left;
    let frame = Rect::new(left, top, width, BRACKET);
    let corners = [(6.0, 3.0), (6.0, 7.0), (width - 6.0, 7.0), (width - 6.0, 3.0)];
    Some(
        Item::new("blocked", frame).shapes([
            Shape::line(&corners.map(|(x, y)| frame.at(x, y))).stroke(Color::Bad, 1.8),
            Shape::centered_label(frame.at(width / 2.0, 15.0), "blocked", MIN_FONT_SIZE)
                .fill(Color::Bad),
        ]),
    )
}
