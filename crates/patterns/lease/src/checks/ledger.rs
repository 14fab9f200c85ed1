//! The price history: the prices in the order in which the store recorded them. A price is out of
//! order if its update began before that of a price that was stored earlier.

use crate::engine::message::Note;
use sim::sorted::SortedMap;
use sim::{NodeId, OpId, Time};

/// Number of stored prices that are kept for display.
pub(crate) const RECENT_MAX: usize = 4;

/// A change of the price that a node has begun.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Update {
    pub(crate) op: OpId,
    pub(crate) price: i64,
    pub(crate) began: Time,
    /// Its position among all updates, in the order in which they began.
    rank: u32,
}

/// A price that the store has recorded.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) by: NodeId,
    pub(crate) price: i64,
    /// The newer price that was stored earlier, if this one is out of order.
    pub(crate) newer: Option<i64>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ledger {
    /// Number of updates that have begun.
    pub(crate) begun: u32,
    /// The updates that have begun and have not been stored, rejected or given up.
    pending: SortedMap<OpId, Update>,
    /// The stored update that began last.
    newest: Option<Update>,
    /// The latest entries, oldest first.
    recent: [Option<Entry>; RECENT_MAX],
    /// Number of entries that are out of order.
    pub(crate) out_of_order: u32,
    /// The first of them.
    pub(crate) first_out_of_order: Option<Entry>,
}

impl Ledger {
    pub(crate) fn record(&mut self, now: Time, note: &Note) {
        match *note {
            Note::Changed { op, price }
            | Note::Checked { op, price, .. }
            | Note::Unchecked { op, price, .. } => {
                self.begun += 1;
                self.pending.insert(op, Update { op, price, began: now, rank: self.begun });
            }
            Note::Stored { op, price } | Note::Accepted { op, price, .. } => self.store(op, price),
            Note::Dropped { op, .. } | Note::Rejected { op, .. } => {
                self.pending.remove(&op);
            }
            _ => {}
        }
    }

    fn store(&mut self, op: OpId, price: i64) {
        let update = self.pending.get(&op).copied();
        // The store skips the node's earlier updates from now on.
        self.pending.retain(|other, _| other.node != op.node || other.number > op.number);
        let newer = self.newest.filter(|newest| update.is_some_and(|it| it.rank < newest.rank));
        let entry = Entry { by: op.node, price, newer: newer.map(|it| it.price) };
        if newer.is_some() {
            self.out_of_order += 1;
            self.first_out_of_order.get_or_insert(entry);
        } else {
            self.newest = update;
        }
        self.recent.rotate_left(1);
        self.recent[RECENT_MAX - 1] = Some(entry);
    }

    /// Returns the latest entries, oldest first.
    pub(crate) fn recent(&self) -> impl DoubleEndedIterator<Item = Entry> {
        self.recent.into_iter().flatten()
    }

    /// Returns the price in the store and the newer one before it, if it is out of order.
    pub(crate) fn last_inversion(&self) -> Option<(i64, i64)> {
        self.recent().next_back().and_then(|last| Some((last.price, last.newer?)))
    }

    pub(crate) fn is_pending(&self, op: OpId) -> bool {
        self.pending.contains_key(&op)
    }

    /// Returns the pending update that a node other than `who` began last.
    pub(crate) fn rival_of(&self, who: NodeId) -> Option<Update> {
        self.pending.values().filter(|it| it.op.node != who).max_by_key(|it| it.rank).copied()
    }
}
