//! What nodes, clients, event stream and subscribers say to each other, are asked, and announce;
//! `text` has the words.

use super::log::{Entry, Position};
use super::machine::{Ask, Machine, Request, Status, Transition, Turn, View};
use super::rules::{Answer, Refusal, Round};
use super::state::{Health, Wants};
use super::voters::{Change, Voters};
use crate::sim::{NodeId, OpId, Span};
use std::rc::Rc;

/// A state and the last log entry that is in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// The last entry that is in it.
    pub last: Position,
    /// The state, with the session table.
    pub machine: Machine,
}

/// A number of the event stream, with what it stands for.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Item {
    /// The machine does something else.
    Transition(Transition),
    /// This node cannot replay its log and waits for a person.
    Unreadable(NodeId),
}

/// A message. `round` is the number of the leader's round of messages: an answer carries it back,
/// so that the leader knows who followed it after a moment.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// RequestVote, and PreVote.
    Vote { term: u32, last: Position, round: Round },
    /// The answer to it. In a PreVote that is granted, `term` is the one that was asked about.
    Voted { term: u32, answer: Answer, round: Round },
    /// AppendEntries; without entries, a heartbeat.
    Append { term: u32, prev: Position, entries: Vec<Entry>, commit: u32, round: u32 },
    /// The log is the leader's up to `matched`, on disk.
    Accepted { term: u32, matched: u32, round: u32 },
    /// The log has no entry `at`; `hint` is where it may agree.
    Rejected { term: u32, at: u32, hint: Position, round: u32 },
    /// InstallSnapshot.
    Install { term: u32, snapshot: Rc<Snapshot>, round: u32 },
    /// A client asks.
    Request { sequence: u32, ask: Ask },
    /// It is done, or this is the state.
    Reply { sequence: u32, view: View },
    /// I do not lead. This node does, as far as I know.
    Redirect { sequence: u32, leader: Option<NodeId> },
    /// A leader to the event stream: the transitions from this number on.
    Publish { first: u32, transitions: Vec<Transition> },
    /// The event stream has the transitions before this number.
    Published { next: u32 },
    /// A node that cannot replay its log to the event stream; its number tells reports apart.
    Report { number: u32 },
    /// The event stream has the report.
    Reported { number: u32 },
    /// A subscriber wants everything from this number on.
    Subscribe { next: u32 },
    /// It wants nothing more.
    Unsubscribe,
    /// The event stream to a subscriber.
    Event { number: u32, item: Item },
    /// A subscriber has taken everything before this number.
    Taken { next: u32 },
    /// The event stream knows whether somebody wants events.
    Noted { wants: Wants },
    /// A node that does not lead has been asked to change who votes, and passes that on.
    Reconfigure { change: Change },
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A node has heard no leader for an election timeout; a candidate has not won.
    Election,
    /// A leader: time for the next round of messages.
    Heartbeat,
    /// A leader: time to count whom it has heard from.
    Quorum,
    /// A node that cannot replay its log: time to report it again.
    Report,
    /// A node, when elections are measured: it is about to fail.
    Fail,
    /// A client: no answer yet.
    Retry,
    /// A client: no answer after so many tries that a run need not wait for one.
    Persist,
    /// The operators: the event stream has not said that it knows what they want.
    Subscribe,
    /// The event stream: a subscriber has not taken everything.
    Redeliver,
}

/// What a person asks for.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Of a sensor or the operators: ask the machine for this.
    Ask(Ask),
    /// Of the operators: subscribe to the event stream.
    Subscribe,
    /// Of the operators: take that back.
    Unsubscribe,
    /// Of a node: the disk with its log breaks. It is noticed at the next start.
    Damage,
    /// Of a node that cannot replay its log: take part again, on a new disk.
    Repair,
    /// Of a node: change who votes.
    Reconfigure(Change),
}

/// Why somebody no longer leads, or no longer wants to.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// It heard of a higher term.
    HigherTerm,
    /// There is a leader in its term.
    Leader(NodeId),
    /// A majority has refused it.
    Outvoted,
    /// A leader has not heard from a majority.
    NoQuorum,
    /// A leader does not vote any longer, and the entry that says so is committed.
    Removed,
}

