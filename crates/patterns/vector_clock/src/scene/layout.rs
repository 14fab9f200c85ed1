//! Positions the scene's servers, phones, message tracks and inset panel, for each number of
//! servers and each screen size. Some of the servers' coordinates are in `server_layout.rs`.
//!
//! The layout depends only on the settings and the room, which is the size of the drawing area:
//! wide, presenting or narrow.

use super::server_layout::{
    Mirror, ServerLayout, narrow_columns, pair, presented_pair, presented_rows, presented_square,
};
use crate::{Topology, VectorClocks};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Width available to three or more servers in the wide room. The inset panel takes the rest.
const CLUSTER_WIDTH: f64 = 690.0;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Arrangement {
    /// Two servers side by side, above full-size phones.
    Pair,
    /// The version of `Pair` for the presenting room, with the inset panel between the servers.
    PresentedPair,
    /// Up to four servers in two columns.
    Square,
    /// Up to six servers in two rows, with the phones above and below.
    Rows,
    /// The version of `Square` for the presenting room, with name tags instead of drawn users.
    PresentedSquare,
    /// The version of `Rows` for the presenting room, with the phones in landscape orientation.
    PresentedRows,
    /// Two servers stacked vertically in the narrow room.
    NarrowPair,
    /// Up to four servers in the corners of the narrow room.
    NarrowSquare,
    /// Up to six servers in two columns of the narrow room, which leave no space for the inset.
    NarrowColumns,
}

pub(super) struct Layout {
    arrangement: Arrangement,
    /// Whether the second row of servers is laid out from right to left, so that neighbors in a
    /// ring or line topology are drawn next to each other.
    is_clockwise: bool,
}

impl Layout {
    pub(super) fn new(lesson: &VectorClocks, room: Room) -> Layout {
        let arrangement = match (room, lesson.servers) {
            (Room::Wide, ..=2) => Arrangement::Pair,
            (Room::Wide, 3..=4) => Arrangement::Square,
            (Room::Wide, _) => Arrangement::Rows,
            (Room::Presenting, ..=2) => Arrangement::PresentedPair,
            (Room::Narrow, ..=2) => Arrangement::NarrowPair,
            (Room::Narrow, 3..=4) => Arrangement::NarrowSquare,
            (Room::Presenting, 3..=4) => Arrangement::PresentedSquare,
            (Room::Presenting, _) => Arrangement::PresentedRows,
            (Room::Narrow, _) => Arrangement::NarrowColumns,
        };
        Layout { arrangement, is_clockwise: lesson.topology != Topology::Full }
    }

    pub(super) fn is_wide(&self) -> bool {
        !matches!(
            self.arrangement,
            Arrangement::NarrowPair | Arrangement::NarrowSquare | Arrangement::NarrowColumns
        )
    }

    pub(super) fn has_inset(&self) -> bool {
        self.arrangement != Arrangement::NarrowColumns
    }

    /// Returns whether servers and phones are drawn at full size.
    pub(super) fn is_spacious(&self) -> bool {
        matches!(self.arrangement, Arrangement::Pair | Arrangement::PresentedPair)
    }

    /// Returns `narrow` in the narrow room and `wide` in the others.
    pub(super) fn pick<T>(&self, wide: T, narrow: T) -> T {
        if self.is_wide() { wide } else { narrow }
    }

    pub(super) fn inset(&self) -> Rect {
        match self.arrangement {
            Arrangement::Pair => Rect::new(330.0, 150.0, 380.0, 278.0),
            Arrangement::PresentedPair => Rect::new(242.0, 70.0, 380.0, 278.0),
            Arrangement::Square | Arrangement::Rows => {
                Rect::new(CLUSTER_WIDTH + 8.0, 81.0, 334.0, 278.0)
            }
            Arrangement::PresentedSquare | Arrangement::PresentedRows => {
                Rect::new(528.0, 37.0, 334.0, 278.0)
            }
            Arrangement::NarrowPair => Rect::new(4.0, 86.0, 230.0, 148.0),
            Arrangement::NarrowSquare | Arrangement::NarrowColumns => {
                Rect::new(66.0, 86.0, 228.0, 148.0)
            }
        }
    }

