//! Draws the connections between the nodes of the Raft scene. A cut connection gets a cross. A
//! check mark shows that a follower has stored the leader's entry. A partition is a jagged line,
//! whose sides are labeled as majority and minority.

use super::footer_lines::ReplicaCount;
use super::{BACKGROUND, GUIDED, SceneContext, observers};
use crate::engine::state::Role;
use lesson::draw::{Color, Item, Point, Rect, Room, Scene, Shape, Sign, Track, things};
use lesson::kit::words::pluralize;
use sim::NodeId;

/// With more cut connections than this, only those of leaders and candidates are drawn.
const IDLE_CUTS_MAX: usize = 10;

/// A line across the ring that separates the two sides of a partition.
pub(super) struct PartitionLine {
    ends: [Point; 2],
}

impl PartitionLine {
    /// Returns the partition line, if the nodes are split into two groups that a single line across
    /// the ring can separate.
    pub(crate) fn of(ctx: &SceneContext<'_>) -> Option<PartitionLine> {
        let (raft, world, nodes) = (ctx.raft, ctx.shot.world, &ctx.layout.nodes);
        let is_far = |id: NodeId| id.0 > 0 && ctx.shot.is_cut(NodeId(0), id);
        let is_split = raft.servers().all(|a| {
            raft.others(a).all(|b| world.is_link_intact(a, b) == (is_far(a) == is_far(b)))
        });
        let gaps = raft.servers().filter_map(|id| {
            let next = NodeId((id.0 + 1) % raft.nodes);
            (is_far(id) != is_far(next)).then(|| nodes[id.index()].toward(nodes[next.index()], 0.5))
        });
        let ends: [Point; 2] = gaps.collect::<Vec<_>>().try_into().ok()?;
        let line = (is_split && raft.nodes > 2).then_some(PartitionLine { ends })?;
        (!line.strands_sensor(ctx) && !line.strands_observer(ctx)).then_some(line)
    }

    /// Whether a chapter shows an observer, and the line runs between it and the nodes it reaches.
    fn strands_observer(&self, ctx: &SceneContext<'_>) -> bool {
        let raft = ctx.raft;
        let is_stranded = |id: NodeId| {
            let mut own = raft.servers().filter(|node| !ctx.shot.is_cut(*node, id)).peekable();
            own.peek().is_some() && own.all(|node| self.meets(ctx, &ctx.layout.track(node, id)))
        };
        let are_shown = ctx.shot.has_cue(GUIDED) && observers::have_fault(ctx);
        are_shown && [raft.stream(), raft.operators()].into_iter().any(is_stranded)
    }

    /// Whether the line runs between a sensor and the nodes that it still reaches.
    fn strands_sensor(&self, ctx: &SceneContext<'_>) -> bool {
        let corners = self.corners(ctx);
        (1..).zip(&ctx.layout.sensors).any(|(number, frame)| {
            is_misplaced(ctx, &corners, number, *frame) && !is_alone(ctx, number)
        })
    }

    fn is_left(&self, point: Point) -> bool {
        is_left(self.ends, point)
    }

    /// Returns the fraction of a track's length at which it meets the partition line.
    pub(crate) fn crossing(&self, track: &Track) -> Option<f64> {
        let side = self.is_left(track.at(0.0));
        let mut shares = (1..=48).map(|step| f64::from(step) / 48.0);
        shares.find(|share| self.is_left(track.at(*share)) != side)
    }

    /// Returns the corners of the whole line, which extends beyond the ring.
    fn corners(&self, ctx: &SceneContext<'_>) -> Vec<Point> {
        let ([a, b], ring) = (self.ends, ctx.layout.ring);
        let reach = 2.6 * ctx.layout.radius;
        let outward = |end: Point| {
            let far = end.toward(ring.center(), -reach / end.distance(ring.center()).max(1.0));
            let floor = if ctx.layout.is_narrow() { 182.0 } else { ring.bottom() + 50.0 };
            let right = (ring.right() + 36.0).min(ctx.layout.room.area().right() - 4.0);
            Point::new(far.x.clamp(ring.x - 36.0, right), far.y.clamp(4.0, floor))
        };
        let tail = |end: Point, other: Point| match beside_sensor(ctx, end) {
            // The other end does not pass the second sensor, so this one runs in front of both.
            Some(y) if are_sensors_beyond(ctx) && beside_sensor(ctx, other).is_none() => {
                let x = ring.x - ctx.layout.radius - 16.0;
                let (sensors, last) = (&ctx.layout.sensors, outward(other).y);
                let last = if y < ring.center().y {
                    last.max(sensors[1].bottom())
                } else {
                    last.min(sensors[0].y)
                };
                vec![Point::new(x, y), Point::new(x, last)]
            }
            Some(y) => vec![Point::new(ring.x - 20.0, y), Point::new(2.0, y)],
            None => vec![outward(end)],
        };
        tail(a, b).into_iter().rev().chain([a, b]).chain(tail(b, a)).collect()
    }