/// What becomes of a change of who votes.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Course {
    /// It is passed on to this node, which leads.
    PassedOn(NodeId),
    /// It is dropped, because without replication there is nothing to vote on.
    NoVotes,
    /// It is dropped, because the node knows of no leader.
    NoLeader,
    /// It is dropped, because it is so already, or will be.
    NotNeeded,
    /// It is dropped, because no voter would be left.
    LastVoter,
    /// The node that is to be added copies the log first.
    CopiesFirst,
    /// It waits until an entry of the leader's term is committed.
    AfterOwnCommit,
    /// It waits until the last change is committed.
    AfterLastChange,
    /// It is dropped, because the node that is to be added does not copy the log.
    NoProgress,
    /// It was still queued when the leader stepped down, and must be requested again.
    Dropped,
}

/// Where a request was answered from.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Source {
    /// It was applied just now.
    Applied,
    /// It had been applied before; the session table has the answer.
    Session,
}

/// An announcement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A node has heard nothing from a leader and stands for election, or asks whether it could.
    Stands { term: u32, round: Round },
    /// A node votes; the vote is on its disk.
    Votes { term: u32, candidate: NodeId },
    /// A node would vote for this one.
    WouldVote { term: u32, candidate: NodeId },
    /// A node refuses its vote.
    Refuses { term: u32, candidate: NodeId, why: Refusal },
    /// A node leads.
    Leads { term: u32 },
    /// A node follows this leader from now on.
    Follows { term: u32, leader: NodeId },
    /// A leader or candidate of this term is that no longer.
    StepsDown { term: u32, why: Why },
    /// Nobody won the election of this term in time.
    SplitVote { term: u32 },
    /// Entries after `prev` are in a node's log, and were not before.
    Logged { prev: Position, entries: Vec<Entry> },
    /// These entries, from this index on, were cut off.
    Cut { from: u32, entries: Vec<Entry> },
    /// Term, vote and log up to here have been written to a node's disk, which may be damaged.
    Saved { term: u32, last: Position, health: Health },
    /// A follower's log does not fit.
    Mismatch { at: Position, hint: Position },
    /// The entries up to this index are committed, as a node of this term now knows; of those that
    /// are new, the ones that it has.
    Committed { index: u32, term: u32, entries: Vec<Entry> },
    /// A node has applied a request.
    Applied { index: u32, request: Request, turn: Turn },
    /// The machine, as a node has it, does something else.
    Machine { index: u32, status: Status },
    /// A node keeps its state and drops the entries that are in it.
    Snapshot { last: Position },
    /// A node has taken its state from a leader's snapshot.
    Installed { last: Position },
    /// A node is back after a crash; so many entries of its log are to be replayed.
    Back { term: u32, entries: u32 },
    /// A node's log is damaged or lost: it waits for a person.
    Unreadable { lost: Position },
    /// The disk with a node's log is damaged.
    Damaged,
    /// A node takes part again; until its log is back at this place it gives no vote by it.
    Repaired { lost: Position },
    /// A repaired node has all it had lost.
    Restored { last: Position },
    /// A client asks.
    Asked { op: OpId, ask: Ask },
    /// A client asks again.
    AsksAgain { op: OpId, node: NodeId },
    /// A client was sent on.
    Redirected { op: OpId, leader: Option<NodeId> },
    /// A leader takes up a request.
    TakesUp { request: Request, index: u32 },
    /// A leader was asked for something that is done, or on its way.
    Duplicate { request: Request },
    /// A leader answers a request.
    Replies { request: Request, source: Source },
    /// A leader takes up a read: it has to hear from a majority first.
    Reads { client: NodeId, index: u32 },
    /// A leader answers a read.
    ReadReplies { client: NodeId, index: u32 },
    /// A leader answers a read without asking anybody: its lease lasts so much longer.
    ReadsAlone { op: OpId, index: u32, left: Span },
    /// A client has its answer.
    Answered { op: OpId, ask: Ask, view: View },
    /// A client hears from another node something else than what it was told first.
    Contradicted { op: OpId, first: View, view: View },
    /// The event stream has something new.
    Published { number: u32, item: Item },
    /// The event stream has somebody subscribed, from this number on.
    Subscribed { who: NodeId, next: u32 },
    /// Somebody is no longer subscribed.
    Unsubscribed { who: NodeId },
    /// A subscriber has taken something.
    Took { number: u32, item: Item },
    /// A node is about to fail.
    Fails,
    /// What becomes of a change that a node was asked for.
    Reconfigures { change: Change, course: Course },
    /// A node counts the votes of these nodes from now on.
    Counts { voters: Voters },
}

