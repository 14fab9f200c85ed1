//! Connects the clients, coordinators, store and traders to the simulator by implementing
//! `Protocol`. This includes each node's initial state, what it keeps after a crash, and the drift
//! and offset of Node A's clock.

use super::algorithm::{Line, switched_off};
use super::client::{CachedPrice, Client};
use super::coordinator::Coordinator;
use super::message::{Command, Message, Note, Timer};
use super::roles::{A, Boot, FIRST_PRICE, FIRST_TOKEN, Node};
use super::store::Store;
use super::trader::Trader;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use crate::text::role;
use crate::{Coordination, Lease};
use lesson::SimOptions;
use lesson::kit::names::letter;
use sim::fingerprint::fingerprint;
use sim::sorted::SortedMap;
use sim::{
    Clock, Context, Fault, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time, World,
};

pub(crate) const SIMULATION: SimOptions<Lease> =
    SimOptions { settle, reads_seed: false, header_bytes: 20, ..SimOptions::DEFAULT };

/// Returns how long a run continues after the last intervention. This leaves time for a lease
/// to expire, or for a restarted coordinator to finish waiting. It also leaves time for a
/// takeover afterward.
fn settle(lesson: &Lease) -> Span {
    let reply_time = lesson.delay.0 * 10;
    match lesson.coordination {
        Coordination::Lease => Span(lesson.lease.0 + lesson.renew.0 + reply_time),
        Coordination::None => Span(reply_time),
    }
}

impl Protocol for Lease {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let clients = self.clients().map(|id| {
            let code = letter(id.0).to_string();
            Role { code, name: role::node(id), kind: "node" }
        });
        let coordinators = (1..=self.coordinators()).map(|at| {
            let (code, name) = match self.coordinators() {
                1 => ("L".to_string(), role::COORDINATOR.to_string()),
                _ => (format!("L{at}"), role::coordinator(at)),
            };
            Role { code, name, kind: "coordinator" }
        });
        let store = Role { code: "S".to_string(), name: role::STORE.to_string(), kind: "store" };
        let traders = (1..=2).map(|at| {
            let (code, name) = (format!("T{at}"), role::trader(at));
            Role { code, name, kind: "trader" }
        });
        clients.chain(coordinators).chain([store]).chain(traders).collect()
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("trader", "computer")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Client(client)) => Node::Client(Client {
                boot: Boot::Again,
                requests: client.requests,
                updates: client.updates,
                copied: client.copied.filter(|_| self.coordination == Coordination::None),
                ..Client::default()
            }),
            Some(Node::Coordinator(coordinator)) => Node::Coordinator(Coordinator {
                boot: Boot::Again,
                highest: if self.is_enabled(Line::TokenSurvives) {
                    coordinator.highest
                } else {
                    FIRST_TOKEN
                },
                disk: coordinator.disk,
                ..Coordinator::default()
            }),
            Some(Node::Store(store)) => Node::Store(store.clone()),
            Some(Node::Trader(trader)) => {
                Node::Trader(Trader { asked: trader.asked, ..Trader::default() })
            }
            None if me.0 < self.nodes => {
                Node::Client(Client { copied: self.initial_cache(), ..Client::default() })
            }
            None if me.0 < self.store().0 => {
                Node::Coordinator(Coordinator { highest: FIRST_TOKEN, ..Coordinator::default() })
            }
            None if me == self.store() => Node::Store(Store {
                price: FIRST_PRICE,
                highest: 0,
                rejected: None,
                seen: SortedMap::new(),
            }),
            None => Node::Trader(Trader::default()),
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Client(client) => self.client_step(client, input, io),
            Node::Coordinator(coordinator) => self.coordinator_step(coordinator, input, io),
            Node::Store(store) => self.store_step(store, input, io),
            Node::Trader(trader) => self.trader_step(trader, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        history.record_fault(now, fault);
    }

    fn initial_clock(&self, node: NodeId) -> Clock {
        match (node, self.coordination) {
            (A, Coordination::Lease) => Clock::new(self.offset_us, self.skewed_rate_ppm()),
            _ => Clock::default(),
        }
    }

    pieces::forward! { guarantees: GUARANTEES }

    /// Nodes never stop requesting and renewing the lease. Those timers and messages therefore
    /// count as background activity, which does not keep a run from ending.
    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => {
                use Timer::{Ask, Deadline, Expiry, Waited};
                matches!(timer, Ask | Deadline | Expiry | Waited)
            }
            PendingActivity::Message(message) => {
                use Message::{
                    Acquire, Confirm, Free, Grant, Load, Loaded, Promise, Refuse, Release, Renew,
                };
                matches!(
                    message,
                    Acquire { .. }
                        | Renew { .. }
                        | Promise { .. }
                        | Confirm { .. }
                        | Grant { .. }
                        | Refuse { .. }
                        | Release { .. }
                        | Free
                        | Load { .. }
                        | Loaded { .. }
                )
            }
        }
    }

    /// A holder resends its write for as long as it has the lease, which can be forever.
    fn is_background_now(&self, world: &World<Self>, node: NodeId, timer: &Timer) -> bool {
        let Timer::Patience(number) = timer else {
            return self.is_background(PendingActivity::Timer(timer));
        };
        let store = self.store();
        let can_be_answered = world.is_up(store)
            && world.is_link_intact(node, store)
            && world.is_link_intact(store, node);
        !can_be_answered && world.node(node).client().is_some_and(|it| it.will_resend(*number))
    }
}

impl Lease {
    /// Returns the copy of the price with which a node starts. With leases it has none. With
    /// `coordination=none` it has a durable copy, which it always trusts.
    fn initial_cache(&self) -> Option<CachedPrice> {
        match self.coordination {
            Coordination::None => Some(CachedPrice { price: FIRST_PRICE, update: 0 }),
            Coordination::Lease => None,
        }
    }
}
