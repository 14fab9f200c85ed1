//! Three conflict-free replicated data types (CRDTs) that store likes. A G-Counter only grows. A
//! PN-Counter can also decrease. An OR-Set is an observed-remove set of users, in which a like wins
//! over a concurrent unlike.
//!
//! All three are state-based: each replica updates its own copy, and merges it with the copies of
//! other replicas. The merge, written ⊔, is the least upper bound of two states (Shapiro and others
//! 2011).
//!
//! In a counter, a *slot* holds one replica's count. In the set, a *dot* is the unique id of one
//! addition, made of a replica id and a sequence number.
//!
//! - A G-Counter has one slot per replica. A merge keeps the larger count of each slot, so with
//!   replicas S1 and S2, `{S1:7, S2:6} ⊔ {S1:4, S2:10} = {S1:7, S2:10}`.
//! - A PN-Counter is two G-Counters, one for likes and one for unlikes.
//! - An OR-Set holds the users who like a post, each with the dots of that user's likes. An unlike
//!   removes only the dots that its replica has already seen.
//!
//! Replicas that have seen the same updates have the same value, regardless of the order and number
//! of merges.
//!
//! The types are generic over the replica id `K`. This pattern uses `Slot` as that id. Each server
//! has its own `Slot`, and gets a new one if it loses its disk.

pub use sim::Dot;
use sim::sorted::{SortedMap, SortedSet};
use sim::{LexicographicClock, VectorClock};

/// A grow-only counter: one slot per replica, which only that replica increments.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GCounter<K: Ord>(pub(crate) LexicographicClock<K>);

impl<K: Ord + Copy> GCounter<K> {
    /// Creates a counter with the value 0.
    pub fn new() -> Self {
        GCounter(LexicographicClock::default())
    }

    /// Adds 1 to the slot of replica `who`.
    pub fn increment(&mut self, who: K) {
        self.add(who, 1);
    }

    /// Adds `amount` to the slot of replica `who`.
    ///
    /// # Panics
    ///
    /// Panics if the slot overflows 64 bits.
    pub fn add(&mut self, who: K, amount: u64) {
        let count = self.get(who).checked_add(amount).expect("a slot fits into 64 bits");
        self.0.0.set(who, count);
    }

    /// Subtracts 1 from the slot of replica `who`, which violates the grow-only invariant.
    fn decrement_slot(&mut self, who: K) {
        let count = self.get(who).saturating_sub(1);
        self.0.0.set(who, count);
    }

    /// Returns the count of replica `who`.
    pub fn get(&self, who: K) -> u64 {
        self.0.0.get(who)
    }

    /// Returns the sum of all slots.
    pub fn value(&self) -> u128 {
        self.0.0.entries().map(|(_, count)| u128::from(count)).sum()
    }

    /// Returns the nonzero slots in key order.
    pub fn slots(&self) -> impl Iterator<Item = (K, u64)> {
        self.0.0.entries()
    }

    /// Merges `other` by taking the maximum of each slot.
    pub fn merge(&mut self, other: &Self) {
        self.0.0.merge(&other.0.0);
    }
}

impl<K: Ord + Copy> Default for GCounter<K> {
    fn default() -> Self {
        GCounter::new()
    }
}

impl<K: Ord + Copy> FromIterator<(K, u64)> for GCounter<K> {
    /// If a replica occurs more than once, its last count wins.
    fn from_iter<I: IntoIterator<Item = (K, u64)>>(slots: I) -> Self {
        GCounter(LexicographicClock(slots.into_iter().collect()))
    }
}

/// A counter that supports decrements. Its value is the increments minus the decrements.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PNCounter<K: Ord> {
    pub(crate) up: GCounter<K>,
    pub(crate) down: GCounter<K>,
}

impl<K: Ord + Copy> PNCounter<K> {
    /// Creates a counter with the value 0.
    pub fn new() -> Self {
        PNCounter::from_counters(GCounter::new(), GCounter::new())
    }

    /// Creates a counter from its increments (`up`) and its decrements (`down`).
    pub fn from_counters(up: GCounter<K>, down: GCounter<K>) -> Self {
        PNCounter { up, down }
    }

    /// Adds 1 at replica `who`.
    pub fn increment(&mut self, who: K) {
        self.up.increment(who);
    }

    /// Subtracts 1 at replica `who`.
    pub fn decrement(&mut self, who: K) {
        self.down.increment(who);
    }

    /// Subtracts 1 from the increments of replica `who`. This is a deliberately wrong way to
    /// decrement: a merge with an older copy takes the maximum, which restores the higher count.
    pub(crate) fn decrement_in_place(&mut self, who: K) {
        self.up.decrement_slot(who);
    }

