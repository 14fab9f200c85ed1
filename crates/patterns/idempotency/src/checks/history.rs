//! Records which purchases were charged and which idempotency keys have expired, so that the
//! guarantees can be checked.

use crate::engine::message::{Key, Note};
use sim::{OpId, SortedSet};

/// The facts about a run that the guarantees need and that no node keeps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    pub(crate) charged: SortedSet<OpId>,
    /// The first purchase that was charged twice.
    pub(crate) charged_twice: Option<OpId>,
    pub(crate) expired: SortedSet<Key>,
    /// The purchases for which a request arrived after its key had expired.
    pub(crate) late: SortedSet<OpId>,
}

impl History {
    pub(crate) fn record(&mut self, note: &Note) {
        match *note {
            Note::Charges(key, _) => {
                let is_repeat = !self.charged.insert(key.purchase);
                self.charged_twice = self.charged_twice.or(is_repeat.then_some(key.purchase));
            }
            Note::Expires(key) => self.expired.extend([key]),
            Note::Starts(key) if self.expired.contains(&key) => self.late.extend([key.purchase]),
            _ => {}
        }
    }
}
