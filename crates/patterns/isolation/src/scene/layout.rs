//! The positions of the scene's items and tracks in each room. The clerks' windows stand on the
//! pier, left of the database, the inset and the boat. A phone lists the statements in its middle.

use lesson::draw::{POSTER, Point, Rect, Room, Track};
use pieces::scene::Grid;

/// The width of an entry on a phone.
const LIST_ENTRY_WIDTH: f64 = 280.0;

/// The place of the real boat. The pier is to its left.
pub(crate) struct River {
    pub(crate) area: Rect,
    /// The left end of the part of the pier on which customers can stand.
    pub(crate) left: f64,
    /// The boat's left end, on the waterline.
    pub(crate) bow: Point,
    pub(crate) scale: f64,
    /// The distance between two seats, before scaling.
    pub(crate) pitch: f64,
}

pub(crate) const POSTER_RIVER: River =
    River { area: POSTER, left: 0.0, bow: Point::new(120.0, 116.0), scale: 0.6, pitch: 43.0 };

pub(crate) struct Layout {
    pub(crate) room: Room,
    clerks: usize,
    /// The area that the clerks' windows or cards share.
    windows: Rect,
    /// The area that the entries of all clerks share.
    pub(crate) entries: Rect,
    /// The room above and below the words of an entry.
    pub(crate) entry_padding: f64,
    pub(crate) has_full_sql: bool,
    pub(crate) database: Rect,
    pub(crate) inset: Rect,
    pub(crate) river: River,
}

impl Layout {
    pub(crate) fn new(room: Room, clerks: usize) -> Layout {
        let area = room.area();
        let river = |left, bow, scale, pitch| River { area, left, bow, scale, pitch };
        match room {
            Room::Wide => Layout {
                room,
                clerks,
                windows: Rect::new(12.0, 44.0, 562.0, 359.0),
                entries: Rect::new(12.0, 85.0, 562.0, 314.0),
                entry_padding: 3.5,
                has_full_sql: clerks == 2,
                database: Rect::new(724.0, 8.0, 304.0, 168.0),
                inset: Rect::new(588.0, 188.0, 440.0, 138.0),
                river: river(580.0, Point::new(752.0, 419.0), 0.8, 49.0),
            },
            Room::Presenting => {
                let width = if clerks == 2 { 478.0 } else { 504.0 };
                Layout {
                    room,
                    clerks,
                    windows: Rect::new(6.0, 36.0, width, 286.0),
                    entries: Rect::new(6.0, 71.0, width, 248.0),
                    entry_padding: 2.0,
                    has_full_sql: false,
                    database: Rect::new(602.0, 4.0, 256.0, 144.0),
                    inset: Rect::new(width + 14.0, 154.0, 844.0 - width, 122.0),
                    river: river(width + 10.0, Point::new(634.0, 336.0), 0.68, 46.0),
                }
            }
            Room::Narrow => Layout {
                room,
                clerks,
                windows: Rect::new(4.0, 4.0, 106.0, 92.0),
                entries: Rect::new(8.0, 106.0, 344.0, 145.0),
                entry_padding: 1.0,
                has_full_sql: false,
                database: Rect::new(220.0, 4.0, 136.0, 92.0),
                inset: Rect::new(4.0, 260.0, 126.0, 57.0),
                river: River {
                    area: Rect::new(134.0, 0.0, 226.0, area.height),
                    ..river(134.0, Point::new(198.0, 306.0), 0.52, 41.0)
                },
            },
        }
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Whether a third clerk takes the room that is otherwise used for details.
    pub(crate) fn is_crowded(&self) -> bool {
        self.clerks > 2
    }

    /// Returns the window or the card of the clerk with this index.
    pub(crate) fn window(&self, index: usize) -> Rect {
        if self.is_narrow() {
            return Grid::new(self.windows, 1, self.clerks, 4.0).cell(index);
        }
        Grid::new(self.windows, self.clerks, 1, 6.0).cell(index)
    }

    /// Returns the area for the entries of the clerk with this index.
    pub(crate) fn column(&self, index: usize) -> Rect {
        if self.is_narrow() {
            let indent = (self.entries.width - LIST_ENTRY_WIDTH) / (self.clerks - 1) as f64;
            let x = self.entries.x + indent * index as f64;
            return Rect { x, width: LIST_ENTRY_WIDTH, ..self.entries };
        }
        let inner = self.window(index).grown(if self.is_crowded() { -4.0 } else { -6.0 });
        Rect { x: inner.x, width: inner.width, ..self.entries }
    }

    /// Returns the track from the clerk with this index to the database. The last one leaves from
    /// the side of its window, and the others pass over the windows.
    pub(crate) fn track(&self, index: usize) -> Track {
        let window = self.window(index);
        let lane = self.database.y + 14.0 + 42.0 * index as f64;
        let y = if self.is_narrow() { window.center().y } else { lane };
        let end = Point::new(self.database.x, y);
        if self.is_narrow() || index + 1 == self.clerks {
            return Track::from(Point::new(window.right(), y)).line_to(end);
        }
        let start = window.at(window.width / 2.0, 0.0);
        let corner = Point::new(start.x, if index == 0 { y } else { window.y - 12.0 });
        let track = Track::from(start).curve_to(corner, corner, corner.offset(12.0, 0.0));
        if index == 0 {
            return track.line_to(end);
        }
        let edge = Point::new(self.windows.right() - 6.0, corner.y);
        let below = Point::new(edge.x + 36.0, y);
        let track = track.line_to(edge);
        track.curve_to(edge.offset(22.0, 0.0), below.offset(-22.0, 0.0), below).line_to(end)
    }
}
