//! The state of each kind of node in a Raft run: servers, clients, the event stream and its
//! subscribers. A server's state includes its role and its disk.

use super::lease::Lease;
use super::log::{Log, Position};
use super::machine::{Action, Machine, Request, View};
use super::message::{Item, Message, Snapshot};
use super::rules::Answer;
use super::voters::{Changes, HashIfSet};
use sim::sorted::SortedMap;
use sim::{LocalTime, NodeId};
use std::rc::Rc;

/// Whether the log disk is readable.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Health {
    /// The disk is intact.
    #[default]
    Sound,
    /// The disk fails its checksums.
    Damaged,
}

/// A server's persistent state. The term, the vote and the log's last position are on a separate
/// small disk, so that a lost log is not mistaken for an empty one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Disk {
    /// The persisted currentTerm.
    pub(crate) term: u32,
    /// The persisted votedFor.
    pub(crate) vote: Option<NodeId>,
    /// The log.
    pub(crate) log: Log,
    /// The snapshot at the base of the log.
    pub(crate) snapshot: Rc<Snapshot>,
    /// Whether the snapshot and the log are readable.
    pub(crate) health: Health,
    /// The last position of a lost log, kept until the new log is at least as up-to-date.
    pub(crate) lost: Option<Position>,
    /// Number of times that the node has found its log unreadable. Its reports to the event stream
    /// carry this count as their sequence number.
    pub(crate) reports: u32,
}

/// A disk write in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Write {
    /// The term to persist.
    pub(crate) term: u32,
    /// The vote to persist.
    pub(crate) vote: Option<NodeId>,
    /// The snapshot to persist.
    pub(crate) snapshot: Rc<Snapshot>,
    /// The first log index to overwrite.
    pub(crate) from: u32,
    /// The entries that replace the log from `from` on.
    pub(crate) entries: Vec<super::log::Entry>,
}

/// A candidate's responses by voter, including its own vote.
pub type Votes = SortedMap<NodeId, Answer>;

/// A server's current role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// A follower, with its leader if known.
    Follower(Option<NodeId>),
    /// Running a PreVote round for the next term.
    PreCandidate(Votes),
    /// Campaigning in its current term.
    Candidate(Votes),
    /// The leader of its current term.
    Leader(Box<LeaderState>),
    /// Unable to read its log, and waiting for manual repair.
    Halted,
}

/// The flow control state for a follower (`StateType` in etcd's raft).
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ProgressState {
    /// One message at a time, until the leader finds where the logs diverge. The value says whether
    /// a probe is in flight.
    Probe(ProbeSent),
    /// Entries are pipelined without waiting for responses (`StateReplicate` in etcd's raft).
    Stream,
    /// A snapshot up to this index is in flight.
    Snapshot(u32),
}

/// Whether a probe is in flight.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ProbeSent {
    /// A probe is in flight.
    Yes,
    /// No probe is in flight.
    No,
}

/// A leader's view of one follower (`Progress` in etcd's raft).
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Peer {
    /// nextIndex: the index of the next entry to send.
    pub(crate) next: u32,
    /// matchIndex: the highest index known to be on the follower's disk, or `None` before its first
    /// acknowledgment.
    pub(crate) matched: Option<u32>,
    /// The flow control state.
    pub(crate) pace: ProgressState,
    /// The last heartbeat round that the follower has responded to.
    pub(crate) round: u32,
    /// Whether the follower has responded since the last CheckQuorum.
    pub(crate) heard: Answer,
}

impl Peer {
    /// Creates the state for a follower whose log is unknown. Probing starts at index `next`.
    pub(crate) fn new(next: u32) -> Peer {
        let pace = ProgressState::Probe(ProbeSent::No);
        Peer { next, matched: None, pace, round: 0, heard: Answer::Yes }
    }
}

