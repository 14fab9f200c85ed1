//! The layout of a SWIM group: the members' discs on an ellipse, and the paths (tracks) of their
//! messages. The size of the discs and the maximum number of members in each layout are set here.

use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Number of line segments that approximate the ellipse when its arc length is measured.
const STEPS: u32 = 240;

pub(super) struct Ring {
    pub(super) room: Room,
    /// The radius of the disc that represents a member.
    pub(super) radius: f64,
    /// The space for the inset (the scene's detail panel).
    pub(super) inset: Rect,
    pub(super) center: Point,
    positions: Vec<Point>,
}

impl Ring {
    /// Lays out a group of `members`. Returns `None` if there are so many that their discs would
    /// touch.
    pub(super) fn new(members: u16, room: Room) -> Option<Ring> {
        let (center, radii, inset, max_members) = match room {
            Room::Wide => ((396.0, 220.0), (356.0, 190.0), Rect::new(804.0, 8.0, 228.0, 424.0), 24),
            Room::Presenting => {
                ((321.0, 176.0), (286.0, 152.0), Rect::new(650.0, 3.0, 211.0, 346.0), 20)
            }
            Room::Narrow => ((180.0, 112.0), (146.0, 92.0), Rect::new(3.0, 232.0, 354.0, 86.0), 10),
        };
        if members > max_members {
            return None;
        }
        let center = Point::new(center.0, center.1);
        let at = |step: u32| {
            let unit =
                Point::default().polar_offset(1.0, 360.0 * f64::from(step) / f64::from(STEPS));
            center.offset(unit.x * radii.0, unit.y * radii.1)
        };
        // Space the members by arc length. Equal angles would crowd the ends of a flat ellipse.
        let outline = (1..=STEPS).map(at).fold(Track::from(at(0)), Track::line_to);
        let positions = (0..members).map(|id| outline.at(f64::from(id) / f64::from(members)));
        let radius = if room == Room::Narrow || members > 12 { 16.0 } else { 22.0 };
        Some(Ring { room, radius, inset, center, positions: positions.collect() })
    }

    pub(super) fn position(&self, id: NodeId) -> Point {
        self.positions[id.index()]
    }

    /// Returns the track between two members. Between close neighbors it bends toward the center,
    /// so that a message has room.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        let (a, b) = (self.position(from), self.position(to));
        let step =
            |from: Point, to: Point, by: f64| from.toward(to, by / from.distance(to).max(1.0));
        let margin = self.radius + 4.0;
        let shortest = if self.room == Room::Narrow { 60.0 } else { 90.0 };
        if a.distance(b) >= shortest + 2.0 * margin + 1.0 {
            return Track::from(step(a, b, margin)).line_to(step(b, a, margin));
        }
        let bend = step(a.toward(b, 0.5), self.center, 0.7 * shortest + margin);
        Track::from(step(a, bend, margin)).curve_to(bend, bend, step(b, bend, margin))
    }
}
