//! The database's list of transactions, and serializable snapshot isolation (SSI).
//!
//! X → Y means that X missed a write of Y (an rw-antidependency). Under snapshot isolation, every
//! cycle of dependencies contains X → Y → Z, where Z commits first and may be X. Y is called the
//! pivot. SSI looks only for such chains, so it also aborts some transactions that are in no cycle.

use super::message::TxId;
use super::rows::RowSet;

/// The database's logical time, which orders snapshots and commits.
pub(crate) type Tick = u32;

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    pub(crate) id: TxId,
    /// The time of its first statement.
    pub(crate) snapshot: Tick,
    pub(crate) committed: Option<Tick>,
    /// The rows that its statements have looked at (PostgreSQL's SIREAD locks).
    pub(crate) marked: RowSet,
    pub(crate) written: RowSet,
    /// Whether it will abort at its next check or Commit.
    pub(crate) is_doomed: bool,
}

impl Transaction {
    fn is_open(&self) -> bool {
        self.committed.is_none()
    }

    fn committed_before(&self, tick: Tick) -> bool {
        self.committed.is_some_and(|committed| committed < tick)
    }

    /// Whether `self` → `writer`.
    fn missed(&self, writer: &Transaction) -> bool {
        let is_live = !self.is_doomed && !writer.is_doomed;
        let overlaps =
            !self.committed_before(writer.snapshot) && !writer.committed_before(self.snapshot);
        self.id != writer.id && is_live && overlaps && self.marked.intersects(writer.written)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Transactions {
    /// The open ones, and the committed ones that may still be in a chain. Oldest first.
    pub(crate) all: Vec<Transaction>,
    pub(crate) now: Tick,
}

impl Transactions {
    pub(crate) fn begin(&mut self, id: TxId) {
        self.now += 1;
        self.all.push(Transaction {
            id,
            snapshot: self.now,
            committed: None,
            marked: RowSet::default(),
            written: RowSet::default(),
            is_doomed: false,
        });
    }

    pub(crate) fn commit(&mut self, id: TxId) -> Tick {
        self.now += 1;
        self.get_mut(id).committed = Some(self.now);
        self.now
    }

    pub(crate) fn discard(&mut self, id: TxId) {
        self.all.retain(|it| it.id != id);
    }

    pub(crate) fn open(&self) -> impl Iterator<Item = &Transaction> {
        self.all.iter().filter(|it| it.is_open())
    }

    pub(crate) fn is_open(&self, id: TxId) -> bool {
        self.open().any(|it| it.id == id)
    }

    pub(crate) fn get(&self, id: TxId) -> &Transaction {
        self.all.iter().rfind(|it| it.id == id).expect("an open transaction")
    }

    pub(crate) fn get_mut(&mut self, id: TxId) -> &mut Transaction {
        self.all.iter_mut().rfind(|it| it.id == id).expect("an open transaction")
    }

    /// Returns the next transaction to doom: `running` if it is in danger, or else the oldest.
    pub(crate) fn victim(&self, running: TxId) -> Option<TxId> {
        let in_danger = self.open().filter(|it| self.is_in_danger(it));
        in_danger.min_by_key(|it| (it.id != running, it.snapshot)).map(|it| it.id)
    }

    /// Whether `open` is the pivot of a chain, or starts one whose pivot has committed.
    fn is_in_danger(&self, open: &Transaction) -> bool {
        self.all.iter().any(|other| {
            self.starts_chain(other, open) || (!other.is_open() && self.starts_chain(open, other))
        })
    }

    fn starts_chain(&self, x: &Transaction, y: &Transaction) -> bool {
        x.missed(y) && self.all.iter().any(|z| y.missed(z) && is_dangerous(x, y, z))
    }

    pub(crate) fn oldest_snapshot(&self) -> Tick {
        self.open().next().map_or(Tick::MAX, |oldest| oldest.snapshot)
    }

    /// Drops the committed transactions that are more than two overlaps away from any open one.
    pub(crate) fn prune(&mut self) {
        let oldest = self.oldest_snapshot();
        let first_overlapping = self.all.iter().find(|it| !it.committed_before(oldest));
        let horizon = first_overlapping.map_or(Tick::MAX, |it| it.snapshot);
        self.all.retain(|it| !it.committed_before(horizon));
    }
}

/// Whether the order of their commits lets the chain `x` → `y` → `z` be part of a cycle.
fn is_dangerous(x: &Transaction, y: &Transaction, z: &Transaction) -> bool {
    let Some(commit) = z.committed else { return false };
    let is_first = !x.committed_before(commit) && !y.committed_before(commit);
    // A cycle can lead back to a read-only transaction only through a write that it saw.
    let is_read_only = !x.is_open() && x.written.is_empty();
    is_first && (!is_read_only || commit < x.snapshot)
}
