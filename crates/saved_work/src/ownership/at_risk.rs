//! Knows which work exists only in this tab, so that the browser asks before leaving, and which
//! stored work is outdated, because a later write has failed. Each feature reports its writes.
//!
//! A full storage refuses any new mark, but allows a removal. So stored work carries two marks, and
//! is outdated once it has lost the second. Work without marks is from version 0.11.0 or earlier.

use super::history::suffix_of;
use super::work::{is_content, name_in};
use super::{Area, StorageKey, Tab, Work};

/// The marks beside the stored work.
pub(super) const TRACKED: &str = "patternscope-tracked-";
pub(super) const CURRENT: &str = "patternscope-current-";
/// In the tab: closing it would lose the work. `static/boot.js` also checks this prefix.
const AT_RISK: &str = "patternscope-at-risk-";
/// In the tab: it holds a newer version than the stored one.
const HELD: &str = "patternscope-held-";
/// In the tab: the person who is there now has changed the work.
const CLAIMED: &str = "patternscope-claimed-";
/// In the tab: another person may have used it earlier.
const HANDED_OVER: &str = "patternscope-handed-over";

/// The result of saving a change.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Saved {
    /// The work is where this computer keeps work.
    Stored,
    /// Only the tab's storage has the change, which therefore lasts through a reload.
    InTab,
    /// Only the page's memory has the change.
    InMemory,
    /// There is no work, or none any more.
    Nothing,
}

impl Tab {
    /// Whether closing this tab would lose work.
    pub fn has_work_at_risk(&self) -> bool {
        !self.marks_of(AT_RISK).is_empty()
    }

    /// Records how a change to `work` was saved.
    pub fn report(&self, work: &Work, saved: Saved) {
        let held = if saved == Saved::Stored { Saved::Nothing } else { saved };
        let name = self.name_of(work);
        let ends_with_tab = self.ends_with_tab(&name);
        let at_risk = if saved == Saved::Stored && ends_with_tab { Saved::InTab } else { held };
        self.mark(self.mark_key(HELD, work), held);
        self.mark(self.mark_key(AT_RISK, work), at_risk);
        self.claim(&name);
        if self.has_own_version(&name) && self.home() == Area::Browser {
            self.outdate_original(&name);
        }
        match saved {
            Saved::Stored => self.mark_current(work),
            Saved::InTab | Saved::InMemory => self.mark_outdated(work),
            Saved::Nothing => self.forget_age(work),
        }
    }

    /// Records where this tab has `work`, of which the browser keeps no version that it outdates.
    pub fn report_in_tab(&self, work: &Work, saved: Saved) {
        self.mark(self.mark_key(AT_RISK, work), saved);
    }

    /// Records that the user has `work` as a file or a link, until its next change. A student's
    /// answers include all their other work.
    pub fn report_exported(&self, work: &Work) {
        self.report_in_tab(work, Saved::Nothing);
        if let Work::Answers(sheet) = work {
            let suffix = self.student_suffix(sheet);
            for key in self.marks_of(AT_RISK).into_iter().filter(|key| key.ends_with(&suffix)) {
                self.mark(key, Saved::Nothing);
            }
        }
    }

    /// Whether this tab has only a stored version of `work` that lacks later changes. Reporting it
    /// as [`Saved::Stored`] makes it current.
    pub fn is_outdated(&self, work: &Work) -> bool {
        let tracked = self.mark_key(TRACKED, work);
        (self.has_stored_mark(TRACKED, work) || self.has_mark(&tracked))
            && !self.has_stored_mark(CURRENT, work)
            && !self.is_held(work)
    }

    /// Returns how the value of `slot` is saved.
    pub fn saved(&self, slot: StorageKey<'_>) -> Saved {
        let text = self.get(slot);
        if text.is_none() {
            Saved::Nothing
        } else if text == self.stored(slot) {
            Saved::Stored
        } else if text == self.storage.get(Area::Tab, &slot.key()) {
            Saved::InTab
        } else {
            Saved::InMemory
        }
    }

