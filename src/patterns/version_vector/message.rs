//! What warehouses and clerks say to each other, are asked by people, and announce; `text/`
//! has the words.

use super::record::{Record, Tag};
use super::vectors::Occurred;
use super::version::{Value, Vector, Version, Writer};
use crate::sim::{Dot, NodeId, OpId};

/// Which state of a warehouse is meant: how often it has booted, and how often its record changed
/// since.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision {
    /// Boots after the first.
    pub boots: u16,
    /// Changes since.
    pub changes: u32,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// This is my record; it is my `revision`.
    Sync { record: Record, revision: Revision },
    /// You lacked something: this is my record after taking over yours, which was your `heard`.
    Back { record: Record, revision: Revision, heard: Revision },
    /// I have what your `revision` had.
    Have { revision: Revision },
    /// What is the stock?
    Look { op: OpId },
    /// The versions that there are, what they come to, and what was heard of.
    Stock { op: OpId, versions: Vec<Version>, value: Option<Value>, context: Vector },
    /// Record this movement on top of what I know, and replace what I had read.
    Book { op: OpId, delta: i64, base: Value, context: Option<Vector> },
    /// It is recorded.
    Booked { op: OpId, dot: Dot },
}

impl Message {
    /// Bytes of vectors in it.
    pub fn vector_bytes(&self) -> u64 {
        match self {
            Message::Sync { record, .. } | Message::Back { record, .. } => record.vector_bytes(),
            Message::Stock { context, .. } => context.bytes(),
            Message::Book { context, .. } => context.as_ref().map_or(0, Vector::bytes),
            Message::Have { .. } | Message::Look { .. } | Message::Booked { .. } => 0,
        }
    }

    /// Whether warehouses sync by it.
    pub fn is_sync(&self) -> bool {
        matches!(self, Message::Sync { .. } | Message::Back { .. } | Message::Have { .. })
    }

    /// All bytes: a header of 24 (from, to, kind, item), 6 for a revision or an operation, 12 for
    /// a dot, 8 for a movement, and what is carried.
    pub fn bytes(&self) -> u64 {
        let carried = match self {
            Message::Sync { record, .. } => 6 + record.bytes(),
            Message::Back { record, .. } => 12 + record.bytes(),
            Message::Have { .. } | Message::Look { .. } => 6,
            Message::Stock { versions, .. } => {
                6 + self.vector_bytes() + versions.iter().map(Version::bytes).sum::<u64>()
            }
            Message::Book { base, .. } => 14 + self.vector_bytes() + base.bytes(),
            Message::Booked { .. } => 18,
        };
        24 + carried
    }
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Send the record to every warehouse that is not known to have it.
    Sync,
}

/// What people ask for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Of a warehouse: so many pieces have come in.
    Receive(i64),
    /// Of a warehouse: so many pieces go out.
    Ship(i64),
    /// Of a warehouse: say what the record says.
    Read,
    /// Of a warehouse: send the record to all others now.
    Sync,
    /// Of a warehouse: of the versions in conflict keep the one that this write made.
    Pick(Dot),
    /// Of a warehouse: make one version of all movements of the versions in conflict.
    Merge,
    /// Of a warehouse: the shelves have been counted, and this is the stock.
    Count(i64),
    /// Of a clerk: look at the record of this warehouse, and remember what was read.
    Look(NodeId),
    /// Of a clerk: record this movement, above or below 0, through this warehouse.
    Book(NodeId, i64),
    /// Of a clerk: forget what was read.
    Forget,
}

/// What a record says of the stock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Shows {
    /// So many pieces.
    One(i64),
    /// Each of these, until a person decides.
    Open(Vec<i64>),
}

impl Shows {
    /// Returns the stock if there is only one, or if all sibling versions have the same.
    pub(super) fn agreed(&self) -> Option<i64> {
        match self {
            Shows::One(stock) => Some(*stock),
            Shows::Open(stocks) => {
                stocks.first().copied().filter(|first| stocks.iter().all(|stock| stock == first))
            }
        }
    }
}

/// A record after a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Held {
    /// The versions it holds.
    pub dots: Vec<Dot>,
    /// What it has heard of.
    pub vector: Vector,
    /// What it says of the stock.
    pub shows: Shows,
}

/// What a write is.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum What {
    /// Pieces came in or went out.
    Movement(i64),
    /// The shelves were counted; the movement that makes the stock right.
    Counted(i64),
    /// A person merged the versions in conflict.
    Merged,
    /// A person kept this one of them.
    Picked(Dot),
}

/// What the writer of a version had read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Read {
    /// Nothing, or it does not say.
    Nothing,
    /// These versions, here.
    Here(Vec<Dot>),
    /// What the clerk had read when it sent this.
    Before,
}

