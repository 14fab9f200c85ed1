//! The whiteboard's four columns and three rows, and their size in each room.

use lesson::draw::{Point, Rect, Room};

/// A place on the grid, from `a1` to `d3`.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(super) struct Cell {
    pub column: u8,
    pub row: u8,
}

impl Cell {
    pub(super) fn parse(text: &str) -> Option<Cell> {
        let &[column @ b'a'..=b'd', row @ b'1'..=b'3'] = text.as_bytes() else { return None };
        Some(Cell { column: column - b'a', row: row - b'1' })
    }
}

pub(super) struct Grid {
    pub area: Rect,
    /// Whether rows and columns are swapped, which leaves no room for the labels of arrows.
    pub is_upright: bool,
    /// The box of `a1`.
    first: Rect,
    /// The distances between the centers of neighboring boxes.
    pitch: Point,
}

impl Grid {
    pub(super) fn of(room: Room) -> Grid {
        match room {
            Room::Wide => Grid {
                area: Rect::new(0.0, 0.0, 920.0, 292.0),
                is_upright: false,
                first: Rect::new(27.0, 26.0, 126.0, 48.0),
                pitch: Point::new(246.0, 99.0),
            },
            Room::Presenting => Grid {
                area: Rect::new(0.0, 0.0, 920.0, 246.0),
                is_upright: false,
                first: Rect::new(27.0, 21.0, 126.0, 42.0),
                pitch: Point::new(246.0, 85.0),
            },
            Room::Narrow => Grid {
                area: Rect::new(0.0, 0.0, 376.0, 300.0),
                is_upright: true,
                first: Rect::new(9.0, 23.0, 100.0, 42.0),
                pitch: Point::new(128.0, 74.0),
            },
        }
    }

    /// Returns the box in `cell`.
    pub(super) fn frame(&self, Cell { column, row }: Cell) -> Rect {
        let (across, down) = if self.is_upright { (row, column) } else { (column, row) };
        let dx = f64::from(across) * self.pitch.x;
        let dy = f64::from(down) * self.pitch.y;
        self.first.sub_rect(dx, dy, self.first.width, self.first.height)
    }
}
