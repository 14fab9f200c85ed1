//! The positions of the lease scene's elements, and the tracks along which its messages travel.
//! Both depend only on the settings, the size of the scene, and whether the story shows the gate.

use crate::Lease;
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

pub(super) struct Layout {
    pub(super) room: Room,
    /// Whether the layout has two nodes that face each other, with the tracks between them.
    /// Otherwise the nodes form a row.
    pub(super) is_pair: bool,
    pub(super) nodes: Vec<Rect>,
    pub(super) coordinators: Vec<Rect>,
    pub(super) store: Rect,
    /// The gate in front of the store, which depicts the check of fencing tokens. Includes both
    /// gateposts.
    pub(super) gate: Rect,
    /// Whether the gate, or the warning in its place, is drawn. Tracks to the store then end there.
    pub(super) has_gate: bool,
    /// The strip with the store's latest prices. `None` if there is no room for it.
    pub(super) history: Option<Rect>,
    /// The center of the label that says whether the store accepted or rejected a write. `None` if
    /// there is no room for it.
    pub(super) decision: Option<Point>,
    pub(super) traders: [TraderLayout; 2],
    pub(super) timeline: Option<Rect>,
    pub(super) panel: Option<Rect>,
}

#[derive(Copy, Clone)]
enum Arrangement {
    Pair,
    Row,
}

/// The layout of one trader.
#[derive(Copy, Clone)]
pub(super) struct TraderLayout {
    pub(super) feet: Point,
    pub(super) bubble: Rect,
    /// The area for the chip that says how much the trader overpaid or underpaid because of an
    /// outdated price. `None` if there is no room for it.
    pub(super) loss_chip: Option<Rect>,
}

impl Layout {
    pub(super) fn new(lease: &Lease, room: Room) -> Layout {
        let is_crowded = room == Room::Narrow && lease.coordinators() > 1;
        let is_pair = lease.nodes == 2 && !is_crowded;
        let area = room.area();
        let middle = area.width / 2.0;
        let (top, width, height, gate) = match (room, is_pair) {
            (Room::Wide, _) => (370.0, 150.0, 64.0, 320.0),
            (Room::Presenting, _) => (301.0, 132.0, 49.0, 200.0),
            (Room::Narrow, true) => (211.0, 108.0, 50.0, 120.0),
            (Room::Narrow, false) => (266.0, 108.0, 50.0, 120.0),
        };
        let store = Rect::new(middle - width / 2.0, top, width, height);
        let gate = Rect::around(store.at(store.width / 2.0, -17.0), gate, 28.0);
        let beside = if lease.is_leased() && lease.fencing { gate } else { store }.right() + 8.0;
        let history = match (room, is_pair) {
            (Room::Wide, true) => Some((beside + 6.0, 386.0, 200.0)),
            (Room::Wide, false) => Some((beside, 364.0, 174.0)),
            (Room::Presenting, true) => Some((beside, 311.0, 200.0)),
            (Room::Presenting, false) => Some((beside, 280.0, 164.0)),
            (Room::Narrow, true) if !lease.is_leased() => Some((store.x, 272.0, 200.0)),
            (Room::Narrow, _) => None,
        };
        let timeline = match room {
            Room::Wide => Some(Rect::new(672.0, 8.0, 360.0, 152.0)),
            Room::Presenting => Some(Rect::new(556.0, 2.0, 304.0, 136.0)),
            Room::Narrow => is_pair.then_some(Rect::new(4.0, 268.0, 352.0, 50.0)),
        };
        let panel = match (room, lease.coordinators()) {
            (Room::Narrow, 0) => Some(Rect::new(4.0, 2.0, 352.0, 76.0)),
            (_, 0) => timeline.map(|it| Rect { height: 132.0, ..it }),
            (Room::Wide, 1) => Some(Rect::new(8.0, 8.0, 344.0, 132.0)),
            (Room::Presenting, 1) => Some(Rect::new(4.0, 2.0, 296.0, 132.0)),
            _ => None,
        };
        let left = left_trader(room, if is_pair { Arrangement::Pair } else { Arrangement::Row });
        let right = TraderLayout {
            feet: Point::new(area.width - left.feet.x, left.feet.y),
            bubble: mirrored(left.bubble, area),
            loss_chip: left.loss_chip.map(|slot| mirrored(slot, area)),
        };
        Layout {
            room,
            is_pair,
            nodes: if is_pair { pair(room) } else { row(room, lease.nodes) },
            coordinators: coordinators(room, lease.coordinators()),
            store,
            gate,
            has_gate: false,
            history: history.map(|(x, y, width)| Rect::new(x, y, width, 40.0)),
            decision: match room {
                Room::Wide => Some(Point::new(268.0, 372.0)),
                Room::Presenting => Some(Point::new(248.0, 304.0)),
                Room::Narrow => None,
            },
            traders: [left, right],
            timeline: timeline.filter(|_| lease.is_leased()),
            panel,
        }
    }

