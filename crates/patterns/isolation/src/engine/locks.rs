//! The exclusive row locks, the statements that wait for them, and deadlock detection.

use super::message::TxId;
use super::rows::{Change, Row};
use super::table::Reading;

/// The part of a statement that may need locks.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Access {
    /// A read, with what it found on arrival. A row that is inserted while it waits escapes it.
    Read(Reading),
    Write(Row, Change),
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Waiter {
    pub(crate) tx: TxId,
    pub(crate) row: Row,
    pub(crate) access: Access,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Locks {
    pub(crate) holders: [Option<TxId>; 4],
    /// The one that has waited longest for its row is first.
    pub(crate) waiters: Vec<Waiter>,
}

impl Locks {
    pub(crate) fn holder(&self, row: Row) -> Option<TxId> {
        self.holders[row.index()]
    }

    /// Locks `row`, or returns the other transaction that holds it.
    pub(crate) fn acquire(&mut self, tx: TxId, row: Row) -> Result<(), TxId> {
        let holder = *self.holders[row.index()].get_or_insert(tx);
        if holder == tx { Ok(()) } else { Err(holder) }
    }

    /// Returns the transaction whose lock `tx` waits for.
    pub(crate) fn blocker(&self, tx: TxId) -> Option<TxId> {
        self.holder(self.waiters.iter().find(|waiter| waiter.tx == tx)?.row)
    }

    /// Whether `tx` waits for `other`, directly or through further transactions.
    pub(crate) fn waits_for(&self, tx: TxId, other: TxId) -> bool {
        let chain = std::iter::successors(self.blocker(tx), |next| self.blocker(*next));
        // Without the rule `deadlock`, the chain can be endless.
        chain.take(self.waiters.len()).any(|blocker| blocker == other)
    }

    pub(crate) fn release(&mut self, tx: TxId) {
        self.holders = self.holders.map(|holder| holder.filter(|it| *it != tx));
        self.waiters.retain(|waiter| waiter.tx != tx);
    }

    /// Removes and returns the first waiter whose row is free.
    pub(crate) fn wake(&mut self) -> Option<Waiter> {
        let index = self.waiters.iter().position(|waiter| self.holder(waiter.row).is_none())?;
        Some(self.waiters.remove(index))
    }
}
