//! Knows which work exists only in this tab, so that the browser asks before leaving, and which
//! stored work is outdated, because a later write has failed. Each feature reports its writes.
//!
//! A full storage refuses any new mark, but allows a removal. So stored work carries two marks, and
//! is outdated once it has lost the second. Work without marks is from version 0.11.0 or earlier.

use super::history::suffix_of;
use super::{Area, Computer, StorageKey, Tab};
use challenges::Challenge;

/// The marks beside the stored work.
const TRACKED: &str = "patternscope-tracked-";
const CURRENT: &str = "patternscope-current-";
/// In the tab: closing it would lose the work. `static/boot.js` also checks this prefix.
const AT_RISK: &str = "patternscope-at-risk-";
/// In the tab: it holds a newer version than the stored one.
const HELD: &str = "patternscope-held-";

/// A piece of work that can be lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Work {
    /// The worksheet in the builder.
    Builder,
    Marking,
    /// The current student's answers to the worksheet with this fingerprint.
    Answers(String),
    /// Any other work, by a name that ends with its owner's suffix.
    Named(String),
    /// Likewise, for work that every computer keeps only in the tab's storage.
    InTab(String),
}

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
        let is_at_risk = |key: &String| key.starts_with(AT_RISK);
        self.marks.borrow().iter().any(is_at_risk)
            || self.storage.keys(Area::Tab).iter().any(is_at_risk)
    }

    /// Records how a change to `work` was saved.
    pub fn report(&self, work: &Work, saved: Saved) {
        let held = if saved == Saved::Stored { Saved::Nothing } else { saved };
        let ends_with_tab = self.is_shared() || matches!(work, Work::InTab(_));
        let at_risk = if saved == Saved::Stored && ends_with_tab { Saved::InTab } else { held };
        self.mark(self.mark_key(HELD, work), held);
        self.mark(self.mark_key(AT_RISK, work), at_risk);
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
    /// answers include their code.
    pub fn report_exported(&self, work: &Work) {
        self.report_in_tab(work, Saved::Nothing);
        if let Work::Answers(sheet) = work {
            for &challenge in Challenge::ALL {
                let code = self.code_work(challenge.name(), &self.student_suffix(sheet));
                self.report_in_tab(&code, Saved::Nothing);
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
        match work {
            Work::Builder => format!("{prefix}builder"),
            Work::Marking => format!("{prefix}marking"),
            Work::Answers(sheet) => format!("{prefix}answers{}", self.student_suffix(sheet)),
            Work::Named(name) | Work::InTab(name) => format!("{prefix}{name}"),
        }
    }

    /// Returns the suffix of the worksheet's current student.
    pub(super) fn student_suffix(&self, sheet: &str) -> String {
        suffix_of(&self.get(StorageKey::StudentToken(sheet)).unwrap_or_default())
    }

    fn has_stored_mark(&self, prefix: &str, work: &Work) -> bool {
        let key = self.mark_key(prefix, work);
        match work {
            Work::InTab(_) => self.storage.get(Area::Tab, &key).is_some(),
            _ => self.read(&key).is_some(),
        }
    }

    /// Writes a mark beside the stored `work`. Returns whether that succeeded.
    fn store_mark(&self, prefix: &str, work: &Work, text: &str) -> bool {
        let key = self.mark_key(prefix, work);
        match work {
            Work::InTab(_) => self.storage.set(Area::Tab, &key, text),
            _ => self.write(&key, text),
        }
    }

    fn has_mark(&self, key: &String) -> bool {
        self.marks.borrow().contains(key) || self.storage.get(Area::Tab, key).is_some()
    }

    /// Sets a mark of the tab that lasts as long as work that is `saved` so, or else removes it.
    fn mark(&self, key: String, saved: Saved) {
        let text = if saved == Saved::InTab { "1" } else { "" };
        let is_refused = !self.storage.set(Area::Tab, &key, text);
        let mut marks = self.marks.borrow_mut();
        marks.retain(|it| *it != key);
        if saved == Saved::InMemory || saved == Saved::InTab && is_refused {
            marks.push(key);
        }
    }

    fn mark_current(&self, work: &Work) {
        let is_lasting = self.computer() == Some(Computer::Own) && !matches!(work, Work::InTab(_));
        if is_lasting && !self.has_stored_mark(TRACKED, work) {
            self.storage.persist();
        }
        self.mark(self.mark_key(TRACKED, work), Saved::Nothing);
        let is_marked = self.store_mark(CURRENT, work, "1");
        self.store_mark(TRACKED, work, if is_marked { "1" } else { "" });
    }

    pub(super) fn mark_outdated(&self, work: &Work) {
        self.store_mark(CURRENT, work, "");
        if !self.has_stored_mark(TRACKED, work) && !self.store_mark(TRACKED, work, "1") {
            self.mark(self.mark_key(TRACKED, work), Saved::InTab);
        }
    }

    pub(super) fn forget_age(&self, work: &Work) {
        self.store_mark(TRACKED, work, "");
        self.store_mark(CURRENT, work, "");
        self.mark(self.mark_key(TRACKED, work), Saved::Nothing);
    }

    /// Stops asking about the work that has moved from the tab to the browser.
    pub(super) fn release_stored(&self) {
        let mut keys = self.storage.keys(Area::Tab);
        keys.extend(self.marks.borrow().iter().cloned());
        for name in keys.iter().filter_map(|key| key.strip_prefix(AT_RISK)) {
            let work = Work::Named(name.to_string());
            if self.has_stored_mark(CURRENT, &work) {
                self.report_exported(&work);
                self.storage.persist();
            }
        }
    }
}
