//! The record of a run that no node can see: the versions that each transaction read and wrote,
//! and the anomalies among them. It uses neither the database's marks nor its snapshots.

use super::boat::{Boat, Passenger};
use super::dependencies::{Dependency, Reason, shortest_cycle};
use super::versions::{Fate, RecentVersions};
use crate::engine::message::TxId;
use crate::engine::note::{Cause, End, Note, Step, Write};
use crate::engine::rows::{Change, Party, Row};
use crate::engine::table::{Reading, Version};
use sim::{NodeId, Span, Time};

/// Number of transactions that are kept for the scene once they can be in no further cycle.
const RECORDS_KEPT: usize = 6;

/// A transaction that has reached the database.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    pub(crate) id: TxId,
    pub(crate) reads: Vec<(Row, Version)>,
    pub(crate) writes: Vec<RecordedWrite>,
    pub(crate) end: Option<End>,
    /// The sale that its next write is for.
    sale: Option<Party>,
    turned_away: u32,
    waiting_since: Option<Time>,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RecordedWrite {
    pub(crate) write: Write,
    /// The effect on the real boat, to which a sale adds its party whatever value it sets.
    effect: Change,
    /// The other transaction's version that this Set discards, if the last read had missed that.
    overwrites: Option<Version>,
}

impl Record {
    fn new(id: TxId) -> Record {
        Record {
            id,
            reads: Vec::new(),
            writes: Vec::new(),
            end: None,
            sale: None,
            turned_away: 0,
            waiting_since: None,
        }
    }

    pub(crate) fn is_committed(&self) -> bool {
        self.end == Some(End::Committed)
    }

    pub(crate) fn is_undone(&self) -> bool {
        self.end.is_some() && !self.is_committed()
    }

    pub(crate) fn last_read(&self, row: Row) -> Option<Version> {
        self.reads.iter().rfind(|(it, _)| *it == row).map(|(_, version)| *version)
    }

    fn add_write(&mut self, write: Write) {
        let overwrites = self.missed_version(write);
        let effect = match (self.sale.take(), write.change) {
            (Some(party), _) => Change::Add(party.size.into()),
            (None, Change::Add(_)) => Change::Add(write.difference()),
            (None, set) => set,
        };
        self.writes.push(RecordedWrite { write, effect, overwrites });
    }

    /// Returns the version that `write` discards, if the last read of its row had missed that.
    fn missed_version(&self, write: Write) -> Option<Version> {
        let first_own = self.writes.iter().map(|it| it.write).find(|it| it.row == write.row);
        // A sale adds its party to the value that the clerk's previous write has returned.
        let is_relative =
            matches!(write.change, Change::Add(_)) || (self.sale.is_some() && first_own.is_some());
        let replaced = first_own.unwrap_or(write).old;
        (!is_relative && self.last_read(write.row)?.number < replaced.number).then_some(replaced)
    }
}

/// The reason why no serial order fits the committed transactions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Disorder {
    Cycle(Vec<Dependency>),
    /// A committed transaction saw a write that is undone.
    UndoneRead(Dependency),
}

impl Disorder {
    pub(crate) fn dependencies(&self) -> &[Dependency] {
        match self {
            Disorder::Cycle(cycle) => cycle,
            Disorder::UndoneRead(read) => std::slice::from_ref(read),
        }
    }
}

/// The latest anomaly of each kind on the present boat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Anomalies {
    pub(crate) dirty_read: Option<Dependency>,
    pub(crate) lost_update: Option<Dependency>,
    pub(crate) disorder: Option<Disorder>,
}

/// The figures of a run so far.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Tally {
    pub(crate) commits: u32,
    pub(crate) aborts: u32,
    pub(crate) deadlocks: u32,
    pub(crate) first_abort: Option<Time>,
    /// Number of statements that have waited, for however many locks.
    pub(crate) waits: u32,
    /// The sum of the finished waits.
    waited: Span,
    pub(crate) read_sum: u32,
    /// Number of customers whom a committed transaction has turned away.
    pub(crate) turned_away: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// Oldest first.
    pub(crate) records: Vec<Record>,
    pub(crate) anomalies: Anomalies,
    pub(crate) versions: RecentVersions,
    pub(crate) boat: Boat,
    pub(crate) tally: Tally,
}

impl History {
    pub(crate) fn get(&self, tx: TxId) -> Option<&Record> {
        self.records.iter().rfind(|record| record.id == tx)
    }

    pub(crate) fn latest_of(&self, clerk: NodeId) -> Option<&Record> {
        self.records.iter().rfind(|record| record.id.clerk == clerk)
    }

    /// Returns the sum of all waits for locks, including those that are not over at `now`.
    pub(crate) fn waited(&self, now: Time) -> Span {
        let open = self.records.iter().filter_map(|record| record.waiting_since);
        Span(self.tally.waited.0 + open.map(|since| now.since(since).0).sum::<u64>())
    }

