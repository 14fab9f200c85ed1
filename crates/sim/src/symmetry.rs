//! Lets a protocol declare which of its nodes are interchangeable, for symmetry reduction. States
//! that differ only by a permutation of those nodes are equivalent. The untimed model checker needs
//! to visit only one state from each group of equivalent states.

use super::protocol::Protocol;
use super::sorted::{SortedMap, SortedSet};
use super::time::NodeId;
use std::cell::Cell;

/// Interchangeable nodes, and the functions that rename them in a protocol's state.
///
/// Nodes are interchangeable under two conditions. First, it must not matter whether they are
/// renamed before or after a step, such as a delivery. Second, no guarantee may depend on their
/// names. For example, a protocol that breaks ties by node id has no interchangeable nodes.
///
/// Each function must pass every node id in its value to the [`Renaming`].
pub struct Symmetry<P: Protocol> {
    /// The interchangeable nodes. The checker does not rename those that receive a command.
    pub nodes: Vec<NodeId>,
    /// Renames the nodes in a node's state.
    pub rename_node: fn(&mut P::Node, &Renaming),
    /// Renames the nodes in a message.
    pub rename_message: fn(&mut P::Message, &Renaming),
    /// Renames the nodes in a timer.
    pub rename_timer: fn(&mut P::Timer, &Renaming),
    /// Renames the nodes in the history.
    pub rename_history: fn(&mut P::History, &Renaming),
}

/// New names for the interchangeable nodes.
///
/// The checker uses two kinds of renaming:
///
/// - A *permutation* exchanges names among the nodes. Each node still has a name of its own, so the
///   result is an equivalent state.
/// - A *projection* shows what a state says about one node, the kept node. That node gets the name
///   of the first interchangeable node. The others become anonymous: they all share one name, and
///   sets and maps omit them. The result loses information, so it is used only to compare nodes.
pub struct Renaming {
    /// The new name of each interchangeable node, indexed by its id.
    names: Vec<Option<NodeId>>,
    /// The name that all anonymous nodes share, in a projection.
    anonymous: Option<NodeId>,
    /// Whether an interchangeable node has been renamed.
    is_used: Cell<bool>,
}

impl Renaming {
    /// Creates the permutation that renames `from[i]` to `to[i]`.
    pub(super) fn permutation(from: impl Iterator<Item = NodeId>, to: &[NodeId]) -> Renaming {
        let mut names = vec![None; to.iter().max().map_or(0, |last| last.index() + 1)];
        from.zip(to).for_each(|(from, to)| names[from.index()] = Some(*to));
        Renaming { names, anonymous: None, is_used: Cell::new(false) }
    }

    /// Creates the projection onto `kept`, which is one of at least two `nodes`.
    pub(super) fn projection(nodes: &[NodeId], kept: NodeId) -> Renaming {
        let mut renaming = Renaming::permutation(nodes.iter().copied(), nodes);
        for id in nodes {
            renaming.names[id.index()] = Some(nodes[usize::from(*id != kept)]);
        }
        Renaming { anonymous: Some(nodes[1]), ..renaming }
    }

    /// Whether an interchangeable node has been renamed.
    pub(super) fn is_used(&self) -> bool {
        self.is_used.get()
    }

    /// Renames one node.
    #[inline]
    pub fn rename_id(&self, id: &mut NodeId) {
        if let Some(Some(name)) = self.names.get(id.index()) {
            self.is_used.set(true);
            *id = *name;
        }
    }

    /// Returns the new name of a member of a collection, or `None` if it is to be omitted.
    pub fn renamed_member(&self, mut id: NodeId) -> Option<NodeId> {
        self.rename_id(&mut id);
        Some(id).filter(|id| self.anonymous != Some(*id))
    }

    /// Renames the members of a set.
    pub fn rename_set(&self, set: &mut SortedSet<NodeId>) {
        *set = set.iter().filter_map(|id| self.renamed_member(*id)).collect();
    }

    /// Renames the keys of a map.
    pub fn rename_keys<V>(&self, map: &mut SortedMap<NodeId, V>) {
        let entries = std::mem::take(map).into_iter();
        *map = entries.filter_map(|(id, value)| Some((self.renamed_member(id)?, value))).collect();
    }
}
