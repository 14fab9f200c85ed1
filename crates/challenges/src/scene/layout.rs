//! The positions of servers, clients and the store, and the tracks between them.
//!
//! Up to three servers stand in a row, each with its tables. Nine servers, or several on a phone,
//! form a ring of small boxes, beside which one server shows its tables. Clients stand below.
//! The scene uses only the middle of a wide room, to fit beside the editor.

use super::server::height_for;
use lesson::draw::{Point, Rect, Room, Track};

/// The height of a person with the name.
const PERSON_HEIGHT: f64 = 78.0;
/// The shortest track that leaves time to see a message.
const TRACK_MIN: f64 = 92.0;
/// The height above a row of servers that their tracks use.
const ARCS_HEIGHT: f64 = 62.0;
/// The margin around the picture, which leaves room for a server's halo.
const MARGIN: f64 = 6.0;

/// Returns the part of `room` that the scene uses. It is nearly square, to fit beside the editor.
pub fn frame(room: Room) -> Rect {
    let area = room.area();
    match room {
        Room::Wide => Rect::around(area.center(), 592.0, area.height),
        Room::Presenting => Rect::around(area.center(), 568.0, area.height),
        Room::Narrow => area,
    }
}

/// A participant of the picture. Servers and clients are each counted from 0.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Place {
    Server(usize),
    Client(usize),
    Store,
}

/// The layout of one challenge in one room.
pub(super) struct Layout {
    pub(super) room: Room,
    pub(super) servers: usize,
    pub(super) clients: usize,
    pub(super) has_store: bool,
}

impl Layout {
    fn frame(&self) -> Rect {
        frame(self.room)
    }

    fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Whether the servers are small boxes, of which only one shows its tables.
    pub(super) fn is_ring(&self) -> bool {
        self.servers > 3 || (self.is_narrow() && self.servers > 1)
    }

    /// Returns the number of rows that a server's two tables share.
    pub(super) fn rows(&self) -> usize {
        match self.room {
            Room::Wide => 7,
            Room::Presenting | Room::Narrow if self.is_ring() => 6,
            Room::Presenting if self.clients == 0 => 7,
            Room::Presenting | Room::Narrow => 4,
        }
    }

    /// Returns the box of a server.
    pub(super) fn server(&self, index: usize) -> Rect {
        if self.is_ring() {
            let size = if self.is_narrow() && self.servers > 3 { 40.0 } else { 52.0 };
            return Rect::around(self.ring_position(index), size, 30.0);
        }
        let (frame, count) = (self.frame(), self.servers as f64);
        let (width, gap) = match self.servers {
            1 => (290.0, 0.0),
            2 => (260.0, 40.0),
            _ => ((frame.width - 2.0 * MARGIN - 32.0) / 3.0, 16.0),
        };
        let left = (frame.width - count * width - (count - 1.0) * gap) / 2.0;
        let top = match self.room {
            Room::Narrow => 2.0 * MARGIN,
            _ if self.servers == 1 => 30.0,
            Room::Wide if self.clients == 0 => ARCS_HEIGHT + 40.0,
            Room::Wide | Room::Presenting => ARCS_HEIGHT,
        };
        frame.sub_rect(left + index as f64 * (width + gap), top, width, height_for(self.rows()))
    }

    /// Returns the box of the one server that shows its tables beside a ring.
    pub(super) fn details(&self) -> Rect {
        let (frame, width) = (self.frame(), if self.is_narrow() { 176.0 } else { 204.0 });
        let top = if self.is_narrow() { MARGIN } else { 28.0 };
        frame.sub_rect(frame.width - width - MARGIN, top, width, height_for(self.rows()))
    }

    /// Returns the box that holds the centers of a ring's servers.
    fn ring(&self) -> Rect {
        let frame = self.frame();
        let (side, below) = if self.is_narrow() { (30.0, 50.0) } else { (40.0, 66.0) };
        let height = frame.height - PERSON_HEIGHT - below - 22.0;
        frame.sub_rect(side, 22.0, self.details().x - frame.x - 2.0 * side, height)
    }

    fn ring_position(&self, index: usize) -> Point {
        let ring = self.ring();
        match (self.servers, index) {
            (2, _) => ring.at(ring.width * index as f64, ring.height * 0.4),
            (3, 0) => ring.at(0.0, ring.height * 0.75),
            (3, 1) => ring.at(ring.width / 2.0, 4.0),
            (3, _) => ring.at(ring.width, ring.height * 0.75),
            _ => {
                // A is at the bottom, and the others follow clockwise, on four levels.
                let level = index.min(self.servers - index).min(4);
                let reach = [0.0, 0.4, 0.5, 0.46, 0.21][level];
                let side = if index == level { -reach } else { reach };
                ring.at(ring.width * (0.5 + side), ring.height * (1.0 - level as f64 / 4.0))
            }
        }
    }

    /// Returns the box of the store, in the bottom right corner.
    pub(super) fn store(&self) -> Rect {
        let (frame, width) = (self.frame(), if self.is_narrow() { 140.0 } else { 182.0 });
        let corner = frame.at(frame.width - width - MARGIN, frame.height - PERSON_HEIGHT - 2.0);
        Rect::new(corner.x, corner.y, width, PERSON_HEIGHT)
    }

    /// Returns the center of the label with a server's finding, in a challenge without clients.
    pub(super) fn finding(&self, index: usize) -> Point {
        if self.is_ring() {
            return self.frame().at(self.frame().width / 2.0, 236.0 + 32.0 * index as f64);
        }
        let server = self.server(index);
        server.at(server.width / 2.0, server.height + 24.0)
    }

