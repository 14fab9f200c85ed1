//! The messages, timers, commands and notes of all nodes. `text/events.rs` describes each message,
//! and `text/notes.rs` each note.
//!
//! In the comments below, a prefix such as "Three-phase:" or "Saga:" marks an enum variant that
//! only the named protocol uses.

use super::record::{Changes, Decision, Task, Tx};
use sim::{NodeId, Span};

/// A message between nodes. `tx` is the transaction that it is about, and `change` is an amount in
/// dollars to add to the recipient's balance (negative for a debit).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks a participant to prepare `change`. `peers` lists all participants.
    Prepare { tx: Tx, change: i64, peers: Vec<NodeId> },
    /// A yes vote: a promise to commit on request. Carries the sender's balance.
    Yes { tx: Tx, balance: i64 },
    /// A no vote. The sender has already aborted.
    No { tx: Tx },
    /// The decision to commit.
    Commit { tx: Tx },
    /// The decision to abort.
    Abort { tx: Tx },
    /// Acknowledges that the decision is in the sender's log.
    Ack { tx: Tx, decision: Decision },
    /// Asks the recipient whether the transaction was committed or aborted (a decision request).
    Ask { tx: Tx },
    /// A reply to a decision request: the sender is prepared and in doubt too.
    Uncertain { tx: Tx },
    /// Three-phase: announces that every node voted yes, so the recipient can precommit.
    Precommit { tx: Tx },
    /// Three-phase: acknowledges that PRECOMMIT is in the sender's log.
    Ready { tx: Tx },
    /// With `protocol=none` and in a saga: asks a node to apply `change` to its account. A `change`
    /// of 0 only reads the balance, for an audit.
    Move { tx: Tx, change: i64 },
    /// With `protocol=none` and in a saga: confirms a `Move`. Carries the current balance or, for
    /// an audit, the balance at the time of the read.
    Moved { tx: Tx, balance: i64 },
    /// With `protocol=none` and in a saga: rejects a debit for insufficient funds.
    Refused { tx: Tx },
    /// Saga: asks a node to undo its step by applying `change`.
    Compensate { tx: Tx, change: i64 },
    /// Saga: confirms that the step is undone, or was never done and never will be.
    Compensated { tx: Tx },
    /// Saga: announces that every step is done, so the pending credit can be spent.
    Release { tx: Tx },
    /// Saga: acknowledges that the release is in the sender's log.
    Released { tx: Tx },
    /// Replicated coordinator: Paxos phase 1a (prepare). A backup that takes over asks the others
    /// to report what they accepted and to ignore lower ballots.
    Ballot { tx: Tx, ballot: u16 },
    /// Replicated coordinator: Paxos phase 1b (promise). `had` is the ballot and decision of the
    /// last proposal that the sender accepted before `ballot`, if any.
    Promise { tx: Tx, ballot: u16, had: Option<(u16, Decision)> },
    /// Replicated coordinator: Paxos phase 2a, which proposes a decision.
    Accept { tx: Tx, ballot: u16, decision: Decision },
    /// Replicated coordinator: Paxos phase 2b. The proposal is in the sender's log.
    Accepted { tx: Tx, ballot: u16 },
}

impl Message {
    /// Returns the message that announces `decision`.
    pub(crate) fn of(decision: Decision, tx: Tx) -> Message {
        match decision {
            Decision::Commit => Message::Commit { tx },
            Decision::Abort => Message::Abort { tx },
        }
    }
}

/// A timer that a node sets for one transaction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Coordinator: the vote timeout.
    Deadline(Tx),
    /// Coordinator: resends the last request to the nodes that have not replied.
    Resend(Tx),
    /// Participant in doubt: sends or repeats its decision request. In three-phase commit, a
    /// restarted coordinator uses the same timer to ask the participants again.
    Ask(Tx),
    /// Three-phase: the coordinator has been silent for too long, so this participant takes over. A
    /// backup coordinator uses the same timer to wait for its turn to take over.
    Silence(Tx),
    /// Three-phase: a participant that took over stops waiting for the replies of its peers. The
    /// coordinator uses the same timer to stop waiting for READY.
    Tally(Tx),
    /// Saga: the timeout for a step's reply.
    Step(Tx),
}

/// A customer's request to the coordinator.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Move `amount` from one account to another.
    Transfer { from: NodeId, to: NodeId, amount: i64 },
    /// Move `amount` from one account to all others, in equal parts.
    Share { from: NodeId, amount: i64 },
    /// Add up all balances.
    Audit,
    /// Move `amount` to one account from all others, in equal parts.
    Collect { to: NodeId, amount: i64 },
}

/// A vote.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Vote {
    /// The participant can commit.
    Yes,
    /// The participant cannot commit.
    No,
}

