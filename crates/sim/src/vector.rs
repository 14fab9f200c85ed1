//! The vector clock that the patterns share to track causality between events (Fidge 1988, Mattern
//! 1989). Clocks can be incremented, merged, compared, and formatted in full (`[2, 0, 1]`) or
//! compactly (`2·0·0·1`).
//!
//! A clock has one count per node. These examples compare the clocks of two events, in a cluster of
//! the nodes S1 and S2:
//!
//! - `[S1:1, S2:0]` happened before `[S1:1, S2:1]`, because it is smaller in one count and larger
//!   in none.
//! - `[S1:1, S2:0]` and `[S1:0, S2:1]` are concurrent (written ∥), because each is larger in one
//!   count.

use super::sorted::SortedMap;
use super::time::NodeId;
use std::cmp::Ordering;
use std::fmt::{self, Debug, Display};

/// A vector clock: one counter per participant. A missing entry counts as 0.
///
/// Zero entries are never stored, so equality, order and hash depend only on the counters' values.
/// The order is partial: [`partial_cmp`](PartialOrd::partial_cmp) returns `None` for concurrent
/// clocks.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct VectorClock<K: Ord = NodeId>(pub(super) SortedMap<K, u64>);

impl<K: Ord + Copy> VectorClock<K> {
    /// Creates a clock whose counters are all 0.
    pub fn new() -> Self {
        VectorClock(SortedMap::new())
    }

    /// Returns the counter of `who`, or 0 if it has no entry.
    pub fn get(&self, who: K) -> u64 {
        self.0.get(&who).copied().unwrap_or(0)
    }

    /// Sets the counter of `who`.
    pub fn set(&mut self, who: K, count: u64) {
        if count == 0 {
            self.0.remove(&who);
        } else {
            self.0.insert(who, count);
        }
    }

    /// Increments the counter of `who` and returns the new value.
    #[doc(alias = "increment")]
    ///
    /// # Panics
    ///
    /// If the counter overflows 64 bits.
    pub fn tick(&mut self, who: K) -> u64 {
        let count = self.get(who).checked_add(1).expect("a count fits into 64 bits");
        self.0.insert(who, count);
        count
    }

    /// Takes the entry-wise maximum, which is the least upper bound of the two clocks.
    pub fn merge(&mut self, other: &Self) {
        for (who, count) in &other.0 {
            let own_count = self.0.entry(*who).or_insert(0);
            *own_count = (*own_count).max(*count);
        }
    }

    /// Whether every counter is at least as large as in `other`. Equal clocks cover each other.
    #[doc(alias = "descends")]
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(who, count)| self.get(*who) >= *count)
    }

    /// Whether neither clock covers the other.
    pub fn is_concurrent_with(&self, other: &Self) -> bool {
        !self.covers(other) && !other.covers(self)
    }

    /// Iterates over the nonzero entries in key order.
    pub fn entries(&self) -> impl Iterator<Item = (K, u64)> {
        self.0.iter().map(|(who, count)| (*who, *count))
    }

    /// Returns the number of nonzero entries, which determines the clock's size in a message.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether all counters are 0.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<K: Ord + Copy> Default for VectorClock<K> {
    fn default() -> Self {
        VectorClock::new()
    }
}

impl<K: Ord + Copy> FromIterator<(K, u64)> for VectorClock<K> {
    /// If a key occurs twice, the last value wins.
    fn from_iter<I: IntoIterator<Item = (K, u64)>>(entries: I) -> Self {
        let mut clock = VectorClock::new();
        for (who, count) in entries {
            clock.set(who, count);
        }
        clock
    }
}

impl From<&[u64]> for VectorClock {
    /// `counts[i]` becomes the counter of node `i`.
    fn from(counts: &[u64]) -> Self {
        (0..).map(NodeId).zip(counts.iter().copied()).collect()
    }
}

impl<K: Ord + Copy> PartialOrd for VectorClock<K> {
    /// `Less` means happened-before, and `None` means concurrent.
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        match (other.covers(self), self.covers(other)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => None,
        }
    }
}

impl<K: Ord + Copy + Display> Display for VectorClock<K> {
    /// Formats the clock as `[S1:2, S2:1]`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[")?;
        for (at, (who, count)) in self.0.iter().enumerate() {
            let gap = if at == 0 { "" } else { ", " };
            write!(f, "{gap}{who}:{count}")?;
        }
        f.write_str("]")
    }
}

impl<K: Ord + Debug> Debug for VectorClock<K> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(&self.0).finish()
    }
}

