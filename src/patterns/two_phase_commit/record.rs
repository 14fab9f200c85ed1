//! Log records, and an honest log: what has been forced is durable, its tail is in memory.
//!
//! ```text
//!   BEGIN T1   COMMIT T1 │ END T1        a crash loses everything right of the bar;
//!   └── durable ─────────┘└ in memory    a forced write moves the bar behind itself
//! ```
//!
//! The coordinator removes the records of a transaction when its END is left of the bar. Nodes
//! keep theirs: what a balance is can be read from them.

use crate::sim::sorted::{SortedMap, SortedSet, sort_by_key};
use crate::sim::{Context, NodeId, Protocol};
use std::fmt;

pub use super::text::{account, node, signed};
pub use crate::patterns::kit::words::dollars as money;

/// The number of a transaction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tx(pub u32);

impl fmt::Display for Tx {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "T{}", self.0)
    }
}

/// Who takes part in a transaction, and by how many dollars the balance of each changes.
pub type Changes = SortedMap<NodeId, i64>;

/// What a transaction is for.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// It moves money.
    Transfer,
    /// It changes nothing and adds up the balances that come with the votes.
    Audit,
}

/// How a transaction ends.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// Everywhere.
    Commit,
    /// Nowhere.
    Abort,
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Decision::Commit => "COMMIT",
            Decision::Abort => "ABORT",
        })
    }
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    /// Coordinator: votes are being collected.
    Begin { tx: Tx, task: Task, changes: Changes },
    /// Participant: it will commit or abort, as it is told.
    Prepared { tx: Tx, change: i64, peers: Vec<NodeId> },
    /// Participant: it will not prepare, and aborts by itself.
    Refused { tx: Tx },
    /// Three-phase: every node has voted yes, and is told so before any node commits.
    Precommit { tx: Tx },
    /// Committed. At the coordinator: the commit point.
    Commit { tx: Tx },
    /// Aborted.
    Abort { tx: Tx },
    /// Coordinator: every node has acknowledged; nothing is left to do.
    End { tx: Tx },
    /// Without a protocol and in a saga: a debit or a credit is done, or the balance was read for
    /// an audit.
    Moved { tx: Tx, change: i64 },
    /// Saga: its step is undone by this change. Without a change, the step was never done here, and
    /// never will be.
    Compensated { tx: Tx, change: i64 },
    /// Saga: what it was given can be spent, because no compensation will come.
    Released { tx: Tx },
    /// Replicated coordinator: it will ignore lower ballots.
    Promised { tx: Tx, ballot: u16 },
    /// Replicated coordinator: it keeps this decision, which is final when a majority does.
    Accepted { tx: Tx, ballot: u16, decision: Decision },
}

impl Record {
    /// The transaction it is about.
    pub fn tx(&self) -> Tx {
        match self {
            Record::Begin { tx, .. }
            | Record::Prepared { tx, .. }
            | Record::Refused { tx }
            | Record::Precommit { tx }
            | Record::Commit { tx }
            | Record::Abort { tx }
            | Record::End { tx }
            | Record::Moved { tx, .. }
            | Record::Compensated { tx, .. }
            | Record::Released { tx }
            | Record::Promised { tx, .. }
            | Record::Accepted { tx, .. } => *tx,
        }
    }

    /// The decision that it records, if any.
    pub fn decision(&self) -> Option<Decision> {
        match self {
            Record::Commit { .. } | Record::Moved { .. } => Some(Decision::Commit),
            Record::Abort { .. } | Record::Refused { .. } | Record::Compensated { .. } => {
                Some(Decision::Abort)
            }
            _ => None,
        }
    }
}

impl Record {
    /// Returns the name of this kind of record: "PREPARED".
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Record::Begin { .. } => "BEGIN",
            Record::Prepared { .. } => "PREPARED",
            Record::Refused { .. } => "REFUSED",
            Record::Precommit { .. } => "PRECOMMIT",
            Record::Commit { .. } => "COMMIT",
            Record::Abort { .. } => "ABORT",
            Record::End { .. } => "END",
            Record::Moved { change: 0, .. } => "READ",
            Record::Moved { change, .. } if *change < 0 => "DEBIT",
            Record::Moved { .. } => "CREDIT",
            Record::Compensated { change: 0, .. } => "CANCELLED",
            Record::Compensated { .. } => "COMPENSATED",
            Record::Released { .. } => "RELEASED",
            Record::Promised { .. } => "PROMISED",
            Record::Accepted { .. } => "ACCEPTED",
        }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, tx) = (self.kind(), self.tx());
        match self {
            Record::Promised { ballot, .. } => write!(f, "{kind} {tx} #{ballot}"),
            Record::Accepted { decision, .. } => write!(f, "{kind} {decision} {tx}"),
            _ => write!(f, "{kind} {tx}"),
        }
    }
}

