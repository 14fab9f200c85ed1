//! The list of challenges, and the form of their nodes, requests and assumptions.

use crate::requests::{self, RequestKind};
use lesson::{Choice, choice};
use sim::{NodeId, Span};
use std::ops::Range;

choice! {
    /// A challenge. The order is that of the ladder.
    pub enum Challenge {
        OrderNumbers = "order-numbers", "Order numbers";
        ChargeOnce = "charge-once", "Charge once";
        ShipOnce = "ship-once", "Ship once";
        LikeCounter = "like-counter", "Like counter";
        Gossip = "gossip", "Gossip";
        FailureDetector = "failure-detector", "Failure detector";
        OwnWrites = "own-writes", "Read your writes";
        FencedLease = "fenced-lease", "Fenced lease";
        Register = "register", "Quorum register";
        Transfer = "transfer", "Bank transfer";
        Election = "election", "Leader election";
        ReplicatedLog = "replicated-log", "Replicated log";
    }
}

/// The nodes, requests and assumptions of a challenge.
///
/// The cast starts with the servers, whose codes are A, B and so on. The store follows if there is
/// one, and then the clients c1, c2 and so on.
#[derive(Debug)]
pub struct ChallengeSpec {
    /// The full name and the kind of each node that runs the code.
    pub servers: &'static [(&'static str, &'static str)],
    /// The full name of each client.
    pub clients: &'static [&'static str],
    /// The requests that clients make. The one that changes data comes first.
    pub requests: &'static [RequestKind],
    /// The servers of which one may be down in a calm period.
    pub servers_allowed_down: Range<u16>,
    /// The length of the calm period after which progress is required.
    pub grace_period: Span,
    /// The faults besides crashes, and lost, late and repeated messages.
    pub(crate) faults: &'static [Kind],
    pub(crate) feature: Feature,
    /// The ids of the guarantees that are judged.
    pub(crate) guarantees: &'static [&'static str],
}

/// A way in which a challenge's clients or network differ from the usual ones.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(crate) enum Feature {
    None,
    /// The clients' messages are unreliable, so clients repeat their requests.
    LossyClients,
    /// A client makes one request at a time, and sends the latest `token` that it got.
    Tokens,
    /// The cast has a store.
    Store,
    /// Losses and delays are limited, and there are no splits or pauses.
    Timely,
    /// Version 1 of the test requires only requests for $1 to succeed, and version 2 any amount.
    Amounts,
}

/// A kind of intervention in a test.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(crate) enum Kind {
    Request,
    Loss,
    Delay,
    Copy,
    Crash,
    Pause,
    Split,
    Clock,
    Death,
    /// A wrong clock also runs at a wrong rate. It is counted as `Clock`.
    Drift,
}

const SERVER_CODES: [&str; 9] = ["A", "B", "C", "D", "E", "F", "G", "H", "I"];
const CLIENT_CODES: [&str; 3] = ["c1", "c2", "c3"];

impl Challenge {
    /// Every challenge, in the order of the ladder.
    pub const ALL: &'static [Challenge] = <Challenge as Choice>::ALL;

    /// Returns the challenge whose name in links is `name`.
    pub fn named(name: &str) -> Option<Challenge> {
        Challenge::read(name)
    }

    /// Returns the name in links, such as `charge-once`.
    pub fn name(self) -> &'static str {
        self.word()
    }

    pub fn title(self) -> &'static str {
        Challenge::WORDS[self as usize].1
    }

    /// Returns the phrases of the requests of the type `verb`.
    pub(crate) fn phrases(self, verb: &str) -> [&'static str; 3] {
        self.spec().requests.iter().find(|it| it.verb == verb).map_or([""; 3], |it| it.phrases)
    }

    pub(crate) fn has(self, feature: Feature) -> bool {
        self.spec().feature == feature
    }

    pub(crate) fn suffers(self, kind: Kind) -> bool {
        kind == Kind::Crash || self.spec().faults.contains(&kind)
    }

    /// Returns the nodes that run the code.
    pub fn servers(self) -> impl Iterator<Item = NodeId> + Clone {
        (0..self.spec().servers.len() as u16).map(NodeId)
    }

    pub fn is_server(self, node: NodeId) -> bool {
        node.index() < self.spec().servers.len()
    }

    pub fn store_node(self) -> Option<NodeId> {
        self.has(Feature::Store).then_some(NodeId(self.spec().servers.len() as u16))
    }

    /// Returns the client with this index, counted from 0.
    pub fn client(self, index: usize) -> NodeId {
        NodeId(
            (self.spec().servers.len() + usize::from(self.store_node().is_some()) + index) as u16,
        )
    }

    pub fn clients(self) -> impl Iterator<Item = NodeId> + Clone {
        (0..self.spec().clients.len()).map(move |index| self.client(index))
    }

    pub fn is_client(self, node: NodeId) -> bool {
        node >= self.client(0)
    }

    /// Returns all nodes, in the order of the cast.
    pub fn nodes(self) -> impl Iterator<Item = NodeId> + Clone {
        self.servers().chain(self.store_node()).chain(self.clients())
    }

    /// Returns the name of `node` in links and in the learner's code.
    pub fn node_code(self, node: NodeId) -> &'static str {
        match node.index().checked_sub(self.client(0).index()) {
            Some(index) => CLIENT_CODES[index],
            None if self.is_server(node) => SERVER_CODES[node.index()],
            None => "store",
        }
    }

    /// Returns the full name of `node`, such as "Clinic A".
    pub fn node_name(self, node: NodeId) -> &'static str {
        match node.index().checked_sub(self.client(0).index()) {
            Some(index) => self.spec().clients[index],
            None => self.spec().servers.get(node.index()).map_or("Store", |(name, _)| name),
        }
    }

    /// Returns the kind of `node`, such as "clinic".
    pub fn node_kind(self, node: NodeId) -> &'static str {
        match self.spec().servers.get(node.index()) {
            Some((_, kind)) => kind,
            None if self.is_client(node) => requests::CLIENT,
            None => "store",
        }
    }

    /// Whether the judge reads the servers' state, because the challenge has no clients.
    pub fn is_judged_by_state(self) -> bool {
        self.spec().clients.is_empty()
    }

    /// Whether the clients' messages are unreliable, so that clients repeat their requests.
    pub fn has_lossy_clients(self) -> bool {
        self.has(Feature::LossyClients)
    }
}
