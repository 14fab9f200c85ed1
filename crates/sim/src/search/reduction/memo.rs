//! Caches the work of symmetry reduction. That reduction recognizes states that differ only in the
//! names of interchangeable nodes.
//!
//! A state consists of parts, such as one node's state or the messages in flight. Two things are
//! cached for each distinct part. The first is the part's profile, which summarizes what the part
//! says about each interchangeable node. The second is a renamed copy of the part for each
//! permutation of those nodes.

use super::Rename;
use crate::random::splitmix64_finalize;
use crate::search::interning::{Index, Interner, hash_key, keys_equal};
use crate::search::{Space, hash};
use crate::symmetry::{Renaming, Symmetry};
use std::hash::Hash;
use std::rc::Rc;

/// The memoized renamings of one kind of part.
pub(super) struct Memo<S: Space, T> {
    rename: Rename<S, T>,
    /// The profile of each part, indexed by id, or `None` if it has not been computed.
    profiles: Vec<Option<Profile>>,
    /// The keys of past `renamed` calls, concatenated. A key is the part's id, followed by each
    /// node's class from `Profile::ByNode`. Permutations that differ only within a class have the
    /// same result, and so share a key.
    cache_keys: Vec<u32>,
    /// Maps a cache key to its position in `renamed`.
    index: Index,
    /// The id of the renamed part for each cache key.
    renamed: Vec<u32>,
}

/// A summary of what a part says about each interchangeable node. Nodes are identified by their
/// index in `Symmetry::nodes`.
pub(super) enum Profile {
    /// The part mentions no interchangeable node, so it has this same hash for every node.
    Uniform(u64),
    /// For each node, a hash and a class. The hash covers what the part says about that node (its
    /// projection). Two nodes are in the same class if swapping them leaves the part unchanged.
    ByNode(Vec<(u64, u32)>),
}

impl<S: Space, T: Clone + Eq + Hash> Memo<S, T> {
    pub(super) fn new(rename: Rename<S, T>) -> Self {
        let (cache_keys, renamed) = (Vec::new(), Vec::new());
        Memo { rename, profiles: Vec::new(), cache_keys, index: Index::default(), renamed }
    }

    /// Returns the profile of the part `id`.
    #[inline]
    pub(super) fn profile(
        &mut self,
        symmetry: &Symmetry<S::Protocol>,
        parts: &Interner<T>,
        id: u32,
    ) -> &Profile {
        if self.profiles.get(id as usize).is_none_or(Option::is_none) {
            self.add_profile(symmetry, &parts.get(id), id as usize);
        }
        self.profiles[id as usize].as_ref().expect("added above")
    }

    #[cold]
    fn add_profile(&mut self, symmetry: &Symmetry<S::Protocol>, part: &T, id: usize) {
        let nodes = &symmetry.nodes[..];
        let project = |renaming: &Renaming| hash(&self.apply(symmetry, part, renaming));
        let renaming = Renaming::projection(nodes, nodes[0]);
        let first = project(&renaming);
        let profile = if renaming.is_used() {
            let mut by_node = vec![(first, 0)];
            for (class, node) in (1..).zip(&nodes[1..]) {
                let is_alike = |at: &usize| {
                    let (one, other) = (nodes[*at], *node);
                    let swap = Renaming::permutation([one, other].into_iter(), &[other, one]);
                    self.apply(symmetry, part, &swap) == *part
                };
                // A class is numbered by the index of its first node. Compare only with the first
                // node of each class.
                let alike = (0..by_node.len())
                    .rev()
                    .filter(|at| by_node[*at].1 as usize == *at)
                    .find(is_alike);
                let new = || (project(&Renaming::projection(nodes, *node)), class);
                by_node.push(alike.map_or_else(new, |at| by_node[at]));
            }
            Profile::ByNode(by_node)
        } else {
            Profile::Uniform(first)
        };
        self.profiles.resize_with(self.profiles.len().max(id + 1), || None);
        self.profiles[id] = Some(profile);
    }

    /// Renames the nodes in the part `id`, so that node `order[i]` becomes node `i`, and returns
    /// the id of the result. The part's profile must have been computed.
    #[inline]
    pub(super) fn renamed(
        &mut self,
        symmetry: &Symmetry<S::Protocol>,
        parts: &mut Interner<T>,
        id: u32,
        order: &[u32],
    ) -> u32 {
        let Profile::ByNode(by_node) = self.profiles[id as usize].as_ref().expect("a profile")
        else {
            return id;
        };
        let start = self.cache_keys.len();
        self.cache_keys.push(id);
        self.cache_keys.extend(order.iter().map(|at| by_node[*at as usize].1));
        let cache_key = &self.cache_keys[start..];
        let is_match =
            |at: u32| keys_equal(&self.cache_keys[at as usize * cache_key.len()..], cache_key);
        let hash = hash_key(cache_key);
        if let Some(at) = self.index.find(hash, is_match) {
            self.cache_keys.truncate(start);
            return self.renamed[at as usize];
        }
        let nodes = &symmetry.nodes;
        let renaming = Renaming::permutation(order.iter().map(|at| nodes[*at as usize]), nodes);
        let renamed = parts.intern(&Rc::new(self.apply(symmetry, &parts.get(id), &renaming)), None);
        self.index.add(hash);
        self.renamed.push(renamed);
        renamed
    }

    fn apply(&self, symmetry: &Symmetry<S::Protocol>, part: &T, renaming: &Renaming) -> T {
        let mut part = part.clone();
        (self.rename)(&mut part, symmetry, renaming);
        part
    }
}

impl Profile {
    /// Returns the hash of the projection onto `node`.
    #[inline]
    pub(super) fn of(&self, node: usize) -> u64 {
        match self {
            Profile::Uniform(hash) => *hash,
            Profile::ByNode(by_node) => by_node[node].0,
        }
    }

    /// Adds this profile's hashes to `signatures`. A node's signature is a hash of what the whole
    /// state says about that node. `salt` distinguishes this part of the state from the other
    /// parts.
    #[inline]
    pub(super) fn add_to(&self, signatures: &mut [u64], salt: usize) {
        if let Profile::ByNode(by_node) = self {
            let factor = splitmix64_finalize(salt as u64 + 1) | 1;
            for (signature, (hash, _)) in signatures.iter_mut().zip(by_node) {
                *signature = signature.wrapping_add(hash.wrapping_mul(factor));
            }
        }
    }
}