    /// Whether this tab holds changes to `work` that could not be stored.
    pub fn is_held(&self, work: &Work) -> bool {
        self.has_mark(&self.mark_key(HELD, work))
    }

    fn mark_key(&self, prefix: &str, work: &Work) -> String {
        format!("{prefix}{}", self.name_of(work))
    }

    /// Returns the tab's marks that start with `prefix`.
    fn marks_of(&self, prefix: &str) -> Vec<String> {
        let mut keys = self.storage.keys(Area::Tab);
        keys.extend_from_slice(&self.marks.borrow());
        keys.retain(|key| key.starts_with(prefix));
        keys
    }

    /// Records that the work with this name is that of the person in this tab.
    pub(super) fn claim(&self, name: &str) {
        self.mark(format!("{CLAIMED}{name}"), Saved::InTab);
    }

    pub(super) fn is_claimed(&self, name: &str) -> bool {
        self.has_mark(&format!("{CLAIMED}{name}"))
    }

    /// Records that another person may be in this tab from now on.
    pub(super) fn drop_claims(&self) {
        self.marks_of(CLAIMED).into_iter().for_each(|key| self.mark(key, Saved::Nothing));
        self.mark(HANDED_OVER.to_string(), Saved::InTab);
    }

    pub(super) fn was_handed_over(&self) -> bool {
        self.has_mark(&HANDED_OVER.to_string())
    }

    /// Returns the suffix of the worksheet's current student.
    pub(super) fn student_suffix(&self, sheet: &str) -> String {
        suffix_of(&self.get(StorageKey::StudentToken(sheet)).unwrap_or_default())
    }

    fn has_stored_mark(&self, prefix: &str, work: &Work) -> bool {
        self.read(&self.mark_key(prefix, work)).is_some()
    }

    /// Writes a mark beside the stored `work`. Returns whether that succeeded.
    fn store_mark(&self, prefix: &str, work: &Work, text: &str) -> bool {
        self.write(&self.mark_key(prefix, work), text)
    }

    pub(super) fn has_mark(&self, key: &String) -> bool {
        self.marks.borrow().contains(key) || self.storage.get(Area::Tab, key).is_some()
    }

    /// Sets a mark of the tab that lasts as long as work that is `saved` so, or else removes it.
    pub(super) fn mark(&self, key: String, saved: Saved) {
        let text = if saved == Saved::InTab { "1" } else { "" };
        let is_refused = !self.storage.set(Area::Tab, &key, text);
        let mut marks = self.marks.borrow_mut();
        marks.retain(|it| *it != key);
        if saved == Saved::InMemory || saved == Saved::InTab && is_refused {
            marks.push(key);
        }
    }

    fn mark_current(&self, work: &Work) {
        let is_lasting = !self.ends_with_tab(&self.name_of(work));
        if is_lasting && !self.has_stored_mark(TRACKED, work) {
            self.storage.persist();
        }
        self.mark(self.mark_key(TRACKED, work), Saved::Nothing);
        let is_marked = self.store_mark(CURRENT, work, "1");
        self.store_mark(TRACKED, work, if is_marked { "1" } else { "" });
    }

    fn mark_outdated(&self, work: &Work) {
        self.store_mark(CURRENT, work, "");
        if !self.has_stored_mark(TRACKED, work) && !self.store_mark(TRACKED, work, "1") {
            self.mark(self.mark_key(TRACKED, work), Saved::InTab);
        }
    }

    fn forget_age(&self, work: &Work) {
        self.store_mark(TRACKED, work, "");
        self.store_mark(CURRENT, work, "");
        self.mark(self.mark_key(TRACKED, work), Saved::Nothing);
    }

    /// Marks the browser's version of secret work as outdated by the tab's, if it has one.
    fn outdate_original(&self, name: &str) {
        let is_original = |key: &String| name_in(key) == Some(name) && is_content(key);
        if self.keys_in(Area::Browser).iter().any(is_original) {
            self.set_in(Area::Browser, &format!("{CURRENT}{name}"), "");
            self.set_in(Area::Browser, &format!("{TRACKED}{name}"), "1");
        }
    }
}
