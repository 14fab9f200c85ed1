//! Computes the positions of the scene's items, and the paths (tracks) along which messages move.
//! The positions and paths depend only on the layout size (`Room`) and the number of replicas.
//!
//! The wide and presenting layouts have three columns: the users, the replicas and the failover
//! manager. The detail panel (the inset) is below the manager. The narrow layout, which is for
//! small screens, arranges the same three groups in rows.

use crate::LeaderFollower;
use crate::engine::cast::{USERS, index, replica};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

pub(super) struct Layout {
    pub(super) room: Room,
    replicas: u16,
    manager: NodeId,
}

/// The places of a user's items.
pub(super) struct UserLayout {
    pub(super) feet: Point,
    /// The speech bubble. `None` in the narrow layout, which has no space for it.
    pub(super) bubble: Option<Rect>,
    pub(super) phone: Rect,
}

impl Layout {
    pub(super) fn new(config: &LeaderFollower, room: Room) -> Layout {
        Layout { room, replicas: config.nodes, manager: config.manager() }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(super) fn user(&self, id: NodeId) -> UserLayout {
        let rank = f64::from(id.0);
        let phone = match self.room {
            Room::Wide => Rect::new(72.0, 46.0 + 218.0 * rank, 150.0, 170.0),
            Room::Presenting => Rect::new(62.0, 42.0 + 176.0 * rank, 140.0, 130.0),
            Room::Narrow => Rect::new(50.0 + 180.0 * rank, 2.0, 128.0, 94.0),
        };
        if self.is_narrow() {
            return UserLayout { feet: phone.at(-26.0, 66.0), bubble: None, phone };
        }
        let bubble = Some(phone.sub_rect(0.0, -40.0, 210.0, 34.0));
        UserLayout { feet: phone.at(-36.0, 18.0), bubble, phone }
    }

    pub(super) fn replica(&self, id: NodeId) -> Rect {
        let count = f64::from(self.replicas);
        let is_crowded = self.replicas > 3;
        // The space for all replicas, the largest size of one, and the gap between two.
        let (span, largest, gap) = match self.room {
            Room::Wide => (420.0, 124.0, if is_crowded { 10.0 } else { 22.0 }),
            Room::Presenting => (340.0, 108.0, if is_crowded { 6.0 } else { 14.0 }),
            Room::Narrow => (356.0, 140.0, 6.0),
        };
        let size = ((span + gap) / count - gap).min(largest);
        let shift = (f64::from(index(id)) - (count - 1.0) / 2.0) * (size + gap);
        match self.room {
            Room::Wide => Rect::around(Point::new(543.0, 220.0 + shift), 226.0, size),
            Room::Presenting => Rect::around(Point::new(456.0, 176.0 + shift), 200.0, size),
            Room::Narrow => Rect::around(Point::new(180.0 + shift, 200.0), size, 88.0),
        }
    }

    pub(super) fn manager(&self) -> Rect {
        match self.room {
            Room::Wide => Rect::new(812.0, 12.0, 220.0, 72.0),
            Room::Presenting => Rect::new(668.0, 6.0, 192.0, 62.0),
            Room::Narrow => Rect::new(2.0, 292.0, 172.0, 27.0),
        }
    }

    /// Returns the frame of the inset. In the narrow layout, the inset holds only one small label
    /// (a chip).
    pub(super) fn inset(&self) -> Rect {
        match self.room {
            Room::Wide => Rect::new(812.0, 102.0, 220.0, 326.0),
            Room::Presenting => Rect::new(668.0, 76.0, 192.0, 270.0),
            Room::Narrow => Rect::new(184.0, 292.0, 174.0, 26.0),
        }
    }

    /// Returns the path of a message. Both directions between two nodes share one path.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        // Ids are ordered by role: users, replicas, manager.
        let (low, high) = (from.min(to), from.max(to));
        let track = match (USERS.contains(&low), high == self.manager) {
            (true, false) => self.user_to_replica(low, high),
            (true, true) => self.user_to_manager(low),
            (false, false) => self.between_replicas(low, high),
            (false, true) => self.replica_to_manager(low),
        };
        if from == low { track } else { track.reversed() }
    }

