//! The messages, the timers, the user commands, and the notes that nodes report. `text/events.rs`
//! describes each message, and `text/notes.rs` each note.
//!
//! A *movement* is a delivery or a shipment. A *dot* is an id that identifies both a write and the
//! version that the write creates. *Siblings* are conflicting versions that a record holds side by
//! side. A *context* is the version vector that a writer had read.

use super::record::{Record, Tag};
use super::vectors::CausalOrder;
use super::version::{Value, Vector, Version, Writer};
use sim::{Dot, NodeId, OpId};

/// Identifies one state of a warehouse by its restart count and its change count.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision {
    /// Number of restarts.
    pub(crate) boots: u16,
    /// Number of changes to the record since the last boot.
    pub(crate) changes: u32,
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's record as of `revision`.
    Sync { record: Record, revision: Revision },
    /// The reply to a `Sync`, if the merged record differs from the received one. It carries the
    /// merged record and its `revision`. The field `heard` acknowledges the `Sync`'s revision.
    Back { record: Record, revision: Revision, heard: Revision },
    /// Acknowledgment of the record with this `revision`.
    Have { revision: Revision },
    /// Read request from a clerk (`Get` in the pseudocode).
    Look { op: OpId },
    /// Read reply: the versions, their resolved value (`None` if they need manual resolution) and
    /// the causal context.
    Stock { op: OpId, versions: Vec<Version>, value: Option<Value>, context: Vector },
    /// Write request from a clerk (`Put` in the pseudocode). The new version is `base` with the
    /// stock changed by `delta`, and it replaces the versions that `context` covers.
    Book { op: OpId, delta: i64, base: Value, context: Option<Vector> },
    /// Write acknowledgment.
    Booked { op: OpId, dot: Dot },
}

impl Message {
    /// Returns the size of the message's vectors in bytes.
    pub(crate) fn vector_bytes(&self) -> u64 {
        match self {
            Message::Sync { record, .. } | Message::Back { record, .. } => record.vector_bytes(),
            Message::Stock { context, .. } => context.bytes(),
            Message::Book { context, .. } => context.as_ref().map_or(0, Vector::bytes),
            Message::Have { .. } | Message::Look { .. } | Message::Booked { .. } => 0,
        }
    }

    /// Whether the message is part of a sync between warehouses.
    pub(crate) fn is_sync(&self) -> bool {
        matches!(self, Message::Sync { .. } | Message::Back { .. } | Message::Have { .. })
    }
}

/// A warehouse's timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Sends the record to every warehouse that is not known to have it.
    Sync,
}

/// A user's request to a warehouse or a clerk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// To a warehouse: record a delivery of this many items.
    Receive(i64),
    /// To a warehouse: record a shipment of this many items.
    Ship(i64),
    /// To a warehouse: report the current record.
    Read,
    /// To a warehouse: send the record to all other warehouses immediately.
    Sync,
    /// To a warehouse: resolve a conflict by keeping the sibling with this dot.
    Pick(Dot),
    /// To a warehouse: resolve a conflict by merging the movements of all siblings into one
    /// version.
    Merge,
    /// To a warehouse: set the stock to the result of a physical count.
    Count(i64),
    /// To a clerk: read and cache the record of this warehouse.
    Look(NodeId),
    /// To a clerk: record a movement, positive or negative, through this warehouse.
    Book(NodeId, i64),
    /// To a clerk: discard the cached read.
    Forget,
}

/// The stock that a record shows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ShownStock {
    /// A single stock.
    One(i64),
    /// The stock of each sibling, while the conflict awaits manual resolution.
    Open(Vec<i64>),
}

impl ShownStock {
    /// Returns the one stock, or the stock of each sibling.
    pub(crate) fn all(&self) -> &[i64] {
        match self {
            ShownStock::One(stock) => std::slice::from_ref(stock),
            ShownStock::Open(stocks) => stocks,
        }
    }

    /// Returns the stock if there is only one, or if all siblings have the same stock.
    pub(crate) fn agreed(&self) -> Option<i64> {
        match self {
            ShownStock::One(stock) => Some(*stock),
            ShownStock::Open(stocks) => {
                stocks.first().copied().filter(|first| stocks.iter().all(|stock| stock == first))
            }
        }
    }
}

/// A summary of a record after a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordSummary {
    /// The dots of the record's versions.
    pub(crate) dots: Vec<Dot>,
    /// The record's version vector.
    pub(crate) vector: Vector,
    /// The stock that the record shows.
    pub(crate) shows: ShownStock,
}

/// The kind of a write.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum WriteKind {
    /// A delivery (positive) or a shipment (negative).
    Movement(i64),
    /// A physical count, stored as the movement that corrects the stock.
    Counted(i64),
    /// A user merged the siblings.
    Merged,
    /// A user kept this sibling and discarded the others.
    Picked(Dot),
}

