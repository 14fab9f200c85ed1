//! Symmetry reduction: recognizes states that differ only in the names of interchangeable nodes.
//!
//! Such states are recognized by converting them to one canonical form. Each interchangeable node
//! gets a signature: a hash of everything in the state that concerns that node. Renaming the nodes
//! in signature order gives the canonical form.
//!
//! Two nodes can have equal signatures, because of a true tie or a hash collision. The search may
//! then miss a duplicate state. However, the search never merges states that are not equivalent,
//! because a canonical form is always the original state with its nodes renamed.
//!
//! The canonical form serves only to recognize duplicates. When several states share a form, the
//! search continues from the first such state that it finds, and keeps that state's real node
//! names. So every path is a real execution, and the counterexample is the same as without the
//! reduction.

mod memo;

use super::Space;
use super::interning::{Index, hash_key, keys_equal};
use super::state::InternedStateParts;
use crate::protocol::Protocol;
use crate::symmetry::{Renaming, Symmetry};
use crate::world::NodeSlot;
use memo::Memo;

/// A reduction of the space `S`. A search uses it as a trait object, so that its code is linked
/// only for protocols that declare a symmetry.
pub(crate) trait Reduction<S: Space> {
    /// Returns the key of the canonical form of the state `key`. A key lists the ids under which
    /// `parts` stores a state's nodes, history, messages and remaining state.
    fn canonical(&mut self, parts: &mut InternedStateParts<S>, key: &[u32]) -> &[u32];
    /// Records the canonical form of the state `key`. Returns false if it was recorded before.
    fn insert(&mut self, parts: &mut InternedStateParts<S>, key: &[u32]) -> bool;
}

/// A function that renames the nodes in a part of the states of `S`.
pub(crate) type Rename<S, T> = fn(&mut T, &Symmetry<<S as Space>::Protocol>, &Renaming);

/// The reduction by all permutations of one set of nodes.
pub(crate) struct SymmetryReduction<S: Space> {
    symmetry: Symmetry<S::Protocol>,
    /// For each node id, that node's index in `symmetry.nodes`, or `None` if it is not
    /// interchangeable.
    indices: Vec<Option<usize>>,
    slots: Memo<S, NodeSlot<S::Protocol>>,
    histories: Memo<S, <S::Protocol as Protocol>::History>,
    mails: Memo<S, S::Mail>,
    rests: Memo<S, S::Rest>,
    /// The recorded canonical keys, concatenated, and their index.
    keys: Vec<u32>,
    index: Index,
    /// Reused buffers: the signatures, the node indices sorted by them, and the canonical key.
    signatures: Vec<u64>,
    order: Vec<u32>,
    key: Vec<u32>,
}

impl<S: Space> SymmetryReduction<S> {
    /// Creates the reduction for `symmetry`, which must have at least two nodes.
    pub(crate) fn new(
        symmetry: Symmetry<S::Protocol>,
        rename_mail: Rename<S, S::Mail>,
        rename_rest: Rename<S, S::Rest>,
    ) -> Self {
        let ids = 0..symmetry.nodes.iter().map(|id| id.index() + 1).max().unwrap_or(0);
        let indices = ids.map(|at| symmetry.nodes.iter().position(|id| id.index() == at)).collect();
        SymmetryReduction {
            indices,
            slots: Memo::new(|slot: &mut NodeSlot<_>, symmetry, renaming| {
                slot.rename(symmetry, renaming)
            }),
            histories: Memo::new(|it, symmetry, renaming| (symmetry.rename_history)(it, renaming)),
            mails: Memo::new(rename_mail),
            rests: Memo::new(rename_rest),
            keys: Vec::new(),
            index: Index::default(),
            signatures: vec![0; symmetry.nodes.len()],
            order: Vec::new(),
            key: Vec::new(),
            symmetry,
        }
    }

    /// Computes the signature of each interchangeable node in the state `key`.
    fn compute_signatures(&mut self, parts: &InternedStateParts<S>, key: &[u32]) {
        let (symmetry, signatures) = (&self.symmetry, &mut self.signatures);
        let (slots, &[history, mail, rest]) =
            key.split_last_chunk().expect("a key ends with three shared parts");
        signatures.fill(0);
        for (slot_index, slot) in slots.iter().enumerate() {
            let profile = self.slots.profile(symmetry, &parts.slots, *slot);
            let node_index = self.indices.get(slot_index).copied().flatten();
            // The last argument of `add_to` is a salt that tells the parts of a state apart. All
            // interchangeable nodes use 0, so that a signature does not depend on a node's id.
            profile.add_to(signatures, if node_index.is_some() { 0 } else { 4 + slot_index });
            if let Some(node_index) = node_index {
                signatures[node_index] =
                    signatures[node_index].wrapping_add(profile.of(node_index));
            }
        }
        self.histories.profile(symmetry, &parts.histories, history).add_to(signatures, 1);
        self.mails.profile(symmetry, &parts.mails, mail).add_to(signatures, 2);
        self.rests.profile(symmetry, &parts.rests, rest).add_to(signatures, 3);
    }
}

impl<S: Space> Reduction<S> for SymmetryReduction<S> {
    fn canonical(&mut self, parts: &mut InternedStateParts<S>, key: &[u32]) -> &[u32] {
        self.compute_signatures(parts, key);
        // An insertion sort, which is stable and needs no allocation.
        self.order.clear();
        for (node, signature) in (0..).zip(&self.signatures) {
            let is_before = |other: &u32| self.signatures[*other as usize] <= *signature;
            self.order.insert(self.order.partition_point(is_before), node);
        }
        let (symmetry, order) = (&self.symmetry, &self.order[..]);
        let (slots, &[history, mail, rest]) =
            key.split_last_chunk().expect("a key ends with three shared parts");
        self.key.clear();
        self.key.extend(slots);
        let nodes = &symmetry.nodes;
        for (to, from) in nodes.iter().zip(order) {
            self.key[to.index()] = slots[nodes[*from as usize].index()];
        }
        for slot in &mut self.key {
            *slot = self.slots.renamed(symmetry, &mut parts.slots, *slot, order);
        }
        self.key.extend([
            self.histories.renamed(symmetry, &mut parts.histories, history, order),
            self.mails.renamed(symmetry, &mut parts.mails, mail, order),
            self.rests.renamed(symmetry, &mut parts.rests, rest, order),
        ]);
        &self.key
    }

    fn insert(&mut self, parts: &mut InternedStateParts<S>, key: &[u32]) -> bool {
        let hash = hash_key(self.canonical(parts, key));
        let is_match = |id: u32| keys_equal(&self.keys[id as usize * key.len()..], &self.key);
        let is_new = self.index.find(hash, is_match).is_none();
        if is_new {
            self.index.add(hash);
            self.keys.extend(&self.key);
        }
        is_new
    }
}

pub(super) mod oracle;
