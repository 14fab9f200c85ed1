//! A message on its way, as thousands of states share it.

use super::hash;
use crate::sim::sorted::SortedMap;
use crate::sim::time::NodeId;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::rc::Rc;

/// From whom, to whom, and what; in this order. The mail is copied and hashed whenever one of its
/// letters comes or goes, so for the others that costs one number each.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Letter<M: Eq> {
    sent: Rc<(NodeId, NodeId, M)>,
    hash: u32,
}

impl<M: Clone + Eq + Hash> Letter<M> {
    /// The letter of this message.
    pub fn new(from: NodeId, to: NodeId, message: &M) -> Self {
        let sent = Rc::new((from, to, message.clone()));
        Letter { hash: hash(&sent) as u32, sent }
    }

    /// Whether it is that of this message.
    pub fn is(&self, from: NodeId, to: NodeId, message: &M) -> bool {
        self.0 == from && self.1 == to && self.2 == *message
    }
}

impl<M: Eq> Deref for Letter<M> {
    type Target = (NodeId, NodeId, M);

    fn deref(&self) -> &Self::Target {
        &self.sent
    }
}

impl<M: Eq> Hash for Letter<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u32(self.hash);
    }
}

/// Puts one more of `letter` into the mail.
pub fn add<L: Ord>(mail: &mut SortedMap<L, u8>, letter: L) {
    let count = mail.entry(letter).or_insert(0);
    *count = count.saturating_add(1);
}

/// Takes one of the first letter out of the mail for which `is_it` is true.
pub fn take<L>(mail: &mut SortedMap<L, u8>, is_it: impl Fn(&L) -> bool) {
    if let Some((_, count)) = mail.iter_mut().find(|(letter, _)| is_it(letter)) {
        *count -= 1;
    }
    mail.retain(|_, count| *count > 0);
}
