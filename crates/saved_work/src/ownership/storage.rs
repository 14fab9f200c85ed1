//! The keys in the browser's storage. A key that holds a learner's work ends with its owner's
//! suffix: `-TOKEN` for a student, and nothing for practice.
//!
//! If the storage is blocked or full, a [`StorageKey`] is kept in the tab instead.

use super::Tab;
use crate::progress::hash;

/// Starts the key under which a tab keeps the hash of a stored value that it failed to replace.
const BASE_PREFIX: &str = "base-of-";
const WORKSHEET_PREFIX: &str = "patternscope-worksheet-";

/// A part of the browser's storage.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Area {
    /// `localStorage`, which all tabs share.
    Browser,
    /// `sessionStorage`, which survives a reload but is empty in a new tab.
    Tab,
}

/// The browser's storage, as one tab sees it.
pub trait Storage {
    fn get(&self, area: Area, key: &str) -> Option<String>;
    /// Stores `text`, or removes the key if `text` is empty. Returns whether that succeeded.
    fn set(&self, area: Area, key: &str, text: &str) -> bool;
    fn keys(&self, area: Area) -> Vec<String>;
    /// Returns digits that no tab has been given before.
    fn new_token(&self) -> String;
    /// Asks the browser not to evict its storage when space is short. It may ask the user.
    fn persist(&self) {}
    /// Whether other people's pages can read the storage.
    fn is_host_shared(&self) -> bool {
        false
    }
}