    /// Whether the whole line passes through `frame`.
    fn touches(&self, ctx: &SceneContext<'_>, frame: Rect) -> bool {
        self.corners(ctx).windows(2).any(|pair| {
            let mut points = (0..=32).map(|step| pair[0].toward(pair[1], f64::from(step) / 32.0));
            points.any(|point| frame.contains(Rect::around(point, 0.0, 0.0)))
        })
    }

    /// Whether `track` crosses the whole line anywhere.
    fn meets(&self, ctx: &SceneContext<'_>, track: &Track) -> bool {
        let (corners, at) = (self.corners(ctx), |step: u32| track.at(f64::from(step) / 12.0));
        (0..12).any(|step| separates(&corners, at(step), at(step + 1)))
    }

    fn item(&self, ctx: &SceneContext<'_>) -> Item {
        let (corners, item) =
            (self.corners(ctx), Item::new("crack", ctx.layout.ring).into_backdrop());
        item.shape(jagged(&corners)).shapes(sensor_fences(ctx))
    }

    /// Labels each side of the partition as the majority, the minority or half. Each label goes in
    /// a free corner of the ring, on the side that it describes.
    fn add_labels(&self, ctx: &SceneContext<'_>, scene: &mut Scene) {
        let (ring, floor) = (ctx.layout.ring, ctx.layout.room.area().bottom() - 16.0);
        let (left, right) = (ring.x - 6.0, ring.right() - 30.0);
        let corners =
            [(left, 16.0), (right, floor), (left, floor), (right, 16.0), (left + 36.0, 16.0)];
        for side in [true, false] {
            let is_here = |id: &NodeId| self.is_left(ctx.layout.nodes[id.index()]) == side;
            let members = || ctx.voters.iter().filter(is_here);
            // A stopped node cannot vote or store entries, so it does not count toward a majority.
            let count = members().filter(|id| ctx.is_working(*id)).count();
            let (name, color) = match 2 * count {
                _ if count >= ctx.voters.majority() => ("majority", Color::Answer),
                double if double == ctx.voters.count() => ("half", Color::Warn),
                _ => ("minority", Color::Warn),
            };
            let has_non_voters = ctx.voters.count() < ctx.layout.nodes.len();
            let detail = if count < members().count() {
                format!("{count} up")
            } else {
                pluralize(count as u64, if has_non_voters { "voter" } else { "node" })
            };
            let label = format!("{name}: {detail}");
            let chip = |at: Point| things::chip(&format!("side-{side}"), at, &label, color, None);
            let is_free = |chip: &Item| {
                let mut solid = scene.items.iter().filter(|it| !it.is_backdrop);
                !solid.any(|it| it.bounds.overlaps(chip.bounds))
                    && !self.touches(ctx, chip.bounds.grown(4.0))
            };
            let positions = corners.into_iter().map(|(x, y)| Point::new(x, y));
            let found = positions.filter(|at| self.is_left(*at) == side).map(chip).find(is_free);
            scene.items.extend(found);
        }
    }

    /// Puts a label on the line, at the first free place. A click on it heals the network.
    fn add_heal_label(&self, scene: &mut Scene) {
        let [a, b] = self.ends;
        let chip =
            |share| things::chip("cut-heal", a.toward(b, share), "Heal", Color::Answer, None);
        let is_free = |chip: &Item| {
            !scene.items.iter().any(|it| !it.is_backdrop && it.bounds.overlaps(chip.bounds))
        };
        let found = [1.0, 0.0, 0.8, 0.2, 0.5].into_iter().map(chip).find(is_free);
        scene.items.extend(found);
    }
}

/// Returns a jagged line through `corners`.
fn jagged(corners: &[Point]) -> Shape {
    let mut points = vec![corners[0]];
    for (from, to) in corners.windows(2).map(|pair| (pair[0], pair[1])) {
        let length = from.distance(to).max(1.0);
        let steps = (length / 24.0) as u32 + 1;
        for step in 1..steps {
            let jag = [5.0, -4.0, 2.0, -6.0][step as usize % 4] / length;
            let point = from.toward(to, f64::from(step) / f64::from(steps));
            points.push(point.offset((to.y - from.y) * jag, (from.x - to.x) * jag));
        }
        points.push(to);
    }
    Shape::line(&points).stroke(Color::Bad, 3.0)
}