/// The reason for a decision.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// Every node voted yes.
    AllYes,
    /// The given node voted no.
    Refused(NodeId),
    /// The vote timeout expired. `had` is the number of yes votes received, `of` is the number of
    /// participants, and `waited` is the length of the timeout.
    TimedOut { had: u16, of: u16, waited: Span },
    /// The coordinator restarted after a crash and found no decision in its log.
    Recovered,
    /// The coordinator restarted after a crash and found this decision in its log.
    Logged,
    /// The given node sent the decision.
    Told(NodeId),
    /// A unilateral abort: the participant voted no, or it had not voted yet when a peer asked it
    /// for the decision.
    OwnWill,
    /// Three-phase: the node took over from the coordinator, and decided from the participants'
    /// states (the termination protocol).
    Terminated,
    /// With the never-guess rule disabled: the participant timed out while in doubt.
    Impatience,
    /// With the `all-votes` rule disabled: the coordinator commits although some yes votes are
    /// missing. `had` is the number of yes votes, and `of` is the number of participants.
    SomeYes { had: u16, of: u16 },
    /// Saga: every step is done.
    AllDone,
    /// Saga: the given node rejected its step.
    Rejected(NodeId),
    /// Saga: the given node did not reply in time.
    NoAnswer(NodeId),
    /// Replicated coordinator: a majority accepted the proposal of a node that took over.
    Majority,
}

/// An event that a node reports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A transaction begins.
    Begun { tx: Tx, task: Task, changes: Changes },
    /// `tx` has to wait for the account's lock. `behind` is the transaction that holds it.
    Queued { tx: Tx, behind: Tx },
    /// A participant writes PREPARED. `locks` is whether it also locks the account, which it does
    /// unless the `lock` rule is disabled.
    Preparing { tx: Tx, locks: bool },
    /// A participant votes.
    Voted { tx: Tx, vote: Vote },
    /// The coordinator has decided, and the decision is durable if the protocol requires that. A
    /// backup coordinator also reports this when it reaches or learns a decision.
    Verdict { tx: Tx, decision: Decision, why: Why },
    /// A participant applies a decision, which leaves it with `balance`.
    Applied { tx: Tx, decision: Decision, why: Why, balance: i64 },
    /// A participant in doubt asks the coordinator for the decision. `peers` is whether it also
    /// asks the other participants.
    InDoubt { tx: Tx, peers: bool },
    /// A transfer from an account to itself was requested.
    Pointless { bank: NodeId },
    /// Every other participant has replied that it is in doubt too, so this one has to keep
    /// waiting.
    Blocked { tx: Tx },
    /// Three-phase: a participant has precommitted.
    Precommitted { tx: Tx },
    /// A node takes over from the coordinator: a participant in three-phase commit, or a backup
    /// coordinator.
    TakesOver { tx: Tx },
    /// The coordinator closes the transaction, because it waits for no further reply.
    Ended { tx: Tx, decision: Decision },
    /// A node has restarted. `open` is the number of unfinished transactions in its log.
    Recovered { open: u32 },
    /// With `protocol=none` and in a saga: a debit or credit is applied, which leaves the account
    /// with `balance`. A `change` of 0 is a read for an audit.
    Moved { tx: Tx, change: i64, balance: i64 },
    /// With `protocol=none`: the debit was refused.
    Denied { tx: Tx },
    /// An audit found this total.
    Audited { tx: Tx, sum: i64 },
    /// Saga: `amount` cannot be spent until the transfer is complete.
    Pending { tx: Tx, amount: i64 },
    /// Saga: a step is undone by applying `change`. If `change` is 0, the step is canceled before
    /// it ran. `seen` is another transaction that used the account between the step and its
    /// compensation.
    Compensated { tx: Tx, change: i64, balance: i64, seen: Option<Tx> },
    /// Saga: a pending credit can now be spent.
    Released { tx: Tx },
    /// Replicated coordinator: a participant in doubt asks the backups.
    AsksBackups { tx: Tx },
}

impl Note {
    /// Returns the transaction that this note is about.
    pub(crate) fn tx(&self) -> Option<Tx> {
        match self {
            Note::Begun { tx, .. }
            | Note::Queued { tx, .. }
            | Note::Preparing { tx, .. }
            | Note::Voted { tx, .. }
            | Note::Verdict { tx, .. }
            | Note::Applied { tx, .. }
            | Note::InDoubt { tx, .. }
            | Note::Blocked { tx }
            | Note::Precommitted { tx }
            | Note::TakesOver { tx }
            | Note::Ended { tx, .. }
            | Note::Moved { tx, .. }
            | Note::Denied { tx }
            | Note::Audited { tx, .. }
            | Note::Pending { tx, .. }
            | Note::Compensated { tx, .. }
            | Note::Released { tx }
            | Note::AsksBackups { tx } => Some(*tx),
            Note::Recovered { .. } | Note::Pointless { .. } => None,
        }
    }
}