    /// Returns the path of a `Replicate` message to a follower. In the narrow layout, these paths
    /// are close together. To keep the messages apart, each is drawn just before its receiver.
    pub(super) fn replication_track(&self, from: NodeId, to: NodeId) -> Track {
        let track = self.track(from, to);
        if !self.is_narrow() {
            return track;
        }
        let distance = (track.length() / 2.0).min(66.0);
        track.pin_messages_before_end(distance)
    }

    /// Returns the path of a read or reply that must avoid another, waiting read. The message is
    /// drawn near its replica, away from where the users' paths cross. The narrow layout has no
    /// room for that.
    pub(super) fn passing_track(&self, from: NodeId, to: NodeId) -> Track {
        let track = self.track(from, to);
        if self.is_narrow() {
            return track;
        }
        let distance = if USERS.contains(&from) { 70.0 } else { track.length() - 70.0 };
        track.pin_messages_before_end(distance)
    }

    /// Returns the middle of the side that faces the users, moved along that side by `shift`.
    fn front(&self, frame: Rect, shift: f64) -> Point {
        if self.is_narrow() {
            frame.at(frame.width / 2.0 + shift, 0.0)
        } else {
            frame.at(0.0, frame.height / 2.0 + shift)
        }
    }

    /// Like `front`, but for the opposite side.
    fn back(&self, frame: Rect, shift: f64) -> Point {
        let depth = if self.is_narrow() { frame.height } else { frame.width };
        self.behind(self.front(frame, shift), depth)
    }

    /// Returns `point`, moved away from the users by `distance`.
    fn behind(&self, point: Point, distance: f64) -> Point {
        if self.is_narrow() { point.offset(0.0, distance) } else { point.offset(distance, 0.0) }
    }

    /// Continues `track` with an S-curve that leads away from the users.
    fn s_curve(&self, track: Track, end: Point) -> Track {
        let start = track.at(1.0);
        let bend = 0.55 * if self.is_narrow() { end.y - start.y } else { end.x - start.x };
        track.curve_to(self.behind(start, bend), self.behind(end, -bend), end)
    }

    fn user_to_replica(&self, user: NodeId, id: NodeId) -> Track {
        let fan = (f64::from(index(id)) - f64::from(self.replicas - 1) / 2.0) * 18.0;
        let start = self.back(self.user(user).phone, fan);
        let end = self.front(self.replica(id), 24.0 * f64::from(user.0) - 12.0);
        self.s_curve(Track::from(start), end)
    }

    /// Returns a path through the gap between the first two replicas.
    fn user_to_manager(&self, user: NodeId) -> Track {
        let gap = self.replica(replica(0)).toward(self.replica(replica(1)), 0.5);
        let start = Track::from(self.back(self.user(user).phone, 0.0));
        self.extend_to_manager(
            self.s_curve(start, self.front(gap, 0.0)).line_to(self.back(gap, 0.0)),
        )
    }

    fn replica_to_manager(&self, id: NodeId) -> Track {
        self.extend_to_manager(Track::from(self.back(self.replica(id), -24.0)))
    }

    fn extend_to_manager(&self, track: Track) -> Track {
        let frame = self.manager();
        if !self.is_narrow() {
            return self.s_curve(track, self.front(frame, 0.0));
        }
        // A straight path would be too short to carry a labeled message, so this one loops around
        // to the side.
        let (start, end) = (track.at(1.0), frame.at(frame.width, frame.height / 2.0));
        track.curve_to(start.offset(0.0, 24.0), end.offset(70.0, -36.0), end)
    }

    /// Returns a path shaped like a bracket. One that skips a replica runs further out, so that it
    /// passes the label of a message between neighbors.
    fn between_replicas(&self, first: NodeId, second: NodeId) -> Track {
        let is_adjacent = second.0 - first.0 == 1;
        let reach = match (self.room, is_adjacent) {
            (Room::Wide, true) => 54.0,
            (Room::Wide, false) => 108.0,
            (Room::Presenting, true) => 48.0,
            (Room::Presenting, false) => 100.0,
            (Room::Narrow, true) => 15.5,
            (Room::Narrow, false) => 32.5,
        };
        let start = self.back(self.replica(first), if is_adjacent { 16.0 } else { -10.0 });
        let end = self.back(self.replica(second), 0.0);
        let (near, far) = (self.behind(start, reach), self.behind(end, reach));
        let bend = (reach / near.distance(far)).min(0.5);
        Track::from(start)
            .curve_to(near, near, near.toward(far, bend))
            .line_to(far.toward(near, bend))
            .curve_to(far, far, end)
    }
}