    /// Returns a committed transaction's read of a write whose transaction is still open.
    pub(crate) fn read_of_open_write(&self) -> Option<Dependency> {
        self.records.iter().filter(|it| it.end.is_none()).find_map(|it| self.committed_read_of(it))
    }

    fn committed_read_of(&self, writer: &Record) -> Option<Dependency> {
        let mut committed = self.records.iter().filter(|it| it.is_committed());
        committed.find_map(|reader| Dependency::read_from(writer, reader))
    }

    pub(crate) fn record(&mut self, now: Time, &Note(tx, step): &Note) {
        let index = self.records.iter().rposition(|record| record.id == tx);
        match (step, index) {
            (Step::NextBoat, _) => self.anomalies = Anomalies::default(),
            (Step::Opened(_), _) => self.open(tx),
            (_, Some(index)) => self.advance(index, now, step),
            (_, None) => {}
        }
    }

    fn open(&mut self, tx: TxId) {
        // No dependency leads back across a moment without open transactions.
        if self.records.iter().all(|record| record.end.is_some()) {
            self.records.drain(..self.records.len().saturating_sub(RECORDS_KEPT));
        }
        self.records.push(Record::new(tx));
    }

    fn advance(&mut self, index: usize, now: Time, step: Step) {
        let record = &mut self.records[index];
        if matches!(step, Step::Read(_) | Step::Wrote(_) | Step::Ended(_))
            && let Some(since) = record.waiting_since.take()
        {
            self.tally.waited.0 += now.since(since).0;
        }
        match step {
            Step::Sells(party) => record.sale = Some(party),
            Step::SoldOut(party, _) => record.turned_away += u32::from(party.size),
            Step::Deadlocked => self.tally.deadlocks += 1,
            Step::Waits(..) if record.waiting_since.is_none() => {
                record.waiting_since = Some(now);
                self.tally.waits += 1;
            }
            Step::Read(reading) => self.read(index, reading),
            Step::Wrote(write) => {
                record.add_write(write);
                self.versions.add(&write);
            }
            Step::Ended(end) => self.end(index, now, end),
            _ => {}
        }
    }

    fn read(&mut self, index: usize, reading: Reading) {
        let reader = self.records[index].id;
        self.records[index].reads.extend(reading.iter());
        self.tally.read_sum += u32::from(reading.counts().total());
        for (row, version) in reading.iter() {
            if let Some(writer) = version.writer.and_then(|writer| self.get(writer))
                && writer.id != reader
                && !writer.is_committed()
            {
                let read = Dependency { first: writer.id, then: reader, row, reason: Reason::Saw };
                self.anomalies.dirty_read = Some(read);
            }
        }
    }

    fn end(&mut self, index: usize, now: Time, end: End) {
        self.records[index].end = Some(end);
        if end == End::Committed {
            self.commit(index);
        } else {
            for RecordedWrite { write, .. } in &self.records[index].writes {
                self.versions.set_fate(write.row, write.new, Fate::Undone);
            }
        }
        if let End::Aborted(cause) = end {
            self.tally.aborts += 1;
            self.tally.deadlocks += u32::from(cause == Cause::Deadlock);
            self.tally.first_abort.get_or_insert(now);
        }
        if let Some(disorder) = self.disorder_of(&self.records[index]) {
            self.anomalies.disorder = Some(disorder);
        }
    }

    fn commit(&mut self, index: usize) {
        let record = &self.records[index];
        self.tally.commits += 1;
        self.tally.turned_away += record.turned_away;
        for &RecordedWrite { write, effect, overwrites } in &record.writes {
            let row = write.row;
            self.boat.apply(Passenger { row, clerk: Some(record.id.clerk) }, effect);
            self.versions.set_fate(row, write.new, Fate::Current);
            self.versions.set_fate(row, write.old, Fate::Replaced);
            if let Some(lost) = overwrites
                && let Some(first) = lost.writer
            {
                self.versions.set_fate(row, lost, Fate::Lost);
                let loss = Dependency { first, then: record.id, row, reason: Reason::Replaced };
                self.anomalies.lost_update = Some(loss);
            }
        }
    }

    /// Returns the disorder that the end of a transaction has completed.
    fn disorder_of(&self, ended: &Record) -> Option<Disorder> {
        let committed: Vec<&Record> = self.records.iter().filter(|it| it.is_committed()).collect();
        if ended.is_undone() {
            return self.committed_read_of(ended).map(Disorder::UndoneRead);
        }
        let mut undone = self.records.iter().filter(|it| it.is_undone());
        match undone.find_map(|writer| Dependency::read_from(writer, ended)) {
            Some(read) => Some(Disorder::UndoneRead(read)),
            None => shortest_cycle(ended, &committed).map(Disorder::Cycle),
        }
    }
}
