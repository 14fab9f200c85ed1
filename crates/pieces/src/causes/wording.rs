//! Words obstacles as clauses, such as "Nodes A and B are down".

use super::is_cut_one_way;
use lesson::Lesson;
use lesson::kit::words::english_list;
use lesson::run::Trace;
use lesson::telling::{AnyStory, DeliveryObstacle, Run};
use sim::NodeId;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Kind {
    Down,
    Paused,
    SlowDisk,
    Cut,
    OneWayCut,
    Lost,
    Held,
    Delayed,
}

/// Obstacles that share a clause.
#[derive(PartialEq, Eq)]
struct Group {
    kind: Kind,
    /// Whether they are still in effect.
    lasts: bool,
    /// The stopped nodes, or the senders, in order.
    nodes: Vec<NodeId>,
    /// The receivers, in order.
    peers: Vec<NodeId>,
}

/// Returns the name of `node` inside a sentence.
pub fn noun_for_node<L: Lesson>(run: &Run<L>, node: NodeId) -> String {
    let own = L::story().and_then(|story| AnyStory::noun_for_node(story, run.trace.name(node)));
    own.map_or_else(|| run.trace.name_in_fault_text(node), String::from)
}

/// Returns a clause such as "the store is down". It is in the past tense if the fault is over at
/// `event`.
pub fn obstacle_clause<L: Lesson>(run: &Run<L>, obstacle: DeliveryObstacle, event: u32) -> String {
    Group::of(run, obstacle, event).clause(&|node| noun_for_node(run, node))
}

/// Returns the [clauses](obstacle_clause) about `obstacles`, in their order. Alike crashes, pauses
/// and cuts share one, and no obstacle is told twice.
pub fn obstacle_clauses<L: Lesson>(
    run: &Run<L>,
    obstacles: &[DeliveryObstacle],
    event: u32,
) -> Vec<String> {
    let mut groups: Vec<Group> = Vec::new();
    for obstacle in obstacles {
        let single = Group::of(run, *obstacle, event);
        if !groups.iter_mut().any(|group| group.absorb(&single)) {
            groups.push(single);
        }
    }
    groups.iter().map(|group| group.clause(&|node| noun_for_node(run, node))).collect()
}

/// Returns ", because" with the [`obstacle_clause`], or nothing without an obstacle.
pub fn because_clause<L: Lesson>(
    run: &Run<L>,
    obstacle: Option<DeliveryObstacle>,
    event: u32,
) -> String {
    obstacle.map(|it| format!(", because {}", obstacle_clause(run, it, event))).unwrap_or_default()
}

impl Group {
    fn of<L: Lesson>(run: &Run<L>, obstacle: DeliveryObstacle, event: u32) -> Group {
        let lasts = match obstacle {
            DeliveryObstacle::Down(id) | DeliveryObstacle::Paused(id) => {
                run.crash_or_pause(id, event) == Some(obstacle)
            }
            DeliveryObstacle::Cut(from, to) => run.is_cut_off(from, to, event),
            DeliveryObstacle::Lost(..) | DeliveryObstacle::Late(..) => false,
            DeliveryObstacle::SlowDisk(id) => run.has_slow_disk(id, event),
        };
        let (kind, node, peer) = classify(run.trace, obstacle, event);
        Group { kind, lasts, nodes: vec![node], peers: Vec::from_iter(peer) }
    }

    /// Adds a `single` obstacle if the clause stays true, and returns whether it now tells it.
    fn absorb(&mut self, single: &Group) -> bool {
        if self.kind != single.kind || self.lasts != single.lasts {
            return false;
        }
        if !matches!(self.kind, Kind::Down | Kind::Paused | Kind::Cut | Kind::OneWayCut) {
            return self == single;
        }
        if self.peers == single.peers {
            insert(&mut self.nodes, single.nodes[0]);
        } else if self.nodes == single.nodes {
            insert(&mut self.peers, single.peers[0]);
        } else {
            return false;
        }
        true
    }

    fn clause(&self, noun: &dyn Fn(NodeId) -> String) -> String {
        let nodes = enumeration(&self.nodes, noun);
        let peers = enumeration(&self.peers, noun);
        let is = match (self.lasts, self.nodes.len()) {
            (true, 1) => "is",
            (true, _) => "are",
            (false, 1) => "was",
            (false, _) => "were",
        };
        let blocks = if self.lasts { "blocks" } else { "blocked" };
        match self.kind {
            Kind::Down => format!("{nodes} {is} down"),
            Kind::Paused => format!("{nodes} {is} paused"),
            Kind::SlowDisk => format!("the disk of {nodes} {is} slow"),
            Kind::Cut => format!("{nodes} {is} cut off from {peers}"),
            Kind::OneWayCut => format!("a cut {blocks} messages from {nodes} to {peers}"),
            Kind::Lost => format!("a message from {nodes} to {peers} was lost"),
            Kind::Held => format!("a message from {nodes} to {peers} was held back"),
            Kind::Delayed => format!("a message from {nodes} to {peers} was delayed"),
        }
    }
}

/// Returns the kind of `obstacle`, its node or sender, and its receiver.
fn classify(
    trace: &Trace,
    obstacle: DeliveryObstacle,
    event: u32,
) -> (Kind, NodeId, Option<NodeId>) {
    match obstacle {
        DeliveryObstacle::Down(id) => (Kind::Down, id, None),
        DeliveryObstacle::Paused(id) => (Kind::Paused, id, None),
        DeliveryObstacle::SlowDisk(id) => (Kind::SlowDisk, id, None),
        DeliveryObstacle::Cut(from, to) if is_cut_one_way(trace, from, to, event) => {
            (Kind::OneWayCut, from, Some(to))
        }
        DeliveryObstacle::Cut(from, to) => (Kind::Cut, from, Some(to)),
        DeliveryObstacle::Lost(from, to) => (Kind::Lost, from, Some(to)),
        DeliveryObstacle::Late(from, to) if has_held_message(trace, from, to, event) => {
            (Kind::Held, from, Some(to))
        }
        DeliveryObstacle::Late(from, to) => (Kind::Delayed, from, Some(to)),
    }
}

/// Whether a message on this connection has been held back by `event`.
fn has_held_message(trace: &Trace, from: NodeId, to: NodeId, event: u32) -> bool {
    let now = trace.record(event).time;
    let mut sent = trace.messages.iter().filter(|it| (it.name.from, it.name.to) == (from, to));
    sent.any(|message| message.held_at.is_some_and(|since| since <= now))
}

fn insert(sorted: &mut Vec<NodeId>, node: NodeId) {
    if let Err(index) = sorted.binary_search(&node) {
        sorted.insert(index, node);
    }
}

/// Lists `nodes`. Names such as "Node A" and "Node B" become "Nodes A and B".
fn enumeration(nodes: &[NodeId], noun: &dyn Fn(NodeId) -> String) -> String {
    let names: Vec<String> = nodes.iter().map(|node| noun(*node)).collect();
    let role = names.first().and_then(|name| name.split(' ').next()).unwrap_or_default();
    let rests = names.iter().filter_map(|name| name.strip_prefix(role)?.strip_prefix(' '));
    let labels: Vec<&str> = rests.filter(|rest| rest.len() == 1).collect();
    if names.len() > 1 && labels.len() == names.len() {
        return format!("{role}s {}", english_list(&labels));
    }
    english_list(&names)
}
