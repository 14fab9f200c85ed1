//! The positions and sizes of the coordinators and clinics, and the paths (tracks) of the messages
//! between them. The layouts for phones and for presenting limit the number of clinics.
//!
//! Doctors and coordinators are on top. The clinics form one row. Below that row, one row marks the
//! clinics in the write quorum, and another marks those in the read quorum. A clinic that is in
//! both quorums therefore stands out, with two marks in its column.

use crate::engine::message::OpKind;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// Maximum number of clinics in the presenting and narrow layouts.
const SMALL_ROOM_MAX: u16 = 9;
/// The length of track that a resting message, its arrowhead and a gap take up.
const SLOW_WRITE_ROOM: f64 = 52.0;

/// The direction of a track.
#[derive(Copy, Clone)]
pub(super) enum Toward {
    Clinic,
    Coordinator,
}

pub(super) struct Layout {
    pub(super) room: Room,
    /// The number of clinics, including fallback nodes.
    count: u16,
    /// Whether the tracks of the two coordinators end side by side, because both are in use.
    pub(super) has_two_lanes: bool,
}

impl Layout {
    pub(super) fn new(count: u16, room: Room) -> Option<Layout> {
        (room == Room::Wide || count <= SMALL_ROOM_MAX).then_some(Layout {
            room,
            count,
            has_two_lanes: false,
        })
    }

    /// Returns whether the layout is wide or presenting. Only those draw both coordinators.
    pub(super) fn is_wide(&self) -> bool {
        self.room != Room::Narrow
    }

    /// Returns whether the quorum rows have room for titles on their left.
    pub(super) fn has_row_titles(&self) -> bool {
        self.is_wide() || self.count <= 3
    }

    /// Returns whether a clinic's chart has room for an allergy as well as its version.
    pub(super) fn has_readable_charts(&self) -> bool {
        self.clinic(NodeId(0)).width >= if self.is_wide() { 106.0 } else { 80.0 }
    }

    /// Returns the box of the write or read coordinator. In the narrow layout, both share one box.
    pub(super) fn coordinator(&self, side: OpKind) -> Rect {
        match (self.room, side) {
            (Room::Wide, OpKind::Write) => Rect::new(266.0, 12.0, 244.0, 90.0),
            (Room::Wide, OpKind::Read) => Rect::new(530.0, 12.0, 244.0, 90.0),
            (Room::Presenting, OpKind::Write) => Rect::new(221.0, 4.0, 208.0, 90.0),
            (Room::Presenting, OpKind::Read) => Rect::new(435.0, 4.0, 208.0, 90.0),
            (Room::Narrow, _) => Rect::new(72.0, 38.0, 216.0, 54.0),
        }
    }

    pub(super) fn clinic(&self, node: NodeId) -> Rect {
        let (span, widest, gap, top, height) = match self.room {
            Room::Wide => (796.0, 158.0, 12.0, 224.0, 116.0),
            Room::Presenting => (612.0, 130.0, 10.0, 188.0, 88.0),
            Room::Narrow if self.count <= 4 => (356.0, 90.0, 8.0, 160.0, 84.0),
            Room::Narrow => (356.0, 90.0, 7.0, 168.0, 70.0),
        };
        let step = (span / f64::from(self.count)).min(widest);
        let x = self.room.area().center().x + self.indent() + step * self.column_offset(node);
        Rect::around(Point::new(x, top + height / 2.0), step - gap, height)
    }

    /// Returns a clinic's cell in one of the quorum rows below the clinics.
    pub(super) fn cell(&self, node: NodeId, row: usize) -> Rect {
        let clinic = self.clinic(node);
        let (margin, pitch, height) = match self.room {
            Room::Wide => (7.0, 30.0, 25.0),
            Room::Presenting => (4.0, 24.0, 21.0),
            Room::Narrow => (4.0, 20.0, 17.0),
        };
        let inset = if clinic.width > 100.0 { 5.0 } else { 0.0 };
        let top = clinic.height + margin + pitch * row as f64;
        clinic.sub_rect(inset, top, clinic.width - 2.0 * inset, height)
    }

    /// Returns the path from a coordinator to a clinic. It ends in a vertical line, so that
    /// messages to different clinics are drawn side by side when they pause there.
    pub(super) fn to_clinic(&self, side: OpKind, node: NodeId) -> Track {
        let lane = if self.has_two_lanes { self.clinic(node).width / 4.0 + 2.0 } else { 0.0 };
        let end = self.roof(node).offset(if side == OpKind::Write { -lane } else { lane }, 0.0);
        let frame = self.coordinator(side);
        let spread = (frame.width - 50.0) / f64::from(self.count.max(5));
        let middle = frame.width / 2.0 + self.indent();
        let start = frame.at(middle + spread * self.column_offset(node), frame.height);
        let drop = match self.room {
            Room::Wide => 0.52,
            Room::Presenting => 0.42,
            Room::Narrow => 0.58,
        };
        let knee = Point::new(end.x, start.y + (end.y - start.y) * drop);
        // The farther sideways a track goes, the earlier it turns, so that it stays above the
        // tracks to nearer clinics.
        let bend = (knee.y - start.y) * (0.85 - (end.x - start.x).abs() / 1_400.0);
        let curve =
            Track::from(start).curve_to(start.offset(0.0, bend), knee.offset(0.0, -bend), knee);
        curve.line_to(end).pin_messages_before_end(self.resting_distance())
    }

    /// Returns `track` with its messages one place further from the clinic, because a slow write
    /// rests in the usual place.
    pub(super) fn behind_slow_write(&self, track: Track, toward: Toward) -> Track {
        let distance = self.resting_distance() + SLOW_WRITE_ROOM;
        match toward {
            Toward::Clinic => track.pin_messages_before_end(distance),
            Toward::Coordinator => track.reversed().pin_messages_before_end(distance).reversed(),
        }
    }

    /// Returns the distance from a clinic at which its messages rest.
    fn resting_distance(&self) -> f64 {
        if self.room == Room::Wide { 34.0 } else { 28.0 }
    }

    /// Returns an arc from one clinic to another, or to itself.
    pub(super) fn between(&self, from: NodeId, to: NodeId) -> Track {
        let side = if from < to { 8.0 } else { -8.0 };
        let (start, end) = (self.roof(from).offset(side, 0.0), self.roof(to).offset(-side, 0.0));
        let rise = if self.is_wide() { -76.0 } else { -52.0 };
        Track::from(start).curve_to(start.offset(0.0, rise), end.offset(0.0, rise), end)
    }

    /// Returns how far the clinics move to the right, to make room for the titles of the rows.
    fn indent(&self) -> f64 {
        if !self.is_wide() && self.has_row_titles() { 42.0 } else { 0.0 }
    }

    fn roof(&self, node: NodeId) -> Point {
        let clinic = self.clinic(node);
        clinic.at(clinic.width / 2.0, -3.0)
    }

    /// Returns a clinic's distance from the middle of the row, in columns. It is negative on the
    /// left.
    fn column_offset(&self, node: NodeId) -> f64 {
        f64::from(node.0) - f64::from(self.count - 1) / 2.0
    }
}
