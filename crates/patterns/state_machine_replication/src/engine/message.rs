//! Raft's messages, timers, commands and notes. `text/events.rs` describes each message and note,
//! and `text/names.rs` names the messages on the page.

use super::log::{Entry, Position};
use super::machine::{Action, Machine, Occurrence, Request, Status, Transition, View};
use super::rules::{Answer, Refusal, Round};
use super::state::{Health, Subscription};
use super::voters::{Change, Voters};
use sim::{NodeId, OpId, Span};
use std::rc::Rc;

/// A snapshot of the state machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// The last included entry.
    pub(crate) last: Position,
    /// The state, including the session table.
    pub(crate) machine: Machine,
}

/// An event in the event stream.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Item {
    /// The machine's status changed.
    Transition(Transition),
    /// This node cannot replay its log and needs manual repair.
    Unreadable(NodeId),
}

/// A Raft message.
///
/// In `Append` and `Install`, `round` numbers the leader's heartbeat round. Responses echo it, so
/// the leader knows which nodes still followed it after that round began. The highest numbers are
/// reserved for rechecking a follower that may have lost its log. In `Vote` and `Voted`, `round`
/// distinguishes PreVote from a real vote.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// RequestVote or PreVote.
    Vote { term: u32, last: Position, round: Round },
    /// The response to RequestVote or PreVote. A granted PreVote carries the requested `term`.
    Voted { term: u32, answer: Answer, round: Round },
    /// AppendEntries. Without entries it is a heartbeat.
    Append { term: u32, prev: Position, entries: Vec<Entry>, commit: u32, round: u32 },
    /// Success: the follower's log matches the leader's up to `matched`, and is durable.
    Accepted { term: u32, matched: u32, round: u32 },
    /// Failure: the follower has no matching entry at index `at`. The logs may agree at `hint`.
    Rejected { term: u32, at: u32, hint: Position, round: u32 },
    /// InstallSnapshot.
    Install { term: u32, snapshot: Rc<Snapshot>, round: u32 },
    /// A client request.
    Request { sequence: u32, ask: Action },
    /// The reply to a request, with the machine's state.
    Reply { sequence: u32, view: View },
    /// A non-leader's reply, naming the leader if it knows one.
    Redirect { sequence: u32, leader: Option<NodeId> },
    /// From a leader to the event stream: the transitions numbered from `first` on.
    Publish { first: u32, transitions: Vec<Transition> },
    /// The event stream acknowledges all transitions before `next`.
    Published { next: u32 },
    /// From a node to the event stream: the node cannot replay its log. `number` counts how often
    /// that has happened to the node, so that a resent report can be told from a new one.
    Report { number: u32 },
    /// The event stream acknowledges a report.
    Reported { number: u32 },
    /// A subscriber requests all events from `next` on.
    Subscribe { next: u32 },
    /// A subscriber cancels its subscription.
    Unsubscribe,
    /// An event, sent from the stream to a subscriber.
    Event { number: u32, item: Item },
    /// A subscriber acknowledges all events before `next`.
    Taken { next: u32 },
    /// The event stream acknowledges `Subscribe` or `Unsubscribe`.
    Noted { wants: Subscription },
    /// A membership change that a follower forwards to its leader.
    Reconfigure { change: Change },
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout of a follower or candidate.
    Election,
    /// A leader's next heartbeat round.
    Heartbeat,
    /// A leader's next CheckQuorum.
    Quorum,
    /// Resends the report of a node that cannot replay its log.
    Report,
    /// With `workload=election`: triggers the first leader's crash.
    Fail,
    /// A client's request timeout.
    Retry,
    /// A client's request timeout after many retries. Unlike `Retry`, it does not prevent the
    /// simulation from ending.
    Persist,
    /// Resends the operators' unacknowledged `Subscribe` or `Unsubscribe`.
    Subscribe,
    /// Resends events that a subscriber has not acknowledged.
    Redeliver,
}

/// A command from the user or the story's script.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Makes a sensor or the operators send a request.
    Ask(Action),
    /// Subscribes the operators to the event stream.
    Subscribe,
    /// Cancels the operators' subscription.
    Unsubscribe,
    /// Damages a node's log disk. The node notices at its next start.
    Damage,
    /// Gives a node that cannot replay its log a new disk, so that it rejoins.
    Repair,
    /// Asks a node for a membership change.
    Reconfigure(Change),
    /// Like `Ask`, but the client tries this node first, whichever it believes is the leader.
    AskNode(Action, NodeId),
}

impl Command {
    /// Returns the operation that this command tells a client to request.
    pub(crate) fn action(self) -> Option<Action> {
        match self {
            Command::Ask(action) | Command::AskNode(action, _) => Some(action),
            _ => None,
        }
    }
}

/// The reason why a leader or candidate steps down.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// It saw a higher term.
    HigherTerm,
    /// It heard from this leader of its own term.
    Leader(NodeId),
    /// It received too many rejections to win.
    Outvoted,
    /// The leader has not heard from a majority (CheckQuorum).
    NoQuorum,
    /// The entry that removes the leader is committed.
    Removed,
}

