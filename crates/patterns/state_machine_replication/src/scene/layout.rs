//! Lays out the Raft scene: positions, sizes and the number of columns in the table of logs.
//! Messages follow tracks that bend around obstacles. On a phone, the scene fits at most five nodes
//! and two sensors.

use crate::{Raft, Replication};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// The radius of the smallest nodes, which have no room for the word “term”.
pub(super) const SMALL: f64 = 15.0;
/// The width that tracks leave free for the label with a node's role.
const LABEL_WIDTH: f64 = 76.0;
/// The bends to try for a track, in order of preference. Each is the distance of the curve's
/// control point from the straight line. Positive values bend toward the center of the ring.
const BENDS: [f64; 9] = [0.0, 50.0, -50.0, 100.0, -100.0, 160.0, -160.0, 230.0, -230.0];

/// The dimensions of the log table.
pub(super) struct Grid {
    pub(crate) frame: Rect,
    /// The area that holds the log entries, each of which is drawn as a tile.
    pub(crate) cells: Rect,
    /// The height of a row.
    pub(crate) row_height: f64,
    /// The number of entries that fit in a row with their labels.
    pub(crate) columns: u32,
}

/// An end of a track: the center of a participant, and the distance from that center at which the
/// track starts.
type Port = (Point, f64);

pub(super) struct Layout {
    pub(crate) room: Room,
    /// The radius of a node.
    pub(crate) radius: f64,
    /// Whether there is room for a second line of text under a node's role, such as "leader".
    pub(crate) has_second_line: bool,
    pub(crate) nodes: Vec<Point>,
    /// Whether Node A, which then has no crown, has its label above it.
    has_label_above: bool,
    /// The box around the centers of the nodes.
    pub(crate) ring: Rect,
    pub(crate) machine: Point,
    pub(crate) machine_scale: f64,
    /// The label under the machine.
    pub(crate) machine_label: Rect,
    pub(crate) sensors: Vec<Rect>,
    pub(crate) grid: Grid,
    /// The centers of the three participants that observe the cluster: the event stream, the
    /// database and the operator.
    pub(crate) observers: [Point; 3],
}

