//! Keeps a change of settings while the reader adds or removes faults in a chapter. Its card then
//! folds below the **What if** card, and its **Undo** keeps the faults.

use super::Before;
use crate::{Session, SettingsView};
use lesson::link::Link;

impl SettingsView<'_> {
    /// Whether the reader has edited the faults since the change of settings.
    pub fn has_later_fault_edits(self) -> bool {
        self.before().is_some_and(|before| before.is_older)
    }

    /// Returns the change that `earlier`, which has the same settings, shows, as it applies here.
    pub(crate) fn older_change_of(self, earlier: &Session) -> Option<Before> {
        let before = earlier.settings().before()?;
        let names = self.declared().params.iter().map(|param| param.name);
        let mut reverted: Vec<_> = names.map(|name| (name, before.link.param(name))).collect();
        reverted.retain(|(name, text)| self.link().param(name) != *text);
        let link = self.story().with_own_origin(self.applied(&reverted)?.link);
        let restored = self.restored_change(link, before.typed.clone())?;
        Some(Before { is_older: true, ends_series: before.ends_series, ..restored })
    }

    /// Like [`restored_change`](Self::restored_change), for a typed link. The change is older than
    /// the link's faults, and a click after it gets a card of its own.
    pub(crate) fn typed_change(self, link: Link, typed: Vec<&'static str>) -> Option<Before> {
        let restored = self.restored_change(link, typed)?;
        Some(Before { is_older: self.story().has_what_if(), ends_series: true, ..restored })
    }
}