/// A key under which one string is stored. Unless noted, its field is a worksheet's fingerprint,
/// which is a hash of the title and the questions.
#[derive(Copy, Clone)]
pub enum StorageKey<'s> {
    /// The worksheet that the lecturer is editing in the builder, in the file format.
    BuilderDraft,
    /// A backup of the draft for undo, made before the draft is replaced or an item is removed.
    BuilderDraftBackup,
    /// The draft's fingerprint when it was last handed out.
    HandedOutFingerprint,
    /// The link of an opened worksheet.
    Sheet(&'s str),
    /// The current student's answers, encoded as a hand-in link.
    Answers(&'s str),
    /// The current student's token.
    StudentToken(&'s str),
    /// A token that changes whenever the current student does, even to an earlier one.
    StudentSwitchToken(&'s str),
    /// The other students, one on each line: a token, a space and the answers.
    OtherStudents(&'s str),
    /// Whether the worksheet is assessed, the task of each item, and that of a hand-in, one on each
    /// line. It spares the page's first download the parser of worksheets.
    Tasks(&'s str),
    /// The practice drafts of version 0.4.0 that were copied to the student with this token.
    InheritedDrafts(&'s str),
    /// The tasks whose practice was deleted, one on each line, the latest first: the number of the
    /// deletion, the task's hash and the worksheet's fingerprint.
    Deletions,
    /// The fingerprint of the worksheet that was opened last in any tab.
    LastOpenedSheet,
    /// In the tab: its worksheet's fingerprint, and the index of the item that was opened last.
    TabPosition,
    /// In the tab: the token and the turn of the student who entered their ID there.
    TabStudentClaim(&'s str),
    /// In the tab: set once it has shown the builder.
    IsAuthorTab,
    /// In the tab: a link that the builder has yet to add as an item.
    PendingLink,
    /// In the tab: work that could not be stored, such as code. Holds its name and the suffix.
    Unsaved(&'s str, &'s str),
}

impl StorageKey<'_> {
    pub(super) fn key(self) -> String {
        let (name, end) = match self {
            StorageKey::BuilderDraft => ("draft", ""),
            StorageKey::BuilderDraftBackup => ("previous-draft", ""),
            StorageKey::HandedOutFingerprint => ("handed-out", ""),
            StorageKey::Sheet(sheet) => ("sheet-", sheet),
            StorageKey::Answers(sheet) => ("answers-", sheet),
            StorageKey::StudentToken(sheet) => ("token-", sheet),
            StorageKey::StudentSwitchToken(sheet) => ("turn-", sheet),
            StorageKey::OtherStudents(sheet) => ("aside-", sheet),
            StorageKey::Tasks(sheet) => ("tasks-", sheet),
            StorageKey::InheritedDrafts(token) => ("inherited-", token),
            StorageKey::Deletions => ("deletions", ""),
            StorageKey::LastOpenedSheet => ("latest", ""),
            StorageKey::TabPosition => ("tab", ""),
            StorageKey::TabStudentClaim(sheet) => ("claim-", sheet),
            StorageKey::IsAuthorTab => ("author", ""),
            StorageKey::PendingLink => ("offered", ""),
            StorageKey::Unsaved(name, suffix) => {
                return format!("patternscope-draft-{name}{suffix}");
            }
        };
        format!("{WORKSHEET_PREFIX}{name}{end}")
    }

    fn base_key(self) -> String {
        format!("{BASE_PREFIX}{}", self.key())
    }

    fn area(self) -> Area {
        match self {
            StorageKey::TabPosition
            | StorageKey::TabStudentClaim(_)
            | StorageKey::IsAuthorTab
            | StorageKey::PendingLink
            | StorageKey::Unsaved(..) => Area::Tab,
            _ => Area::Browser,
        }
    }
}

impl Tab {
    /// Returns the stored text, or `None` if it is missing or empty.
    pub fn get(&self, slot: StorageKey<'_>) -> Option<String> {
        let key = slot.key();
        let unsaved = self.unsaved.borrow().iter().find(|it| it.0 == key).map(|it| it.1.clone());
        let in_tab = unsaved.or_else(|| self.storage.get(Area::Tab, &key));
        in_tab.or_else(|| self.read(&key)).filter(|text| !text.is_empty())
    }

    /// Stores `text`. An empty text clears the slot.
    pub fn set(&self, slot: StorageKey<'_>, text: &str) {
        let is_stored = match slot.area() {
            Area::Browser => self.write(&slot.key(), text),
            Area::Tab => self.storage.set(Area::Tab, &slot.key(), text),
        };
        if is_stored {
            self.drop_unsaved(slot);
        } else {
            self.keep_unsaved(slot, text);
        }
    }

    /// Keeps `text` in this tab, where it hides the stored value.
    pub(super) fn keep_unsaved(&self, slot: StorageKey<'_>, text: &str) {
        let key = slot.key();
        if slot.area() == Area::Browser {
            self.storage.set(Area::Tab, &key, text);
            if self.storage.get(Area::Tab, &slot.base_key()).is_none() {
                let base = hash(&self.stored(slot).unwrap_or_default());
                self.storage.set(Area::Tab, &slot.base_key(), &base.to_string());
            }
        }
        let mut unsaved = self.unsaved.borrow_mut();
        unsaved.retain(|it| it.0 != key);
        unsaved.push((key, text.to_string()));
    }

    pub(super) fn drop_unsaved(&self, slot: StorageKey<'_>) {
        let key = slot.key();
        if slot.area() == Area::Browser {
            self.storage.set(Area::Tab, &key, "");
            self.storage.set(Area::Tab, &slot.base_key(), "");
        }
        self.unsaved.borrow_mut().retain(|it| it.0 != key);
    }

    /// Returns the keys of all values that only this tab has. One may occur twice.
    pub(super) fn unsaved_keys(&self) -> Vec<String> {
        let mut keys = self.storage.keys(Area::Tab);
        keys.extend(self.unsaved.borrow().iter().map(|it| it.0.clone()));
        keys
    }

    /// Returns the value that the computer keeps.
    pub(super) fn stored(&self, slot: StorageKey<'_>) -> Option<String> {
        self.read(&slot.key())
    }

    /// Removes the value that the computer keeps.
    pub(super) fn remove_stored(&self, slot: StorageKey<'_>) {
        self.write(&slot.key(), "");
    }

    /// Whether another tab has stored a value that this tab's unsaved one hides.
    fn has_conflict(&self, slot: StorageKey<'_>) -> bool {
        let Some(base) = self.storage.get(Area::Tab, &slot.base_key()) else { return false };
        self.stored(slot).is_some_and(|stored| hash(&stored).to_string() != base)
    }

    /// Stores all of `values` for every tab, or none of them. Returns whether that succeeded.
    #[must_use]
    pub(super) fn try_set_all(&self, values: &[(StorageKey<'_>, String)]) -> bool {
        let writes: Vec<_> = values.iter().map(|(slot, text)| (slot.key(), text.clone())).collect();
        if values.iter().any(|(slot, _)| self.has_conflict(*slot)) || !self.write_all(&writes) {
            return false;
        }
        values.iter().for_each(|(slot, _)| self.drop_unsaved(*slot));
        true
    }

    /// Stores all of `values`, or else keeps them all in this tab.
    pub(super) fn set_all(&self, values: &[(StorageKey<'_>, String)]) {
        if !self.try_set_all(values) {
            values.iter().for_each(|(slot, text)| self.keep_unsaved(*slot, text));
        }
    }

    /// Writes all texts under their keys, or none. Returns whether that succeeded.
    #[must_use]
    pub(super) fn write_all(&self, writes: &[(String, String)]) -> bool {
        transact(writes, &|key| self.read(key), &|key, text| self.write(key, text))
    }

    /// Like [`Tab::write_all`], in `area`.
    #[must_use]
    pub(super) fn set_all_in(&self, area: Area, writes: &[(String, String)]) -> bool {
        transact(writes, &|key| self.get_in(area, key), &|key, text| self.set_in(area, key, text))
    }

    /// Whether the value of `slot` is the one that the computer keeps.
    pub(super) fn is_durable(&self, slot: StorageKey<'_>) -> bool {
        self.stored(slot) == self.get(slot)
    }

    /// Whether the browser has refused to store a part of a worksheet or of its answers.
    pub fn has_failed_write(&self) -> bool {
        self.unsaved.borrow().iter().any(|it| it.0.starts_with(WORKSHEET_PREFIX))
            || self.storage.keys(Area::Tab).iter().any(|key| key.starts_with(BASE_PREFIX))
    }

    /// Removes every key that ends with `suffix`.
    pub(super) fn erase(&self, suffix: &str) {
        self.unsaved.borrow_mut().retain(|it| !it.0.ends_with(suffix));
        self.marks.borrow_mut().retain(|it| !it.ends_with(suffix));
        for area in [Area::Browser, Area::Tab] {
            for key in self.storage.keys(area).iter().filter(|key| key.ends_with(suffix)) {
                self.storage.set(area, key, "");
            }
        }
    }
}

/// Writes texts under their keys, and rolls back if one is refused. The rollback may be refused
/// too, so a copy must come before the write that erases its original.
fn transact(
    writes: &[(String, String)],
    read: &dyn Fn(&str) -> Option<String>,
    write: &dyn Fn(&str, &str) -> bool,
) -> bool {
    let mut replaced: Vec<(&str, String)> = Vec::new();
    for (key, text) in writes {
        let old = read(key).unwrap_or_default();
        if old == *text {
            continue;
        }
        if !write(key, text) {
            // If an original cannot be put back, its copy has to stay.
            replaced.iter().rev().all(|(key, old)| write(key, old));
            return false;
        }
        replaced.push((key, old));
    }
    true
}
