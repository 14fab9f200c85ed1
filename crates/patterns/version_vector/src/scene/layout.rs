//! The positions and sizes of the warehouses, clerks, trucks, message tracks and the inset (the
//! scene's explanatory panel). With too many nodes there is no layout, and the page shows a ring of
//! cards instead.

use crate::VersionVectors;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// The height of a small warehouse and of a clerk.
const SMALL_HEIGHT: f64 = 94.0;
/// The height of a large warehouse.
const LARGE_HEIGHT: f64 = 156.0;
/// Minimum width of a vector entry in a small warehouse.
const MIN_ENTRY_WIDTH: f64 = 18.0;

/// The arrangement of the nodes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Arrangement {
    /// Warehouses A and B in the top corners, and C centered below them.
    Triangle,
    /// Two rows, with the messages between them. The clerks come last in the lower row.
    Rows,
    /// One column at the left edge, beside a large inset.
    Column,
}

pub(super) struct Layout {
    pub(crate) room: Room,
    pub(crate) arrangement: Arrangement,
    /// The area in which the warehouses and clerks are drawn.
    pub(crate) stage: Rect,
    pub(crate) inset: Rect,
    /// The bounding box of each node, indexed by node id.
    frames: Vec<Rect>,
}

impl Layout {
    /// Creates the layout, or returns `None` if the warehouses would be too narrow to show their
    /// vectors.
    pub(crate) fn new(lesson: &VersionVectors, room: Room) -> Option<Layout> {
        let (warehouses, nodes) = (lesson.warehouses, lesson.warehouses + lesson.clerks);
        let arrangement = if nodes <= 3 && lesson.clerks == 0 {
            Arrangement::Triangle
        } else {
            Arrangement::Rows
        };
        let (stage, inset) = match (room, arrangement) {
            (Room::Wide, _) => ((6.0, 12.0, 726.0, 416.0), (742.0, 12.0, 286.0, 416.0)),
            (Room::Presenting, _) => ((2.0, 4.0, 584.0, 344.0), (590.0, 4.0, 270.0, 344.0)),
            (Room::Narrow, Arrangement::Triangle) => {
                ((0.0, 3.0, 360.0, 194.0), (4.0, 203.0, 352.0, 114.0))
            }
            (Room::Narrow, _) => ((0.0, 3.0, 360.0, 256.0), (4.0, 265.0, 352.0, 52.0)),
        };
        let [stage, inset] = [stage, inset].map(|(x, y, w, h)| Rect::new(x, y, w, h));
        let (width, height) = match room {
            Room::Wide => (228.0, LARGE_HEIGHT),
            Room::Presenting => (208.0, LARGE_HEIGHT),
            Room::Narrow => (108.0, SMALL_HEIGHT),
        };
        let (right, low) = (stage.width - width, stage.height - height);
        let corners = [(6.0, 0.0), (right - 6.0, 0.0), (right / 2.0, low)];
        let corners = corners.map(|(x, y)| stage.sub_rect(x, y, width, height));
        let frames = if arrangement == Arrangement::Triangle {
            corners[..usize::from(nodes)].to_vec()
        } else if warehouses == 2 && room != Room::Narrow {
            let clerks = row(stage, lesson.clerks, stage.height - SMALL_HEIGHT, 200.0);
            corners[..2].iter().copied().chain(clerks).collect()
        } else {
            let upper = nodes.div_ceil(2).min(warehouses);
            let slot = stage.width / f64::from(upper.max(nodes - upper));
            let width = (slot - 5.0).min(176.0);
            if width < MIN_ENTRY_WIDTH * f64::from(warehouses) + 13.0 || width < 100.0 {
                return None;
            }
            let lower = row(stage, nodes - upper, stage.height - SMALL_HEIGHT, width);
            row(stage, upper, 0.0, width).chain(lower).collect()
        };
        Some(Layout { room, arrangement, stage, inset, frames })
    }

    /// Creates the layout with a large inset, or returns `None` if there is no room for one.
    pub(crate) fn column(lesson: &VersionVectors, room: Room) -> Option<Layout> {
        if room == Room::Narrow || lesson.warehouses != 3 || lesson.clerks > 0 {
            return None;
        }
        let area = room.area().grown(-8.0);
        let stage = Rect { width: 290.0, ..area };
        let inset =
            Rect::new(stage.right() + 4.0, area.y, area.width - stage.width - 4.0, area.height);
        let top = |share: f64| share * (stage.height - SMALL_HEIGHT);
        let frames = [0.0, 0.5, 1.0].map(|it| stage.sub_rect(0.0, top(it), 132.0, SMALL_HEIGHT));
        Some(Layout { room, arrangement: Arrangement::Column, stage, inset, frames: frames.into() })
    }

    pub(crate) fn frame(&self, id: NodeId) -> Rect {
        self.frames[id.index()]
    }