impl Note {
    /// Its name in exports and tests.
    pub(super) fn fact(&self) -> &'static str {
        match self {
            Note::Stands { round: Round::Pre, .. } => "asks-first",
            Note::Stands { round: Round::Real, .. } => "stands",
            Note::Votes { .. } => "votes",
            Note::WouldVote { .. } => "would-vote",
            Note::Refuses { .. } => "rejects-vote",
            Note::Leads { .. } => "leads",
            Note::Follows { .. } => "follows",
            Note::StepsDown { .. } => "steps-down",
            Note::SplitVote { .. } => "wins-nothing",
            Note::Logged { .. } => "appends",
            Note::Cut { .. } => "cuts",
            Note::Saved { .. } => "saves",
            Note::Mismatch { .. } => "lacks-entry",
            Note::Committed { .. } => "commits",
            Note::Applied { turn: Turn::First, .. } => "applies",
            Note::Applied { turn: Turn::Again, .. } => "skips",
            Note::Machine { status: Status::Running, .. } => "machine-runs",
            Note::Machine { status: Status::Slowed, .. } => "machine-slows",
            Note::Machine { status: Status::ShutDown, .. } => "machine-stops",
            Note::Snapshot { .. } => "takes-snapshot",
            Note::Installed { .. } => "installs-snapshot",
            Note::Back { .. } => "restarts",
            Note::Unreadable { .. } => "cannot-read-log",
            Note::Damaged => "disk-breaks",
            Note::Repaired { .. } => "repaired",
            Note::Restored { .. } => "log-is-complete",
            Note::Fails => "fails",
            Note::Asked { ask, .. } => match ask {
                Ask::Reading(..) => "sends-reading",
                Ask::Alert => "sends-alert",
                Ask::Reset => "sends-reset",
                Ask::Read => "sends-read",
            },
            Note::AsksAgain { .. } => "asks-again",
            Note::Redirected { .. } => "redirected",
            Note::TakesUp { .. } => "takes-request",
            Note::Duplicate { .. } => "has-request",
            Note::Replies { source: Source::Applied, .. } => "answers",
            Note::Replies { source: Source::Session, .. } => "answers-again",
            Note::Reads { .. } => "takes-read",
            Note::ReadReplies { .. } => "answers-read",
            Note::ReadsAlone { .. } => "answers-alone",
            Note::Answered { ask, .. } => match ask {
                Ask::Reading(..) => "reading-answered",
                Ask::Alert => "alert-answered",
                Ask::Reset => "reset-answered",
                Ask::Read => "read-answered",
            },
            Note::Contradicted { .. } => "answered-otherwise",
            Note::Published { item: Item::Transition(_), .. } => "publishes",
            Note::Published { item: Item::Unreadable(_), .. } => "publishes-lost-log",
            Note::Subscribed { .. } => "subscribes",
            Note::Unsubscribed { .. } => "unsubscribes",
            Note::Took { .. } => "takes-event",
            Note::Counts { .. } => "changes-voters",
            Note::Reconfigures { course, .. } => match course {
                Course::PassedOn(_) => "passes-change-on",
                Course::NoVotes => "has-no-votes",
                Course::NoLeader => "knows-no-leader",
                Course::NotNeeded => "needs-no-change",
                Course::LastVoter => "keeps-last-voter",
                Course::CopiesFirst => "sends-log-first",
                Course::AfterOwnCommit => "waits-for-own-commit",
                Course::AfterLastChange => "waits-for-last-change",
                Course::NoProgress => "gives-up-change",
                Course::Dropped => "drops-change",
            },
        }
    }
}
