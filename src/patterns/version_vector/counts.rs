//! Physical stock counts (stocktaking), as the guarantees model them: a count gives the true stock
//! at the time it is made.
//!
//! A warehouse stores a count as the difference from its own record. That merges correctly only if
//! the record had every earlier write. A write that it missed is already reflected on the shelves,
//! so the merge applies it a second time: two concurrent counts of 77 turn 100 into 54.

use super::message::{Booking, Shows, What};
use crate::sim::{Dot, OpId, SortedMap, SortedSet};

/// A physical count of the items on the shelves.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Count {
    pub dot: Dot,
    /// Number of items found.
    pub stock: i64,
    /// The movements that happened before the count, and the count's own correction.
    pub included: SortedMap<Dot, i64>,
    /// The included movements that the counting warehouse had not seen.
    pub missed: Vec<(Dot, i64)>,
    /// Earlier movements by clerks that no warehouse had recorded yet.
    pub in_flight: SortedSet<OpId>,
}

/// The correct stock, and the stock count that it is based on.
#[derive(Clone, Debug)]
pub(super) struct Due {
    pub stock: i64,
    /// The latest count: its dot and the number of items found.
    pub count: Option<(Dot, i64)>,
    /// The earlier movements that the latest count missed.
    pub missed: Vec<(Dot, i64)>,
}

impl Due {
    /// Whether `shows` is wrong by exactly the movements that the count missed.
    pub fn is_explained(&self, shows: &Shows) -> bool {
        let twice = self.missed.iter().fold(0_i64, |sum, (_, delta)| sum.saturating_add(*delta));
        twice != 0 && shows.agreed() == Some(self.stock.saturating_add(twice))
    }
}

/// Returns the number of items found, if `booking` is a count.
pub(super) fn pieces_found(booking: &Booking) -> Option<i64> {
    let Booking { what: What::Counted(delta), dot, held, .. } = booking else { return None };
    let Shows::One(stock) = held.shows else { return None };
    match held.dots.as_slice() {
        [only] if only == dot => Some(stock),
        // The count lost to a later timestamp, so the record still shows the stock before the
        // count.
        [_] => Some(stock.saturating_add(*delta)),
        // Siblings survive a count only if write numbers are reused. Treat it as a plain movement.
        _ => None,
    }
}
