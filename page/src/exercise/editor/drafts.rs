//! Stores the exercise editor's drafts, per pattern, in the browser tab's session storage, so that
//! they survive a reload. They end with the tab, so it asks before it is closed.
//! The "Start a new draft" button is in `mod.rs`.

use super::is_custom_exercise;
use crate::browser::window;
use crate::owner::tab;
use crate::panel::Panel;
use lesson::SortedMap;
use saved_work::ownership::{Saved, Work};
use session::draft::{Draft, DraftTraces, Drafts};
use session::{Action, Session};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Storage;
use yew::prelude::*;

thread_local! {
    /// The drafts of each pattern. This in-memory copy keeps them after the editor is closed, even
    /// if the browser blocks session storage.
    static DRAFTS: RefCell<SortedMap<String, Drafts>> = const { RefCell::new(SortedMap::new()) };
}

/// Returns the storage of this tab, which survives a reload. Other tabs have their own drafts.
fn storage() -> Option<Storage> {
    window().session_storage().ok()?
}

/// A handle to the drafts of one pattern.
#[derive(Clone)]
pub(super) struct Store {
    pattern: &'static str,
    redraw: UseForceUpdateHandle,
}

impl Store {
    fn key(&self) -> String {
        format!("patternscope-draft-{}{}", self.pattern, tab().storage_key_suffix())
    }

    pub(super) fn work(&self) -> Work {
        Work::InTab(self.key())
    }

    pub(super) fn get(&self) -> Drafts {
        let stored = || Drafts::from_text(&storage()?.get_item(&self.key()).ok()??);
        let known = DRAFTS.with_borrow(|all| all.get(&self.key()).cloned());
        known.or_else(stored).unwrap_or_default()
    }

    /// Changes the drafts, and redraws the panel.
    pub(super) fn change(&self, change: impl FnOnce(&mut Drafts)) {
        self.write(change);
        self.redraw.force_update();
    }

    /// Records that the author has the current draft as a link. An earlier draft is still at risk.
    pub(super) fn report_exported(&self) {
        if !self.get().has_earlier() {
            tab().report_exported(&self.work());
        }
    }

    fn save(&self, drafts: &Drafts) -> Option<()> {
        let storage = storage()?;
        let text = match storage.get_item(&self.key()).ok()? {
            Some(stored) => drafts.to_text_replacing(&stored)?,
            None => drafts.to_text(),
        };
        storage.set_item(&self.key(), &text).ok()
    }

    fn write(&self, change: impl FnOnce(&mut Drafts)) {
        let before = self.get();
        let mut drafts = before.clone();
        change(&mut drafts);
        if drafts != before {
            let saved = match self.save(&drafts) {
                _ if !drafts.current.has_work() && !drafts.has_earlier() => Saved::Nothing,
                Some(()) => Saved::Stored,
                None => Saved::InMemory,
            };
            tab().report(&self.work(), saved);
        }
        DRAFTS.with_borrow_mut(|all| all.insert(self.key(), drafts));
    }
}

/// Returns the drafts of the session's pattern, and syncs them with the session in both directions:
/// the draft follows the current run, and the draft's notes are written into the session's link.
/// Also returns whether the drafts were outdated when the editor opened.
#[hook]
pub(super) fn use_drafts(panel: &Panel) -> (Store, bool) {
    let session = &panel.session;
    let store = Store { pattern: session.trace.pattern, redraw: use_force_update() };
    let was_outdated =
        *use_state(|| tab().is_outdated(&store.work()) && store.get().current.has_work());
    let is_editable = !is_custom_exercise(session);
    let has_resumed = use_mut_ref(|| false);
    let is_first = !has_resumed.replace(true);
    let mut annotated = None;
    if is_editable {
        store.write(|drafts| {
            if is_first {
                drafts.resume(session);
            }
            drafts.follow(session);
            annotated = drafts.annotate(session);
        });
    }
    let send = panel.send.clone();
    use_effect_with(annotated, move |link| {
        if let Some(link) = link {
            send.emit(Action::Open(Box::new(link.clone())));
        }
    });
    (store, was_outdated)
}

/// The inputs of every section of the form.
pub(super) struct Form {
    pub(super) panel: Panel,
    pub(super) draft: Rc<Draft>,
    pub(super) runs: Rc<DraftTraces>,
    pub(super) store: Store,
}

impl Form {
    /// Returns an event handler that applies `edit` to the draft.
    pub(super) fn on<E: 'static>(
        &self,
        edit: impl Fn(&mut Draft, &Session, E) + 'static,
    ) -> Callback<E> {
        let (store, session) = (self.store.clone(), self.panel.session.clone());
        Callback::from(move |event| {
            store.change(|drafts| edit(&mut drafts.current, &session, event));
        })
    }
}
