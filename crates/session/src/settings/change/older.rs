//! Keeps a change of settings while the reader adds or removes faults in a chapter. Its card then
//! folds below the **What if** card, and its **Undo** keeps the faults.

use crate::Session;
use std::rc::Rc;

impl Session {
    /// Whether the reader has edited the faults since the change of settings.
    pub fn has_later_fault_edits(&self) -> bool {
        self.before().is_some_and(|before| before.is_older)
    }

    /// Returns this session with the change that `earlier`, which has the same settings, shows.
    pub(crate) fn with_older_change_of(self, earlier: &Session) -> Session {
        let Some(before) = earlier.before() else { return self };
        let names = self.declared.params.iter().map(|param| param.name);
        let mut reverted: Vec<_> = names.map(|name| (name, before.link.param(name))).collect();
        reverted.retain(|(name, text)| self.link.param(name) != *text);
        let Some(undone) = self.applied(&reverted) else { return self };
        let link = self.with_own_origin(undone.link);
        let mut next = self.with_before(link, before.typed.clone());
        if let Some(older) = next.before.as_mut().map(Rc::make_mut) {
            older.is_older = true;
            older.ends_series = before.ends_series;
        }
        next
    }

    /// Marks the change as that of a typed link. It is older than the link's faults, and a click
    /// after it gets a card of its own.
    pub(crate) fn with_change_as_typed(mut self) -> Session {
        let has_what_if = self.has_what_if();
        if let Some(before) = self.before.as_mut().map(Rc::make_mut) {
            before.is_older = has_what_if;
            before.ends_series = true;
        }
        self
    }
}
