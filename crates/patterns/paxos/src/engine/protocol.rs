//! Connects the proposers and the acceptors to the simulator.

use super::acceptor::{Acceptor, Slot};
use super::ballot::Car;
use super::commands::Command;
use super::message::{Message, Note, Timer};
use super::proposer::{Attempt, Proposer};
use super::{cast, symmetry};
use crate::Paxos;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fault::AppliedMessageFault;
use sim::fingerprint::fingerprint;
use sim::{
    Context, Delay, Input, Lines, Network, NodeId, Protocol, Role, Span, Status, Symmetry, Time,
    World,
};

pub(crate) const SIMULATION: SimOptions<Paxos> =
    SimOptions { reads_seed: false, ..SimOptions::DEFAULT };

const LATENCY: Delay = Delay::Constant(Span::ms(10));
/// The latency of Promise and Accepted, which stands in for a disk write. A Reject is faster, and
/// that lets a retry arrive between the other robot's phases.
const LATENCY_WITH_WRITE: Delay = Delay::Constant(Span::ms(30));

/// A node's interface to the simulator.
pub(crate) type Io<'a> = Context<'a, Paxos>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Proposer(Proposer),
    Acceptor(Acceptor),
}

pub(crate) fn network() -> Network {
    Network { delays_by_class: vec![LATENCY, LATENCY_WITH_WRITE], ..Network::calm(LATENCY) }
}

/// Returns the attempt of `robot` for `car`, unless it is idle or a crash has erased its memory.
pub(crate) fn attempt(world: &World<Paxos>, robot: NodeId, car: Car) -> Option<&Attempt> {
    let Node::Proposer(proposer) = world.node(robot) else { unreachable!("a robot's id") };
    proposer.attempts.get(&car).filter(|_| world.slot(robot).status != Status::Down)
}

/// Returns the state of the acceptor `id` for `car`.
pub(crate) fn slot(world: &World<Paxos>, id: NodeId, car: Car) -> Slot {
    let Node::Acceptor(acceptor) = world.node(id) else { unreachable!("an acceptor's id") };
    acceptor.cars.get(&car).copied().unwrap_or_default()
}

impl Protocol for Paxos {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        cast::roles(self.0.n)
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Proposer(proposer)) => Node::Proposer(proposer.restarted()),
            Some(acceptor) => acceptor.clone(),
            None if cast::is_robot(me) => Node::Proposer(Proposer::default()),
            None => Node::Acceptor(Acceptor::default()),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::Proposer(proposer) => proposer.step(&self.0, input, io),
            Node::Acceptor(acceptor) => acceptor.step(&self.0, input, io),
        }
    }

    fn delay_class(&self, message: &Message) -> usize {
        usize::from(matches!(message, Message::Promise(..) | Message::Accepted(_)))
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, *note);
    }

    fn on_message_fault(history: &mut History, now: Time, disturbance: &AppliedMessageFault) {
        history.record_message_fault(now, disturbance);
    }

    fn switched_off(&self) -> Lines {
        self.0.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn symmetry(&self, _: &[(NodeId, Command)]) -> Option<Symmetry<Self>> {
        Some(symmetry::of_acceptors(self.0.n))
    }

    pieces::forward! { guarantees: GUARANTEES }
}
