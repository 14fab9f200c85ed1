//! Connects the servers, the cache and the database to the simulator.

use super::cache::Cache;
use super::commands::Command;
use super::database::Database;
use super::message::{Message, Note, Timer};
use super::server::Server;
use crate::Caching;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fault::AppliedMessageFault;
use sim::fingerprint::fingerprint;
use sim::{Context, Fault, Input, Lines, NodeId, Protocol, Role, Status, Time, World};

pub(crate) const SIMULATION: SimOptions<Caching> =
    SimOptions { reads_seed: false, ..SimOptions::DEFAULT };

pub(crate) const SERVER_A: NodeId = NodeId(0);
pub(crate) const SERVER_B: NodeId = NodeId(1);
pub(crate) const DATABASE: NodeId = NodeId(2);
/// The last node, so that the others keep their ids in a run without a cache.
pub(crate) const CACHE: NodeId = NodeId(3);

/// A node's interface to the simulator.
pub(crate) type Io<'a> = Context<'a, Caching>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Server(Server),
    Database(Database),
    Cache(Cache),
}

pub(crate) fn is_server(id: NodeId) -> bool {
    id == SERVER_A || id == SERVER_B
}

/// Returns the name of the shopper who uses `server`.
pub(crate) fn shopper(server: NodeId) -> &'static str {
    if server == SERVER_A { "Ana" } else { "Ben" }
}

pub(crate) fn server(world: &World<Caching>, id: NodeId) -> &Server {
    let Node::Server(server) = world.node(id) else { unreachable!("a server's id") };
    server
}

pub(crate) fn database(world: &World<Caching>) -> &Database {
    let Node::Database(database) = world.node(DATABASE) else { unreachable!("a fixed cast") };
    database
}

/// Returns the cache, unless there is none or a crash has erased its memory.
pub(crate) fn cache(world: &World<Caching>) -> Option<&Cache> {
    let slot = world.slots().get(CACHE.index())?;
    let Node::Cache(cache) = &slot.node else { unreachable!("a fixed cast") };
    (slot.status != Status::Down).then_some(cache)
}

impl Protocol for Caching {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role =
            |code: &str, name: &str, kind| Role { code: code.into(), name: name.into(), kind };
        let mut cast = vec![
            role("A", "Server A", "server"),
            role("B", "Server B", "server"),
            role("D", "Database", "database"),
        ];
        cast.extend(self.cache.then(|| role("C", "Cache", "cache")));
        cast
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match (before, me) {
            (Some(Node::Server(server)), _) => Node::Server(server.restarted()),
            (Some(Node::Database(database)), _) => Node::Database(database.restarted()),
            (Some(Node::Cache(cache)), _) => Node::Cache(cache.restarted()),
            (None, DATABASE) => Node::Database(Database::default()),
            (None, CACHE) => Node::Cache(Cache::default()),
            (None, _) => Node::Server(Server::default()),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::Server(server) => server.step(self, input, io),
            Node::Database(database) => database.step(input, io),
            Node::Cache(cache) => cache.step(self, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, _: NodeId, note: &Note) {
        history.record(now, *note);
    }

    fn on_message_fault(history: &mut History, now: Time, disturbance: &AppliedMessageFault) {
        history.delays.0.record(now, disturbance);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        history.record_fault(now, fault);
    }

    fn switched_off(&self) -> Lines {
        self.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    pieces::forward! { guarantees: GUARANTEES }
}
