//! The write-ahead log and its records, such as PREPARED. A crash loses a record unless a forced
//! write (fsync) has made it durable. The duration of that write is set in `lib.rs`.
//!
//! The log has a durable part on disk and a tail that is only in memory. A forced write makes the
//! written record and all earlier records durable.
//!
//! For example, this log holds three records of transaction T1:
//!
//! ```text
//!   durable (on disk)   │ only in memory
//!   BEGIN T1, COMMIT T1 │ END T1
//! ```
//!
//! A crash loses everything to the right of the vertical bar. A forced write moves the bar past the
//! written record.
//!
//! The coordinator removes all records of a transaction once its END record is durable (or its
//! ABORT record, under presumed abort). A coordinator with backups removes nothing. A participant
//! keeps all its records, because it derives its balance from them.

use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, NodeId, Protocol};
use std::fmt;

pub(crate) use crate::text::{account, node, signed};
pub(crate) use lesson::kit::words::dollars as money;

/// A transaction id.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tx(pub u32);

impl fmt::Display for Tx {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "T{}", self.0)
    }
}

/// The participants of a transaction, each with its balance change in dollars.
pub type Changes = SortedMap<NodeId, i64>;

/// The kind of transaction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// Moves money.
    Transfer,
    /// Adds up all balances and changes nothing. Each participant reports its balance in its reply.
    Audit,
}

/// The outcome of a transaction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// Apply the changes at every participant.
    Commit,
    /// Apply no changes.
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
pub(crate) enum Record {
    /// Coordinator: the transaction has begun. In a saga, `changes` lists its steps.
    Begin { tx: Tx, task: Task, changes: Changes },
    /// Participant: has promised to commit or abort as the coordinator decides.
    Prepared { tx: Tx, change: i64, peers: Vec<NodeId> },
    /// Participant: has refused to prepare and aborts unilaterally. With `protocol=none` and in a
    /// saga: has rejected a debit.
    Refused { tx: Tx },
    /// Three-phase: every node has voted yes. This is announced to all nodes before any of them
    /// commits.
    Precommit { tx: Tx },
    /// Committed. At the coordinator: the commit point.
    Commit { tx: Tx },
    /// Aborted.
    Abort { tx: Tx },
    /// Coordinator: every node has acknowledged; nothing is left to do.
    End { tx: Tx },
    /// With `protocol=none` and in a saga: a debit or a credit is applied. A `change` of 0 means
    /// that the balance was read for an audit.
    Moved { tx: Tx, change: i64 },
    /// Saga: the step is undone by `change`. If `change` is 0, the step was never done here and
    /// never will be.
    Compensated { tx: Tx, change: i64 },
    /// Saga: the pending credit can be spent, because no compensation will come.
    Released { tx: Tx },
    /// Replicated coordinator: has promised to ignore lower ballots.
    Promised { tx: Tx, ballot: u16 },
    /// Replicated coordinator: has accepted this decision, which is final once a majority accepts
    /// it.
    Accepted { tx: Tx, ballot: u16, decision: Decision },
}

impl Record {
    /// Returns the transaction that this record belongs to.
    pub(crate) fn tx(&self) -> Tx {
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

    /// Returns the decision that this record represents, if any.
    pub(crate) fn decision(&self) -> Option<Decision> {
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
    pub(crate) fn kind(&self) -> &'static str {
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

/// The write mode of a record.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum WriteMode {
    /// The node waits until the record is durable (fsync).
    Forced,
    /// The node continues, and the record becomes durable with the next forced write.
    Lazy,
}

/// A log record with its write mode.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Line {
    /// The record.
    pub(crate) record: Record,
    /// The write mode.
    pub(crate) writing: WriteMode,
}

/// A log: a durable part, and a tail in memory.
///
/// Records are numbered from 1 and keep their numbers when earlier records are removed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Log {
    pub(crate) lines: Vec<(u32, Line)>,
    pub(crate) durable: u32,
    /// Records that `forget` has just removed. They are no longer part of the log. They stay here
    /// until `drop_removed` is called, because `made_durable_by` needs them.
    pub(crate) removed: Vec<(u32, Line)>,
    /// An index of the transactions that have a PREPARED record in `lines` and no later decision.
    pub(crate) undecided: SortedSet<Tx>,
    /// The COMMIT records that a restart left unread, with the `read-log` rule off. They are on
    /// disk, but only the guarantees see them.
    pub(crate) unread_commits: SortedSet<Tx>,
}

impl Log {
    fn append(&mut self, record: Record, mode: WriteMode) -> u32 {
        let last = self.lines.last().map_or(0, |(number, _)| *number);
        let number = last.max(self.durable) + 1;
        self.push(number, Line { record, writing: mode });
        number
    }

    fn push(&mut self, number: u32, line: Line) {
        if let Record::Prepared { tx, .. } = line.record {
            self.undecided.insert(tx);
        } else if line.record.decision().is_some() {
            self.undecided.remove(&line.record.tx());
        }
        self.lines.push((number, line));
    }