    /// Returns the column and the row of a server.
    fn grid_position(&self, id: NodeId) -> (u16, u16) {
        let columns = match self.arrangement {
            Arrangement::NarrowPair => 1,
            Arrangement::Pair
            | Arrangement::PresentedPair
            | Arrangement::Square
            | Arrangement::NarrowSquare => 2,
            Arrangement::PresentedSquare | Arrangement::NarrowColumns => 2,
            Arrangement::Rows | Arrangement::PresentedRows => 3,
        };
        let (column, row) = (id.0 % columns, id.0 / columns);
        (if row == 1 && self.is_clockwise { columns - 1 - column } else { column }, row)
    }

    pub(super) fn server_layout(&self, id: NodeId) -> ServerLayout {
        let (column, row) = self.grid_position(id);
        let mirror = |width: f64| Mirror((column == 1).then_some(width));
        let y = |top: f64, bottom: f64| if row == 0 { top } else { bottom };
        match self.arrangement {
            Arrangement::Pair => pair(mirror(1040.0)),
            Arrangement::PresentedPair => presented_pair(mirror(864.0)),
            Arrangement::Square => {
                let (m, top) = (mirror(CLUSTER_WIDTH), y(14.0, 334.0));
                let (from, to) = (m.point(110.0, top + 42.0), m.point(126.0, top + 42.0));
                let server = m.rect(128.0, top, 168.0, 92.0);
                let aisle = y(166.0, 308.0);
                let seats = [(32.0, top + 66.0), (32.0, aisle), (84.0, aisle)];
                ServerLayout {
                    user_positions: seats.map(|(x, y)| m.point(x, y)).to_vec(),
                    comments: Some(m.rect(6.0, y(112.0, 230.0), 130.0, 100.0)),
                    ..ServerLayout::new(server, m.rect(62.0, top + 8.0, 44.0, 68.0), from, to)
                }
            }
            Arrangement::Rows => {
                let x = 18.0 + 228.0 * f64::from(column);
                let phone = Rect::new(x + 44.0, y(4.0, 376.0), 42.0, 60.0);
                let end = |y: f64| Point::new(phone.center().x, y);
                let server = Rect::new(x, y(74.0, 278.0), 196.0, 88.0);
                ServerLayout {
                    name_tag: Some(phone.at(-29.0, 30.0)),
                    comments: Some(Rect::new(x + 92.0, y(2.0, 370.0), 118.0, 69.0)),
                    ..ServerLayout::new(server, phone, end(y(68.0, 372.0)), end(y(74.0, 366.0)))
                }
            }
            Arrangement::PresentedSquare => presented_square(mirror(522.0), row),
            Arrangement::PresentedRows => presented_rows(column, row),
            Arrangement::NarrowColumns => narrow_columns(column, row),
            Arrangement::NarrowPair => {
                let top = y(2.0, 238.0);
                let (from, to) = (Point::new(108.0, top + 40.0), Point::new(184.0, top + 40.0));
                let server = Rect::new(186.0, top, 170.0, 80.0);
                ServerLayout {
                    user_positions: vec![Point::new(29.0, top + 58.0)],
                    ..ServerLayout::new(server, Rect::new(59.0, top + 6.0, 44.0, 68.0), from, to)
                }
            }
            Arrangement::NarrowSquare => {
                let (m, top) = (mirror(360.0), y(2.0, 238.0));
                let (from, to) = (m.point(38.0, top + 40.0), m.point(40.0, top + 40.0));
                let server = m.rect(40.0, top, 108.0, 80.0);
                ServerLayout::new(server, m.rect(1.0, top + 10.0, 36.0, 60.0), from, to)
            }
        }
    }