    /// Adds `amount` at replica `who`.
    ///
    /// # Panics
    ///
    /// Panics if the slot overflows 64 bits.
    pub fn add(&mut self, who: K, amount: u64) {
        self.up.add(who, amount);
    }

    /// Subtracts `amount` at replica `who`.
    ///
    /// # Panics
    ///
    /// Panics if the slot overflows 64 bits.
    pub fn subtract(&mut self, who: K, amount: u64) {
        self.down.add(who, amount);
    }

    /// Returns the counter of increments.
    pub fn up(&self) -> &GCounter<K> {
        &self.up
    }

    /// Returns the counter of decrements.
    pub fn down(&self) -> &GCounter<K> {
        &self.down
    }

    /// Returns the increments minus the decrements, which may be negative.
    pub fn value(&self) -> i128 {
        let signed = |counter: &GCounter<K>| i128::try_from(counter.value()).unwrap_or(i128::MAX);
        signed(&self.up) - signed(&self.down)
    }

    /// Merges the increments and the decrements separately, by taking the maximum of each slot.
    pub fn merge(&mut self, other: &Self) {
        self.up.merge(&other.up);
        self.down.merge(&other.down);
    }
}

impl<K: Ord + Copy> Default for PNCounter<K> {
    fn default() -> Self {
        PNCounter::new()
    }
}

/// An observed-remove set. An element can be added and removed repeatedly, and an add wins over a
/// concurrent remove.
///
/// It needs no tombstones. `seen` records every addition that this replica has observed, so a dot
/// that is in `seen` but belongs to no element must have been removed (Bieniusa and others 2012).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrSet<T: Ord, K: Ord> {
    pub(crate) dots: SortedMap<T, SortedSet<Dot<K>>>,
    pub(crate) seen: LexicographicClock<K>,
}

impl<T: Ord + Clone, K: Ord + Copy> OrSet<T, K> {
    /// Creates an empty set.
    pub fn new() -> Self {
        OrSet { dots: SortedMap::new(), seen: LexicographicClock::default() }
    }

    /// Adds `element` at replica `participant` and returns the new dot, which replaces all earlier
    /// dots of the element that this replica has seen.
    pub fn add(&mut self, participant: K, element: T) -> Dot<K> {
        let dot = Dot { participant, sequence_number: self.seen.0.tick(participant) };
        self.dots.insert(element, SortedSet::from([dot]));
        dot
    }

    /// Removes every observed addition of `element` and returns the dots of those additions.
    pub fn remove(&mut self, element: &T) -> SortedSet<Dot<K>> {
        self.dots.remove(element).unwrap_or_default()
    }

    /// Removes everything that this replica has seen.
    pub fn clear(&mut self) {
        self.dots.clear();
    }

    /// Whether `element` is in the set.
    pub fn contains(&self, element: &T) -> bool {
        self.dots.contains_key(element)
    }

    /// Returns the elements in ascending order.
    pub fn elements(&self) -> impl Iterator<Item = &T> {
        self.dots.keys()
    }

    /// Returns the dots that keep `element` in the set. The result is empty if the element is
    /// absent.
    pub fn dots(&self, element: &T) -> SortedSet<Dot<K>> {
        self.dots.get(element).cloned().unwrap_or_default()
    }

    /// Returns the causal context: every observed addition, including the removed ones.
    pub fn seen(&self) -> &VectorClock<K> {
        &self.seen.0
    }

    /// Returns the number of elements.
    pub fn len(&self) -> usize {
        self.dots.len()
    }

    /// Whether the set has no elements.
    pub fn is_empty(&self) -> bool {
        self.dots.is_empty()
    }

    /// Merges `other`. A dot survives if both sets have it, or if one has it and the other has
    /// never seen it. A set that has seen a dot but lacks it must have removed it.
    pub fn merge(&mut self, other: &Self) {
        let unseen =
            |seen: &VectorClock<K>, dot: &Dot<K>| seen.get(dot.participant) < dot.sequence_number;
        for (element, own_dots) in &mut self.dots {
            let other_dots = other.dots.get(element);
            own_dots.retain(|dot| {
                other_dots.is_some_and(|other_dots| other_dots.contains(dot))
                    || unseen(&other.seen.0, dot)
            });
        }
        for (element, other_dots) in &other.dots {
            for dot in other_dots.iter().filter(|dot| unseen(&self.seen.0, dot)) {
                self.dots.entry(element.clone()).or_default().insert(*dot);
            }
        }
        self.dots.retain(|_, dots| !dots.is_empty());
        self.seen.0.merge(&other.seen.0);
    }
}

impl<T: Ord + Clone, K: Ord + Copy> Default for OrSet<T, K> {
    fn default() -> Self {
        OrSet::new()
    }
}