/// A pending ReadIndex read.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PendingRead {
    /// The client that sent the read.
    pub(crate) client: NodeId,
    /// The client's sequence number.
    pub(crate) sequence: u32,
    /// The read index: commitIndex when the read arrived. `None` until the leader has committed an
    /// entry of its term.
    pub(crate) index: Option<u32>,
    /// The heartbeat round that a majority must acknowledge.
    pub(crate) round: u32,
}

/// A leader's volatile state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct LeaderState {
    /// The replication targets: the other voters and any learner.
    pub(crate) peers: SortedMap<NodeId, Peer>,
    /// The number of the latest heartbeat round.
    pub(crate) round: u32,
    /// Pending reads.
    pub(crate) reads: Vec<PendingRead>,
    /// Each client's last request in the log, whether this leader appended or inherited it.
    pub(crate) taken: SortedMap<NodeId, Request>,
    /// The number of the next machine status change that the event stream expects, counted from 1.
    /// `None` until the stream has responded to this leader.
    pub(crate) published: Option<u32>,
    /// Pending membership changes.
    pub(crate) changes: HashIfSet<Changes>,
    /// The lease, which stays empty unless reads use leases.
    pub(crate) lease: HashIfSet<Lease>,
}

/// A Raft server: a node with a copy of the log and the state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The paper's currentTerm.
    pub(crate) term: u32,
    /// The paper's votedFor.
    pub(crate) vote: Option<NodeId>,
    /// The in-memory log.
    pub(crate) log: Log,
    /// The snapshot at the base of the log.
    pub(crate) snapshot: Rc<Snapshot>,
    /// The state that survives a crash.
    pub(crate) disk: Disk,
    /// The write in progress.
    pub(crate) writing: Option<Write>,
    /// The first log index that has changed since the last write started, or `u32::MAX` if only the
    /// term, vote or snapshot has changed. `None` if nothing has.
    pub(crate) unsaved: Option<u32>,
    /// The last log index that is durable.
    pub(crate) saved: u32,
    /// Outgoing messages that are held back until the write in progress completes.
    pub(crate) waiting: Vec<(NodeId, Message)>,
    /// Outgoing messages that are held back until the next write completes.
    pub(crate) later: Vec<(NodeId, Message)>,
    /// The current role.
    pub(crate) role: Role,
    /// The paper's commitIndex: the highest index known to be committed.
    pub(crate) commit: u32,
    /// The paper's lastApplied: the highest index applied to the state machine.
    pub(crate) applied: u32,
    /// The state machine.
    pub(crate) machine: Machine,
    /// Monotonic time at which the election timer was last reset.
    pub(crate) waits_since: LocalTime,
    /// Monotonic time of the last message from the leader of the current term.
    pub(crate) heard: Option<LocalTime>,
    /// Monotonic time of the last restart. Set only with lease reads: a lease relies on followers
    /// remembering when they last heard from the leader, and a restart erases that.
    pub(crate) restarted: HashIfSet<Option<LocalTime>>,
    /// The followers that this node, as leader, has found to have lost their log, once for each
    /// loss. Volatile. It must outlive a follower's `Peer`, because a late rejection can arrive
    /// after the follower has been removed and added again.
    pub(crate) lost_by: Vec<NodeId>,
}

/// A client's pending request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PendingRequest {
    /// The sequence number.
    pub(crate) sequence: u32,
    /// The operation.
    pub(crate) ask: Action,
    /// Number of retries so far.
    pub(crate) tries: u8,
}

/// A client: a sensor or the operators.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    /// The sequence number of the last request. It survives a crash. The model assumes that the
    /// client reserves numbers on disk in advance, so no disk write is simulated for it.
    pub(crate) sequence: u32,
    /// The pending request.
    pub(crate) open: Option<PendingRequest>,
    /// Operations waiting to be sent.
    pub(crate) queue: Vec<Action>,
    /// The node that the client believes is the leader.
    pub(crate) leader: NodeId,
    /// The last reply.
    pub(crate) told: Option<View>,
}

