//! Computes the positions of the scene's items, and the tracks along which messages travel. There
//! is a layout for each scene size: wide, presenting and narrow.

use crate::engine::placement::{APP, COORDINATOR, FIRST_SHARD};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

pub(super) struct Layout {
    pub(super) room: Room,
    /// The box for the source of the requests: either one shopper's phone or a crowd of shoppers.
    pub(super) shopper: Rect,
    pub(super) app: Rect,
    pub(super) coordinator: Rect,
    pub(super) inset: Rect,
    /// The area in which the storage nodes stand side by side.
    row: Rect,
    /// Number of storage nodes, including the spare one that can join later.
    count: u16,
}

impl Layout {
    pub(super) fn new(room: Room, count: u16) -> Layout {
        let frames = match room {
            Room::Wide => [
                (92.0, 14.0, 134.0, 168.0),
                (322.0, 30.0, 196.0, 80.0),
                (536.0, 30.0, 178.0, 80.0),
                (730.0, 14.0, 296.0, 412.0),
                (14.0, 268.0, 700.0, 108.0),
            ],
            Room::Presenting => [
                (62.0, 6.0, 122.0, 132.0),
                (258.0, 8.0, 188.0, 68.0),
                (458.0, 8.0, 146.0, 68.0),
                (614.0, 6.0, 244.0, 340.0),
                (6.0, 196.0, 598.0, 104.0),
            ],
            Room::Narrow => [
                (2.0, 2.0, 103.0, 52.0),
                (108.0, 2.0, 124.0, 52.0),
                (235.0, 2.0, 123.0, 52.0),
                (2.0, 243.0, 356.0, 75.0),
                (2.0, 115.0, 356.0, 94.0),
            ],
        };
        let [shopper, app, coordinator, inset, row] =
            frames.map(|(x, y, width, height)| Rect::new(x, y, width, height));
        Layout { room, shopper, app, coordinator, inset, row, count }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(super) fn node(&self, node: NodeId) -> Rect {
        let count = f64::from(self.count);
        let gap = if self.is_narrow() { 3.0 } else { 48.0 / count };
        let step = (self.row.width + gap) / count;
        self.row.sub_rect(step * f64::from(node.0 - FIRST_SHARD), 0.0, step - gap, self.row.height)
    }

    /// Returns the path of a message.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        match (from, to) {
            _ if from > to => self.track(to, from).reversed(),
            (APP, COORDINATOR) => {
                let (app, other) = (self.app, self.coordinator);
                let (start, end) =
                    (app.at(app.width - 22.0, app.height), other.at(22.0, app.height));
                let depth = if self.is_narrow() { 34.0 } else { 52.0 };
                Track::from(start).curve_to(start.offset(0.0, depth), end.offset(0.0, depth), end)
            }
            (APP, _) => self.track_to_node(self.app, to, 0.0),
            (COORDINATOR, _) => self.track_to_node(self.coordinator, to, 0.2),
            _ => self.track_between_nodes(from, to),
        }
    }

    /// Returns the path of a new map to a storage node. The maps leave together, pass below the one
    /// for the app server, and are each drawn above their receiver.
    pub(super) fn map_track(&self, node: NodeId) -> Track {
        let (server, frame) = (self.coordinator, self.node(node));
        let (start, end) =
            (server.at(server.width * 0.7, server.height), frame.at(frame.width / 2.0, 0.0));
        let rise = if self.room == Room::Wide { 66.0 } else { 55.0 };
        let (near, far) = (Point::new(start.x, end.y - rise), end.offset(0.0, -rise));
        let (radius, width) = (8.0, near.distance(far).max(1.0));
        let bend = (radius / width).min(0.5);
        Track::from(start)
            .line_to(near.offset(0.0, -radius / 2.0))
            .curve_to(near, near, near.toward(far, bend))
            .line_to(far.toward(near, bend))
            .curve_to(far, far, far.offset(0.0, radius))
            .line_to(end)
            .pin_messages_before_end(30.0)
    }

    /// Returns the path from the app server or the coordinator down to a storage node. It ends
    /// right of the node's middle, by `shift` times the node's width.
    fn track_to_node(&self, server: Rect, node: NodeId, shift: f64) -> Track {
        let fraction = (f64::from(node.0 - FIRST_SHARD) + 0.5) / f64::from(self.count);
        let start = server.at(server.width * (0.25 + 0.5 * fraction), server.height);
        let frame = self.node(node);
        let end = frame.at(frame.width * (0.5 + shift), 0.0);
        let bend = (end.y - start.y) * 0.6;
        Track::from(start).curve_to(start.offset(0.0, bend), end.offset(0.0, -bend), end)
    }

    /// Returns the path between two nodes, which runs below the row.
    fn track_between_nodes(&self, left: NodeId, right: NodeId) -> Track {
        let depth = match self.room {
            Room::Wide => 36.0,
            Room::Presenting => 30.0,
            Room::Narrow => 17.0,
        };
        let foot = |node: NodeId, share: f64| {
            let frame = self.node(node);
            frame.at(frame.width * share, frame.height)
        };
        let (start, end) = (foot(left, 0.4), foot(right, 0.6));
        let (near, far) = (start.offset(0.0, depth), end.offset(0.0, depth));
        Track::from(start)
            .curve_to(near, near, near.offset(24.0, 0.0))
            .line_to(far.offset(-24.0, 0.0))
            .curve_to(far, far, end)
    }
}