    /// Returns the path of an ACK. Between two servers, it runs beside the path of the copy that it
    /// answers.
    pub(super) fn reply_track(&self, from: NodeId, to: NodeId) -> Track {
        let track = self.track(from, to);
        let (start, end) = (track.at(0.0), track.at(1.0));
        let (start, end) = match self.arrangement {
            Arrangement::Pair => (start.offset(0.0, 32.0), end.offset(0.0, 32.0)),
            Arrangement::PresentedPair => (start.offset(0.0, 20.0), end.offset(0.0, 20.0)),
            // The path starts beside the copy's label, and slants inward to make room for its own.
            Arrangement::NarrowPair => (start.offset(56.0, 0.0), end.offset(26.0, 0.0)),
            _ => return track,
        };
        Track::from(start).line_to(end)
    }

    /// Returns the path of a message.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        let ((column, row), (to_column, to_row)) =
            (self.grid_position(from), self.grid_position(to));
        if (row, column) > (to_row, to_column) {
            return self.track(to, from).reversed();
        }
        let (a, b) = (self.server_layout(from).server, self.server_layout(to).server);
        let straight = |start: Point, end: Point| Track::from(start).line_to(end);
        let across = f64::from(to_column) - f64::from(column);
        // Returns a point on the edge of `frame` that faces the other row, `dx` from the middle of
        // that edge.
        let port = |frame: Rect, row: u16, dx: f64| {
            frame.at(frame.width / 2.0 + dx, if row == 0 { frame.height } else { 0.0 })
        };
        match self.arrangement {
            Arrangement::NarrowColumns => {
                // Every track runs in the aisle between the columns.
                let side_port = |frame: Rect, column: u16| {
                    frame.at(if column == 0 { frame.width } else { 0.0 }, frame.height / 2.0)
                };
                let (start, end) = (side_port(a, column), side_port(b, to_column));
                let aisle =
                    if column == to_column { 188.0 - 16.0 * f64::from(column) } else { 180.0 };
                Track::from(start).curve_to(
                    Point::new(aisle, start.y),
                    Point::new(aisle, end.y),
                    end,
                )
            }
            Arrangement::PresentedPair => straight(a.at(a.width + 1.0, 30.0), b.at(-1.0, 30.0)),
            Arrangement::Pair | Arrangement::NarrowSquare if row == to_row => {
                straight(a.at(a.width + 1.0, a.height / 2.0), b.at(-1.0, b.height / 2.0))
            }
            Arrangement::Pair | Arrangement::NarrowPair => {
                straight(port(a, 0, 26.0), port(b, 1, 26.0))
            }
            Arrangement::NarrowSquare => {
                // A track within one column curves around the inset panel. A track between
                // diagonally opposite servers passes behind it.
                let side = |column: u16| if column == 0 { -1.0 } else { 1.0 };
                let (start, end) =
                    (port(a, 0, 42.0 * side(column)), port(b, 1, 42.0 * side(to_column)));
                let bend = |column: u16, y: f64| Point::new(180.0 + 154.0 * side(column), y);
                if column == to_column {
                    return Track::from(start).curve_to(
                        bend(column, 100.0),
                        bend(column, 220.0),
                        end,
                    );
                }
                let near = |column: u16| Point::new(180.0 + 114.0 * side(column), 160.0);
                Track::from(start)
                    .curve_to(bend(column, 110.0), bend(column, 160.0), near(column))
                    .line_to(near(to_column))
                    .curve_to(bend(to_column, 160.0), bend(to_column, 210.0), end)
            }
            Arrangement::Square
            | Arrangement::Rows
            | Arrangement::PresentedSquare
            | Arrangement::PresentedRows
                if row == to_row =>
            {
                let bulge = (22.0 + 24.0 * across) * if row == 0 { 1.0 } else { -1.0 };
                let reach =
                    if self.arrangement == Arrangement::PresentedRows { 40.0 } else { 60.0 };
                let (start, end) = (port(a, row, reach), port(b, row, -reach));
                Track::from(start).curve_to(
                    start.offset(20.0, bulge),
                    end.offset(-20.0, bulge),
                    end,
                )
            }
            Arrangement::Square
            | Arrangement::Rows
            | Arrangement::PresentedSquare
            | Arrangement::PresentedRows => {
                straight(port(a, 0, 22.0 * across), port(b, 1, -22.0 * across))
            }
        }
    }
}