/// Returns a line around each sensor that reaches neither side.
fn sensor_fences(ctx: &SceneContext<'_>) -> Vec<Shape> {
    let fence = |(number, frame): (u16, &Rect)| {
        let (top, bottom, right) = (frame.y - 1.0, frame.bottom() + 1.0, frame.right() + 9.0);
        let fence = [(frame.x, top), (right, top), (right, bottom), (frame.x, bottom)];
        let fence = fence.map(|(x, y)| Point::new(x, y));
        is_alone(ctx, number).then(|| jagged(&fence))
    };
    (1..).zip(&ctx.layout.sensors).filter_map(fence).collect()
}

/// Whether the line through `corners` leaves the sensor in `frame` on the wrong side.
fn is_misplaced(ctx: &SceneContext<'_>, corners: &[Point], sensor: u16, frame: Rect) -> bool {
    leftmost(ctx).is_some_and(|node| {
        let is_beyond = separates(corners, frame.center(), ctx.layout.nodes[node.index()]);
        is_beyond != ctx.shot.is_cut(node, ctx.raft.sensor(sensor))
    })
}

fn is_alone(ctx: &SceneContext<'_>, sensor: u16) -> bool {
    ctx.raft.servers().all(|id| ctx.shot.is_cut(id, ctx.raft.sensor(sensor)))
}

/// Whether the straight way from `from` to `to` crosses `line` an odd number of times.
pub(super) fn separates(line: &[Point], from: Point, to: Point) -> bool {
    let crosses = |pair: &&[Point]| {
        let (a, b) = (pair[0], pair[1]);
        is_left([a, b], from) != is_left([a, b], to)
            && is_left([from, to], a) != is_left([from, to], b)
    };
    line.windows(2).filter(crosses).count() % 2 == 1
}

fn is_left([a, b]: [Point; 2], point: Point) -> bool {
    (b.x - a.x) * (point.y - a.y) < (b.y - a.y) * (point.x - a.x)
}

/// Returns the y coordinate at which to extend the partition line to the scene's left edge. The
/// extension shows that one of two sensors is cut off from the leftmost node.
///
/// Returns `None` unless this end of the line is in the ring's left half, next to such a sensor.
fn beside_sensor(ctx: &SceneContext<'_>, end: Point) -> Option<f64> {
    let layout = &ctx.layout;
    let [upper, lower] = layout.sensors[..] else { return None };
    let leftmost = leftmost(ctx)?;
    let (number, y) = if end.y < layout.nodes[leftmost.index()].y {
        (1, upper.bottom() + 6.0)
    } else {
        (2, (layout.machine_label.bottom() + lower.y) / 2.0)
    };
    let is_beyond = ctx.shot.is_cut(leftmost, ctx.raft.sensor(number));
    // Among three nodes, the gaps beside the leftmost one lie on the middle of the ring.
    let margin = if ctx.raft.nodes == 3 { layout.radius } else { 0.0 };
    (is_beyond && end.x < layout.ring.center().x + margin).then_some(y)
}

/// Whether every sensor is cut off from the leftmost node.
fn are_sensors_beyond(ctx: &SceneContext<'_>) -> bool {
    let mut sensors = (1..=ctx.raft.sensors).map(|number| ctx.raft.sensor(number));
    leftmost(ctx).is_some_and(|node| sensors.all(|sensor| ctx.shot.is_cut(node, sensor)))
}

fn leftmost(ctx: &SceneContext<'_>) -> Option<NodeId> {
    let x = |id: NodeId| ctx.layout.nodes[id.index()].x;
    ctx.raft.servers().reduce(|left, id| if x(id) < x(left) { id } else { left })
}

