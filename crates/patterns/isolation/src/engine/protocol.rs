//! Connects the clerks and the database to the simulator.

use super::clerk::Clerk;
use super::commands::Command;
use super::database::Database;
use super::message::{Message, Timer};
use super::note::Note;
use crate::Isolation;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Input, Lines, NodeId, Protocol, Role, Status, Time, World};

pub(crate) const SIMULATION: SimOptions<Isolation> =
    SimOptions { reads_seed: false, ..SimOptions::DEFAULT };

pub(crate) const ANA: NodeId = NodeId(0);
pub(crate) const BEN: NodeId = NodeId(1);
pub(crate) const DATABASE: NodeId = NodeId(2);
/// The last node, so that the others keep their ids in a run with two clerks.
pub(crate) const CY: NodeId = NodeId(3);
pub(crate) const CLERKS: [NodeId; 3] = [ANA, BEN, CY];

/// A node's interface to the simulator.
pub(crate) type Io<'a> = Context<'a, Isolation>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Clerk(Clerk),
    Database(Database),
}

pub(crate) fn name(node: NodeId) -> &'static str {
    ["Ana", "Ben", "Database", "Cy"][node.index()]
}

/// Returns the node's name in links, which is its initial.
pub(crate) fn code(node: NodeId) -> &'static str {
    &name(node)[..1]
}

/// Returns a clerk, unless a crash has erased its memory.
pub(crate) fn clerk(world: &World<Isolation>, id: NodeId) -> Option<&Clerk> {
    let Node::Clerk(clerk) = world.node(id) else { return None };
    (world.slot(id).status != Status::Down).then_some(clerk)
}

pub(crate) fn database(world: &World<Isolation>) -> &Database {
    let Node::Database(database) = world.node(DATABASE) else { unreachable!("a fixed cast") };
    database
}

impl Protocol for Isolation {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role = |node| {
            let kind = if node == DATABASE { "database" } else { "clerk" };
            Role { code: code(node).into(), name: name(node).into(), kind }
        };
        (0..=self.0.clerks).map(NodeId).map(role).collect()
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("clerk", "computer")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Clerk(clerk)) => Node::Clerk(clerk.restarted()),
            Some(database) => database.clone(),
            None if me == DATABASE => Node::Database(Database::default()),
            None => Node::Clerk(Clerk::new(me)),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::Clerk(clerk) => clerk.step(&self.0, input, io),
            Node::Database(database) => database.step(&self.0, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, _: NodeId, note: &Note) {
        history.record(now, note);
    }

    fn switched_off(&self) -> Lines {
        self.0.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    pieces::forward! { guarantees: GUARANTEES }
}
