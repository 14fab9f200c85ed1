//! The positions of the scene's items in each room. They are given for Mia's side, and Tom's is its
//! mirror image. All tracks are horizontal, so none cross.

use crate::engine::cast::{MIA, position};
use crate::settings::Settings;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Maximum distance from one row to the next.
const PITCH_MAX: f64 = 62.0;

pub(crate) struct Layout {
    pub(crate) room: Room,
    /// Number of rows.
    n: u16,
    robot: Rect,
    /// The area of the acceptors' rows.
    board: Rect,
    /// The width of a row's name.
    pub(crate) label_width: f64,
    /// Number of ballots in a row.
    pub(crate) columns: u32,
    /// The center of the chips above the board.
    pub(crate) headline: Point,
    /// The point on the floor below the middle of the car.
    pub(crate) floor: Point,
    /// The scale of the car and the arms.
    pub(crate) scale: f64,
    /// The shoulder, the elbow and the wrist.
    pub(crate) arm: [Point; 3],
    pub(crate) feet: Point,
    pub(crate) speech: Option<Rect>,
}

impl Layout {
    pub(crate) fn new(room: Room, settings: &Settings) -> Layout {
        let n = settings.n;
        // A capsule with a ballot number needs a longer track.
        let narrow_board = if settings.is_paxos() { 124.0 } else { 136.0 };
        match room {
            Room::Wide => Layout {
                room,
                n,
                robot: Rect::new(12.0, 10.0, 168.0, 262.0),
                board: Rect::new(360.0, 82.0, 320.0, 186.0),
                label_width: 100.0,
                columns: 3,
                headline: Point::new(520.0, 28.0),
                floor: Point::new(520.0, 426.0),
                scale: 1.0,
                arm: [Point::new(150.0, 266.0), Point::new(236.0, 304.0), Point::new(314.0, 322.0)],
                feet: Point::new(46.0, 404.0),
                speech: Some(Rect::new(84.0, 344.0, 180.0, 52.0)),
            },
            Room::Presenting => Layout {
                room,
                n,
                robot: Rect::new(5.0, 4.0, 138.0, 228.0),
                board: Rect::new(290.0, 74.0, 284.0, 155.0),
                label_width: 97.0,
                columns: 3,
                headline: Point::new(432.0, 22.0),
                floor: Point::new(432.0, 342.0),
                scale: 0.72,
                arm: [Point::new(120.0, 227.0), Point::new(204.0, 256.0), Point::new(284.0, 267.0)],
                feet: Point::new(32.0, 326.0),
                speech: Some(Rect::new(68.0, 278.0, 172.0, 52.0)),
            },
            Room::Narrow => Layout {
                room,
                n,
                robot: Rect::new(1.0, 52.0, 16.0, 162.0),
                board: Rect::around(Point::new(180.0, 133.0), narrow_board, 158.0),
                label_width: 20.0,
                columns: 2,
                headline: Point::new(180.0, 17.0),
                floor: Point::new(180.0, 306.0),
                scale: 0.6,
                arm: [Point::new(13.0, 210.0), Point::new(42.0, 229.0), Point::new(68.0, 243.0)],
                feet: Point::new(26.0, 296.0),
                speech: None,
            },
        }
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(crate) fn robot(&self, robot: NodeId) -> Rect {
        self.frame_on_side_of(robot, self.robot)
    }

    fn pitch(&self) -> f64 {
        (self.board.height / f64::from(self.n)).min(PITCH_MAX)
    }

    /// Returns the top of the first row's lane. A few rows stand in the middle of the board.
    fn top(&self) -> f64 {
        self.board.center().y - self.pitch() * f64::from(self.n) / 2.0
    }

    /// Returns the strip from one robot to the other in which `acceptor` stands.
    pub(crate) fn lane(&self, acceptor: NodeId) -> Rect {
        let y = self.top() + self.pitch() * f64::from(position(acceptor));
        let width = self.room.area().width - 2.0 * self.robot.right();
        Rect::new(self.robot.right(), y, width, self.pitch())
    }

    pub(crate) fn row(&self, acceptor: NodeId) -> Rect {
        let gap = if self.pitch() > 50.0 { 9.0 } else { 4.0 };
        Rect::around(self.lane(acceptor).center(), self.board.width, self.pitch() - gap)
    }

    /// Returns the line above the rows, which names the columns.
    pub(crate) fn heading(&self) -> Rect {
        Rect::new(self.board.x, self.top() - 20.0, self.board.width, 16.0)
    }

    /// Returns the part of `row` that belongs to the column with this index.
    pub(crate) fn cell(&self, row: Rect, column: usize) -> Rect {
        let width = (row.width - self.label_width - 2.0) / f64::from(self.columns);
        row.sub_rect(self.label_width + width * column as f64, 0.0, width, row.height)
    }

    /// Returns the line above the tracks of `robot`, which has the count of its replies.
    pub(crate) fn tally(&self, robot: NodeId) -> Rect {
        let left = self.robot.right();
        self.frame_on_side_of(robot, Rect { x: left, width: self.board.x - left, ..self.heading() })
    }

    pub(crate) fn track(&self, robot: NodeId, acceptor: NodeId) -> Track {
        let point = |x| self.on_side_of(robot, Point::new(x, self.lane(acceptor).center().y));
        Track::from(point(self.robot.right())).line_to(point(self.board.x))
    }

    /// Moves a point from Mia's side to the side of `robot`.
    pub(crate) fn on_side_of(&self, robot: NodeId, point: Point) -> Point {
        if robot == MIA { point } else { Point::new(self.room.area().width - point.x, point.y) }
    }

    pub(crate) fn frame_on_side_of(&self, robot: NodeId, frame: Rect) -> Rect {
        Rect::around(self.on_side_of(robot, frame.center()), frame.width, frame.height)
    }
}
