//! Plain version vectors: how they compare, which versions survive a write or a merge, and pruning,
//! which drops a vector's oldest entries.
//!
//! Version vectors come from Parker and others (1983). Every version has its own vector, with an
//! entry for each replica that accepted (coordinated) a write. One vector *descends from* another
//! if it is at least as large in every entry.
//!
//! For example, neither of `[2, 0, 0]` and `[0, 1, 0]` descends from the other. Their versions are
//! concurrent, which is a conflict. `[2, 1, 0]` descends from both, so its version replaces them.
//!
//! Plain vectors have a weakness. Suppose that two clients read the same version, and both write
//! through replica A, which owns the leftmost entry. Their writes get `[1, 0, 0]` and `[2, 0, 0]`.
//! The later write then seems to include the earlier write, and so replaces it. Yet the second
//! client never saw the earlier write.

use super::version::Version;
use sim::sorted::sort_by_key;
use sim::{Dot, LexicographicClock, LocalTime, NodeId, SortedMap, Span, VectorClock};
use std::cmp::Ordering;

/// The causal relation of one version vector to another.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum CausalOrder {
    /// The vectors are equal.
    Same,
    /// The second vector descends from the first.
    Before,
    /// The first vector descends from the second.
    After,
    /// Neither descends from the other, so the versions conflict.
    Concurrent,
}

/// Returns the causal relation of `one` to `other`. Missing entries count as 0.
pub(crate) fn causal_order<K: Ord + Copy>(
    one: &VectorClock<K>,
    other: &VectorClock<K>,
) -> CausalOrder {
    match one.partial_cmp(other) {
        Some(Ordering::Equal) => CausalOrder::Same,
        Some(Ordering::Less) => CausalOrder::Before,
        Some(Ordering::Greater) => CausalOrder::After,
        None => CausalOrder::Concurrent,
    }
}

/// A policy for removing old entries from a vector. It has the four thresholds of Riak's
/// `vclock:prune`. Dynamo limits only the number of entries (DeCandia and others 2007).
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pruning {
    /// A vector with at most this many entries is not pruned.
    pub(crate) small: usize,
    /// A vector with more than this many entries loses its oldest ones, unless `small` or `young`
    /// protects it.
    pub(crate) big: usize,
    /// A vector whose oldest entry is younger than this is not pruned.
    pub(crate) young: Span,
    /// An entry older than this is removed, unless the vector has at most `small` entries.
    pub(crate) old: Span,
}

impl Pruning {
    /// Returns Dynamo's policy: keep the most recently updated entries, regardless of age. `most`
    /// is their maximum number.
    pub(crate) const fn to(most: usize) -> Pruning {
        Pruning { small: most, big: most, young: Span(0), old: Span(u64::MAX) }
    }
}

/// Removes the oldest entries of `vector` by `rule` and returns their keys, oldest first.
///
/// `ages` holds the moment of each entry's last update, and an entry's age is measured from then to
/// `now`. An entry that is missing from `ages` counts as the oldest. Of two equally old entries,
/// the one with the lower key is removed first, so that all replicas prune the same entries.
/// Entries for which `keep` returns true are never removed.
pub(crate) fn prune<K: Ord + Copy>(
    vector: &mut VectorClock<K>,
    (ages, now): (&SortedMap<K, LocalTime>, LocalTime),
    rule: Pruning,
    keep: impl Fn(K) -> bool,
) -> Vec<K> {
    let updated_at = |who: &K| ages.get(who).copied().unwrap_or(LocalTime(i64::MIN));
    let mut pruned: Vec<K> =
        vector.entries().map(|(who, _)| who).filter(|who| !keep(*who)).collect();
    sort_by_key(&mut pruned, |who| (updated_at(who), *who));
    let stays = |len: usize, who: &K| {
        let age = now.since(updated_at(who));
        len <= rule.small || age < rule.young || (len <= rule.big && age <= rule.old)
    };
    let sizes = (0..=vector.len()).rev();
    let first = sizes.zip(&pruned).position(|(len, who)| stays(len, who));
    pruned.truncate(first.unwrap_or(pruned.len()));
    pruned.iter().for_each(|who| vector.set(*who, 0));
    pruned
}

