//! The types for cluster membership: the set of voters (a configuration), and a leader's queue of
//! pending changes to it. The last voter cannot be removed. The steps of a membership change are in
//! `membership.rs`.
//!
//! A new configuration is stored as a log entry. Each node uses the latest configuration in its
//! log, whether or not that entry is committed. If the entry is removed from the log, the previous
//! configuration takes effect again.

use super::rules::majority;
use sim::{LocalTime, NodeId};
use std::hash::{Hash, Hasher};

/// A configuration: the set of voters, as a bit set over the first 16 node ids.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Voters(pub(crate) u16);

/// A single-server membership change.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    /// Makes this node a voter.
    Add(NodeId),
    /// Removes this node from the voters.
    Remove(NodeId),
}

impl Voters {
    /// Returns the set of the first `count` nodes.
    pub(crate) const fn first(count: u16) -> Voters {
        Voters(((1_u32 << count) - 1) as u16)
    }

    /// Whether `id` is a voter.
    pub(crate) fn has(self, id: NodeId) -> bool {
        self.0.checked_shr(u32::from(id.0)).is_some_and(|rest| rest & 1 == 1)
    }

    /// Returns the voters in id order.
    pub(crate) fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..16).map(NodeId).filter(move |id| self.has(*id))
    }

    /// Returns the number of voters.
    pub(crate) fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns the size of a majority.
    pub(crate) fn majority(self) -> usize {
        majority(self.count())
    }

    /// Returns the union with `others`.
    pub(crate) fn with(self, others: Voters) -> Voters {
        Voters(self.0 | others.0)
    }

    /// Returns the set after `change`. The last voter is never removed, because nothing could be
    /// decided without one.
    pub(crate) fn after(self, change: Change) -> Voters {
        match change {
            Change::Add(id) => Voters(self.0 | 1 << id.0),
            Change::Remove(id) if self.0 == 1 << id.0 => self,
            Change::Remove(id) => Voters(self.0 & !(1 << id.0)),
        }
    }
}

/// Wraps state that few runs use. Its default value adds nothing to a hash.
///
/// Digests need it: they cover these fields only when set, so that the digests in stored links stay
/// valid. A new field does not need it, because digests cover only what `fingerprint.rs` lists.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HashIfSet<T>(pub(crate) T);

impl<T: Default + PartialEq + Hash> Hash for HashIfSet<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 == T::default() {
            // Mark the unset field, or the parallel search would take the states (unset, x) and (x,
            // unset) for one. Its hasher notices an empty slice, which most hashers ignore.
            state.write(&[]);
        } else {
            self.0.hash(state);
        }
    }
}

/// Membership changes that a leader has accepted but not yet appended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Changes {
    /// The changes, in request order.
    pub(crate) queue: Vec<Change>,
    /// The catch-up progress of the new node, if the first queued change adds one.
    pub(crate) learner: Option<Learner>,
}

/// A node that catches up before it becomes a voter. Catching up takes one or more rounds. Each
/// round replicates the entries that the leader had when the round began (Ongaro 2014, 4.2.1).
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Learner {
    /// The learner's id.
    pub(crate) node: NodeId,
    /// The number of the current round, starting at 1.
    pub(crate) round: u8,
    /// The log index that the learner must reach to complete the current round.
    pub(crate) until: u32,
    /// Start of the round, on the leader's monotonic clock.
    pub(crate) began: LocalTime,
    /// The learner's matchIndex at the last progress check.
    pub(crate) matched: Option<u32>,
    /// The time at which `matched` last advanced.
    pub(crate) since: LocalTime,
}

/// A node's membership status, as an observer sees it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum MembershipStatus {
    /// A voter.
    Votes,
    /// A learner that is catching up in order to become a voter.
    Copies,
    /// A standby node that has never been a voter.
    StandsBy,
    /// A former voter.
    Removed,
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::search::hash;

    #[test]
    fn sets_change_by_one_node_and_never_become_empty() {
        let (a, b, d) = (NodeId(0), NodeId(1), NodeId(3));
        let three = Voters::first(3);
        assert_eq!((three.count(), three.majority(), three.has(d)), (3, 2, false));
        let four = three.after(Change::Add(d));
        assert_eq!((four.count(), four.majority(), four.has(d)), (4, 3, true));
        assert_eq!(
            four.after(Change::Remove(a)).iter().map(|id| id.0).collect::<Vec<_>>(),
            [1, 2, 3]
        );
        let one = Voters::first(2).after(Change::Remove(b));
        assert_eq!((one, one.after(Change::Remove(a))), (Voters::first(1), one));
        assert!(!three.has(NodeId(200)), "the event stream, say");
    }

    /// If two configurations differ by one node, their majorities always overlap. If they differ by
    /// two nodes, their majorities may be disjoint (Ongaro 2014, Figure 4.3).
    #[test]
    fn majorities_of_sets_one_node_apart_always_meet() {
        for count in 1..9 {
            let (old, new) = (Voters::first(count), Voters::first(count + 1));
            assert!(old.majority() + new.majority() > new.count(), "{count}");
        }
        let (old, new) = (Voters::first(3), Voters::first(5));
        assert_eq!(old.majority() + new.majority(), new.count());
    }

    #[test]
    fn a_default_value_does_not_affect_the_hash() {
        assert_eq!(hash(&(7, HashIfSet(None::<u8>), 8)), hash(&(7, 8)));
        assert_ne!(hash(&(7, HashIfSet(Some(0_u8)), 8)), hash(&(7, 8)));
    }
}