/// Uniquely identifies an event: the `count`-th event of `who`.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot<K = NodeId> {
    /// The participant at which the event occurred.
    pub participant: K,
    /// The event's sequence number, starting at 1.
    pub sequence_number: u64,
}

/// Formats counters without their keys: `[2, 0, 1]`. Use it where the reader knows the order of the
/// participants.
pub fn row<T: Display>(entries: impl IntoIterator<Item = T>) -> String {
    format!("[{}]", joined(entries, ", "))
}

/// Formats counters compactly: `[2, 0, 1]` for up to three, `2·0·0·1` for four or more, and
/// `2001102` for seven or more single digits.
pub fn format_counters_short<T: Display>(entries: &[T]) -> String {
    let digits = || entries.iter().all(|entry| entry.to_string().len() == 1);
    match entries.len() {
        0..4 => row(entries),
        7.. if digits() => joined(entries, ""),
        _ => joined(entries, "·"),
    }
}

fn joined<T: Display>(entries: impl IntoIterator<Item = T>, separator: &str) -> String {
    let entries: Vec<String> = entries.into_iter().map(|entry| entry.to_string()).collect();
    entries.join(separator)
}

/// A vector clock with a total, lexicographic order, for types that must be `Ord`, such as messages
/// and map keys. This order says nothing about causality; compare the inner clocks for that.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LexicographicClock<K: Ord = NodeId>(pub VectorClock<K>);

impl<K: Ord + Copy> Default for LexicographicClock<K> {
    fn default() -> Self {
        LexicographicClock(VectorClock::new())
    }
}

impl<K: Ord> Ord for LexicographicClock<K> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.0.cmp(&other.0.0)
    }
}

impl<K: Ord> PartialOrd for LexicographicClock<K> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clock(counts: &[u64]) -> VectorClock {
        VectorClock::from(counts)
    }

    /// The cases come from Stateright's `vector_clock` module.
    #[test]
    fn comparison_matches_stateright() {
        const LESS: Option<Ordering> = Some(Ordering::Less);
        const EQUAL: Option<Ordering> = Some(Ordering::Equal);
        for (a, b, expected) in [
            (&[1, 2, 3][..], &[1, 3, 4][..], LESS),
            (&[1, 2, 3], &[1, 3, 3], LESS),
            (&[1, 2, 3], &[2, 3, 3], LESS),
            (&[0, 1, 3], &[1, 2, 4], LESS),
            (&[1, 2, 3], &[1, 3, 2], None),
            (&[1, 2, 2], &[2, 1, 2], None),
            (&[], &[0, 0], EQUAL),
            (&[1, 2, 0], &[1, 2], EQUAL),
            (&[], &[1], LESS),
        ] {
            let (a, b) = (clock(a), clock(b));
            assert_eq!(a.partial_cmp(&b), expected, "{a:?} {b:?}");
            assert_eq!(b.partial_cmp(&a), expected.map(Ordering::reverse), "{b:?} {a:?}");
            assert_eq!(a.is_concurrent_with(&b), expected.is_none());
            assert_eq!(a == b, expected == EQUAL);
        }
    }

    #[test]
    fn a_merge_takes_the_larger_of_every_entry() {
        let mut merged = clock(&[1, 2, 3, 4]);
        merged.merge(&clock(&[5, 6, 0]));
        assert_eq!(merged, clock(&[5, 6, 3, 4]));
    }

    #[test]
    fn rows_take_as_few_characters_as_they_can() {
        for (entries, text) in [
            (&[2, 0, 1][..], "[2, 0, 1]"),
            (&[2, 0, 0, 1], "2·0·0·1"),
            (&[2, 0, 0, 1, 1, 0, 2], "2001102"),
            (&[2, 0, 0, 1, 1, 0, 12], "2·0·0·1·1·0·12"),
        ] {
            assert_eq!(format_counters_short(entries), text);
        }
    }

    #[test]
    fn zero_entries_are_not_stored() {
        let mut a = clock(&[1, 2]);
        a.set(NodeId(1), 0);
        assert_eq!((a.len(), a.get(NodeId(1)), a.tick(NodeId(1))), (1, 0, 1));
        assert!(clock(&[0, 0]).is_empty());
    }

    #[test]
    fn ordered_clocks_have_a_total_order() {
        let ordered = |counts| LexicographicClock(clock(counts));
        assert!(ordered(&[0, 1]) > ordered(&[1, 0]), "node 0 has no entry in the first");
        assert_eq!(ordered(&[1, 2, 0]).cmp(&ordered(&[1, 2])), Ordering::Equal);
        assert!(ordered(&[]) < ordered(&[1]));
    }
}