/// A consumer of the event stream. All of its state is durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Subscriber {
    /// Whether it is subscribed.
    pub(crate) wants: Subscription,
    /// The number of the next event to consume.
    pub(crate) next: u32,
    /// The last event consumed.
    pub(crate) last: Option<Item>,
}

/// A subscriber's desired subscription state.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Subscription {
    /// Subscribed.
    Events,
    /// Unsubscribed.
    Nothing,
}

/// The operators, who are both a client and a subscriber.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operators {
    /// Their state as a client.
    pub(crate) client: Client,
    /// Their state as a subscriber.
    pub(crate) subscriber: Subscriber,
    /// Whether the event stream has yet to acknowledge their subscription or its end. Durable, so
    /// that they repeat the request after a crash, which clears the retry timer.
    pub(crate) awaits_noted: bool,
}

/// The event stream, a node that notifies subscribers when the factory machine's status changes or
/// a log is lost. All of its state is durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stream {
    /// Every event, oldest first. Event numbers start at 1.
    pub(crate) items: Vec<Item>,
    /// Number of events that are changes of the factory machine's status.
    pub(crate) transitions: u32,
    /// The number of each node's last report of an unreadable log.
    pub(crate) reports: SortedMap<NodeId, u32>,
    /// The subscribers, each with the number of the next event that it needs.
    pub(crate) subscribers: SortedMap<NodeId, u32>,
}

/// Any participant in a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A Raft server.
    Server(Box<Server>),
    /// A sensor.
    Sensor(Client),
    /// The event stream.
    Stream(Stream),
    /// The database, which stores the machine's latest status.
    Database(Subscriber),
    /// The operators.
    Operators(Operators),
}

impl Node {
    /// Returns the server state, if this node is a server.
    pub(crate) fn server(&self) -> Option<&Server> {
        match self {
            Node::Server(server) => Some(server),
            _ => None,
        }
    }

    /// Returns the client state, if this node sends requests.
    pub(crate) fn client(&self) -> Option<&Client> {
        match self {
            Node::Sensor(client) => Some(client),
            Node::Operators(operators) => Some(&operators.client),
            _ => None,
        }
    }

    /// Returns the subscriber state, if this node consumes events.
    pub(crate) fn subscriber(&self) -> Option<&Subscriber> {
        match self {
            Node::Database(subscriber) => Some(subscriber),
            Node::Operators(operators) => Some(&operators.subscriber),
            _ => None,
        }
    }
}

impl Server {
    /// Creates a server with an empty log.
    pub(crate) fn new() -> Server {
        Server {
            term: 0,
            vote: None,
            log: Log::default(),
            snapshot: Rc::default(),
            disk: Disk::default(),
            writing: None,
            unsaved: None,
            saved: 0,
            waiting: Vec::new(),
            later: Vec::new(),
            role: Role::Follower(None),
            commit: 0,
            applied: 0,
            machine: Machine::default(),
            waits_since: LocalTime(0),
            heard: None,
            restarted: HashIfSet(None),
            lost_by: Vec::new(),
        }
    }

    /// Returns the leader state, if this server is a leader.
    pub(crate) fn lead(&self) -> Option<&LeaderState> {
        match &self.role {
            Role::Leader(lead) => Some(lead),
            _ => None,
        }
    }

    /// Returns the leader of the current term, if this server knows it.
    pub(crate) fn leader(&self, me: NodeId) -> Option<NodeId> {
        match &self.role {
            Role::Follower(leader) => *leader,
            Role::Leader(_) => Some(me),
            Role::PreCandidate(_) | Role::Candidate(_) | Role::Halted => None,
        }
    }

    /// Returns the position that a candidate's log is compared against. Normally that is the end of
    /// this server's log. If the server has lost a log, it is the end of the lost log, until the
    /// new log has caught up.
    pub(crate) fn last_for_voting(&self) -> Position {
        self.log.last().max(self.disk.lost.unwrap_or_default())
    }
}

impl Default for Server {
    fn default() -> Server {
        Server::new()
    }
}