/// The versions that a writer had read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Read {
    /// The writer had read nothing, or the write carries no context. This is a blind write.
    Nothing,
    /// These versions, read locally at the warehouse.
    Here(Vec<Dot>),
    /// The versions that a clerk had read before it sent the write. `Note::Sends` lists them.
    Before,
}

/// A write that was stored.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoredWrite {
    /// The id of the operation.
    pub(crate) op: OpId,
    /// The kind of write.
    pub(crate) what: WriteKind,
    /// The writer.
    pub(crate) by: Writer,
    /// The version's dot.
    pub(crate) dot: Dot,
    /// The version's timestamp, vector or dot, depending on the scheme. It is `None` if the write
    /// was discarded immediately.
    pub(crate) tag: Option<Tag>,
    /// The versions that the writer had read.
    pub(crate) read: Read,
    /// The versions that the write replaced.
    pub(crate) gone: Vec<Dot>,
    /// The record after the write.
    pub(crate) held: RecordSummary,
}

/// The basis on which two records are compared.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CompareBy {
    /// The timestamps of their versions.
    Time,
    /// Their vectors.
    Vector,
    /// The sums of their vectors, if the `by-entry` rule is off.
    Sum,
}

/// The comparison of a received record with the local one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Comparison {
    /// The sender.
    pub(crate) from: NodeId,
    /// The received record's relation to the local one. `by` says how the two were compared.
    pub(crate) found: CausalOrder,
    /// The basis of the comparison.
    pub(crate) by: CompareBy,
    /// The local vector or timestamp before the merge. It is `None` under last-writer-wins if
    /// nothing has been written.
    pub(crate) mine: Option<Tag>,
    /// The received vector or timestamp.
    pub(crate) theirs: Option<Tag>,
    /// The received versions.
    pub(crate) came: Vec<Dot>,
    /// The local versions before the merge.
    pub(crate) had: Vec<Dot>,
    /// The record after the merge.
    pub(crate) held: RecordSummary,
}

impl Comparison {
    /// Whether the merge changed the record's versions and left more than one.
    pub(crate) fn is_conflict(&self) -> bool {
        self.held.dots.len() > 1 && self.held.dots != self.had
    }

    /// Returns the name of this result in exports and tests.
    pub(crate) fn fact(&self) -> &'static str {
        use CausalOrder::{After, Before, Concurrent, Same};
        match (self.by, self.found) {
            (CompareBy::Time | CompareBy::Vector, Same) => "finds-same",
            (CompareBy::Time, Before) => "finds-earlier",
            (CompareBy::Time, After | Concurrent) => "finds-later",
            (CompareBy::Vector, Before) => "finds-older",
            (CompareBy::Vector, After) => "finds-newer",
            (CompareBy::Vector, Concurrent) => "finds-concurrent",
            (CompareBy::Sum, Same) => "finds-same-sum",
            (CompareBy::Sum, Before) => "finds-smaller-sum",
            (CompareBy::Sum, After | Concurrent) => "finds-larger-sum",
        }
    }
}

/// Something that a node reports during a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The warehouse stored a write.
    Booked(StoredWrite),
    /// The warehouse received a duplicate of a write that it has already stored.
    Again { dot: Dot },
    /// A shipment was rejected, because it exceeds the stock that the node knows of.
    TooFew { asked: i64, known: i64 },
    /// A user asked to resolve a conflict, but there is none. `has` is the number of versions in
    /// the record.
    NoConflict { has: usize },
    /// A user asked to keep the version `wanted`, but the record holds only the versions in `has`.
    NoSuch { wanted: Dot, has: Vec<Dot> },
    /// A user read the record.
    Said { held: RecordSummary },
    /// The warehouse sent its record to the warehouses in `to`.
    Pushed { to: Vec<NodeId>, held: RecordSummary },
    /// The warehouse received a record and compared it with its own.
    Compared(Comparison),
    /// The entries of the warehouses in `gone` were pruned. `vector` is the record's vector
    /// afterward.
    Pruned { gone: Vec<NodeId>, vector: Vector },
    /// The warehouse restarted.
    Booted { held: RecordSummary },
    /// A clerk received the reply to its read from the warehouse `at`.
    HasRead { at: NodeId, held: RecordSummary },
    /// A clerk sent a write to the warehouse `at`, after reading the versions in `read`. A blind
    /// write has no `context`.
    Sends { op: OpId, at: NodeId, delta: i64, read: Vec<Dot>, context: Option<Vector> },
    /// A clerk received the acknowledgment of its write.
    Confirmed { op: OpId, dot: Dot },
    /// A clerk discarded its cached read.
    Forgot,
}
