//! Connects the shop, the broker, the packers and the dock to the simulator: names the nodes,
//! passes each input to its node, and says what survives a crash.

use super::algorithm::Line;
use super::broker::Broker;
use super::commands::Command;
use super::dock::Dock;
use super::message::{Message, PackerId, Timer};
use super::note::Note;
use super::packer::{Job, Packer};
use super::progress;
use super::shop::Shop;
use crate::MessageQueue;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{
    Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Status, Time, World,
};

pub(crate) const SIMULATION: SimOptions<MessageQueue> = SimOptions {
    // In effect no limit, because `engine/progress.rs` ends a run that cannot get further.
    settle: |_| Span::seconds(86_400),
    reads_seed: false,
    ..SimOptions::DEFAULT
};

pub(crate) const SHOP: NodeId = NodeId(0);
/// The broker, if there is a queue. The packers follow, and the dock is last.
pub(crate) const BROKER: NodeId = NodeId(1);

/// The one-way delay of every message.
pub(crate) const DELAY: Span = Span::ms(50);
pub(crate) const HEARTBEAT: Span = Span::ms(500);
/// How long a node waits for a reply before it repeats its request.
pub(crate) const RESEND: Span = Span::seconds(1);

pub(crate) type Io<'a> = Context<'a, MessageQueue>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Shop(Shop),
    Broker(Broker),
    Packer(Packer),
    Dock(Dock),
}

/// Typed access to the nodes of a world.
pub(crate) trait Cluster {
    fn shop(&self) -> &Shop;
    fn broker(&self) -> Option<&Broker>;
    fn dock(&self) -> &Dock;
    /// Returns the job of the packer at `node`, unless a crash has erased it.
    fn job(&self, node: NodeId) -> Option<Job>;
}

impl Cluster for World<MessageQueue> {
    fn shop(&self) -> &Shop {
        let Node::Shop(shop) = self.node(SHOP) else { unreachable!("the shop is first") };
        shop
    }

    fn broker(&self) -> Option<&Broker> {
        let Node::Broker(broker) = self.node(BROKER) else { return None };
        Some(broker)
    }

    fn dock(&self) -> &Dock {
        let last = self.slots().last().map(|slot| &slot.node);
        let Some(Node::Dock(dock)) = last else { unreachable!("the dock is last") };
        dock
    }

    fn job(&self, node: NodeId) -> Option<Job> {
        let Node::Packer(packer) = self.node(node) else { return None };
        packer.job.filter(|_| self.slot(node).status != Status::Down)
    }
}

impl MessageQueue {
    pub(crate) fn packer_ids(&self) -> impl Iterator<Item = PackerId> + use<> {
        (1..=if self.queue { self.packers } else { 1 }).map(PackerId)
    }

    pub(crate) fn node_of(&self, packer: PackerId) -> NodeId {
        NodeId(packer.0 + u16::from(self.queue))
    }

    pub(crate) fn packer_at(&self, node: NodeId) -> PackerId {
        PackerId(node.0 - u16::from(self.queue))
    }

    pub(crate) fn dock(&self) -> NodeId {
        NodeId(if self.queue { self.packers + 2 } else { 2 })
    }

    fn is_packer(&self, node: NodeId) -> bool {
        self.packer_ids().any(|packer| self.node_of(packer) == node)
    }

    /// Whether orders travel directly from `from` to `to`.
    fn supplies(&self, from: NodeId, to: NodeId) -> bool {
        match from {
            SHOP if self.queue => to == BROKER,
            SHOP => self.is_packer(to),
            BROKER if self.queue => self.is_packer(to),
            _ => self.is_packer(from) && to == self.dock(),
        }
    }

    pub(crate) fn are_linked(&self, a: NodeId, b: NodeId) -> bool {
        self.supplies(a, b) || self.supplies(b, a)
    }
}

impl Protocol for MessageQueue {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role =
            |code: &str, name: &str, kind| Role { code: code.into(), name: name.into(), kind };
        let packer = |it: PackerId| role(&format!("P{}", it.0), &it.to_string(), "packer");
        let mut all = vec![role("S", "Shop", "shop")];
        all.extend(self.queue.then(|| role("B", "Broker", "broker")));
        all.extend(self.packer_ids().map(packer));
        all.push(role("D", "Dock", "dock"));
        all
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Broker(it)) => Node::Broker(it.restarted()),
            Some(Node::Packer(it)) => Node::Packer(Packer { turn: it.turn, ..Packer::default() }),
            Some(durable) => durable.clone(),
            None if me == SHOP => Node::Shop(Shop::default()),
            None if me == BROKER && self.queue => Node::Broker(Broker::new(self)),
            None if me == self.dock() => Node::Dock(Dock::default()),
            None => Node::Packer(Packer::default()),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::Shop(shop) => shop.step(self, input, io),
            Node::Broker(broker) => broker.step(self, input, io),
            Node::Packer(packer) => packer.step(self, input, io),
            Node::Dock(dock) => dock.step(input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, _: NodeId, note: &Note) {
        history.record(now, note);
    }

    fn switched_off(&self) -> Lines {
        self.off
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    pieces::forward! { guarantees: GUARANTEES }

    fn settle_time(&self, world: &World<Self>) -> Option<Span> {
        progress::rests(self, world)
    }

    /// A poison message without a limit on tries stays stuck.
    fn may_recover_late(&self, _: &'static str) -> bool {
        self.is_on(Line::DeadLetter) || !self.commits_after()
    }

    /// A group that rebalances forever may also pack the same orders forever.
    fn is_background_now(&self, world: &World<Self>, _: NodeId, timer: &Timer) -> bool {
        *timer != Timer::Pack || progress::has_flapping_member(self, world)
    }

    fn is_background(&self, routine: PendingActivity<'_, Self>) -> bool {
        match routine {
            PendingActivity::Timer(timer) => *timer != Timer::Pack,
            PendingActivity::Message(message) => message.describe().is_routine,
        }
    }
}
