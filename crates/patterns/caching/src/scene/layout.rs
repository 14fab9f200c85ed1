//! The positions of the scene's items and tracks in each room. The cache stands above the database,
//! between the two servers, so that no tracks cross.

use crate::engine::protocol::SERVER_A;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

pub(crate) struct Layout {
    pub(crate) room: Room,
    /// The frame of Server A. That of Server B is its mirror image.
    server: Rect,
    pub(crate) cache: Rect,
    pub(crate) database: Rect,
    pub(crate) timeline: Rect,
}

impl Layout {
    pub(crate) fn new(room: Room) -> Layout {
        match room {
            Room::Wide => Layout {
                room,
                server: Rect::new(16.0, 98.0, 220.0, 216.0),
                cache: Rect::new(415.0, 12.0, 210.0, 148.0),
                database: Rect::new(415.0, 176.0, 210.0, 138.0),
                timeline: Rect::new(16.0, 328.0, 1008.0, 104.0),
            },
            Room::Presenting => Layout {
                room,
                server: Rect::new(6.0, 84.0, 206.0, 180.0),
                cache: Rect::new(346.0, 6.0, 172.0, 128.0),
                database: Rect::new(346.0, 142.0, 172.0, 122.0),
                timeline: Rect::new(6.0, 271.0, 852.0, 77.0),
            },
            Room::Narrow => Layout {
                room,
                server: Rect::new(2.0, 2.0, 175.0, 94.0),
                cache: Rect::new(116.0, 100.0, 128.0, 72.0),
                database: Rect::new(116.0, 176.0, 128.0, 72.0),
                timeline: Rect::new(2.0, 252.0, 356.0, 66.0),
            },
        }
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(crate) fn server(&self, server: NodeId) -> Rect {
        let center = self.on_side_of(server, self.server.center());
        Rect::around(center, self.server.width, self.server.height)
    }

    /// Returns the track from `server` to the frame of the cache or the database.
    pub(crate) fn track(&self, server: NodeId, target: Rect) -> Track {
        let point = |x, y| self.on_side_of(server, Point::new(x, y));
        let y = target.bottom() - 26.0;
        let end = point(target.x, y);
        if !self.is_narrow() {
            return Track::from(point(self.server.right(), y)).line_to(end);
        }
        // The track leaves the server downward. The one to the database takes the outer way.
        let x = if target == self.cache { 66.0 } else { 14.0 };
        Track::from(point(x, self.server.bottom())).line_to(point(x, y)).line_to(end)
    }

    /// Moves a point from the side of Server A to the side of `server`.
    fn on_side_of(&self, server: NodeId, point: Point) -> Point {
        let mirrored = Point::new(self.room.area().width - point.x, point.y);
        if server == SERVER_A { point } else { mirrored }
    }
}
