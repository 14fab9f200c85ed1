//! Defines the messages, timers, commands and notes of a clinic (a node of the quorum store). A
//! note is something that a clinic reports during a step. The text that learners see for these
//! types is in `text.rs`.

use super::record::{Copy, Version};
use crate::sim::{NodeId, OpId};

#[doc(hidden)]
pub use super::compat::renamed::message::*;

/// A message between clinics. `near` marks a message to or from the one replica that has short
/// delays under `latency=wan`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks a replica to store this copy and acknowledge it.
    Write { op: OpId, copy: Copy, near: bool },
    /// Asks a fallback node to hold this copy for the unresponsive `owner` and acknowledge it.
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
    /// Hint acknowledgment. The node that keeps the hint drops it, unless the hint has been
    /// replaced by another version in the meantime.
    Replayed { version: Version },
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
    /// Write this allergy into the record.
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

/// An event that a clinic reports. `needs` is the number of replies that the operation requires.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A read begins.
    Reading { op: OpId, needs: u16 },
    /// A write begins by asking for the newest version (`write_back` only).
    Asking { op: OpId, value: String, needs: u16 },
    /// A write with this version is sent. `to` is the number of replicas that it goes to.
    Writing { op: OpId, version: Version, value: String, to: u16, needs: u16 },
    /// A read has reached its quorum and writes back before it returns.
    WritingBack { op: OpId, copy: Copy, needs: u16 },
    /// A write is confirmed; the acknowledgment from `last` completed the quorum.
    Saved { op: OpId, version: Version, last: NodeId, needs: u16 },
    /// A read returns `copy`. `newest` is the newest copy among its replies, and the reply from
    /// `last` completed the quorum.
    Answered {
        op: OpId,
        copy: Copy,
        newest: Copy,
        last: NodeId,
        needs: u16,
        /// The replies received so far, with their senders.
        heard: Vec<(NodeId, Copy)>,
    },
    /// Timeout: an operation received only `had` replies. `sent` is true if it had already sent a
    /// copy to the replicas, which may therefore have stored it.
    Refused { op: OpId, ask: OpKind, had: u16, needs: u16, sent: bool },
    /// Read repair found that the replica `owner` replied with the stale copy `had`. The
    /// coordinator sends `newest` to that replica.
    Stale { owner: NodeId, had: Copy, newest: Copy },
    /// This node stores a hint for `owner`.
    Hinted { owner: NodeId, version: Version },
    /// The replica `owner` has acknowledged the delivery of its hint.
    HandedOver { owner: NodeId, version: Version },
}