impl Layout {
    pub(crate) fn new(raft: &Raft, room: Room) -> Option<Layout> {
        let (radius, ring) = match (room, raft.nodes) {
            (Room::Wide, ..=2) => (30.0, Rect::new(268.0, 100.0, 280.0, 230.0)),
            (Room::Wide, ..=5) => (30.0, Rect::new(268.0, 56.0, 328.0, 312.0)),
            (Room::Wide, _) => (25.0, Rect::new(240.0, 44.0, 366.0, 344.0)),
            (Room::Presenting, ..=2) => (25.0, Rect::new(210.0, 60.0, 250.0, 210.0)),
            (Room::Presenting, ..=5) => (25.0, Rect::new(210.0, 42.0, 294.0, 260.0)),
            (Room::Presenting, ..=7) => (25.0, Rect::new(222.0, 44.0, 282.0, 256.0)),
            (Room::Presenting, _) => (SMALL, Rect::new(212.0, 30.0, 294.0, 282.0)),
            (Room::Narrow, ..=2) if raft.sensors <= 2 => {
                (SMALL, Rect::new(146.0, 42.0, 116.0, 72.0))
            }
            (Room::Narrow, ..=5) if raft.sensors <= 2 => {
                (SMALL, Rect::new(133.0, 28.0, 187.0, 118.0))
            }
            (Room::Narrow, _) => return None,
        };
        let (machine, machine_scale, machine_label) = match room {
            Room::Wide => (Point::new(76.0, 220.0), 1.0, Rect::new(8.0, 264.0, 148.0, 32.0)),
            Room::Presenting => (Point::new(62.0, 180.0), 0.75, Rect::new(4.0, 213.0, 128.0, 28.0)),
            Room::Narrow => (Point::new(38.0, 98.0), 0.56, Rect::new(2.0, 123.0, 89.0, 22.0)),
        };
        let observers = match room {
            Room::Wide => [(870.0, 394.0), (1000.0, 394.0), (690.0, 394.0)],
            Room::Presenting => [(739.0, 310.0), (831.0, 310.0), (579.0, 307.0)],
            Room::Narrow => [(322.0, 247.0), (322.0, 290.0), (322.0, 201.0)],
        };
        Some(Layout {
            room,
            radius,
            has_second_line: room != Room::Narrow && raft.nodes <= 5,
            nodes: ring_of(raft.nodes, ring, room),
            has_label_above: raft.nodes == 2 && raft.replication == Replication::None,
            ring,
            machine,
            machine_scale,
            machine_label,
            sensors: (0..raft.sensors).map(|at| sensor(at, raft.sensors, room)).collect(),
            grid: grid(raft, room),
            observers: observers.map(|(x, y)| Point::new(x, y)),
        })
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Returns the minimum track length on which the eye can follow a message.
    pub(crate) fn min_track_length(&self) -> f64 {
        if self.is_narrow() { 66.0 } else { 96.0 }
    }

    /// Returns the place of the label with a node's role.
    pub(crate) fn label(&self, id: NodeId) -> Rect {
        let side = if self.has_label_above && id.0 == 0 { -1.0 } else { 1.0 };
        let center = self.nodes[id.index()].offset(0.0, side * (self.radius + 16.0));
        Rect::around(center, LABEL_WIDTH, 16.0)
    }

    /// Returns the path of a message. Both directions share one path.
    pub(crate) fn track(&self, from: NodeId, to: NodeId) -> Track {
        if from > to {
            return self.track(to, from).reversed();
        }
        let (start, end) = (self.port(from), self.port(to));
        let stream = self.nodes.len() + self.sensors.len();
        if from.index() < self.nodes.len() && to.index() == stream && !self.is_narrow() {
            // The track to the event stream passes between the table and the operator.
            let gate = Point::new(self.grid.frame.x - 12.0, self.observers[2].y - 43.0);
            let bend = Point::new(end.0.x, gate.y);
            return self.route(start, (gate, 0.0)).curve_to(bend, bend, end.0);
        }
        self.route(start, end)
    }

    fn port(&self, id: NodeId) -> Port {
        let Some(client) = id.index().checked_sub(self.nodes.len()) else {
            let gap = if self.is_narrow() { 6.0 } else { 8.0 };
            return (self.nodes[id.index()], self.radius + gap);
        };
        match client.checked_sub(self.sensors.len()) {
            None => {
                let frame = self.sensors[client];
                (frame.at(frame.width, frame.height / 2.0), 3.0)
            }
            Some(observer) if self.is_narrow() => (self.observers[observer], 12.0),
            Some(2) => (self.observers[2].offset(0.0, -16.0), 22.0),
            Some(observer) => (self.observers[observer].offset(0.0, -19.0), 0.0),
        }
    }

    /// Returns the straightest track that is long enough and avoids the most obstacles.
    fn route(&self, (from, from_rim): Port, (to, to_rim): Port) -> Track {
        let (middle, length) = (from.toward(to, 0.5), from.distance(to).max(1.0));
        let (x, y) = ((to.y - from.y) / length, (from.x - to.x) / length);
        let center = self.ring.center();
        let inward =
            if x * (center.x - middle.x) + y * (center.y - middle.y) < 0.0 { -1.0 } else { 1.0 };
        let control = |bend: f64| middle.offset(x * bend * inward, y * bend * inward);
        let bent = |bend: f64, from_rim: f64, to_rim: f64| {
            let control = control(bend);
            let start = from.toward(control, from_rim / from.distance(control).max(1.0));
            let end = to.toward(control, to_rim / to.distance(control).max(1.0));
            if bend == 0.0 {
                return Track::from(start).line_to(end);
            }
            Track::from(start).curve_to(start.toward(control, 0.67), end.toward(control, 0.67), end)
        };
        let mut best = (usize::MAX, 300.0);
        for bend in BENDS {
            let track = bent(bend, from_rim, to_rim);
            if track.length() < self.min_track_length() {
                continue;
            }
            let samples = (1..16).map(|step| track.at(f64::from(step) / 16.0));
            let penalty = samples.map(|point| self.penalty_at(point, [from, to])).sum();
            if penalty < best.0 {
                best = (penalty, bend);
            }
            if penalty == 0 {
                break;
            }
        }
        let bend = best.1;
        let past_label = |port: Port| self.rim_past_label(port, control(bend));
        let clear = bent(bend, past_label((from, from_rim)), past_label((to, to_rim)));
        if clear.length() >= self.min_track_length() { clear } else { bent(bend, from_rim, to_rim) }
    }

    /// Returns the distance from a port at which a track toward `target` has passed the label with
    /// the node's role. In the narrow room, most nodes have no label.
    fn rim_past_label(&self, (center, rim): Port, target: Point) -> f64 {
        let index = self.nodes.iter().position(|it| *it == center).filter(|_| !self.is_narrow());
        let Some(label) = index.map(|it| self.label(NodeId(it as u16))) else { return rim };
        let at = |distance: f64| center.toward(target, distance / center.distance(target).max(1.0));
        let mut steps = (0..24).rev().map(|step| rim + 2.0 * f64::from(step));
        steps.find(|it| label.contains(Rect::around(at(*it), 0.0, 0.0))).map_or(rim, |it| it + 3.0)
    }

    /// Returns the penalty for a track between `ends` that passes through `point`.
    fn penalty_at(&self, point: Point, ends: [Point; 2]) -> usize {
        let dot = Rect::around(point, 0.0, 0.0);
        let is_near = |it: &&Point| it.distance(point) < self.radius + 14.0 && !ends.contains(it);
        let is_outside = !self.room.area().grown(-6.0).contains(dot);
        let is_hidden =
            self.grid.frame.contains(dot) || point.x < self.machine_label.right() - 16.0;
        2 * self.nodes.iter().filter(is_near).count()
            + 4 * usize::from(is_outside)
            + usize::from(is_hidden)
    }
}

/// Spreads the nodes over an ellipse that fills `ring`. Node C, which is the first leader with the
/// default seed, is placed nearest to the sensors.
fn ring_of(count: u16, ring: Rect, room: Room) -> Vec<Point> {
    match count {
        1 => return vec![ring.center()],
        2 if room == Room::Narrow => {
            return vec![ring.at(ring.width, 0.0), ring.at(0.0, ring.height)];
        }
        2 => return vec![ring.at(ring.width / 2.0, 0.0), ring.at(ring.width / 2.0, ring.height)],
        _ => {}
    }
    let angle = |at: u16| 270.0 + (2.0 - f64::from(at)) * 360.0 / f64::from(count);
    let unit: Vec<Point> =
        (0..count).map(|at| Point::default().polar_offset(1.0, angle(at))).collect();
    let (right, low) = unit.iter().fold((0.0, 0.0), |(x, y), it| (it.x.max(x), it.y.max(y)));
    let position = |it: &Point| {
        let share = (it.x + 1.0) / (right + 1.0);
        // In the narrow room, the neighbors of Node C move away to make room for its messages.
        let share = if room == Room::Narrow && share > 0.1 { share.max(0.5) } else { share };
        ring.at(ring.width * share, ring.height * (it.y / low + 1.0) / 2.0)
    };
    unit.iter().map(position).collect()
}

/// Returns the frame of the sensor with the 0-based index `at`. The first half of the `count`
/// sensors are above the machine, and the rest are below it.
fn sensor(at: u16, count: u16, room: Room) -> Rect {
    let (x, width, height, margin) = match (room, count) {
        (Room::Wide, ..=2) => (14.0, 128.0, 46.0, 44.0),
        (Room::Wide, _) => (14.0, 128.0, 36.0, 3.0),
        (Room::Presenting, ..=2) => (6.0, 124.0, 42.0, 30.0),
        (Room::Presenting, _) => (6.0, 124.0, 32.0, 2.0),
        (Room::Narrow, _) => (2.0, 84.0, 33.0, 2.0),
    };
    let floor = if room == Room::Narrow { 185.0 } else { room.area().height };
    let y = if at < count.div_ceil(2) {
        margin + f64::from(at) * (height + 2.0)
    } else {
        floor - margin - height - f64::from(count - 1 - at) * (height + 2.0)
    };
    Rect::new(x, y, width, height)
}

fn grid(raft: &Raft, room: Room) -> Grid {
    // The table's frame, the area of its entries at maximum height, and the number of columns.
    let (frame, cells, columns) = match room {
        Room::Wide => {
            (Rect::new(658.0, 8.0, 376.0, 330.0), Rect::new(704.0, 62.0, 280.0, 212.0), 5)
        }
        Room::Presenting => {
            (Rect::new(552.0, 3.0, 308.0, 260.0), Rect::new(596.0, 43.0, 220.0, 172.0), 4)
        }
        Room::Narrow => {
            (Rect::new(1.0, 186.0, 281.0, 133.0), Rect::new(35.0, 204.0, 213.0, 94.0), 4)
        }
    };
    let rows = f64::from(raft.nodes);
    let pitch = cells.height / rows.max(if room == Room::Narrow { 3.0 } else { 5.0 });
    let mut frame = Rect { height: frame.height - cells.height + rows * pitch, ..frame };
    let mut cells = Rect { height: rows * pitch, ..cells };
    if raft.replication == Replication::Raft {
        return Grid { frame, cells, row_height: pitch, columns };
    }
    // Without replication, no vote or replica counts are shown below the table, so remove their
    // space. Also give up two columns, to make room for a word beside the icon of each node's
    // machine state.
    cells.width -= 2.0 * cells.width / f64::from(columns);
    frame.height = cells.bottom() + 8.0 - frame.y;
    Grid { frame, cells, row_height: pitch, columns: columns - 2 }
}
