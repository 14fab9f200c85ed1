//! Saves drafts and answers in the browser as they are typed.
//!
//! If the browser blocks storage or it is full, values stay in memory until the page is reloaded,
//! and [`is_failing`] tells the views to say so.

use crate::browser::window;
use patternscope::worksheet::{Submission, Worksheet};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Storage;
use yew::Callback;

thread_local! {
    /// The values that the browser has refused to store, by key.
    static UNSAVED: RefCell<Vec<(String, String)>> = const { RefCell::new(Vec::new()) };
}

/// A stored text.
#[derive(Copy, Clone)]
pub enum Slot<'s> {
    /// The builder's worksheet, as a file.
    Draft,
    /// The draft before it was last replaced or lost an item.
    PreviousDraft,
    /// The fingerprint with which the draft was last handed out.
    HandedOut,
    /// The link of the opened worksheet with this fingerprint.
    Sheet(&'s str),
    /// The answers to the worksheet with this fingerprint, as a hand-in.
    Answers(&'s str),
    /// The fingerprint of the worksheet that was opened last in any tab.
    Latest,
    /// The fingerprint of this tab's worksheet, and the item that was opened last.
    Tab,
}

impl Slot<'_> {
    fn key(self) -> String {
        let (name, fingerprint) = match self {
            Slot::Draft => ("draft", ""),
            Slot::PreviousDraft => ("previous-draft", ""),
            Slot::HandedOut => ("handed-out", ""),
            Slot::Sheet(fingerprint) => ("sheet-", fingerprint),
            Slot::Answers(fingerprint) => ("answers-", fingerprint),
            Slot::Latest => ("latest", ""),
            Slot::Tab => ("tab", ""),
        };
        format!("patternscope-worksheet-{name}{fingerprint}")
    }

    fn storage(self) -> Option<Storage> {
        let storage = match self {
            Slot::Tab => window().session_storage(),
            _ => window().local_storage(),
        };
        storage.ok().flatten()
    }

    /// Returns the text, unless it is empty.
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

/// Whether a reload would lose something.
pub fn is_failing() -> bool {
    UNSAVED.with_borrow(|all| !all.is_empty())
}

/// Returns the builder's worksheet.
pub fn draft() -> Worksheet {
    Slot::Draft.get().and_then(|file| Worksheet::from_draft(&file).ok()).unwrap_or_default()
}

/// Returns the worksheet with this fingerprint, if it has been opened in this browser.
pub fn sheet(fingerprint: &str) -> Option<Worksheet> {
    Worksheet::from_link(&Slot::Sheet(fingerprint).get()?).ok()
}

/// Returns the student's saved work on `sheet`.
pub fn work(sheet: &Worksheet) -> Submission {
    let saved = Slot::Answers(&sheet.fingerprint()).get();
    let saved = saved.and_then(|link| Submission::from_draft(&link).ok());
    saved.filter(|work| work.is_for(sheet)).unwrap_or_else(|| Submission::new(sheet))
}

/// Edits the saved work. It is read again first, because another tab may have added to it.
pub fn change_work(sheet: &Worksheet, change: impl FnOnce(&mut Submission)) {
    let mut work = work(sheet);
    change(&mut work);
    Slot::Answers(&work.worksheet).set(&work.to_link());
}

/// Makes `sheet` the worksheet that the bar follows, at this item.
pub fn activate(sheet: &Worksheet, item: Option<usize>) {
    let fingerprint = sheet.fingerprint();
    Slot::Sheet(&fingerprint).set(&sheet.to_link());
    Slot::Latest.set(&fingerprint);
    let item = item.map_or_else(String::new, |at| at.to_string());
    Slot::Tab.set(&format!("{fingerprint} {item}"));
}

/// Stops following a worksheet. The answers stay.
pub fn deactivate() {
    Slot::Latest.set("");
    Slot::Tab.set("");
}

/// Whether any tab is following a worksheet.
pub fn has_active() -> bool {
    Slot::Tab.get().is_some() || Slot::Latest.get().is_some()
}

/// Returns the fingerprint of this tab's worksheet, and the item that was opened last.
pub fn tab() -> Option<(String, Option<usize>)> {
    let text = Slot::Tab.get()?;
    let (fingerprint, item) = text.split_once(' ')?;
    Some((fingerprint.to_string(), item.parse().ok()))
}

/// A listener for changes that other tabs make to the storage. Dropping it removes it.
pub struct Watcher(Closure<dyn FnMut()>);

impl Watcher {
    pub fn new(changed: Callback<()>) -> Watcher {
        let closure = Closure::new(move || changed.emit(()));
        let _ =
            window().add_event_listener_with_callback("storage", closure.as_ref().unchecked_ref());
        Watcher(closure)
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        let function = self.0.as_ref().unchecked_ref();
        let _ = window().remove_event_listener_with_callback("storage", function);
    }
}