    /// Returns the part of the bottom row that belongs to a client.
    fn client_slot(&self, index: usize) -> Rect {
        let frame = self.frame();
        let right = if self.has_store { self.store().x - 8.0 } else { frame.right() - MARGIN };
        let width = (right - frame.x - MARGIN) / self.clients as f64;
        let top = frame.height - PERSON_HEIGHT;
        frame.sub_rect(MARGIN + index as f64 * width, top, width, PERSON_HEIGHT)
    }

    /// Whether a client stands at the right end of the row, with the bubble on the left.
    pub(super) fn faces_left(&self, index: usize) -> bool {
        self.clients == 2 && index == 1 && !self.has_store
    }

    /// Returns the point on which a client stands.
    pub(super) fn feet(&self, index: usize) -> Point {
        let slot = self.client_slot(index);
        let inset = if slot.width > 260.0 { 60.0 } else { 31.0 };
        let x = match self.clients {
            1 if self.is_ring() => self.ring().center().x.min(slot.right() - 170.0),
            1 if !self.is_narrow() || !self.has_store => slot.center().x,
            _ if self.faces_left(index) => slot.right() - inset,
            _ => slot.x + inset,
        };
        Point::new(x.max(slot.x + 31.0), slot.bottom() - 22.0)
    }

    /// Returns the space for a client's speech bubble.
    pub(super) fn speech(&self, index: usize) -> Rect {
        let (slot, feet) = (self.client_slot(index), self.feet(index));
        let (left, right) = if self.faces_left(index) {
            (slot.x + 3.0, feet.x - 36.0)
        } else {
            (feet.x + 36.0, slot.right() - 3.0)
        };
        Rect::new(left, slot.y + 2.0, right - left, 56.0)
    }

    /// Returns the path of a message.
    pub(super) fn track(&self, from: Place, to: Place) -> Track {
        match (from, to) {
            (Place::Server(from), Place::Server(to)) if from > to => {
                self.between_servers(to, from).reversed()
            }
            (Place::Server(from), Place::Server(to)) => self.between_servers(from, to),
            (Place::Server(server), Place::Client(client)) => {
                self.downward(server, 0.0, self.feet(client).offset(0.0, -56.0))
            }
            (Place::Server(server), Place::Store) => {
                self.downward(server, 40.0, self.store().at(30.0 + 34.0 * server as f64, 0.0))
            }
            (_, Place::Server(_)) => self.track(to, from).reversed(),
            // Clients and the store talk only to servers.
            _ => Track::from(self.frame().center()).line_to(self.store().center()),
        }
    }

    /// Returns the track from a server down to `end`. In a row, it starts `shift` to the right of
    /// the server's middle.
    fn downward(&self, server: usize, shift: f64, end: Point) -> Track {
        let frame = self.server(server);
        let shift = if self.is_ring() || self.servers == 1 { 0.0 } else { shift };
        let start = frame.at(frame.width / 2.0 + shift, frame.height);
        if self.is_ring() && end.x > self.details().x {
            // Pass below the tables.
            let (first, second) = (Point::new(start.x, end.y - 15.0), end.offset(0.0, -15.0));
            return Track::from(start)
                .curve_to(first, first, first.offset(30.0, 0.0))
                .curve_to(second, second, end);
        }
        // A track that would be too short begins and ends under the things that it connects.
        let extra = (TRACK_MIN - start.distance(end)).max(0.0) / 2.0;
        let bend = (end.y - start.y) * 0.6;
        Track::from(start.offset(0.0, -extra - 1.0))
            .line_to(start)
            .curve_to(start.offset(0.0, bend), end.offset(0.0, -bend), end)
            .line_to(end.offset(0.0, extra + 1.0))
    }

    /// Returns the track between two servers, where `first <= second`.
    fn between_servers(&self, first: usize, second: usize) -> Track {
        let (from, to) = (self.server(first), self.server(second));
        if self.is_ring() {
            let (start, end, hub) = (from.center(), to.center(), self.ring().center());
            let middle = start.toward(end, 0.5);
            return match self.servers {
                _ if first == second => {
                    let turn = start.offset(0.0, if start.y < hub.y { 56.0 } else { -56.0 });
                    let (left, right) = (turn.offset(-40.0, 0.0), turn.offset(40.0, 0.0));
                    Track::from(start).curve_to(left, right, end)
                }
                2 | 3 => Track::from(start).line_to(end),
                _ => {
                    let control = middle.toward(hub, 0.7);
                    Track::from(start).curve_to(control, control, end)
                }
            };
        }
        let (out, back, height) = match second - first {
            0 => (-32.0, 32.0, 22.0),
            1 => (50.0, -50.0, 18.0),
            _ => (-50.0, 50.0, 47.0),
        };
        arch(from.at(from.width / 2.0 + out, 0.0), to.at(to.width / 2.0 + back, 0.0), height)
    }
}

/// Returns a track that rises by `height`, runs to the right, and comes down again.
fn arch(start: Point, end: Point, height: f64) -> Track {
    let (first, second) = (start.offset(0.0, -height), end.offset(0.0, -height));
    let radius = height.min(24.0);
    Track::from(start)
        .curve_to(first, first, first.offset(radius, 0.0))
        .line_to(second.offset(-radius, 0.0))
        .curve_to(second, second, end)
}
