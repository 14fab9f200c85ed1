//! The positions and tracks of the close-up. The manager is on the left, the engine in the middle,
//! and each source has a row on the right. One row may be enlarged at the expense of the others.

use crate::Federation;
use crate::engine::cast::{ENGINE, MANAGER};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// The height of an engine that makes room for a panel: its title bar and one line.
const SHORT_ENGINE: f64 = 66.0;

pub(super) struct Seats {
    /// The source whose row is enlarged.
    pub(super) enlarged: Option<u8>,
    pub(super) screen: Rect,
    /// The point on which the manager stands.
    pub(super) feet: Point,
    pub(super) engine: Rect,
    /// The area of all sources.
    sources: Rect,
    count: u16,
    has_replicas: bool,
    /// The height of a row while another one is enlarged.
    thin: f64,
}

impl Seats {
    pub(super) fn new(lesson: &Federation, room: Room, enlarged: Option<u8>) -> Seats {
        let rect = Rect::new;
        let (screen, engine, sources, thin) = if room == Room::Wide {
            (
                rect(14.0, 8.0, 212.0, 150.0),
                rect(322.0, 8.0, 346.0, 388.0),
                rect(784.0, 100.0, 249.0, 296.0),
                33.0,
            )
        } else {
            (
                rect(12.0, 8.0, 168.0, 122.0),
                rect(274.0, 8.0, 274.0, 306.0),
                rect(648.0, 85.0, 209.0, 229.0),
                27.0,
            )
        };
        let feet = Point::new(screen.center().x, room.area().bottom() - 29.0);
        let (count, has_replicas) = (lesson.sources, lesson.replicas > 1);
        Seats { enlarged, screen, feet, engine, sources, count, has_replicas, thin }
    }

    /// Returns the frame of a panel below a short engine.
    pub(super) fn panel(&self) -> Rect {
        let top = self.engine.y + SHORT_ENGINE + 14.0;
        Rect::new(self.engine.x, top, self.engine.width, self.sources.bottom() - top)
    }

    pub(super) fn shorten_engine(&mut self) {
        self.engine.height = SHORT_ENGINE;
    }

    /// Returns the frame of a source, which holds its primary and its replica.
    pub(super) fn card(&self, source: u8) -> Rect {
        let count = f64::from(self.count);
        let height = |it: u8| match self.enlarged {
            None => self.sources.height / count,
            Some(large) if large == it => self.sources.height - (count - 1.0) * self.thin,
            Some(_) => self.thin,
        };
        let above: f64 = (0..source).map(height).sum();
        self.sources.sub_rect(0.0, above, self.sources.width, height(source) - 5.0)
    }

    /// Returns the frame of a source's primary (number 0) or replica.
    pub(super) fn machine(&self, source: u8, number: u16) -> Rect {
        let card = self.card(source);
        let is_large = self.enlarged == Some(source);
        if !self.has_replicas {
            let height = if is_large { 100.0 } else { card.height };
            return card.sub_rect(0.0, (card.height - height) / 2.0, 0.7 * card.width, height);
        }
        let (top, height) = match self.enlarged {
            // The first source shows its table below its machines.
            Some(0) if is_large => (24.0, 0.22 * card.height),
            Some(_) if is_large => (24.0, card.height - 80.0),
            Some(_) => {
                let x = if number == 0 { 32.0 } else { 6.0 };
                return Rect::around(card.at(x + 10.0, card.height / 2.0), 20.0, 16.0);
            }
            None => (22.0, card.height - 26.0),
        };
        let width = 0.39 * card.width;
        card.sub_rect(if number == 0 { card.width - 6.0 - width } else { 6.0 }, top, width, height)
    }

    /// Returns the y at which a sub-query for this machine reaches the source. One for a primary
    /// passes below the replica.
    pub(super) fn entry(&self, source: u8, number: u16) -> f64 {
        if number == 0 && self.has_replicas {
            self.card(source).bottom() - 19.0
        } else {
            self.machine(source, number).center().y
        }
    }

    /// Returns the x of the labels on the tracks between the engine and the sources.
    pub(super) fn label_x(&self) -> f64 {
        self.engine.right() + 55.0
    }

    /// Returns the line from the engine to a source that is not followed, if it can be straight.
    pub(super) fn stub(&self, source: u8) -> Option<Track> {
        let end = self.card(source).at(0.0, self.card(source).height / 2.0);
        let track = Track::from(Point::new(self.engine.right(), end.y)).line_to(end);
        (end.y < self.engine.bottom()).then_some(track)
    }

    /// Returns the track between two nodes that talk to each other.
    pub(super) fn track(&self, lesson: &Federation, from: NodeId, to: NodeId) -> Track {
        let (low, high) = (from.min(to), from.max(to));
        let (source, number) = (lesson.source_of(high), lesson.replica_of(high));
        let track = match low {
            MANAGER if high == ENGINE => {
                let y = self.engine.y + 44.0;
                let start = Point::new(self.screen.right() + 2.0, y);
                Track::from(start).line_to(Point::new(self.engine.x, y))
            }
            MANAGER => self.order_track(source),
            ENGINE => self.sub_query_track(source, number),
            _ => Track::from(self.machine(source, 0).center())
                .line_to(self.machine(source, number).center()),
        };
        if from == low { track } else { track.reversed() }
    }

    /// Returns the track of a sell order, which passes below the engine.
    fn order_track(&self, feed: u8) -> Track {
        let (primary, y) = (self.machine(feed, 0), self.feet.y + 6.0);
        let (x, end) = (primary.x - 18.0, primary.at(0.0, 0.8 * primary.height));
        let (low, high) = (Point::new(x, y), Point::new(x, end.y));
        let track = Track::from(Point::new(self.feet.x + 34.0, y))
            .line_to(low.offset(-16.0, 0.0))
            .curve_to(low, low, low.offset(0.0, -16.0))
            .line_to(high.offset(0.0, 16.0))
            .curve_to(high, high, end);
        let rest = track.length() - 130.0;
        track.pin_messages_before_end(rest)
    }

    fn sub_query_track(&self, source: u8, number: u16) -> Track {
        let (machine, y) = (self.machine(source, number), self.entry(source, number));
        let edge = self.engine.right();
        let track = if y < self.engine.bottom() {
            Track::from(Point::new(edge, y))
        } else {
            let high = Point::new(edge + 10.0, self.engine.y + 44.0);
            let low = Point::new(high.x, y);
            Track::from(Point::new(edge, high.y))
                .curve_to(high, high, high.offset(0.0, 10.0))
                .line_to(low.offset(0.0, -10.0))
                .curve_to(low, low, low.offset(10.0, 0.0))
        };
        let track = track.line_to(Point::new(self.label_x(), y));
        let before = track.length();
        let track = if y > machine.bottom() {
            let corner = Point::new(machine.center().x, y);
            let end = Point::new(corner.x, machine.bottom());
            track.line_to(corner.offset(-14.0, 0.0)).curve_to(corner, corner, end)
        } else {
            track.line_to(Point::new(machine.x, y))
        };
        let rest = track.length() - before;
        track.pin_messages_before_end(rest)
    }
}
