//! Connects the sharding nodes to the simulator: creates and names them, and dispatches their
//! inputs. One node is a spare that can join later.
//!
//! A move of carts is blocked while a node that takes part is down, paused or cut off. The run then
//! ends, and the unfinished move does not count as a violation.

use super::algorithm::Line;
use super::app_server::AppServer;
use super::coordinator::Coordinator;
use super::message::{Command, Message, Note, Timer};
use super::placement::{APP, COORDINATOR, Key, Map, NodeSet, letter, name};
use super::shard::Shard;
use crate::checks::guarantees;
use crate::checks::history::History;
use crate::{Io, Sharding};
use lesson::{SimOptions, pluralize};
use sim::fingerprint::fingerprint;
use sim::{
    Input, Lines, NodeId, PendingActivity, Protocol, Role, SortedSet, Span, Status, Time, World,
};

pub(crate) const SIMULATION: SimOptions<Sharding> = SimOptions {
    // Lets a run continue long enough for carts to reach their new owners, even if half of all
    // messages are lost.
    settle: |_| Span::seconds(600),
    ..SimOptions::DEFAULT
};

pub(crate) const APP_KIND: &str = "app server";
pub(crate) const COORDINATOR_KIND: &str = "coordinator";
pub(crate) const SHARD_KIND: &str = "node";

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    App(AppServer),
    Coordinator(Coordinator),
    Shard(Shard),
}

pub(crate) fn app(world: &World<Sharding>) -> &AppServer {
    let Node::App(app) = world.node(APP) else { unreachable!("the cast is fixed") };
    app
}

pub(crate) fn coordinator(world: &World<Sharding>) -> &Coordinator {
    let Node::Coordinator(it) = world.node(COORDINATOR) else { unreachable!("the cast is fixed") };
    it
}

pub(crate) fn shards(world: &World<Sharding>) -> impl Iterator<Item = (NodeId, &Shard)> {
    world.nodes().filter_map(|(id, node)| match node {
        Node::Shard(shard) => Some((id, shard)),
        _ => None,
    })
}

/// Returns how many carts get a new owner with `map`, and out of how many, such as "12 carts". The
/// carts that an Add has created count too.
pub(crate) fn moving_carts(store: &Sharding, world: &World<Sharding>, map: Map) -> (usize, String) {
    let stored = shards(world).flat_map(|(_, shard)| shard.stored().map(|(key, _)| key));
    let carts: SortedSet<Key> = store.hashing.carts.iter().chain(stored).copied().collect();
    (store.hashing.moved_count(map, carts.as_slice()), pluralize(carts.len() as u64, "cart"))
}

/// Returns how many carts are stored at a node that does not own them in `map`.
pub(crate) fn misplaced_carts(store: &Sharding, world: &World<Sharding>, map: Map) -> usize {
    let stored = shards(world).flat_map(|(id, shard)| shard.carts.keys().map(move |key| (id, key)));
    let misplaced = stored.filter(|(id, key)| store.hashing.owner(map.nodes, **key) != *id);
    misplaced.map(|(_, key)| *key).collect::<SortedSet<Key>>().len()
}

/// Whether the app server still waits for the reply to request `id`.
pub(crate) fn is_open(world: &World<Sharding>, id: u32) -> bool {
    world.slot(APP).status != Status::Down && app(world).open.contains_key(&id)
}

impl Sharding {
    /// Returns every storage node, including the spare one, which is not in the initial map and can
    /// join later.
    pub(crate) fn all_nodes(&self) -> NodeSet {
        NodeSet::first(self.settings.nodes + 1)
    }

    pub(crate) fn first_map(&self) -> Map {
        let nodes = NodeSet::first(self.settings.nodes);
        Map { version: 1, nodes, previous: nodes }
    }

    /// Returns the map that replaces the initial one if the spare node joins.
    pub(crate) fn grown_map(&self) -> Map {
        Map { version: 2, nodes: self.all_nodes(), ..self.first_map() }
    }

    /// Returns Ana's cart, unless the spare node's join moves only others. Then it is one of those.
    pub(crate) fn moving_cart(&self) -> Key {
        let hashing = &self.hashing;
        let mut carts = [hashing.ana_cart].into_iter().chain(hashing.carts.iter().copied());
        let moves = |key: &Key| hashing.transfer(self.grown_map(), *key).is_some();
        carts.find(moves).unwrap_or(hashing.ana_cart)
    }

    pub(crate) fn is_on(&self, line: Line) -> bool {
        !self.settings.off.intersects(line.into())
    }

    pub(crate) fn arm_resend(&self, io: &mut Io<'_>) {
        if self.is_on(Line::Resend) {
            io.arm(Timer::Resend, self.settings.resend);
        }
    }
}

impl Protocol for Sharding {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role =
            |code: char, name: &str, kind| Role { code: code.into(), name: name.into(), kind };
        let front = [role('R', "App server", APP_KIND), role('K', "Coordinator", COORDINATOR_KIND)];
        let shards = self.all_nodes().iter().map(|id| role(letter(id), &name(id), SHARD_KIND));
        front.into_iter().chain(shards).collect()
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match (before, me) {
            (Some(Node::App(app)), _) => Node::App(app.restarted()),
            (Some(Node::Coordinator(it)), _) => Node::Coordinator(it.clone()),
            (Some(Node::Shard(shard)), _) => Node::Shard(shard.restarted()),
            (None, APP) => Node::App(AppServer::new(self.first_map())),
            (None, COORDINATOR) => Node::Coordinator(Coordinator::new(self.first_map())),
            (None, _) => Node::Shard(Shard::new(self, me, self.first_map())),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::App(app) => app.step(self, input, io),
            Node::Coordinator(coordinator) => coordinator.step(self, input, io),
            Node::Shard(shard) => shard.step(self, input, io),
        }
    }

    fn before_notes(history: &mut History) {
        history.last_view = None;
    }

    fn on_note(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    fn switched_off(&self) -> Lines {
        self.settings.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    pieces::forward! { guarantees: guarantees::GUARANTEES }

    fn delay_class(&self, message: &Message) -> usize {
        usize::from(matches!(message, Message::Handoff { .. }))
    }

    /// Keeps the run going until the carts have finished moving, with two exceptions. If the move
    /// is blocked, the run ends after a few resends. With the `OneAtATime` rule off, map changes
    /// can overlap and might never finish, so the run ends after a larger, fixed number of resends.
    fn settle_time(&self, world: &World<Self>) -> Option<Span> {
        if guarantees::is_blocked(world) {
            Some(self.settings.resend.times(3))
        } else {
            (!self.is_on(Line::OneAtATime)).then(|| self.settings.resend.times(40))
        }
    }

    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        activity == PendingActivity::Timer(&Timer::Resend)
    }
}
