//! The geometry of the scene: the positions and sizes of nodes and panels, and the paths of
//! messages. Decides when banks are drawn at full size, and how many nodes fit on a phone or a
//! projector.
//!
//! The coordinator is at the top, and all other nodes are in one row below it.

use crate::TwoPhaseCommit;
use crate::engine::nodes::COORDINATOR;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Maximum number of nodes, besides the coordinator, that fit in `Room::Narrow` (a phone screen).
const NARROW_MAX: u16 = 6;
/// Maximum number of nodes, besides the coordinator, that fit in `Room::Presenting` (a projector).
const PRESENTING_MAX: u16 = 10;

pub(super) struct Layout {
    pub(super) room: Room,
    /// Number of banks and backups, which share the row below the coordinator.
    count: u16,
}

impl Layout {
    pub(super) fn new(lesson: &TwoPhaseCommit, room: Room) -> Option<Layout> {
        let count = lesson.participants + lesson.coordinators - 1;
        let max_count = match room {
            Room::Wide => u16::MAX,
            Room::Presenting => PRESENTING_MAX,
            Room::Narrow => NARROW_MAX,
        };
        (count <= max_count).then_some(Layout { room, count })
    }

    /// Whether the banks are drawn at full size. That requires a row of just two banks, and any
    /// room except the narrow one.
    pub(super) fn is_spacious(&self) -> bool {
        self.room != Room::Narrow && self.count == 2
    }

    pub(super) fn coordinator(&self) -> Rect {
        match self.room {
            Room::Wide => Rect::new(380.0, 14.0, 280.0, 134.0),
            Room::Presenting => Rect::new(292.0, 6.0, 280.0, 114.0),
            Room::Narrow => Rect::new(78.0, 60.0, 204.0, 68.0),
        }
    }

    pub(super) fn inset(&self) -> Rect {
        match self.room {
            Room::Wide => Rect::new(736.0, 14.0, 288.0, 108.0),
            Room::Presenting => Rect::new(588.0, 6.0, 270.0, 108.0),
            Room::Narrow => Rect::new(238.0, 2.0, 120.0, 52.0),
        }
    }

    /// Returns the frame of the card that names the protocol's current step. The card is between
    /// the two banks. Unless they are drawn at full size, it takes the place of the customer's
    /// speech bubble.
    pub(super) fn step_card(&self) -> Rect {
        match self.room {
            Room::Wide if !self.is_spacious() => Rect::new(104.0, 34.0, 250.0, 52.0),
            Room::Presenting if !self.is_spacious() => Rect::new(84.0, 32.0, 196.0, 52.0),
            Room::Wide => Rect::new(390.0, 368.0, 260.0, 52.0),
            Room::Presenting => Rect::new(314.0, 292.0, 236.0, 52.0),
            Room::Narrow => Rect::new(80.0, 2.0, 150.0, 52.0),
        }
    }

    /// Returns the frame of a bank or a backup.
    pub(super) fn node(&self, node: NodeId) -> Rect {
        let index = f64::from(node.0 - 1);
        if self.is_spacious() {
            return match self.room {
                Room::Presenting => Rect::new(8.0 + 548.0 * index, 152.0, 300.0, 194.0),
                _ => Rect::new(42.0 + 640.0 * index, 222.0, 316.0, 202.0),
            };
        }
        let (margin, gap, widest, top, height) = match self.room {
            Room::Wide => (10.0, 12.0, if self.count > 3 { 228.0 } else { 250.0 }, 264.0, 164.0),
            Room::Presenting => (6.0, 8.0, 220.0, 220.0, 126.0),
            Room::Narrow => (1.0, if self.count > 5 { 2.0 } else { 4.0 }, 160.0, 192.0, 126.0),
        };
        let column = (self.room.area().width - 2.0 * margin) / f64::from(self.count);
        let center = Point::new(margin + column * (index + 0.5), top + height / 2.0);
        Rect::around(center, (column - gap).min(widest), height)
    }

    /// Returns the path of a message.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        match (from, to) {
            _ if from > to => self.track(to, from).reversed(),
            (COORDINATOR, COORDINATOR) => self.arc(self.port(0.0), self.port(1.0), 1.0),
            (COORDINATOR, _) => self.down_to(to),
            _ if self.is_spacious() && from != to => {
                Track::from(self.wall(from, 0.74)).line_to(self.wall(to, 0.74))
            }
            _ => {
                self.arc(self.roof(from).offset(14.0, 0.0), self.roof(to).offset(-14.0, 0.0), -1.0)
            }
        }
    }

    fn down_to(&self, node: NodeId) -> Track {
        let start = self.port(f64::from(node.0 - 1) / f64::from(self.count - 1));
        if self.is_spacious() {
            let side = if node.0 == 1 { -1.0 } else { 1.0 };
            let end = self.wall(node, 0.505);
            let bend = Point::new(start.x + side * 20.0, end.y);
            return Track::from(start).curve_to(start.offset(0.0, 100.0), bend, end);
        }
        // The track ends with a vertical segment, on which messages in flight are drawn. The
        // messages to the different nodes then line up side by side.
        let end = self.roof(node);
        let knee = Point::new(end.x, start.y + (end.y - start.y) * 0.5);
        let bend = (knee.y - start.y) * 0.7;
        let curve =
            Track::from(start).curve_to(start.offset(0.0, bend), knee.offset(0.0, -bend), knee);
        curve.line_to(end).pin_messages_before_end(30.0)
    }

    /// Returns a curve between two points. It bulges down if `direction` is 1, and up if it is −1.
    fn arc(&self, from: Point, to: Point, direction: f64) -> Track {
        let bulge = direction * if self.room == Room::Narrow { 50.0 } else { 76.0 };
        Track::from(from).curve_to(from.offset(0.0, bulge), to.offset(0.0, bulge), to)
    }

    /// Returns the point on the coordinator's lower edge at which a track starts. `share` ranges
    /// from 0 for the leftmost track to 1 for the rightmost.
    fn port(&self, share: f64) -> Point {
        let frame = self.coordinator();
        let spread = if self.is_spacious() { 150.0 } else { frame.width * 0.6 };
        frame.at(frame.width / 2.0 + spread * (share - 0.5), frame.height)
    }

    /// In the two-bank layout, returns a point on the wall that faces the other bank. `share`
    /// ranges from 0 at the top of the bank to 1 at its bottom.
    fn wall(&self, node: NodeId, share: f64) -> Point {
        let frame = self.node(node);
        frame.at(if node.0 == 1 { frame.width } else { 0.0 }, frame.height * share)
    }

    fn roof(&self, node: NodeId) -> Point {
        let frame = self.node(node);
        frame.at(frame.width / 2.0, -2.0)
    }
}
