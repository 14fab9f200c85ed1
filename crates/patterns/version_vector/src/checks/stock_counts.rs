//! Lets the guarantees tell whether a stock count explains a wrong stock. In a stock count, a
//! person counts the items on the shelves. The guarantees take the result as the true stock at that
//! moment. `engine/writes.rs` handles the command that enters a count.
//!
//! A *movement* is a change in stock, such as a delivery. A stock count is stored as a movement
//! too. If the record's movements give 100 and the count finds 77, the warehouse stores −23.
//!
//! That is correct only if the record includes every earlier write. Otherwise, a later merge
//! applies the missed change twice. If two warehouses concurrently count 77, each stores −23, and
//! the merge gives 54.

use crate::engine::message::{ShownStock, StoredWrite, WriteKind};
use sim::{Dot, OpId, SortedMap, SortedSet};

/// A physical count of the items on the shelves.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct StockCount {
    pub(crate) dot: Dot,
    /// Number of items found.
    pub(crate) stock: i64,
    /// The movements that the counted stock already reflects: all that happened before the stock
    /// count, and the correction that the stock count itself stored.
    pub(crate) included: SortedMap<Dot, i64>,
    /// The movements in `included` that the counting warehouse had not heard of.
    pub(crate) missed: Vec<(Dot, i64)>,
    /// The write requests that clerks had sent before the stock count, but that no warehouse had
    /// stored yet.
    pub(crate) in_flight: SortedSet<OpId>,
}

/// The correct stock, and the stock count that it is based on.
#[derive(Clone, Debug)]
pub(crate) struct ExpectedStock {
    pub(crate) stock: i64,
    /// The latest stock count, if any: the id of its write and the number of items found.
    pub(crate) count: Option<(Dot, i64)>,
    /// The earlier movements that the latest stock count missed.
    pub(crate) missed: Vec<(Dot, i64)>,
}

impl ExpectedStock {
    /// Whether the stock in `shows` is wrong only because of the stock count. The movements that
    /// the count missed are applied twice, so the error must equal their sum.
    pub(crate) fn is_explained(&self, shows: &ShownStock) -> bool {
        let twice = self.missed.iter().fold(0_i64, |sum, (_, delta)| sum.saturating_add(*delta));
        twice != 0 && shows.agreed() == Some(self.stock.saturating_add(twice))
    }
}

/// Returns the number of items found, if `write` is a stock count.
pub(crate) fn items_counted(write: &StoredWrite) -> Option<i64> {
    let StoredWrite { what: WriteKind::Counted(delta), dot, held, .. } = write else {
        return None;
    };
    let ShownStock::One(stock) = held.shows else { return None };
    match held.dots.as_slice() {
        [only] if only == dot => Some(stock),
        // Last-writer-wins discarded this write, because the record has a later timestamp. The
        // record thus still shows the stock from before the stock count, so add the correction.
        [_] => Some(stock.saturating_add(*delta)),
        // The record has several versions. That is possible after a stock count only if write
        // numbers are reused (`number-once` is off). Treat the stock count as a plain movement.
        _ => None,
    }
}
