//! The position and size of everything in the scene, including the routes of messages. Also limits
//! how many sources fit on a wide, presenting or narrow canvas.
//!
//! The layout depends only on the settings and the canvas size.
//!
//! The data sources are arranged in rows on the right. In the narrow layout, which is for phones,
//! they are arranged in columns at the bottom.

use crate::Federation;
use crate::engine::cast::{ENGINE, MANAGER};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Minimum free height above a primary for the arrows to its replicas.
const ARROW_CLEARANCE: f64 = 14.0;

/// The layout of the scene. The fields hold the fixed frames, and the methods compute those that
/// depend on the number of sources and replicas.
pub(super) struct Layout {
    room: Room,
    sources: f64,
    /// Number of replicas per source, excluding the primary.
    replicas: f64,
    pub(super) screen: Rect,
    /// The point on which the figure of the portfolio manager stands.
    pub(super) feet: Point,
    pub(super) bubble: Rect,
    pub(super) inset: Rect,
    pub(super) engine: Rect,
    /// The area of all primaries.
    primaries: Rect,
}

impl Layout {
    /// Returns the layout, or `None` if the canvas is too small for this many sources.
    pub(super) fn new(lesson: &Federation, room: Room) -> Option<Layout> {
        let rect = Rect::new;
        let (max_sources, feet, [screen, bubble, inset, engine, primaries]) = match room {
            Room::Wide => (
                8,
                Point::new(44.0, 260.0),
                [
                    rect(12.0, 10.0, 298.0, 174.0),
                    rect(88.0, 202.0, 226.0, 72.0),
                    rect(12.0, 290.0, 392.0, 144.0),
                    rect(420.0, 38.0, 256.0, 396.0),
                    rect(908.0, 44.0, 114.0, 392.0),
                ],
            ),
            Room::Presenting => (
                6,
                Point::new(38.0, 210.0),
                [
                    rect(8.0, 6.0, 254.0, 136.0),
                    rect(80.0, 157.0, 226.0, 72.0),
                    rect(8.0, 234.0, 338.0, 114.0),
                    rect(356.0, 34.0, 218.0, 314.0),
                    rect(756.0, 36.0, 98.0, 314.0),
                ],
            ),
            Room::Narrow => (
                4,
                Point::new(24.0, 57.0),
                [
                    rect(54.0, 2.0, 226.0, 46.0),
                    Rect::default(),
                    rect(2.0, 57.0, 284.0, 17.0),
                    rect(3.0, 76.0, 349.0, 105.0),
                    rect(3.0, 272.0, 349.0, 44.0),
                ],
            ),
        };
        let (sources, replicas) = (f64::from(lesson.sources), f64::from(lesson.replicas - 1));
        let layout =
            Layout { room, sources, replicas, screen, feet, bubble, inset, engine, primaries };
        (lesson.sources <= max_sources).then_some(layout)
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Selects the value for the current canvas size from `[wide, presenting, narrow]`.
    pub(super) fn pick(&self, values: [f64; 3]) -> f64 {
        values[self.room as usize]
    }

    /// Returns the area for a source: a row, or a column in the narrow layout.
    fn source_area(&self, source: u8) -> Rect {
        let all = self.primaries;
        let whole = if self.is_narrow() { all.width } else { all.height };
        let share = whole / self.sources;
        let size = share.min(self.pick([98.0, 82.0, 104.0]));
        let start = share * f64::from(source) + (share - size) / 2.0;
        if self.is_narrow() {
            all.sub_rect(start, 0.0, size, all.height)
        } else {
            all.sub_rect(0.0, start, all.width, size)
        }
    }

    pub(super) fn primary(&self, source: u8) -> Rect {
        let slot = self.source_area(source);
        if self.is_narrow() {
            let rise = if self.replicas == 0.0 { 18.0 } else { 0.0 };
            return slot.sub_rect(4.0, -rise, slot.width - 6.0, slot.height + rise);
        }
        let height = (slot.height - 18.0).clamp(44.0, 76.0);
        slot.sub_rect(0.0, slot.height - height - 3.0, slot.width, height)
    }

    /// Returns whether replicas are drawn partly behind their primary. If a source's row is not
    /// tall enough for that, they are drawn beside it.
    pub(super) fn is_stacked(&self) -> bool {
        !self.is_narrow() && self.primary(0).y - self.source_area(0).y >= ARROW_CLEARANCE
    }

    /// Returns the frame of the part of a replica that its primary does not cover. Replicas are
    /// numbered from 1.
    pub(super) fn replica(&self, source: u8, replica: u16) -> Rect {
        let (slot, before) = (self.source_area(source), f64::from(replica) - 1.0);
        if self.is_narrow() {
            let height = 44.0 / self.replicas;
            return slot.sub_rect(2.0, height * before - 44.0, slot.width - 16.0, height);
        }
        let share = self.pick([0.64, 0.68, 0.0]);
        let height = (slot.height * share).max(19.0 * self.replicas) / self.replicas;
        let width = self.pick([90.0, 74.0, 0.0]);
        let gap = if self.is_stacked() { 0.0 } else { 20.0 };
        slot.sub_rect(-width - gap, 2.0 + height * before, width, height)
    }

    /// Returns the frame of a source's box inside the engine. The box shows the scan of that
    /// source, or the engine's copy of its data.
    pub(super) fn scan(&self, source: u8) -> Rect {
        let engine = self.engine;
        if self.is_narrow() {
            let slot = self.source_area(source);
            return Rect::new(slot.x + 4.0, engine.y + 65.0, slot.width - 8.0, 36.0);
        }
        let height =
            ((engine.height - 46.0) / self.sources - 4.0).min(self.pick([54.0, 48.0, 0.0]));
        let beside = |source: u8| self.source_area(source).center().y + 8.0 - height / 2.0;
        let first = beside(0).max(engine.y + 39.0);
        let last = beside(self.sources as u8 - 1).min(engine.bottom() - 7.0 - height);
        let y = first + (last - first) * f64::from(source) / (self.sources - 1.0);
        let width = self.pick([108.0, 100.0, 0.0]);
        Rect::new(engine.right() - 7.0 - width, y, width, height)
    }

    /// Returns the frame of the step that combines the rows of all scans.
    pub(super) fn join(&self) -> Rect {
        match self.room {
            Room::Wide => self.engine.sub_rect(9.0, 186.0, 84.0, 50.0),
            Room::Presenting => self.engine.sub_rect(7.0, 142.0, 78.0, 44.0),
            Room::Narrow => self.engine.sub_rect(104.0, 36.0, 108.0, 21.0),
        }
    }

    /// Returns the frame of the plan's last step, which computes the final result.
    pub(super) fn sum(&self) -> Rect {
        match self.room {
            Room::Wide => self.engine.sub_rect(9.0, 45.0, 100.0, 50.0),
            Room::Presenting => self.engine.sub_rect(7.0, 40.0, 86.0, 44.0),
            Room::Narrow => self.engine.sub_rect(224.0, 36.0, 121.0, 21.0),
        }
    }

    /// Returns the frame of a small label in the engine, such as the freshness bound, or `None` if
    /// there is no room. `index` counts from 0 at the bottom.
    pub(super) fn tag(&self, index: u8) -> Option<Rect> {
        if self.is_narrow() {
            return (index == 0).then(|| self.engine.sub_rect(4.0, 36.0, 94.0, 21.0));
        }
        let (sum, height) = (self.sum(), self.pick([46.0, 36.0, 0.0]));
        let y = self.engine.bottom() - 4.0 - (height + 4.0) * f64::from(index + 1);
        Some(Rect::new(sum.x, y, sum.width, height))
    }

    /// Returns the track between two nodes that talk to each other.
    pub(super) fn track(&self, lesson: &Federation, from: NodeId, to: NodeId) -> Track {
        let (low, high) = (from.min(to), from.max(to));
        let (source, replica) = (lesson.source_of(high), lesson.replica_of(high));
        let track = match low {
            MANAGER if high == ENGINE => self.query_track(),
            MANAGER => self.order_track(source),
            ENGINE => self.sub_query_track(source, replica),
            _ => self.update_track(source, replica),
        };
        if from == low { track } else { track.reversed() }
    }

    fn query_track(&self) -> Track {
        let right = self.screen.right() + 2.0;
        if self.is_narrow() {
            let (start, corner) = (Point::new(right, 26.0), Point::new(322.0, 26.0));
            return Track::from(start).curve_to(corner, corner, Point::new(322.0, self.engine.y));
        }
        let y = self.sum().center().y;
        Track::from(Point::new(right, y)).line_to(Point::new(self.engine.x, y))
    }

    /// Returns the track of a sell order, which bypasses the engine along the top and right edges.
    fn order_track(&self, feed: u8) -> Track {
        let (area, primary) = (self.room.area(), self.primary(feed));
        let (top, right) =
            (self.pick([19.0, 16.0, 16.0]), area.right() - self.pick([7.0, 3.0, 3.0]));
        let corner = Point::new(right, top);
        let track = Track::from(Point::new(self.screen.right() + 2.0, top))
            .line_to(corner.offset(-14.0, 0.0))
            .curve_to(corner, corner, corner.offset(0.0, 14.0));
        let y = if self.is_narrow() { area.bottom() - 2.0 } else { primary.center().y };
        let end = if self.is_narrow() { primary.center().x } else { primary.right() };
        let turn = Point::new(right, y);
        let track =
            track.line_to(turn.offset(0.0, -8.0)).curve_to(turn, turn, turn.offset(-6.0, 0.0));
        let track = track.line_to(Point::new(end.min(right - 6.0), y));
        let rest = track.length() - self.pick([110.0, 100.0, 40.0]);
        track.pin_messages_before_end(rest)
    }

    fn sub_query_track(&self, source: u8, replica: u16) -> Track {
        let (scan, primary) = (self.scan(source), self.primary(source));
        if self.is_narrow() {
            // The track runs from below the scan's text into the lid of the cylinder.
            let top = scan.bottom() - 4.0;
            let down = |x: f64, y: f64| Track::from(Point::new(x, top)).line_to(Point::new(x, y));
            if self.replicas == 0.0 {
                return down(primary.center().x, primary.y);
            }
            let (beside, frame) = (primary.right() - 6.0, self.replica(source, replica.max(1)));
            return match replica {
                0 => down(beside, primary.y + 3.0),
                1 => down(frame.center().x, frame.y + 5.0),
                _ => down(beside, frame.center().y).line_to(frame.center()),
            };
        }
        let end = if replica > 0 {
            let frame = self.replica(source, replica);
            frame.at(0.0, frame.height * 0.58)
        } else if self.replicas == 0.0 {
            primary.at(0.0, primary.height / 2.0)
        } else {
            let below = self.replica(source, self.replicas as u16).bottom();
            Point::new(primary.x, (below + primary.bottom() - 4.0) / 2.0)
        };
        let start = Point::new(scan.right(), end.y.clamp(scan.y + 4.0, scan.bottom() - 4.0));
        let level = Point::new(start.x + 80.0, end.y);
        Track::from(start)
            .curve_to(start.offset(40.0, 0.0), level.offset(-40.0, 0.0), level)
            .line_to(end)
    }

    /// Returns the track of an update from a primary to a replica. The track begins and ends inside
    /// the nodes. While the update is in flight, it is drawn on the [arrow](Layout::arrow) between
    /// them.
    fn update_track(&self, source: u8, replica: u16) -> Track {
        let (primary, frame) = (self.primary(source), self.replica(source, replica));
        let rest = self.arrow(source, replica).at(if self.is_stacked() { 0.15 } else { 0.5 });
        let end = if self.is_narrow() { frame.center() } else { frame.at(8.0, frame.height / 2.0) };
        let track = Track::from(primary.center()).line_to(rest);
        let track = track.line_to(Point::new(frame.center().x, rest.y)).line_to(end);
        let before_end = track.length() - primary.center().distance(rest);
        track.pin_messages_before_end(before_end)
    }

    /// Returns the short arrow from a primary to a replica.
    pub(super) fn arrow(&self, source: u8, replica: u16) -> Track {
        let (primary, frame) = (self.primary(source), self.replica(source, replica));
        if self.is_narrow() {
            let x = frame.x + 1.0;
            return Track::from(Point::new(x, primary.y + 4.0))
                .line_to(Point::new(x, frame.bottom() - 4.0));
        }
        if !self.is_stacked() {
            let y = frame.center().y;
            return Track::from(Point::new(primary.x, y)).line_to(Point::new(frame.right(), y));
        }
        // The arrows to two replicas start side by side in the space above the primary.
        let start = primary.at(primary.width * 0.4 + 22.0 * f64::from(replica), 0.0);
        let corner = Point::new(start.x, self.source_area(source).y + 7.0);
        let end = Point::new(primary.x + 16.0, corner.y);
        Track::from(start).curve_to(corner, corner, corner.offset(-14.0, 0.0)).line_to(end)
    }

    /// Returns the position for a label on the track from the engine to a node: the middle of the
    /// gap between the engine and the sources.
    pub(super) fn label_position(&self, source: u8, replica: u16) -> Point {
        let track = self.sub_query_track(source, replica);
        if self.is_narrow() {
            // Shift a replica's label left, so that it does not cover the track to the primary.
            let left = self.source_area(source).center().x - 11.0;
            let x = if replica > 0 { left } else { track.at(0.0).x };
            let x = x.clamp(44.0, self.room.area().right() - 46.0);
            return Point::new(x, self.engine.bottom() + 24.0);
        }
        let end = if self.replicas == 0.0 { self.primaries.x } else { self.replica(source, 1).x };
        Point::new((self.engine.right() + end) / 2.0, track.at(0.8).y)
    }
}
