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
//! that is not stored yet, or the result of combining siblings with `reconcile`.
//!
//! ```
//! # testing::facade!(version_vector);
//! use patternscope::patterns::version_vector::dvvset::DvvSet;
//!
//! // Two clients write at replica a, the second without having read the first.
//! let first = DvvSet::new("v1").update('a');
//! let both = DvvSet::new("v2").update_at(&first, 'a');
//! assert_eq!(both, DvvSet::of([('a', 2, vec!["v2", "v1"])], vec![]));
//! // A third client has read both values, so its write replaces them.
//! let third = DvvSet::with_context(&both.join(), "v3").update_at(&both, 'b');
//! assert_eq!(third, DvvSet::of([('a', 2, vec![]), ('b', 1, vec!["v3"])], vec![]));
//! ```
//!
//! The names follow the authors' `dvvset.erl`, with two exceptions: `size` is [`DvvSet::len`], and
//! the `update` that takes a server's set is [`DvvSet::update_at`].

use sim::VectorClock;
use std::cmp::Ordering;

/// The entry of one replica.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry<I, V> {
    /// The replica's id.
    pub id: I,
    /// Number of this replica's writes in the causal history.
    pub count: u64,
    /// The values of the replica's latest writes that have not been overwritten, newest first.
    /// There are at most `count` of them.
    pub values: Vec<V>,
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
    /// Creates a client's set for a blind write: one value and no causal history.
    pub fn new(value: V) -> Self {
        DvvSet::new_list(vec![value])
    }

    /// Creates a set with several values and no causal history.
    pub fn new_list(values: Vec<V>) -> Self {
        DvvSet { entries: Vec::new(), anonymous: values }
    }

    /// Creates a client's set with one value and the `context` that the client has read. The
    /// context comes from [`join`](Self::join).
    pub fn with_context(context: &VectorClock<I>, value: V) -> Self {
        DvvSet::with_context_list(context, vec![value])
    }

    /// Creates a set with several values under one context.
    pub fn with_context_list(context: &VectorClock<I>, values: Vec<V>) -> Self {
        let entry = |(id, count)| Entry { id, count, values: Vec::new() };
        DvvSet { entries: context.entries().map(entry).collect(), anonymous: values }
    }

    /// Creates a set from entries of the form `(replica, count, values newest first)` and from
    /// anonymous values.
    ///
    /// # Panics
    ///
    /// Panics if a replica occurs twice, or if an entry has more values than its count.
    pub fn of(entries: impl IntoIterator<Item = (I, u64, Vec<V>)>, anonymous: Vec<V>) -> Self {
        let mut set = DvvSet { entries: Vec::new(), anonymous };
        for (id, count, values) in entries {
            assert!(values.len() as u64 <= count, "every value has a dot");
            let at = set.find(id).expect_err("a replica has one entry");
            set.entries.insert(at, Entry { id, count, values });
        }
        set
    }

    /// Returns the entries, sorted by replica id.
    pub fn entries(&self) -> &[Entry<I, V>] {
        &self.entries
    }

    /// Returns the values that have no dot.
    pub fn anonymous(&self) -> &[V] {
        &self.anonymous
    }

    fn find(&self, id: I) -> Result<usize, usize> {
        self.entries.binary_search_by(|entry| entry.id.cmp(&id))
    }

    /// Returns the version vector of the causal history. A reader passes it as its next write's
    /// context.
    pub fn join(&self) -> VectorClock<I> {
        self.entries.iter().map(|entry| (entry.id, entry.count)).collect()
    }

    /// Returns the ids of the replicas that have written.
    pub fn ids(&self) -> impl Iterator<Item = I> {
        self.entries.iter().map(|entry| entry.id)
    }

    /// Returns all values: the anonymous ones, then each replica's values, newest first.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.anonymous.iter().chain(self.entries.iter().flat_map(|entry| &entry.values))
    }

    /// Returns the number of values.
    #[doc(alias = "size")]
    pub fn len(&self) -> usize {
        self.values().count()
    }

    /// Whether the set has no values.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Compares the causal histories, ignoring the values. `Less` means that `other` has seen every
    /// write that `self` has seen and more, and `None` means that the sets are concurrent.
    pub fn ordering(&self, other: &Self) -> Option<Ordering> {
        self.join().partial_cmp(&other.join())
    }

    /// Whether this set's causal history is strictly contained in that of `other`.
    pub fn less(&self, other: &Self) -> bool {
        self.ordering(other) == Some(Ordering::Less)
    }

    /// Whether both sets have the same causal history and the same number of values per replica.
    pub fn equal(&self, other: &Self) -> bool {
        let shape = |entry: &Entry<I, V>| (entry.id, entry.count, entry.values.len());
        self.entries.iter().map(shape).eq(other.entries.iter().map(shape))
    }

    /// Increments the count of replica `id` and adds `value` as its newest write.
    pub fn event(&mut self, id: I, value: V) {
        match self.find(id) {
            Ok(at) => {
                self.entries[at].count += 1;
                self.entries[at].values.insert(0, value);
            }
            Err(at) => self.entries.insert(at, Entry { id, count: 1, values: vec![value] }),
        }
    }

    /// Stores a client's single value as a write at replica `id`, when the replica has no set for
    /// this record yet.
    ///
    /// # Panics
    ///
    /// Panics unless `self` is a client's set, which has exactly one anonymous value.
    pub fn update(mut self, id: I) -> Self {
        let value = self.take_one();
        self.event(id, value);
        self
    }

    fn take_one(&mut self) -> V {
        assert!(self.anonymous.len() == 1, "a client writes one value");
        self.anonymous.remove(0)
    }

    /// Returns a set with the same causal history and with `transform` applied to every value.
    pub fn map<W>(&self, transform: impl Fn(&V) -> W) -> DvvSet<I, W> {
        let entry = |entry: &Entry<I, V>| Entry {
            id: entry.id,
            count: entry.count,
            values: entry.values.iter().map(&transform).collect(),
        };
        let entries = self.entries.iter().map(entry).collect();
        DvvSet { entries, anonymous: self.anonymous.iter().map(&transform).collect() }
    }

    /// Combines all values into one anonymous value, which represents the whole causal history.
    pub fn reconcile(&self, make: impl FnOnce(Vec<&V>) -> V) -> Self {
        DvvSet::with_context(&self.join(), make(self.values().collect()))
    }

    /// Returns the newest value according to `at_most`, or `None` if the set has no values.
    /// `at_most(a, b)` must return whether `a` is not newer than `b`.
    ///
    /// The candidates are each replica's latest write, followed by the anonymous values. In a tie,
    /// the later candidate wins. A replica's earlier writes are skipped, because they cannot be
    /// newer than its latest.
    pub fn last(&self, at_most: impl Fn(&V, &V) -> bool) -> Option<&V> {
        self.newest(at_most).map(|(_, value)| value)
    }

    /// Applies last-writer-wins: returns a set that keeps only the newest value, in its original
    /// entry. See [`last`](Self::last).
    pub fn lww(&self, at_most: impl Fn(&V, &V) -> bool) -> Self {
        let Some((id, value)) = self.newest(at_most) else { return self.clone() };
        let mut set = DvvSet::with_context_list(&self.join(), Vec::new());
        match id.map(|id| set.find(id).expect("it has an entry")) {
            Some(at) => set.entries[at].values.push(value.clone()),
            None => set.anonymous.push(value.clone()),
        }
        set
    }

    fn newest(&self, at_most: impl Fn(&V, &V) -> bool) -> Option<(Option<I>, &V)> {
        let first = |entry| -> Option<(Option<I>, &V)> {
            let Entry { id, values, .. }: &Entry<I, V> = entry;
            Some((Some(*id), values.first()?))
        };
        let dotted = self.entries.iter().filter_map(first);
        let all = dotted.chain(self.anonymous.iter().map(|value| (None, value)));
        all.reduce(|a, b| if at_most(a.1, b.1) { b } else { a })
    }
}

impl<I: Ord + Copy, V: Clone + Ord> DvvSet<I, V> {
    /// Merges two sets. The result has both causal histories. A value survives if both sets have
    /// it, or if one set has it and the other has never seen it. The merge is commutative,
    /// associative and idempotent for sets that replicas build with [`update_at`](Self::update_at).
    pub fn sync(&self, other: &Self) -> Self {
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

    /// Merges all `sets` with [`sync`](Self::sync). The result is empty if there are none.
    pub fn sync_all<'s>(sets: impl IntoIterator<Item = &'s Self>) -> Self
    where
        Self: 's,
    {
        sets.into_iter().fold(DvvSet::default(), |all, one| all.sync(one))
    }

    /// Applies a client's write at replica `id`, whose current set is `server`. `self` holds the
    /// new value and its context. The value replaces the values whose dots the context covers.
    ///
    /// As in `dvvset.erl`, the server's anonymous values are dropped only if the context is
    /// strictly greater than the server's vector. A value from [`reconcile`](Self::reconcile)
    /// therefore survives a write whose context equals that vector.
    ///
    /// # Panics
    ///
    /// Panics unless `self` is a client's set, which has exactly one anonymous value.
    pub fn update_at(mut self, server: &Self, id: I) -> Self {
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
