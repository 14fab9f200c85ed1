//! Decides whose work a browser tab shows and saves: the browser's practice, or one student's work
//! on one worksheet. The page only supplies the [`Storage`] and follows the decisions.
//!
//! `students.rs` asks who is there, `history.rs` gives each entry of the browser's history its
//! owner, and `progress.rs`, `drafts.rs`, `answers.rs` and `replies.rs` save that owner's work.
//! `work.rs` saves any other kind. `place.rs` alone decides whether work outlasts the tab, by the
//! answer in `computer.rs`, and `at_risk.rs` knows when it would not.
//!
//! An original is erased only after its copy is stored, and keys that belong together are written
//! all or none (`Tab::try_set_all`). Refused work stays in the tab, with a warning. Saved JSON
//! keeps unknown fields at any depth (`crates/course/src/unknown_fields.rs`). Data that is damaged
//! or from a newer version is left in place or put aside, unless the user replaces it.

mod answers;
mod at_risk;
mod belongings;
mod builder;
mod computer;
mod drafts;
mod hidden;
mod history;
mod import;
mod other_tabs;
mod place;
mod progress;
mod replies;
mod storage;
mod stray_work;
mod students;
#[cfg(test)]
mod tests;
mod work;

pub use answers::{RecordAnswerResult, item_link};
pub use at_risk::Saved;
pub use builder::Removal;
pub use computer::{Computer, MoveError};
pub use drafts::{Change, Draft, DraftStatus, is_too_long};
pub use hidden::HiddenWork;
pub use import::ImportResult;
pub use place::is_shared_host;
pub use replies::{OpenReply, UnsavedReason};
pub use storage::{Area, Storage, StorageKey};
pub use stray_work::StrayWork;
pub use students::PracticeCodePolicy;
pub use work::Work;

use history::Visit;
use std::cell::{Cell, RefCell};
use students::Backup;

/// One page load in one browser tab.
pub struct Tab {
    storage: Box<dyn Storage>,
    /// The values that the browser has refused to store, by key.
    unsaved: RefCell<Vec<(String, String)>>,
    /// The marks of `at_risk.rs` that end with this page.
    marks: RefCell<Vec<String>>,
    /// The answer about the computer, if no storage has taken it, or if work depends on it.
    pinned_answer: Cell<Option<Computer>>,
    /// The entry on the screen.
    shown: RefCell<Visit>,
    /// The current entry, which may still be loading.
    next: RefCell<Visit>,
    /// Whether the learner has changed the run since it came with an address.
    is_own_run: Cell<bool>,
    backup: RefCell<Backup>,
    /// The fingerprint of the worksheet that this page lists for other tabs.
    announced: RefCell<Option<String>>,
}

impl Tab {
    pub fn new(storage: Box<dyn Storage>) -> Tab {
        let tab = Tab {
            storage,
            unsaved: RefCell::default(),
            marks: RefCell::default(),
            pinned_answer: Cell::default(),
            shown: RefCell::default(),
            next: RefCell::default(),
            is_own_run: Cell::default(),
            backup: RefCell::default(),
            announced: RefCell::default(),
        };
        tab.sign_out_duplicate();
        tab
    }
}