/// A write that was stored.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Booking {
    /// The operation.
    pub op: OpId,
    /// What it is.
    pub what: What,
    /// Whose it is.
    pub by: Writer,
    /// The version's dot.
    pub dot: Dot,
    /// What tells how new the version is; nothing when it was no sooner stored than gone.
    pub tag: Option<Tag>,
    /// What its writer had read.
    pub read: Read,
    /// The versions that it replaced.
    pub gone: Vec<Dot>,
    /// The record afterwards.
    pub held: Held,
}

/// By what two records are compared.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum By {
    /// The times of their versions.
    Time,
    /// Their vectors.
    Vector,
    /// The sums of their vectors, without the rule that compares them entry by entry.
    Sum,
}

/// A record that came, compared with the own one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Comparison {
    /// Who sent it.
    pub from: NodeId,
    /// How the vector that came is related to the own one; by time, when there are none.
    pub found: Occurred,
    /// By what it was compared.
    pub by: By,
    /// The own vector or time before; nothing where times decide and nothing was written.
    pub mine: Option<Tag>,
    /// The one that came.
    pub theirs: Option<Tag>,
    /// The versions that came.
    pub came: Vec<Dot>,
    /// The own versions before.
    pub had: Vec<Dot>,
    /// The record afterwards.
    pub held: Held,
}

impl Comparison {
    /// Whether the record holds more than one version now, and did not hold the same ones before.
    pub fn is_conflict(&self) -> bool {
        self.held.dots.len() > 1 && self.held.dots != self.had
    }

    /// Its name in exports and tests.
    pub(super) fn fact(&self) -> &'static str {
        use Occurred::{After, Before, Concurrent, Same};
        match (self.by, self.found) {
            (By::Time | By::Vector, Same) => "finds-same",
            (By::Time, Before) => "finds-earlier",
            (By::Time, After | Concurrent) => "finds-later",
            (By::Vector, Before) => "finds-older",
            (By::Vector, After) => "finds-newer",
            (By::Vector, Concurrent) => "finds-concurrent",
            (By::Sum, Same) => "finds-same-sum",
            (By::Sum, Before) => "finds-smaller-sum",
            (By::Sum, After | Concurrent) => "finds-larger-sum",
        }
    }
}

/// An announcement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A write was stored here.
    Booked(Booking),
    /// A write came that is stored already.
    Again { dot: Dot },
    /// So many pieces cannot be shipped: whoever is asked knows of only so many.
    TooFew { asked: i64, known: i64 },
    /// There is nothing to decide.
    NoConflict { has: usize },
    /// A person wants to keep a version that is not in the record, which has these.
    NoSuch { wanted: Dot, has: Vec<Dot> },
    /// Somebody looks at the record.
    Said { held: Held },
    /// The record is sent to these.
    Pushed { to: Vec<NodeId>, held: Held },
    /// A record came.
    Compared(Comparison),
    /// Entries of these warehouses were dropped from vectors.
    Pruned { gone: Vec<NodeId>, vector: Vector },
    /// A warehouse has booted again.
    Booted { held: Held },
    /// A clerk has read the record: these versions, and this context.
    HasRead { at: NodeId, held: Held },
    /// A clerk sends a write, having read these versions; the context goes along unless it is
    /// blind.
    Sends { op: OpId, at: NodeId, delta: i64, read: Vec<Dot>, context: Option<Vector> },
    /// A clerk is told that the write is stored.
    Confirmed { op: OpId, dot: Dot },
    /// A clerk no longer knows what was read.
    Forgot,
}

impl Note {
    /// Its name in exports and tests.
    pub(super) fn fact(&self) -> &'static str {
        match self {
            Note::Booked(Booking { what, read, .. }) => match what {
                What::Movement(_) if *read == Read::Nothing => "records-blind",
                What::Movement(_) => "records",
                What::Counted(_) => "records-count",
                What::Merged => "merges-versions",
                What::Picked(_) => "keeps-one-version",
            },
            Note::Again { .. } => "has-it-already",
            Note::TooFew { .. } => "rejects",
            Note::NoConflict { .. } => "nothing-to-decide",
            Note::NoSuch { .. } => "no-such-version",
            Note::Said { .. } => "shows",
            Note::Pushed { .. } => "sends",
            Note::Compared(comparison) => comparison.fact(),
            Note::Pruned { .. } => "drops-entries",
            Note::Booted { .. } => "restarts",
            Note::HasRead { .. } => "has-read",
            Note::Sends { .. } => "asks-to-record",
            Note::Confirmed { .. } => "confirmed",
            Note::Forgot => "forgets",
        }
    }
}