/// The outcome or current status of a requested membership change.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChangeStatus {
    /// Forwarded to this leader.
    PassedOn(NodeId),
    /// Dropped, because there are no voters without replication.
    NoVotes,
    /// Dropped, because the node knows of no leader.
    NoLeader,
    /// Dropped, because the same change is already in effect or queued.
    NotNeeded,
    /// Dropped, because no voter would remain.
    LastVoter,
    /// Waiting for the new node to catch up.
    CopiesFirst,
    /// Waiting for an entry of the leader's term to be committed.
    AfterOwnCommit,
    /// Waiting for the previous change to be committed.
    AfterLastChange,
    /// Dropped, because the new node is not catching up.
    NoProgress,
    /// Still queued when the leader stepped down. It must be requested again.
    Dropped,
}

/// The origin of a reply.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Source {
    /// The request was just applied.
    Applied,
    /// The request was a duplicate, and the reply came from the session table.
    Session,
}

/// A fact that a node reports during a step. The history and the story are built from notes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A node starts an election or a PreVote round.
    Stands { term: u32, round: Round },
    /// A node grants its vote, which is now durable.
    Votes { term: u32, candidate: NodeId },
    /// A node grants a PreVote.
    WouldVote { term: u32, candidate: NodeId },
    /// A node refuses its vote.
    Refuses { term: u32, candidate: NodeId, why: Refusal },
    /// A node becomes leader.
    Leads { term: u32 },
    /// A node starts following this leader.
    Follows { term: u32, leader: NodeId },
    /// A leader or candidate of this term steps down.
    StepsDown { term: u32, why: Why },
    /// A candidate timed out without winning this term.
    SplitVote { term: u32 },
    /// A node appended these entries after `prev`.
    Logged { prev: Position, entries: Vec<Entry> },
    /// A node truncated its log, removing these entries from index `from` on.
    Cut { from: u32, entries: Vec<Entry> },
    /// A node wrote its term, its vote and its log up to `last` to its disk, which may be damaged.
    Saved { term: u32, last: Position, health: Health },
    /// A follower's log failed the AppendEntries consistency check.
    Mismatch { at: Position, hint: Position },
    /// A node in `term` advanced its commitIndex to `index`. `entries` holds the newly committed
    /// entries, and is empty unless all of them are in its log.
    Committed { index: u32, term: u32, entries: Vec<Entry> },
    /// A node has applied a request.
    Applied { index: u32, request: Request, turn: Occurrence },
    /// The status of a node's state machine changed.
    Machine { index: u32, status: Status },
    /// A node takes a snapshot and compacts its log.
    Snapshot { last: Position },
    /// A node installed a leader's snapshot.
    Installed { last: Position },
    /// A node restarts after a crash, with `entries` log entries to replay.
    Back { term: u32, entries: u32 },
    /// A node's log is damaged or lost, so the node waits for manual repair.
    Unreadable { lost: Position },
    /// A node's log disk is damaged.
    Damaged,
    /// A repaired node rejoins. `lost` is the last position of the log that it lost. Until its new
    /// log reaches that position, the node compares candidates' logs against `lost` when it votes.
    Repaired { lost: Position },
    /// A repaired node has recovered everything that it lost.
    Restored { last: Position },
    /// A client sends a new request.
    Asked { op: OpId, ask: Action },
    /// A client retries a request.
    AsksAgain { op: OpId, node: NodeId },
    /// A client was redirected.
    Redirected { op: OpId, leader: Option<NodeId> },
    /// A leader appends a request to its log.
    TakesUp { request: Request, index: u32 },
    /// A leader received a request that is already in its log.
    Duplicate { request: Request },
    /// A leader replies to a request.
    Replies { request: Request, source: Source },
    /// A leader starts a ReadIndex read, which a majority must confirm.
    Reads { client: NodeId, index: u32 },
    /// A leader replies to a read.
    ReadReplies { client: NodeId, index: u32 },
    /// A leader serves a read from its lease, which has `left` remaining.
    ReadsAlone { op: OpId, index: u32, left: Span },
    /// A client receives its reply.
    Answered { op: OpId, ask: Action, view: View },
    /// A client receives a reply from another node that contradicts the first reply.
    Contradicted { op: OpId, first: View, view: View },
    /// The event stream stores a new event.
    Published { number: u32, item: Item },
    /// The event stream registers a subscriber, starting at event `next`.
    Subscribed { who: NodeId, next: u32 },
    /// The event stream removes a subscriber.
    Unsubscribed { who: NodeId },
    /// A subscriber consumed an event.
    Took { number: u32, item: Item },
    /// With `workload=election`: the leader is about to crash.
    Fails,
    /// The status of a requested membership change.
    Reconfigures { change: Change, course: ChangeStatus },
    /// A node starts to use this set of voters for its majorities.
    Counts { voters: Voters },
}