    /// Returns the track from one participant to another. One of the two is always a client node,
    /// and the other is a coordinator, the store or a trader.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        if from > to {
            return self.track(to, from).reversed();
        }
        let (node, other) = (self.nodes[from.index()], to.index() - self.nodes.len());
        match other.checked_sub(self.coordinators.len()) {
            None => self.to_coordinator(node, self.coordinators[other]),
            Some(0) => self.to_store(node),
            Some(trader) => self.to_trader(node, self.traders[trader - 1]),
        }
    }

    /// Returns −1 for a point in the left half of the scene, and 1 for one in the right half.
    pub(super) fn side(&self, point: Point) -> f64 {
        if point.x < self.room.area().width / 2.0 { -1.0 } else { 1.0 }
    }

    fn to_coordinator(&self, node: Rect, coordinator: Rect) -> Track {
        let port = coordinator.at(coordinator.width / 2.0, coordinator.height);
        let top = node.at(node.width / 2.0, 0.0);
        if self.is_pair && self.coordinators.len() == 1 {
            // In the narrow room, start lower to leave space for an arrowhead below the callout.
            let share = if self.room == Room::Narrow { 0.4 } else { 0.3 };
            let port = port.offset(self.side(node.center()) * self.spread(), 0.0);
            self.elbow(node, share, port)
        } else if self.timeline.is_some_and(|inset| inset.y < top.y && node.x > inset.x - 40.0) {
            // This node is below the timeline inset. Route the track through the gap between the
            // inset and the nodes, so that the mark of a cut connection stays visible.
            let start = node.at(node.width * 0.2, 0.0);
            let lane = Point::new(port.x.max(self.room.area().width * 0.6), top.y - 7.0);
            Track::from(start).line_to(start.offset(-7.0, -7.0)).line_to(lane).curve_to(
                Point::new(port.x, lane.y),
                Point::new(port.x, lane.y),
                port,
            )
        } else {
            self.bend(top, port)
        }
    }

    fn to_store(&self, node: Rect) -> Track {
        let front = if self.has_gate { self.gate } else { self.store };
        let port = front.at(front.width / 2.0, 0.0);
        if self.is_pair {
            let share = if self.has_gate { 0.56 } else { 0.66 };
            self.elbow(node, share, port.offset(self.side(node.center()) * self.spread(), 0.0))
        } else {
            self.bend(node.at(node.width / 2.0, node.height), port)
        }
    }

    fn to_trader(&self, node: Rect, trader: TraderLayout) -> Track {
        let side = self.side(trader.feet);
        let below = node.at(node.width / 2.0, node.height);
        if !self.is_pair || self.room == Room::Narrow {
            return self.bend(below, trader.feet.offset(0.0, -56.0));
        }
        let hand = trader.feet.offset(-side * 22.0, -22.0);
        if side == self.side(below) {
            let edge = Point::new(below.x + side * node.width / 2.0, hand.y);
            return Track::from(edge).line_to(hand);
        }
        // The node is on the far side of the scene from this trader, so the track passes below the
        // nearer node.
        let low = below.y + 14.0;
        let turn = Point::new(hand.x - side * 70.0, low);
        let start = below.offset(side * node.width * 0.3, 0.0);
        let bottom = Point::new(start.x + side * 40.0, low);
        Track::from(start)
            .curve_to(Point::new(start.x, low), bottom, bottom)
            .line_to(turn)
            .curve_to(turn.offset(side * 40.0, 0.0), hand.offset(-side * 30.0, 0.0), hand)
    }

    /// Returns the horizontal distance from the scene's center line at which tracks end, in the
    /// layout with two facing nodes.
    fn spread(&self) -> f64 {
        match self.room {
            Room::Wide => 42.0,
            Room::Presenting => 20.0,
            // Without leases, two writes may travel side by side.
            Room::Narrow if self.coordinators.is_empty() => 27.0,
            Room::Narrow => 2.0,
        }
    }

    /// Returns a track with one rounded corner that leads from `node` to `end`. It starts on the
    /// side that faces the other node, at the fraction `share` of the node's height from the top.
    fn elbow(&self, node: Rect, share: f64, end: Point) -> Track {
        let x = if self.side(node.center()) < 0.0 { node.width } else { 0.0 };
        let start = node.at(x, node.height * share);
        let corner = Point::new(end.x, start.y);
        // In the narrow layout, turn sharply so that the messages do not cover the nodes.
        let pull = if self.room == Room::Narrow { 1.0 } else { 0.75 };
        Track::from(start).curve_to(start.toward(corner, pull), end.toward(corner, pull), end)
    }

    /// Returns a vertical S-curve from `start` to `end`. If the two points are closer than the
    /// minimum track length, `start` is moved sideways.
    fn bend(&self, mut start: Point, end: Point) -> Track {
        let shortest = if self.room == Room::Narrow { 61.0 } else { 91.0 };
        let height = end.y - start.y;
        if start.distance(end) < shortest {
            let aside = (shortest * shortest - height * height).sqrt();
            start.x = if start.x < end.x { end.x - aside } else { end.x + aside };
        }
        let half = height / 2.0;
        Track::from(start).curve_to(start.offset(0.0, half), end.offset(0.0, -half), end)
    }
}

