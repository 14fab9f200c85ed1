//! Keeps a lecturer's draft worksheet and a student's answers in the browser's storage, and detects
//! changes by other tabs. `Slot` lists the keys, and says which last only until the tab is closed.
//!
//! If storage is blocked or full, the values are kept only in memory, and are lost on a reload. In
//! that case, [`is_failing`] returns `true`, and the views show a warning.

use crate::browser::window;
use patternscope::worksheet::{Sheet, Submission};
use std::cell::RefCell;
use web_sys::Storage;

pub use crate::browser::Watcher;

thread_local! {
    /// The values that the browser has refused to store, by key.
    static UNSAVED: RefCell<Vec<(String, String)>> = const { RefCell::new(Vec::new()) };
}

/// A key in the browser's storage, under which one string is stored.
#[derive(Copy, Clone)]
pub enum Slot<'s> {
    /// The worksheet that the lecturer is editing in the worksheet builder, in the file format.
    Draft,
    /// A backup of the draft for undo, made before the draft is replaced or an item is removed.
    PreviousDraft,
    /// The draft's fingerprint when it was last handed out. A fingerprint is a hash of the title
    /// and the questions.
    HandedOut,
    /// The link of the opened worksheet with this fingerprint.
    Sheet(&'s str),
    /// The student's answers to the worksheet with this fingerprint, encoded as a hand-in link.
    Answers(&'s str),
    /// The token of the student who gave those answers.
    Token(&'s str),
    /// The other students of the worksheet with this fingerprint, one on each line: a token, a
    /// space and the answers.
    Aside(&'s str),
    /// The lines that `owner.rs` needs about the worksheet with this fingerprint: whether it is
    /// assessed, the task of each item, and that of a hand-in.
    Tasks(&'s str),
    /// The practice drafts of version 0.4.0 that were copied to the student with this token.
    Inherited(&'s str),
    /// The fingerprint of the worksheet that was opened last in any tab.
    Latest,
    /// The fingerprint of this tab's worksheet, and the index of the item that was opened last.
    /// This slot is in `sessionStorage`, which each tab has for itself.
    Tab,
    /// A link that the builder has yet to add as an item. It comes from the editor of notes and
    /// exercises. This slot is also in `sessionStorage`.
    PendingLink,
}

impl Slot<'_> {
    fn key(self) -> String {
        let (name, fingerprint) = match self {
            Slot::Draft => ("draft", ""),
            Slot::PreviousDraft => ("previous-draft", ""),
            Slot::HandedOut => ("handed-out", ""),
            Slot::Sheet(fingerprint) => ("sheet-", fingerprint),
            Slot::Answers(fingerprint) => ("answers-", fingerprint),
            Slot::Token(fingerprint) => ("token-", fingerprint),
            Slot::Aside(fingerprint) => ("aside-", fingerprint),
            Slot::Tasks(fingerprint) => ("tasks-", fingerprint),
            Slot::Inherited(token) => ("inherited-", token),
            Slot::Latest => ("latest", ""),
            Slot::Tab => ("tab", ""),
            Slot::PendingLink => ("offered", ""),
        };
        format!("patternscope-worksheet-{name}{fingerprint}")
    }

    fn storage(self) -> Option<Storage> {
        let storage = match self {
            Slot::Tab | Slot::PendingLink => window().session_storage(),
            _ => window().local_storage(),
        };
        storage.ok().flatten()
    }

    /// Returns the stored text, or `None` if it is missing or empty.
    pub fn get(self) -> Option<String> {
        let key = self.key();
        let unsaved = UNSAVED.with_borrow(|all| all.iter().find(|(it, _)| *it == key).cloned());
        let text = unsaved.map(|(_, text)| text).or_else(|| self.storage()?.get_item(&key).ok()?);
        text.filter(|text| !text.is_empty())
    }

    /// Stores `text`. An empty text clears the slot.
    pub fn set(self, text: &str) {
        let key = self.key();
        let write = |storage: Storage| match text {
            "" => storage.remove_item(&key),
            text => storage.set_item(&key, text),
        };
        let is_saved = self.storage().is_some_and(|storage| write(storage).is_ok());
        UNSAVED.with_borrow_mut(|all| {
            all.retain(|(it, _)| *it != key);
            if !is_saved {
                all.push((key, text.to_string()));
            }
        });
    }
}

/// Whether some value could not be written to the browser's storage, so that a reload would lose
/// it.
pub fn is_failing() -> bool {
    UNSAVED.with_borrow(|all| !all.is_empty())
}

/// Returns the builder's worksheet.
pub fn draft() -> Sheet {
    Slot::Draft.get().and_then(|file| Sheet::from_draft(&file).ok()).unwrap_or_default()
}

/// Returns the worksheet with this fingerprint, if it has been opened in this browser.
pub fn sheet(fingerprint: &str) -> Option<Sheet> {
    Sheet::from_link(&Slot::Sheet(fingerprint).get()?).ok()
}

/// Returns the student's saved submission for `sheet`.
pub fn submission(sheet: &Sheet) -> Submission {
    let saved = Slot::Answers(&sheet.fingerprint()).get();
    let saved = saved.and_then(|link| Submission::from_draft(&link).ok());
    saved.filter(|work| work.is_for(sheet)).unwrap_or_else(|| Submission::new(sheet))
}

/// Applies `change` to the saved submission. It is reloaded from storage first, because another tab
/// may have added answers.
pub fn edit_submission(sheet: &Sheet, change: impl FnOnce(&mut Submission)) {
    let mut edited = submission(sheet);
    change(&mut edited);
    Slot::Answers(&edited.worksheet).set(&edited.to_link());
}

/// Makes `sheet` the active worksheet, which the bar above the lab shows. `item` is the index of
/// the current item.
pub fn activate(sheet: &Sheet, item: Option<usize>) {
    let fingerprint = sheet.fingerprint();
    Slot::Sheet(&fingerprint).set(&sheet.to_link());
    super::students::publish(sheet);
    Slot::Latest.set(&fingerprint);
    let item = item.map_or_else(String::new, |at| at.to_string());
    Slot::Tab.set(&format!("{fingerprint} {item}"));
}

/// Clears the active worksheet, so that the bar no longer appears. Saved answers are kept.
pub fn deactivate() {
    Slot::Latest.set("");
    Slot::Tab.set("");
}

/// Returns the fingerprint of this tab's worksheet, and the index of the item that was opened last.
pub fn tab() -> Option<(String, Option<usize>)> {
    let text = Slot::Tab.get()?;
    let (fingerprint, item) = text.split_once(' ')?;
    Some((fingerprint.to_string(), item.parse().ok()))
}
