//! Saves the exercise editor's drafts, per pattern. A draft holds the exercise's solution.
//! The "Start a new draft" button is in `mod.rs`.

use super::is_custom_exercise;
use crate::owner::tab;
use crate::panel::Panel;
use lesson::SortedMap;
use saved_work::ownership::{Computer, Saved, Work};
use session::draft::{Draft, DraftTraces, Drafts};
use session::{Action, Session};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The drafts that this tab edits, by their name. Another tab may save others.
    static OPEN: RefCell<SortedMap<String, Open>> = const { RefCell::new(SortedMap::new()) };
}

#[derive(Clone)]
struct Open {
    drafts: Drafts,
    /// The answer under which they were loaded.
    computer: Option<Computer>,
}

/// A handle to the drafts of one pattern.
#[derive(Clone)]
pub(super) struct Store {
    pattern: &'static str,
    redraw: UseForceUpdateHandle,
}

impl Store {
    fn name(&self) -> String {
        format!("{}{}", self.pattern, tab().storage_key_suffix())
    }

    pub(super) fn work(&self) -> Work {
        Work::secret(&format!("prepared-{}", self.name()))
    }

    pub(super) fn get(&self) -> Drafts {
        let stored = || {
            tab().adopt(&self.work(), &format!("patternscope-draft-{}", self.name()));
            Drafts::from_text(&tab().load(&self.work())?)
        };
        let open = OPEN.with_borrow(|all| all.get(&self.name()).cloned());
        let open = open.filter(|it| it.computer == tab().computer());
        open.map(|it| it.drafts).or_else(stored).unwrap_or_default()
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

    /// Saves `drafts`, which were `before`, and adds any that another tab has saved meanwhile.
    fn save(&self, drafts: &mut Drafts, before: &Drafts) {
        let stored = tab().load(&self.work());
        if let Some(other) = stored.as_deref().and_then(Drafts::from_text) {
            drafts.add_missing(&other, before);
        }
        let text =
            stored.map_or_else(|| Some(drafts.to_text()), |it| drafts.to_text_replacing(&it));
        let has_work = drafts.current.has_work() || drafts.has_earlier();
        match text {
            Some(text) => tab().save(&self.work(), if has_work { &text } else { "" }),
            None if has_work => tab().report(&self.work(), Saved::InMemory),
            None => {}
        }
    }

    fn write(&self, change: impl FnOnce(&mut Drafts)) {
        let before = self.get();
        let mut drafts = before.clone();
        change(&mut drafts);
        if drafts != before {
            self.save(&mut drafts, &before);
        }
        let open = Open { drafts, computer: tab().computer() };
        OPEN.with_borrow_mut(|all| all.insert(self.name(), open));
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