/// A version and its vector.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sibling {
    /// The version's causal history, including the version itself.
    pub(crate) vector: LexicographicClock,
    /// The version.
    pub(crate) version: Version,
}

/// A function that compares two vectors. The correct one is [`causal_order`].
pub(crate) type Compare<K = NodeId> = fn(&VectorClock<K>, &VectorClock<K>) -> CausalOrder;

/// The broken comparison that is used if the rule `by-entry` is off. It compares the sums of the
/// entries, so it never finds two vectors concurrent.
pub(crate) fn by_sum(one: &VectorClock, other: &VectorClock) -> CausalOrder {
    let sum = |vector: &VectorClock| vector.entries().map(|(_, count)| count).sum::<u64>();
    match sum(one).cmp(&sum(other)) {
        Ordering::Equal => CausalOrder::Same,
        Ordering::Less => CausalOrder::Before,
        Ordering::Greater => CausalOrder::After,
    }
}

/// Returns the entrywise maximum of the siblings' vectors.
pub(crate) fn join(siblings: &[Sibling]) -> VectorClock {
    let mut all = VectorClock::new();
    siblings.iter().for_each(|sibling| all.merge(&sibling.vector.0));
    all
}

/// Stores a write, replacing every sibling that it descends from.
///
/// `context` is the vector that the writer had read. The new vector is `context` with one entry set
/// from `version.dot`. For example, `[1, 2, 0]` and warehouse A's third write give `[3, 2, 0]`.
pub(crate) fn write(siblings: &mut Vec<Sibling>, version: Version, context: &VectorClock) {
    let Dot { participant, sequence_number } = version.dot;
    let mut vector = context.clone();
    vector.set(participant, sequence_number);
    siblings.retain(|sibling| !vector.covers(&sibling.vector.0));
    insert_sorted(siblings, Sibling { vector: LexicographicClock(vector), version });
}

/// Returns the versions in `all` that have no descendant, in their original order. Of several
/// versions with equal vectors, only the first is kept. This is the list that Dynamo returns when a
/// read finds the versions in `all` (DeCandia and others 2007).
pub(crate) fn newest<K: Ord + Copy, T: Clone>(
    all: &[T],
    vector: impl Fn(&T) -> &VectorClock<K>,
    compare: Compare<K>,
) -> Vec<T> {
    let order = |at: usize, other: usize| compare(vector(&all[at]), vector(&all[other]));
    let stays = |at: &usize| {
        let older = (0..all.len()).any(|other| order(*at, other) == CausalOrder::Before);
        !older && (0..*at).all(|other| order(*at, other) != CausalOrder::Same)
    };
    (0..all.len()).filter(stays).map(|at| all[at].clone()).collect()
}

/// Merges two sibling lists. Returns the versions that have no descendant, sorted by dot.
pub(crate) fn sync(ours: &[Sibling], theirs: &[Sibling], compare: Compare) -> Vec<Sibling> {
    let both: Vec<&Sibling> = ours.iter().chain(theirs).collect();
    let mut all = newest(&both, |one| &one.vector.0, compare);
    sort_by_key(&mut all, |one| one.version.dot);
    all.into_iter().cloned().collect()
}

/// Inserts `sibling`, keeping the list sorted by dot.
fn insert_sorted(siblings: &mut Vec<Sibling>, sibling: Sibling) {
    let at = siblings.partition_point(|other| other.version.dot < sibling.version.dot);
    siblings.insert(at, sibling);
}

/// Applies [`prune`] to every sibling's vector, always keeping its coordinator's entry. Returns the
/// keys of the removed entries.
pub(crate) fn prune_all(
    siblings: &mut [Sibling],
    ages: (&SortedMap<NodeId, LocalTime>, LocalTime),
    rule: Pruning,
) -> Vec<NodeId> {
    let one = |sibling: &mut Sibling| {
        let own = sibling.version.dot.participant;
        prune(&mut sibling.vector.0, ages, rule, |who| who == own)
    };
    siblings.iter_mut().flat_map(one).collect()
}
