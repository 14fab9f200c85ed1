//! The positions of the scene's items and tracks in each room. The clerks are left of the
//! database, or above it on a phone. The river runs along the bottom.

use crate::draw::{POSTER, Point, Rect, Room, Track};

/// The place of the real boat. The pier is to its left.
pub struct River {
    pub area: Rect,
    /// The boat's left end, on the waterline.
    pub bow: Point,
    pub scale: f64,
    /// The distance between two seats, before scaling.
    pub pitch: f64,
}

pub const POSTER_RIVER: River =
    River { area: POSTER, bow: Point::new(116.0, 116.0), scale: 0.6, pitch: 44.0 };

pub struct Layout {
    pub room: Room,
    clerks: usize,
    pub database: Rect,
    pub inset: Rect,
    pub river: River,
}

impl Layout {
    pub fn new(room: Room, clerks: usize) -> Layout {
        let area = room.area();
        match room {
            Room::Wide => Layout {
                room,
                clerks,
                database: Rect::new(496.0, 12.0, 316.0, 280.0),
                inset: Rect::new(824.0, 12.0, 204.0, 280.0),
                river: River { area, bow: Point::new(470.0, 406.0), scale: 1.0, pitch: 60.0 },
            },
            Room::Presenting => Layout {
                room,
                clerks,
                database: Rect::new(414.0, 6.0, 262.0, 246.0),
                inset: Rect::new(684.0, 6.0, 174.0, 246.0),
                river: River { area, bow: Point::new(460.0, 332.0), scale: 0.88, pitch: 60.0 },
            },
            Room::Narrow => Layout {
                room,
                clerks,
                database: Rect::new(4.0, 142.0, 216.0, 100.0),
                inset: Rect::new(226.0, 142.0, 130.0, 100.0),
                river: River { area, bow: Point::new(146.0, 300.0), scale: 0.62, pitch: 46.0 },
            },
        }
    }

    pub fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Whether a third clerk takes the room that is otherwise used for details.
    pub fn is_crowded(&self) -> bool {
        self.clerks > 2
    }

    /// Returns the frame around the boat of the clerk with this index.
    pub fn bubble(&self, index: usize) -> Rect {
        let index = index as f64;
        let width = 356.0 / self.clerks as f64;
        match self.room {
            Room::Wide if self.is_crowded() => Rect::new(84.0, 12.0 + 98.0 * index, 252.0, 84.0),
            Room::Wide => Rect::new(84.0, 20.0 + 144.0 * index, 252.0, 84.0),
            Room::Presenting if self.is_crowded() => {
                Rect::new(68.0, 6.0 + 84.0 * index, 216.0, 78.0)
            }
            Room::Presenting => Rect::new(68.0, 10.0 + 124.0 * index, 216.0, 78.0),
            Room::Narrow => Rect::new(4.0 + width * index, 4.0, width - 4.0, 74.0),
        }
    }

    /// Returns the track from the clerk with this index to the database.
    pub fn track(&self, index: usize) -> Track {
        let bubble = self.bubble(index);
        if self.is_narrow() {
            let end = self.database.at(56.0 + 148.0 * index as f64 / (self.clerks - 1) as f64, 0.0);
            return Track::from(bubble.at(bubble.width / 2.0, bubble.height)).line_to(end);
        }
        let start = bubble.at(bubble.width, bubble.height / 2.0);
        Track::from(start).line_to(Point::new(self.database.x, start.y))
    }
}