/// How a record is written.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Writing {
    /// The node waits until it is durable.
    Forced,
    /// It becomes durable with the next forced write, and the node goes on.
    Lazy,
}

/// A record in a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Line {
    /// What it says.
    pub record: Record,
    /// How it was written.
    pub writing: Writing,
}

/// A log: a durable part, and a tail in memory.
///
/// Records keep their numbers, from 1, also when others before them have been removed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    lines: Vec<(u32, Line)>,
    durable: u32,
    /// What the last forced writes made superfluous. It is in the log no more, and is kept for a
    /// moment only to say what those writes were.
    removed: Vec<(u32, Line)>,
}

impl Log {
    fn append(&mut self, record: Record, writing: Writing) -> u32 {
        let last = self.lines.last().map_or(0, |(number, _)| *number);
        let number = last.max(self.durable) + 1;
        self.lines.push((number, Line { record, writing }));
        number
    }

    /// Appends `record`; a crash may lose it until a later forced write.
    pub fn write(&mut self, record: Record) {
        self.append(record, Writing::Lazy);
    }

    /// Appends `record` and forces it, with everything before it. The write is named by the
    /// number of the record, so no two have one name.
    pub fn force<P: Protocol>(&mut self, record: Record, io: &mut Context<'_, P>) {
        let number = self.append(record, Writing::Forced);
        io.force(u64::from(number));
    }

    /// The write called `token` is durable, and with it all before it. What was waited for.
    pub fn forced(&mut self, token: u64) -> Vec<Record> {
        let upto = u32::try_from(token).expect("a log of fewer than 2^32 records");
        let before = self.durable;
        self.durable = before.max(upto);
        let fresh = self.lines.iter().filter(|(number, _)| (before + 1..=upto).contains(number));
        let waited = fresh.filter(|(_, line)| line.writing == Writing::Forced);
        waited.map(|(_, line)| line.record.clone()).collect()
    }

    /// Removes every record of the transactions of which a durable record `ends` all there is to
    /// do.
    pub fn forget(&mut self, ends: impl Fn(&Record) -> bool) {
        let over: SortedSet<Tx> =
            self.durable().filter(|record| ends(record)).map(Record::tx).collect();
        let (removed, kept) = std::mem::take(&mut self.lines)
            .into_iter()
            .partition(|(_, line)| over.contains(&line.record.tx()));
        self.lines = kept;
        self.removed.extend::<Vec<(u32, Line)>>(removed);
    }

    /// The last forced writes have been told.
    pub fn drop_removed(&mut self) {
        self.removed.clear();
    }

    /// What the forced write called `token` brought to the disk, if it is there: the lazy records
    /// just before its own, and that; also those that it made superfluous.
    pub fn brought(&self, token: u64) -> Option<Vec<Record>> {
        let mut all: Vec<&(u32, Line)> = self.lines.iter().chain(&self.removed).collect();
        sort_by_key(&mut all, |(number, _)| *number);
        all.retain(|(number, _)| u64::from(*number) <= token && *number <= self.durable);
        let (number, last) = all.pop().filter(|(number, _)| u64::from(*number) == token)?;
        let mut first = *number;
        let mut written = vec![last.record.clone()];
        while let Some((number, line)) = all.pop() {
            // What is missing between two numbers was on the disk before.
            if line.writing == Writing::Forced || number + 1 != first {
                break;
            }
            written.push(line.record.clone());
            first = *number;
        }
        written.reverse();
        Some(written)
    }

    /// What committing `tx` changes here, if it was ever prepared.
    pub fn prepared(&self, tx: Tx) -> Option<i64> {
        self.records().find_map(|record| match record {
            Record::Prepared { tx: prepared, change, .. } if *prepared == tx => Some(*change),
            _ => None,
        })
    }

    /// What a crash leaves.
    pub fn survivor(&self) -> Log {
        let durable = self.lines.iter().filter(|(number, _)| *number <= self.durable);
        Log { lines: durable.cloned().collect(), durable: self.durable, removed: Vec::new() }
    }

    /// Every record with its number, and whether it is durable.
    pub fn lines(&self) -> impl DoubleEndedIterator<Item = (u32, &Line, bool)> + ExactSizeIterator {
        self.lines.iter().map(|(number, line)| (*number, line, *number <= self.durable))
    }

    /// Every record.
    pub fn records(&self) -> impl Iterator<Item = &Record> {
        self.lines.iter().map(|(_, line)| &line.record)
    }

    /// The durable records.
    pub fn durable(&self) -> impl Iterator<Item = &Record> {
        self.lines().filter(|(.., durable)| *durable).map(|(_, line, _)| &line.record)
    }
}
