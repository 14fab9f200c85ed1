//! Connects the phones, the payment service and the warehouse to the simulator: creates and names
//! the nodes, passes each input to its node, and decides when a run ends.

use super::message::{Message, Note, Pay, Timer};
use super::phone::Phone;
use super::service::Service;
use super::warehouse::Warehouse;
use crate::Idempotency;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time, World};

pub(crate) const SIMULATION: SimOptions<Idempotency> = SimOptions {
    // In effect, forever: `Protocol::settle_time` ends the run once resending can change nothing.
    settle: |_| Span::seconds(86_400),
    reads_seed: false,
    ..SimOptions::DEFAULT
};

/// Ana's phone.
pub(crate) const ANA: NodeId = NodeId(0);
/// The payment service.
pub(crate) const SERVICE: NodeId = NodeId(1);
/// The warehouse.
pub(crate) const WAREHOUSE: NodeId = NodeId(2);
/// The phones of all other customers. This node does not exist if Ana is the only customer.
pub(crate) const CROWD: NodeId = NodeId(3);

/// A node's interface to the simulator.
pub(crate) type Io<'a> = Context<'a, Idempotency>;

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// Ana's phone, or the crowd.
    Phone(Phone),
    /// The payment service.
    Service(Service),
    /// The warehouse.
    Warehouse(Warehouse),
}

/// Returns the state of the phone `id`.
pub(crate) fn phone(world: &World<Idempotency>, id: NodeId) -> &Phone {
    let Node::Phone(phone) = world.node(id) else { unreachable!("a phone's id") };
    phone
}

/// Returns every phone with its id.
pub(crate) fn phones(world: &World<Idempotency>) -> impl Iterator<Item = (NodeId, &Phone)> {
    world.nodes().filter_map(|(id, node)| match node {
        Node::Phone(phone) => Some((id, phone)),
        Node::Service(_) | Node::Warehouse(_) => None,
    })
}

/// Returns the state of the payment service.
pub(crate) fn service(world: &World<Idempotency>) -> &Service {
    let Node::Service(service) = world.node(SERVICE) else { unreachable!("a fixed cast") };
    service
}

/// Returns the state of the warehouse.
pub(crate) fn warehouse(world: &World<Idempotency>) -> &Warehouse {
    let Node::Warehouse(warehouse) = world.node(WAREHOUSE) else { unreachable!("a fixed cast") };
    warehouse
}

/// Returns whether a message from the service can reach the warehouse and be handled there.
pub(crate) fn can_relay(world: &World<Idempotency>) -> bool {
    world.is_up(SERVICE) && world.is_up(WAREHOUSE) && world.is_link_intact(SERVICE, WAREHOUSE)
}

impl Protocol for Idempotency {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Pay;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let all = [
            ("Ana", "Ana's phone", "phone"),
            ("S", "Payment service", "service"),
            ("W", "Warehouse", "warehouse"),
            ("Crowd", "Crowd", "crowd"),
        ];
        let role = |(code, name, kind): (&str, &str, &'static str)| Role {
            code: code.to_string(),
            name: name.to_string(),
            kind,
        };
        all.into_iter().take(if self.has_crowd() { 4 } else { 3 }).map(role).collect()
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("crowd", "app")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match (before, me) {
            (Some(Node::Service(service)), _) => Node::Service(service.restarted(self)),
            (Some(durable), _) => durable.clone(),
            (None, SERVICE) => Node::Service(Service::default()),
            (None, WAREHOUSE) => Node::Warehouse(Warehouse::default()),
            (None, _) => Node::Phone(Phone::default()),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::Phone(phone) => phone.step(self, input, io),
            Node::Service(service) => service.step(self, input, io),
            Node::Warehouse(warehouse) => warehouse.step(input, io),
        }
    }

    fn on_note(history: &mut History, _: Time, _: NodeId, note: &Note) {
        history.record(note);
    }

    fn switched_off(&self) -> Lines {
        self.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    pieces::forward! { guarantees: GUARANTEES }

    /// Returns how long the run continues after the last intervention, or `None` for the maximum.
    ///
    /// The service resends the orders in its outbox until the warehouse acknowledges them. The run
    /// continues while that can still ship a parcel or get an ACK. If the outbox is stuck, the run
    /// continues only briefly, so that the learner sees the service trying.
    fn settle_time(&self, world: &World<Self>) -> Option<Span> {
        let outbox = &service(world).outbox;
        if outbox.is_empty() {
            return Some(Span(0));
        }
        let is_unshipped = outbox.iter().any(|charge| !warehouse(world).has_seen(*charge));
        let can_progress =
            can_relay(world) && (is_unshipped || world.is_link_intact(WAREHOUSE, SERVICE));
        (!can_progress).then_some(Span::seconds(3))
    }

    /// `settle_time` already waits for everything that the outbox can still do.
    fn may_recover_late(&self, _: &'static str) -> bool {
        false
    }

    fn is_background(&self, routine: PendingActivity<'_, Self>) -> bool {
        matches!(routine, PendingActivity::Timer(Timer::Relay | Timer::Expire(_)))
    }
}
