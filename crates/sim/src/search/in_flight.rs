//! The model checkers' representation of messages in flight. A message is reference-counted,
//! because thousands of search states contain the same message.

#[cfg(target_arch = "wasm32")]
use super::hash;
// Native builds use a 64-bit hash. Their parallel search identifies states by hash alone, so a
// collision between two messages could make it skip a state.
#[cfg(not(target_arch = "wasm32"))]
use super::wide_hash::wide_hash as hash;
use crate::sorted::SortedMap;
use crate::time::NodeId;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::rc::Rc;

/// The cached hash of a message.
#[cfg(target_arch = "wasm32")]
type CachedHash = u32;
#[cfg(not(target_arch = "wasm32"))]
type CachedHash = u64;

/// An in-flight message as `(from, to, message)`. The whole set of messages is copied and hashed on
/// every send and delivery. To keep that cheap, a message is reference-counted and caches its hash.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Packet<M: Eq> {
    sent: Rc<(NodeId, NodeId, M)>,
    hash: CachedHash,
}

impl<M: Clone + Eq + Hash> Packet<M> {
    /// Wraps a copy of `message` and computes its hash.
    pub fn new(from: NodeId, to: NodeId, message: &M) -> Self {
        let sent = Rc::new((from, to, message.clone()));
        Packet { hash: hash(&sent) as CachedHash, sent }
    }

    /// Whether sender, receiver and message all match.
    pub fn matches(&self, from: NodeId, to: NodeId, message: &M) -> bool {
        self.0 == from && self.1 == to && self.2 == *message
    }
}

impl<M: Eq> Deref for Packet<M> {
    type Target = (NodeId, NodeId, M);

    fn deref(&self) -> &Self::Target {
        &self.sent
    }
}

impl<M: Eq> Hash for Packet<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.hash.hash(state);
    }
}

/// Adds one copy of `packet` to the multiset `mail`.
pub fn add<L: Ord>(mail: &mut SortedMap<L, u8>, packet: L) {
    let count = mail.entry(packet).or_insert(0);
    *count = count.saturating_add(1);
}

/// Removes from the multiset `mail` one copy of the first message that satisfies `is_match`.
pub fn remove_first_match<L>(mail: &mut SortedMap<L, u8>, is_match: impl Fn(&L) -> bool) {
    if let Some((_, count)) = mail.iter_mut().find(|(packet, _)| is_match(packet)) {
        *count -= 1;
    }
    mail.retain(|_, count| *count > 0);
}
