//! The frames of the scene's items and the tracks between them, in the wide, presenting and narrow
//! layouts. The narrow one folds the four columns into two. Records shrink to fit their belts.

use crate::MessageQueue;
use crate::engine::broker::Broker;
use crate::engine::message::PackerId;
use lesson::draw::things::TITLE_HEIGHT;
use lesson::draw::{Point, Rect, Room, Track};

/// The height that a flag needs above the records.
pub(crate) const FLAG: f64 = 22.0;
/// The height that the bracket of blocked orders needs below a belt.
pub(crate) const BRACKET: f64 = 22.0;

pub(crate) struct Layout {
    pub(crate) room: Room,
    /// The frame of the shop at its tallest.
    pub(crate) shop: Rect,
    pub(crate) broker: Rect,
    pub(crate) dock: Rect,
    pub(crate) inset: Rect,
    /// The customer's feet and speech bubble, if there is room for them.
    pub(crate) customer: Option<(Point, Rect)>,
    /// The frame of the dead letters, if there are any and the belts leave room for it.
    pub(crate) tray: Option<Rect>,
    pub(crate) bench_height: f64,
    /// The greatest height of a packer with its bench.
    packer_height: f64,
    /// The greatest height of a record.
    record_height: f64,
    /// The column that the packers share.
    column: Rect,
    packers: usize,
    partitions: usize,
}

/// The place of one partition.
pub(crate) struct Row {
    pub(crate) frame: Rect,
    pub(crate) belt: Rect,
    pub(crate) record_height: f64,
}

const WIDE: Layout = Layout {
    room: Room::Wide,
    shop: Rect::new(7.0, 195.0, 90.0, 198.0),
    broker: Rect::new(188.0, 100.0, 310.0, 334.0),
    dock: Rect::new(868.0, 118.0, 166.0, 316.0),
    inset: Rect::new(12.0, 8.0, 600.0, 78.0),
    customer: Some((Point::new(990.0, 72.0), Rect::new(770.0, 16.0, 180.0, 52.0))),
    tray: None,
    bench_height: 50.0,
    packer_height: 122.0,
    record_height: 60.0,
    column: Rect::new(642.0, 104.0, 134.0, 330.0),
    packers: 1,
    partitions: 1,
};

const PRESENTING: Layout = Layout {
    room: Room::Presenting,
    shop: Rect::new(4.0, 138.0, 74.0, 198.0),
    broker: Rect::new(168.0, 74.0, 246.0, 274.0),
    dock: Rect::new(734.0, 86.0, 126.0, 262.0),
    inset: Rect::new(4.0, 3.0, 580.0, 66.0),
    customer: Some((Point::new(826.0, 59.0), Rect::new(632.0, 8.0, 156.0, 52.0))),
    bench_height: 46.0,
    packer_height: 108.0,
    record_height: 52.0,
    column: Rect::new(522.0, 72.0, 121.0, 276.0),
    ..WIDE
};

const NARROW: Layout = Layout {
    room: Room::Narrow,
    shop: Rect::new(266.0, 3.0, 91.0, 37.0),
    broker: Rect::new(3.0, 3.0, 172.0, 231.0),
    dock: Rect::new(3.0, 238.0, 172.0, 79.0),
    inset: Rect::new(181.0, 267.0, 176.0, 50.0),
    customer: None,
    bench_height: 24.0,
    packer_height: 61.0,
    record_height: 33.0,
    column: Rect::new(266.0, 48.0, 91.0, 202.0),
    ..WIDE
};

const NARROW_WITHOUT_BROKER: Layout = Layout {
    shop: Rect::new(12.0, 34.0, 90.0, 198.0),
    customer: Some((Point::new(330.0, 62.0), Rect::new(150.0, 8.0, 144.0, 52.0))),
    ..NARROW
};