    /// Returns the lines whose number is at most `last`.
    fn up_to(&self, last: u32) -> &[(u32, Line)] {
        &self.lines[..self.lines.partition_point(|(number, _)| *number <= last)]
    }

    /// Appends `record`; a crash may lose it until a later forced write.
    pub(crate) fn write(&mut self, record: Record) {
        self.append(record, WriteMode::Lazy);
    }

    /// Appends `record` and starts an fsync, which also covers all earlier records. The record's
    /// number, which is unique, is the token that identifies the write when it completes.
    pub(crate) fn force<P: Protocol>(&mut self, record: Record, io: &mut Context<'_, P>) {
        let number = self.append(record, WriteMode::Forced);
        io.force(u64::from(number));
    }

    /// Handles the completion of the write `token`: marks its record and all earlier ones as
    /// durable. Returns the newly durable records that were appended with `force`.
    pub(crate) fn forced(&mut self, token: u64) -> Vec<Record> {
        let upto = u32::try_from(token).expect("a log of fewer than 2^32 records");
        let before = self.durable;
        self.durable = before.max(upto);
        let fresh = self.up_to(upto).iter().skip(self.up_to(before).len());
        let waited = fresh.filter(|(_, line)| line.writing == WriteMode::Forced);
        waited.map(|(_, line)| line.record.clone()).collect()
    }

    /// Removes all records of each finished transaction. A transaction is finished if `ends`
    /// returns true for one of its durable records.
    pub(crate) fn forget(&mut self, ends: impl Fn(&Record) -> bool) {
        let finished: SortedSet<Tx> =
            self.durable().filter(|record| ends(record)).map(Record::tx).collect();
        let (removed, kept) = std::mem::take(&mut self.lines)
            .into_iter()
            .partition(|(_, line)| finished.contains(&line.record.tx()));
        self.lines = kept;
        self.undecided.retain(|tx| !finished.contains(tx));
        self.removed.extend::<Vec<(u32, Line)>>(removed);
    }

    /// Discards the records that `forget` removed. `made_durable_by` then no longer finds them.
    pub(crate) fn drop_removed(&mut self) {
        self.removed.clear();
    }

    /// Returns the records that the forced write `token` made durable, or `None` if that write has
    /// not completed. The result is the forced record and the lazily written records directly
    /// before it. It includes any that `forget` has just removed.
    pub(crate) fn made_durable_by(&self, token: u64) -> Option<Vec<Record>> {
        let last = u32::try_from(token).ok().filter(|last| *last <= self.durable)?;
        let line = |wanted: u32| {
            let mut candidates = self.up_to(wanted).last().into_iter().chain(&self.removed);
            candidates.find(|(number, _)| *number == wanted).map(|(_, line)| line)
        };
        let mut written = vec![line(last)?.record.clone()];
        // Stop at the previous forced record, or at a gap in the numbers. A gap is a record that
        // was removed earlier, so it was already durable before this write.
        let earlier = (1..last).rev().map_while(line);
        let lazy = earlier.take_while(|line| line.writing == WriteMode::Lazy);
        written.extend(lazy.map(|line| line.record.clone()));
        written.reverse();
        Some(written)
    }

    /// Returns the balance change of `tx` at this node, if it was ever prepared.
    pub(crate) fn prepared(&self, tx: Tx) -> Option<i64> {
        self.records().find_map(|record| match record {
            Record::Prepared { tx: prepared, change, .. } if *prepared == tx => Some(*change),
            _ => None,
        })
    }

    /// Returns the part of the log that survives a crash.
    pub(crate) fn after_crash(&self) -> Log {
        let mut log = Log { durable: self.durable, ..Log::default() };
        for (number, line) in self.up_to(self.durable) {
            log.push(*number, line.clone());
        }
        log
    }

    /// Returns the empty log of a node that restarts without reading this one.
    pub(crate) fn left_unread(&self) -> Log {
        let commits = self.durable().filter(|record| matches!(record, Record::Commit { .. }));
        let earlier = self.unread_commits.iter().copied();
        Log { unread_commits: earlier.chain(commits.map(Record::tx)).collect(), ..Log::default() }
    }

    /// Every record with its number, and whether it is durable.
    pub(crate) fn lines(
        &self,
    ) -> impl DoubleEndedIterator<Item = (u32, &Line, bool)> + ExactSizeIterator {
        self.lines.iter().map(|(number, line)| (*number, line, *number <= self.durable))
    }

    /// Every record.
    pub(crate) fn records(&self) -> impl Iterator<Item = &Record> {
        self.lines.iter().map(|(_, line)| &line.record)
    }

    /// The durable records.
    pub(crate) fn durable(&self) -> impl Iterator<Item = &Record> {
        self.up_to(self.durable).iter().map(|(_, line)| &line.record)
    }

    /// The durable records, newest first. A search for an open transaction ends early that way.
    pub(crate) fn newest_durable(&self) -> impl Iterator<Item = &Record> {
        self.up_to(self.durable).iter().rev().map(|(_, line)| &line.record)
    }
}
