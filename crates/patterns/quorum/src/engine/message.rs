//! Defines the messages, timers and commands of the quorum protocol. `text/events.rs` has their
//! text, and the size of each message.
//!
//! The notes, which are what a node reports during a step, are defined in `note.rs`.

use super::record::{Copy, Version};
use sim::{NodeId, OpId};

pub use super::note::Note;

/// A message between clinics. `near` marks a message to or from the one replica that has short
/// delays under `latency=wan`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks a replica to store this copy and acknowledge it.
    Write { op: OpId, copy: Copy, near: bool },
    /// Asks a fallback node to acknowledge this copy and keep it as a *hint*: a write to be
    /// delivered later to `owner`, the replica that is not responding.
    Hint { op: OpId, copy: Copy, owner: NodeId },
    /// Acknowledges a write on behalf of the replica `owner`. Normally that is the sender. If the
    /// sender holds the write as a hint, `owner` is the replica that the hint is meant for.
    Ack { op: OpId, version: Version, owner: NodeId, near: bool },
    /// Requests a replica's copy.
    Read { op: OpId, near: bool },
    /// Read reply, with the replica's copy.
    Has { op: OpId, copy: Copy, near: bool },
    /// Read repair: a newer copy for a stale replica.
    Repair { copy: Copy },
    /// Hint delivery: a write that the replica missed while it was unresponsive.
    Replay { copy: Copy },
    /// Hint acknowledgment. The node that keeps the hint drops it, unless the hint has changed in
    /// the meantime. `version` is the hint's newest, and `checksum` is set if it held siblings.
    Replayed { checksum: Option<i64>, version: Version },
    /// Anti-entropy: carries the sender's copy. `answer` is true in the reply, which is not
    /// answered again.
    Sync { copy: Copy, answer: bool },
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timeout of the operation with this number.
    Deadline(u32),
    /// Creates hints for the replicas that have not yet acknowledged the operation with this
    /// number.
    Handoff(u32),
    /// Retries the delivery of hints.
    Replay,
    /// Starts an anti-entropy exchange with a random replica.
    AntiEntropy,
}

/// A doctor's request to a clinic.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Replace the record with this allergy. The verb `add` also gives this command, with a private
    /// encoding of its entry.
    Write(String),
    /// Read the record.
    Read,
}

/// Whether an operation reads or writes.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OpKind {
    /// A read.
    Read,
    /// A write.
    Write,
}
