//! Dotted version vector sets (DVVSets), which keep all concurrent values of a record under one
//! version vector. With `scheme=dotted`, they determine which values survive a write or a merge.
//!
//! The design is by Almeida, Baquero, Gonçalves, Preguiça and Fonte (2012, 2014).
//!
//! A *dot* identifies one write: `a3` is the third write at replica `a`. A set has one entry per
//! replica, of the form (replica, number of writes, surviving values). For example:
//!
//! ```text
//! {(a, 3, [x, y]), (b, 1, [])}
//! ```
//!
//! This set has seen the writes `a1`, `a2`, `a3` and `b1`. The value `x` was written by `a3`, and
//! `y` by `a2`. The values of `a1` and `b1` have been overwritten.
//!
//! An entry holds its replica's most recent values, newest first, so their dots follow from the
//! entry's count and need not be stored.
//!
//! A write's *context* is the version vector that its client had read. If one replica accepts two
//! writes with the same context, both values are kept side by side, as *siblings*. A plain version
//! vector would instead treat the later write as a successor of the earlier one.
//!
//! The *anonymous list* holds the values that have no dot. Such a value is either a client's value
//! that is not stored yet, or the result of combining siblings.
//!
//! The names follow the authors' `dvvset.erl`, whose `update` is [`DvvSet::update_at`] here.

use sim::VectorClock;
use std::cmp::Ordering;

/// The entry of one replica.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Entry<I, V> {
    /// The replica's id.
    pub(crate) id: I,
    /// Number of this replica's writes in the causal history.
    pub(crate) count: u64,
    /// The values of the replica's latest writes that have not been overwritten, newest first.
    /// There are at most `count` of them.
    pub(crate) values: Vec<V>,
}

/// A set of concurrent values with their causal history.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DvvSet<I, V> {
    /// One entry for each replica that has written, sorted by id.
    pub(crate) entries: Vec<Entry<I, V>>,
    /// Values without a dot.
    pub(crate) anonymous: Vec<V>,
}

impl<I, V> Default for DvvSet<I, V> {
    /// Creates a set with no values and no causal history.
    fn default() -> Self {
        DvvSet { entries: Vec::new(), anonymous: Vec::new() }
    }
}

impl<I: Ord + Copy, V: Clone> DvvSet<I, V> {
    /// Creates a client's set with one value and the `context` that the client has read. The
    /// context comes from [`join`](Self::join).
    pub(crate) fn with_context(context: &VectorClock<I>, value: V) -> Self {
        DvvSet::with_context_list(context, vec![value])
    }

    /// Creates a set with several values under one context.
    pub(crate) fn with_context_list(context: &VectorClock<I>, values: Vec<V>) -> Self {
        let entry = |(id, count)| Entry { id, count, values: Vec::new() };
        DvvSet { entries: context.entries().map(entry).collect(), anonymous: values }
    }

    /// Creates a set from entries of the form `(replica, count, values newest first)` and from
    /// anonymous values.
    ///
    /// # Panics
    ///
    /// Panics if a replica occurs twice, or if an entry has more values than its count.
    pub(crate) fn of(
        entries: impl IntoIterator<Item = (I, u64, Vec<V>)>,
        anonymous: Vec<V>,
    ) -> Self {
        let mut set = DvvSet { entries: Vec::new(), anonymous };
        for (id, count, values) in entries {
            assert!(values.len() as u64 <= count, "every value has a dot");
            let at = set.find(id).expect_err("a replica has one entry");
            set.entries.insert(at, Entry { id, count, values });
        }
        set
    }

    /// Returns the entries, sorted by replica id.
    pub(crate) fn entries(&self) -> &[Entry<I, V>] {
        &self.entries
    }

    fn find(&self, id: I) -> Result<usize, usize> {
        self.entries.binary_search_by(|entry| entry.id.cmp(&id))
    }

    /// Returns the version vector of the causal history. A reader passes it as its next write's
    /// context.
    pub(crate) fn join(&self) -> VectorClock<I> {
        self.entries.iter().map(|entry| (entry.id, entry.count)).collect()
    }

    /// Returns all values: the anonymous ones, then each replica's values, newest first.
    pub(crate) fn values(&self) -> impl Iterator<Item = &V> {
        self.anonymous.iter().chain(self.entries.iter().flat_map(|entry| &entry.values))
    }

    /// Compares the causal histories, ignoring the values. `Less` means that `other` has seen every
    /// write that `self` has seen and more, and `None` means that the sets are concurrent.
    pub(crate) fn ordering(&self, other: &Self) -> Option<Ordering> {
        self.join().partial_cmp(&other.join())
    }

    /// Increments the count of replica `id` and adds `value` as its newest write.
    pub(crate) fn event(&mut self, id: I, value: V) {
        match self.find(id) {
            Ok(at) => {
                self.entries[at].count += 1;
                self.entries[at].values.insert(0, value);
            }
            Err(at) => self.entries.insert(at, Entry { id, count: 1, values: vec![value] }),
        }
    }

    fn take_one(&mut self) -> V {
        assert!(self.anonymous.len() == 1, "a client writes one value");
        self.anonymous.remove(0)
    }
}

impl<I: Ord + Copy, V: Clone + Ord> DvvSet<I, V> {
    /// Merges two sets. The result has both causal histories. A value survives if both sets have
    /// it, or if one set has it and the other has never seen it. The merge is commutative,
    /// associative and idempotent for sets that replicas build with [`update_at`](Self::update_at).
    pub(crate) fn sync(&self, other: &Self) -> Self {
        let anonymous = match self.ordering(other) {
            Some(Ordering::Less) => other.anonymous.clone(),
            Some(Ordering::Greater) => self.anonymous.clone(),
            _ => {
                let mut both = [self.anonymous.clone(), other.anonymous.clone()].concat();
                sim::sorted::sort_by(&mut both, Ord::cmp);
                both.dedup();
                both
            }
        };
        let mut set = DvvSet { entries: self.entries.clone(), anonymous };
        for theirs in &other.entries {
            match set.find(theirs.id) {
                Ok(at) => set.entries[at] = merged(&set.entries[at], theirs),
                Err(at) => set.entries.insert(at, theirs.clone()),
            }
        }
        set
    }

    /// Applies a client's write at replica `id`, whose current set is `server`. `self` holds the
    /// new value and its context. The value replaces the values whose dots the context covers.
    ///
    /// As in `dvvset.erl`, the server's anonymous values are dropped only if the context is
    /// strictly greater than the server's vector. A value that combines siblings
    /// therefore survives a write whose context equals that vector.
    ///
    /// # Panics
    ///
    /// Panics unless `self` is a client's set, which has exactly one anonymous value.
    pub(crate) fn update_at(mut self, server: &Self, id: I) -> Self {
        let value = self.take_one();
        let mut set = self.sync(server);
        set.event(id, value);
        set
    }
}

/// Merges two entries of the same replica. A value survives if both entries have it, or if the
/// other entry has never seen it (its write number is above that entry's count).
fn merged<I: Copy, V: Clone>(a: &Entry<I, V>, b: &Entry<I, V>) -> Entry<I, V> {
    let (newer, older) = if a.count >= b.count { (a, b) } else { (b, a) };
    // Returns the highest write number that an entry knows to be overwritten.
    let last_overwritten = |entry: &Entry<I, V>| entry.count - entry.values.len() as u64;
    let keep = newer.count - last_overwritten(newer).max(last_overwritten(older)).min(newer.count);
    let values = newer.values.iter().take(keep as usize).cloned().collect();
    Entry { id: newer.id, count: newer.count, values }
}