fn mirrored(rect: Rect, area: Rect) -> Rect {
    Rect { x: area.width - rect.right(), ..rect }
}

fn pair(room: Room) -> Vec<Rect> {
    let left = match room {
        Room::Wide => Rect::new(170.0, 176.0, 216.0, 116.0),
        Room::Presenting => Rect::new(148.0, 146.0, 190.0, 100.0),
        Room::Narrow => Rect::new(4.0, 86.0, 114.0, 70.0),
    };
    vec![left, mirrored(left, room.area())]
}

fn row(room: Room, count: u16) -> Vec<Rect> {
    let (top, widest, height, gap) = match room {
        Room::Wide => (176.0, 216.0, 100.0, 16.0),
        Room::Presenting => (148.0, 170.0, 70.0, 14.0),
        Room::Narrow => (108.0, 114.0, 70.0, 4.0),
    };
    let pitch = room.area().width / f64::from(count);
    let width = (pitch - gap).min(widest);
    let left = |index: u16| pitch * (f64::from(index) + 0.5) - width / 2.0;
    (0..count).map(|index| Rect::new(left(index), top, width, height)).collect()
}

fn coordinators(room: Room, count: u16) -> Vec<Rect> {
    let (first, pitch) = match (room, count) {
        (Room::Wide, 1) => (Rect::new(404.0, 8.0, 232.0, 98.0), 0.0),
        (Room::Presenting, 1) => (Rect::new(320.0, 4.0, 224.0, 82.0), 0.0),
        (Room::Narrow, 1) => (Rect::new(80.0, 2.0, 200.0, 46.0), 0.0),
        (Room::Wide, _) => (Rect::new(8.0, 8.0, 208.0, 82.0), 220.0),
        (Room::Presenting, _) => (Rect::new(4.0, 4.0, 176.0, 52.0), 184.0),
        (Room::Narrow, _) => (Rect::new(2.0, 2.0, 116.0, 46.0), 120.0),
    };
    (0..count).map(|index| Rect { x: first.x + pitch * f64::from(index), ..first }).collect()
}

/// Returns the layout of the left trader: beside a pair of nodes, or below a row.
fn left_trader(room: Room, arrangement: Arrangement) -> TraderLayout {
    let ((x, y), bubble, loss_chip) = match (room, arrangement) {
        (Room::Wide, Arrangement::Pair) => {
            ((56.0, 300.0), (8.0, 176.0, 96.0, 56.0), Some((4.0, 330.0)))
        }
        (Room::Wide, Arrangement::Row) => {
            ((40.0, 414.0), (78.0, 346.0, 96.0, 56.0), Some((78.0, 408.0)))
        }
        (Room::Presenting, Arrangement::Pair) => {
            ((34.0, 256.0), (4.0, 142.0, 88.0, 48.0), Some((4.0, 284.0)))
        }
        (Room::Presenting, Arrangement::Row) => {
            ((34.0, 328.0), (70.0, 266.0, 88.0, 50.0), Some((70.0, 322.0)))
        }
        (Room::Narrow, Arrangement::Pair) => ((29.5, 243.0), (59.0, 212.0, 60.0, 42.0), None),
        (Room::Narrow, Arrangement::Row) => ((29.5, 297.0), (59.0, 268.0, 60.0, 42.0), None),
    };
    TraderLayout {
        feet: Point::new(x, y),
        bubble: Rect::new(bubble.0, bubble.1, bubble.2, bubble.3),
        loss_chip: loss_chip.map(|(x, y)| Rect::new(x, y, 158.0, 26.0)),
    }
}