pub(super) fn add_tracks(
    ctx: &SceneContext<'_>,
    counts: &[ReplicaCount],
    partition: Option<&PartitionLine>,
    scene: &mut Scene,
) {
    // Once a side works again, the partition line is enough. In free play, crosses take clicks.
    let is_settled = !ctx.is_live() && ctx.raft.working_leader(ctx.shot.world).is_some();
    for (a, b) in pairs(ctx, partition) {
        let (key, track) = (format!("track-{}-{}", a.0, b.0), ctx.layout.track(a, b));
        let is_confirmed = counts.iter().filter(|count| count.is_current).any(|count| {
            [(a, b), (b, a)]
                .iter()
                .any(|(from, to)| count.leader == *to && count.stored.contains(from))
        });
        if ctx.shot.is_cut(a, b) {
            // An observer may be on the wrong side of the line, as may a sensor outside a chapter.
            let is_on_its_side =
                b.0 < ctx.raft.nodes || (b < ctx.raft.stream() && ctx.shot.has_cue(GUIDED));
            let crossing = partition.filter(|_| is_on_its_side).and_then(|it| it.crossing(&track));
            match crossing.map(|share| track.at(share)) {
                Some(_) if is_settled && b.0 < ctx.raft.nodes => {}
                Some(at) => scene.add(track.dotted_item(format!("cut-{key}")).shapes([
                    Shape::circle(at, 8.0).flat_fill(BACKGROUND),
                    Sign::Cross.shape(at, Color::Bad, 0.9),
                ])),
                None => scene.add_cut_link(&key, &track),
            }
        } else if is_confirmed {
            let at = track.at(0.5);
            let badge = Rect::around(at, 20.0, 20.0);
            scene.add(track.solid_item(format!("stored-{key}"), Color::Answer).shapes([
                Shape::rect(badge, 10.0).flat_fill(Color::Answer),
                Sign::Check.shape(at, Color::TextOnFill, 0.8),
            ]));
        } else if ctx.is_live() || !partition.is_some_and(|it| it.meets(ctx, &track)) {
            // A working connection that crosses the partition line would look cut.
            scene.add(track.dotted_item(key));
        }
    }
    if let Some(partition) = partition {
        // Insert the partition line first, so that the crosses on the tracks are drawn over it.
        scene.items.insert(0, partition.item(ctx));
        if !ctx.layout.is_narrow() {
            partition.add_labels(ctx, scene);
        }
        if ctx.is_live() && ctx.layout.room != Room::Presenting {
            partition.add_heal_label(scene);
        }
    } else if ctx.shot.has_cue(GUIDED)
        && ctx.raft.servers().any(|id| ctx.shot.is_cut(NodeId(0), id))
    {
        // A chapter's focus on the split then falls on the ring with its crosses.
        scene.add(Item::new("crack", ctx.layout.ring).into_backdrop());
    }
}

/// Returns the connections to draw, each with the lower id first.
fn pairs(ctx: &SceneContext<'_>, partition: Option<&PartitionLine>) -> Vec<(NodeId, NodeId)> {
    let (raft, mut pairs) = (ctx.raft, Vec::new());
    let cuts = |id: NodeId| {
        raft.others(id).filter(move |other| id < *other && ctx.shot.is_cut(id, *other))
    };
    let is_legible = ctx.is_live() || raft.servers().flat_map(cuts).count() <= IDLE_CUTS_MAX;
    for (id, server) in ctx.servers() {
        match &server.role {
            _ if ctx.is_down(id) => {}
            Role::Leader(lead) => pairs.extend(lead.peers.keys().map(|peer| (id, *peer))),
            Role::Candidate(_) | Role::PreCandidate(_) => {
                pairs.extend(raft.other_voters(server, id).map(|voter| (id, voter)));
            }
            Role::Follower(_) | Role::Halted => {}
        }
        if partition.is_none() && is_legible {
            pairs.extend(cuts(id).map(|other| (id, other)));
        }
    }
    let clients = (1..=raft.sensors).map(|number| raft.sensor(number)).chain([raft.operators()]);
    for id in clients.filter(|id| *id != raft.operators() || observers::is_shown(ctx, *id)) {
        let Some(client) = ctx.shot.world.node(id).client() else { continue };
        let has_asked = ctx.factory.last_request[id.index()].is_some();
        if !ctx.is_replicated() {
            let is_wired = id != raft.operators() || has_asked || observers::have_fault(ctx);
            pairs.extend(raft.listeners(id).filter(|_| is_wired).map(|node| (node, id)));
        } else if has_asked || (ctx.shot.is_cut(client.leader, id) && partition.is_none()) {
            pairs.push((client.leader, id));
        }
    }
    let stream = raft.stream();
    if observers::is_shown(ctx, stream) {
        let cut_off = ctx.leaders().filter(|(id, _)| ctx.shot.is_cut(*id, stream));
        pairs.extend(cut_off.map(|(id, _)| (id, stream)));
        for id in [raft.database(), raft.operators()] {
            let is_drawn = !ctx.layout.is_narrow() || ctx.shot.is_cut(stream, id);
            pairs.extend((is_drawn && observers::is_shown(ctx, id)).then_some((stream, id)));
        }
    }
    let mut unique = Vec::new();
    for pair in pairs.into_iter().map(|(a, b)| (a.min(b), a.max(b))) {
        if !unique.contains(&pair) {
            unique.push(pair);
        }
    }
    unique
}
