//! The keys in the browser's storage. A key that holds a learner's work ends with its owner's
//! suffix: `-TOKEN` for a student, and nothing for practice.
//!
//! If the storage is blocked or full, a [`Slot`] is kept in the tab instead.

use super::Tab;
use crate::progress::Progress;

/// `static/boot.js` also checks this key.
const PROGRESS_KEY: &str = "patternscope-progress";

/// A part of the browser's storage.
#[derive(Copy, Clone, PartialEq, Eq)]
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
}

/// A key under which one string is stored. Unless noted, its field is a worksheet's fingerprint,
/// which is a hash of the title and the questions.
#[derive(Copy, Clone)]
pub enum Slot<'s> {
    /// The worksheet that the lecturer is editing in the builder, in the file format.
    Draft,
    /// A backup of the draft for undo, made before the draft is replaced or an item is removed.
    PreviousDraft,
    /// The draft's fingerprint when it was last handed out.
    HandedOut,
    /// The link of an opened worksheet.
    Sheet(&'s str),
    /// The current student's answers, encoded as a hand-in link.
    Answers(&'s str),
    /// The current student's token.
    Token(&'s str),
    /// A token that changes whenever the current student does, even to an earlier one.
    Turn(&'s str),
    /// The other students, one on each line: a token, a space and the answers.
    Aside(&'s str),
    /// Whether the worksheet is assessed, the task of each item, and that of a hand-in, one on each
    /// line. It spares the page's first download the parser of worksheets.
    Tasks(&'s str),
    /// The practice drafts of version 0.4.0 that were copied to the student with this token.
    Inherited(&'s str),
    /// The tasks whose practice was deleted, one on each line, the latest first: the number of the
    /// deletion, the task's hash and the worksheet's fingerprint.
    Deletions,
    /// The fingerprint of the worksheet that was opened last in any tab.
    Latest,
    /// In the tab: its worksheet's fingerprint, and the index of the item that was opened last.
    Tab,
    /// In the tab: the token and the turn of the student who entered their ID there.
    Claim(&'s str),
    /// In the tab: set once it has shown the builder.
    Author,
    /// In the tab: a link that the builder has yet to add as an item.
    PendingLink,
    /// In the tab: code that did not fit into the progress. Holds the challenge and the suffix.
    UnsavedCode(&'s str, &'s str),
    /// In the tab: likewise, a reply. Holds the interview question and the suffix.
    UnsavedReply(&'s str, &'s str),
}

impl Slot<'_> {
    fn key(self) -> String {
        let (name, end) = match self {
            Slot::Draft => ("draft", ""),
            Slot::PreviousDraft => ("previous-draft", ""),
            Slot::HandedOut => ("handed-out", ""),
            Slot::Sheet(sheet) => ("sheet-", sheet),
            Slot::Answers(sheet) => ("answers-", sheet),
            Slot::Token(sheet) => ("token-", sheet),
            Slot::Turn(sheet) => ("turn-", sheet),
            Slot::Aside(sheet) => ("aside-", sheet),
            Slot::Tasks(sheet) => ("tasks-", sheet),
            Slot::Inherited(token) => ("inherited-", token),
            Slot::Deletions => ("deletions", ""),
            Slot::Latest => ("latest", ""),
            Slot::Tab => ("tab", ""),
            Slot::Claim(sheet) => ("claim-", sheet),
            Slot::Author => ("author", ""),
            Slot::PendingLink => ("offered", ""),
            Slot::UnsavedCode(name, suffix) | Slot::UnsavedReply(name, suffix) => {
                return format!("patternscope-draft-{name}{suffix}");
            }
        };
        format!("patternscope-worksheet-{name}{end}")
    }

    fn area(self) -> Area {
        match self {
            Slot::Tab
            | Slot::Claim(_)
            | Slot::Author
            | Slot::PendingLink
            | Slot::UnsavedCode(..)
            | Slot::UnsavedReply(..) => Area::Tab,
            _ => Area::Browser,
        }
    }
}

impl Tab {
    /// Returns the stored text, or `None` if it is missing or empty.
    pub fn get(&self, slot: Slot<'_>) -> Option<String> {
        let key = slot.key();
        let unsaved = self.unsaved.borrow().iter().find(|it| it.0 == key).map(|it| it.1.clone());
        let in_tab = unsaved.or_else(|| self.storage.get(Area::Tab, &key));
        in_tab.or_else(|| self.storage.get(slot.area(), &key)).filter(|text| !text.is_empty())
    }

    /// Stores `text`. An empty text clears the slot.
    pub fn set(&self, slot: Slot<'_>, text: &str) {
        let key = slot.key();
        let is_saved = self.storage.set(slot.area(), &key, text);
        if slot.area() == Area::Browser {
            self.storage.set(Area::Tab, &key, if is_saved { "" } else { text });
        }
        let mut unsaved = self.unsaved.borrow_mut();
        unsaved.retain(|it| it.0 != key);
        if !is_saved {
            unsaved.push((key, text.to_string()));
        }
    }

    /// Whether the value of `slot` outlasts this tab.
    pub(super) fn is_durable(&self, slot: Slot<'_>) -> bool {
        self.storage.get(Area::Browser, &slot.key()) == self.get(slot)
    }

    /// Whether the browser has refused to store some value, which would be lost with this tab.
    pub fn is_failing(&self) -> bool {
        !self.unsaved.borrow().is_empty()
    }

    /// Removes every key that ends with `suffix`.
    pub(super) fn erase(&self, suffix: &str) {
        self.unsaved.borrow_mut().retain(|it| !it.0.ends_with(suffix));
        for area in [Area::Browser, Area::Tab] {
            for key in self.storage.keys(area).iter().filter(|key| key.ends_with(suffix)) {
                self.storage.set(area, key, "");
            }
        }
    }

    /// Returns the progress of the owner on the screen, as text.
    pub fn progress_text(&self) -> Option<String> {
        self.progress_text_of(&self.suffix())
    }

    pub(super) fn progress_text_of(&self, suffix: &str) -> Option<String> {
        self.storage.get(Area::Browser, &format!("{PROGRESS_KEY}{suffix}"))
    }

    /// Returns the progress of the owner on the screen, which is empty if storage is blocked.
    pub fn progress(&self) -> Progress {
        self.progress_of(&self.suffix())
    }

    pub(super) fn progress_of(&self, suffix: &str) -> Progress {
        self.progress_text_of(suffix).and_then(|text| Progress::read(&text)).unwrap_or_default()
    }

    /// Updates the progress of the owner on the screen. Does nothing if the saved text cannot be
    /// read, so that progress written by a newer version of the page is not overwritten.
    pub fn change_progress(&self, change: impl FnOnce(&mut Progress)) {
        if !self.is_gone() {
            self.change_progress_of(&self.suffix(), change);
        }
    }

    pub(super) fn change_progress_of(&self, suffix: &str, change: impl FnOnce(&mut Progress)) {
        let saved = self.progress_text_of(suffix);
        let saved = saved.as_deref().map_or(Some(Progress::default()), Progress::read);
        let Some(before) = saved else { return };
        let mut progress = before.clone();
        change(&mut progress);
        if progress != before {
            self.write_progress(suffix, &progress);
        }
    }

    /// Returns whether the storage accepted it.
    pub(super) fn write_progress(&self, suffix: &str, progress: &Progress) -> bool {
        self.storage.set(Area::Browser, &format!("{PROGRESS_KEY}{suffix}"), &progress.text())
    }
}