    /// Returns whether the warehouses are drawn large enough to show their crates.
    pub(crate) fn is_large(&self) -> bool {
        self.frames[0].height > SMALL_HEIGHT
    }

    /// Returns the center of the road for a warehouse's truck, if the layout has room for one.
    pub(crate) fn road(&self, id: NodeId) -> Option<Point> {
        let frame = self.frame(id);
        match (self.room, self.arrangement, id.0) {
            (Room::Narrow, ..)
            | (_, Arrangement::Rows | Arrangement::Column, _)
            | (Room::Presenting, _, 2) => None,
            (Room::Wide, _, 2) => Some(Point::new(frame.right() + 58.0, frame.bottom() - 4.0)),
            (_, _, 0) => Some(frame.at(88.0, LARGE_HEIGHT + 84.0)),
            _ => Some(frame.at(frame.width - 88.0, LARGE_HEIGHT + 84.0)),
        }
    }

    pub(crate) fn track(&self, from: NodeId, to: NodeId) -> Track {
        if from > to {
            return self.track(to, from).reversed();
        }
        let (a, b) = (self.frame(from), self.frame(to));
        if self.arrangement == Arrangement::Column {
            let [start, end] = [a, b].map(|it| it.at(it.width - 5.0, 0.6 * it.height));
            if to.0 - from.0 > 1 {
                return around_neighbor(start, end);
            }
            return Track::from(start).curve_to(
                start.offset(48.0, 0.0),
                end.offset(48.0, 0.0),
                end,
            );
        }
        let uses_top_corners = self.arrangement == Arrangement::Triangle || self.is_large();
        if uses_top_corners && to.0 == 1 {
            let y = a.y + a.height * 0.52;
            return Track::from(Point::new(a.right(), y)).line_to(Point::new(b.x, y));
        }
        if self.arrangement == Arrangement::Rows {
            return self.across(a, b);
        }
        // The track connects A or B with C below. `side` is the horizontal direction from the upper
        // warehouse toward the middle: right for A and left for B.
        let side = if from.0 == 0 { 1.0 } else { -1.0 };
        let (upper, lower) = (a.center(), b.center());
        if self.room == Room::Narrow {
            let start = upper.offset(0.0, a.height / 2.0);
            let end = lower.offset(-side * b.width / 2.0, 26.0);
            let corner = Point::new(start.x, end.y);
            return Track::from(start).curve_to(corner, corner, end);
        }
        let start = upper.offset(side * a.width / 2.0, 26.0);
        if self.room == Room::Presenting {
            // A message capsule with a vector is so wide that it fits only near the middle of the
            // gap between A and B, so curve the track through there.
            let end = Point::new(lower.x - side * 10.0, b.y + 2.0);
            let (first, second) = (start.offset(side * 60.0, 4.0), end.offset(0.0, -66.0));
            return Track::from(start).curve_to(first, second, end);
        }
        Track::from(start).line_to(Point::new(lower.x - side * 22.0, b.y + 2.0))
    }

    /// Returns a track through the space between the two rows.
    fn across(&self, a: Rect, b: Rect) -> Track {
        let gap = self.stage.height - SMALL_HEIGHT - self.frames[0].height;
        let dx = b.center().x - a.center().x;
        let shift = (dx * 0.1).clamp(-30.0, 30.0);
        let reach = if a.y == b.y { 0.4 + dx.abs() / 1_600.0 } else { 0.5 } * gap;
        let port = |frame: Rect, shift: f64| {
            let is_upper = frame.y == self.stage.y;
            let (y, inward) = if is_upper { (frame.bottom(), reach) } else { (frame.y, -reach) };
            let port = Point::new(frame.center().x + shift, y);
            (port, port.offset(0.0, inward))
        };
        let ((start, first), (end, second)) = (port(a, shift), port(b, -shift));
        Track::from(start).curve_to(first, second, end)
    }
}

/// Returns `count` boxes that are spread evenly over the width of `stage`.
fn row(stage: Rect, count: u16, top: f64, width: f64) -> impl Iterator<Item = Rect> {
    let slot = stage.width / f64::from(count);
    let width = width.min(slot - 5.0);
    (0..count).map(move |at| {
        stage.sub_rect(slot * (f64::from(at) + 0.5) - width / 2.0, top, width, SMALL_HEIGHT)
    })
}

/// Returns the track from the top of the column to its bottom. It keeps to the right of the
/// messages between neighbors.
fn around_neighbor(start: Point, end: Point) -> Track {
    let (top, bottom) = (start.offset(102.0, 45.0), end.offset(102.0, -45.0));
    Track::from(start)
        .curve_to(start.offset(70.0, 0.0), top.offset(0.0, -35.0), top)
        .line_to(bottom)
        .curve_to(bottom.offset(0.0, 35.0), end.offset(70.0, 0.0), end)
}