impl Layout {
    pub(crate) fn new(settings: &MessageQueue, broker: Option<&Broker>, room: Room) -> Layout {
        let mut layout = match room {
            Room::Wide => WIDE,
            Room::Presenting => PRESENTING,
            Room::Narrow if settings.queue => NARROW,
            Room::Narrow => NARROW_WITHOUT_BROKER,
        };
        layout.packers = settings.packer_ids().count();
        layout.partitions = settings.partitions.into();
        let is_full = layout.is_narrow() && layout.partitions > 2;
        if broker.is_some_and(|it| !it.dead_letters.is_empty()) && !is_full {
            let frame = layout.broker;
            layout.tray = Some(frame.sub_rect(6.0, frame.height - 30.0, frame.width - 12.0, 24.0));
        }
        layout
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(crate) fn row(&self, partition: usize) -> Row {
        let bottom = self.tray.map_or(self.broker.bottom(), |tray| tray.y);
        self.row_among(partition, self.partitions, bottom)
    }

    /// Returns one of `count` rows, which fill the broker down to `bottom`.
    fn row_among(&self, index: usize, count: usize, bottom: f64) -> Row {
        let top = self.broker.y + TITLE_HEIGHT;
        let height = (bottom - 4.0 - top) / count as f64;
        let frame = Rect { y: top + height * index as f64, height, ..self.broker };
        let thickness = (height / 5.0).min(self.record_height * 0.4).max(16.0);
        let free = height - FLAG - thickness - 2.0;
        let record_height = free.min(self.record_height);
        let padding = 2.0 + (free - record_height - BRACKET).max(0.0) / 2.0;
        let belt =
            frame.sub_rect(5.0, padding + FLAG + record_height, frame.width - 10.0, thickness);
        Row { frame, belt, record_height }
    }

    /// Returns a packer's frame. With one belt for each packer, the benches are level with the
    /// belts, as far as the column allows.
    pub(crate) fn packer(&self, packer: PackerId) -> Rect {
        let pitch = self.column.height / self.packers as f64;
        let row = self.row_among(usize::from(packer.0 - 1), self.packers, self.broker.bottom());
        let lowest = self.column.y + pitch * f64::from(packer.0);
        let bottom = (row.belt.center().y + self.bench_height / 2.0).min(lowest);
        let height = (pitch - 4.0).min(self.packer_height);
        Rect { y: bottom - height, height, ..self.column }
    }

    /// Returns the middle of the left edge of a packer's bench.
    fn intake(&self, packer: PackerId) -> Point {
        let frame = self.packer(packer);
        frame.at(0.0, frame.height - self.bench_height / 2.0)
    }

    /// Returns the track from the shop to a partition. In the narrow layout, all share one.
    pub(crate) fn order_track(&self, partition: usize) -> Track {
        let y = self.shop.center().y;
        if self.is_narrow() {
            return straight(Point::new(self.shop.x, y), Point::new(self.broker.right(), y));
        }
        let end = Point::new(self.broker.x, self.row(partition).belt.center().y);
        curve(Point::new(self.shop.right(), y), end)
    }

    /// Returns a level track to `packer` from the shop or the broker.
    pub(crate) fn direct_track(&self, source: Rect, packer: PackerId) -> Track {
        let end = self.intake(packer);
        straight(Point::new(source.right(), end.y), end)
    }

    /// Returns the track from a belt to `packer`. Those of several belts end side by side.
    pub(crate) fn chute(&self, partition: usize, packer: PackerId) -> Track {
        let start = Point::new(self.broker.right(), self.row(partition).belt.center().y);
        let share = (partition as f64 + 0.5) / self.partitions as f64 - 0.5;
        curve(start, self.intake(packer).offset(0.0, share * self.bench_height * 0.85))
    }

    pub(crate) fn dock_track(&self, packer: PackerId) -> Track {
        let intake = self.intake(packer);
        if self.is_narrow() {
            return straight(intake.offset(0.0, 10.0), self.dock.at(self.dock.width, 22.0));
        }
        straight(intake.offset(self.column.width, 0.0), Point::new(self.dock.x, intake.y))
    }
}

fn straight(from: Point, to: Point) -> Track {
    Track::from(from).line_to(to)
}

fn curve(from: Point, to: Point) -> Track {
    let bend = (to.x - from.x) / 2.0;
    Track::from(from).curve_to(from.offset(bend, 0.0), to.offset(-bend, 0.0), to)
}
