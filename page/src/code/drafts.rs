//! Decides whether the editor shows the learner's draft or the code of a link. Another person's
//! link never replaces a draft until the learner chooses **Edit a copy**. Tabs that show the same
//! challenge follow each other's edits.

use super::{ON_EDIT, storage, task_of};
use crate::browser::window;
use challenges::Challenge;
use patternscope::session::progress::Attempt;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

/// A change to the learner's work.
pub enum Change {
    /// The learner typed, which gave this text.
    Edit(String),
    /// This text takes the draft's place, and the draft becomes an earlier version.
    Replace(Rc<str>),
    /// The draft is about to run.
    Run,
    /// The draft passed the test.
    Pass,
}

/// The code in the editor.
#[derive(Clone, PartialEq)]
pub struct Draft {
    pub text: Rc<str>,
    /// Whether `text` is the code of another person's link, which hides the learner's draft.
    pub is_foreign: bool,
    /// Whether the draft would be lost with this tab.
    pub is_at_risk: bool,
    pub attempt: Rc<Option<Attempt>>,
    pub change: Callback<Change>,
}

/// Returns the code to show beside a run of the code `running`.
#[hook]
pub fn use_draft(challenge: Challenge, running: &Rc<str>) -> Draft {
    let read = move || (Rc::new(storage::load(challenge)), storage::is_at_risk(challenge));
    let stored = use_mut_ref(read);
    let update = use_force_update();
    let refresh = use_callback((), {
        let stored = stored.clone();
        move |(), ()| {
            stored.replace(read());
            update.force_update();
        }
    });
    use_window_event("storage", Some(refresh.reform(|_| ())));
    let (attempt, is_at_risk) = stored.borrow().clone();
    let warn = Callback::from(|event: Event| event.prevent_default());
    use_window_event("beforeunload", is_at_risk.then_some(warn));
    let is_starter = **running == *task_of(challenge).starter;
    let own = (*attempt).as_ref().filter(|it| is_starter || running.is_empty() || it.owns(running));
    let is_foreign = attempt.is_some() && own.is_none();
    let change =
        use_callback((running.clone(), is_foreign), move |change, (running, is_foreign)| {
            if *is_foreign && !matches!(change, Change::Replace(_)) {
                return;
            }
            let known = (*stored.borrow().0).clone();
            let mut attempt = known.unwrap_or_else(|| Attempt::new(challenge.name(), running));
            let base = attempt.draft.clone();
            if !is_foreign {
                attempt.record_run(running);
            }
            match change {
                Change::Edit(text) => attempt.draft = text,
                Change::Replace(text) => attempt.replace(&text),
                Change::Run => attempt.record_run(&base),
                Change::Pass => attempt.record_pass(),
            }
            storage::save(attempt, &base);
            refresh.emit(());
            ON_EDIT.with_borrow(Callback::clone).emit(());
        });
    let text = own.map_or_else(|| running.clone(), |own| own.draft.as_str().into());
    Draft { text, is_foreign, is_at_risk, attempt, change }
}

/// Listens to the window's events called `name` while there is a `handler`. Keeps the first one.
#[hook]
fn use_window_event(name: &'static str, handler: Option<Callback<Event>>) {
    use_effect_with(handler.is_some(), move |_| {
        let listener = handler.map(|handler| {
            let listener = Closure::<dyn Fn(Event)>::new(move |event| handler.emit(event));
            let function = listener.as_ref().unchecked_ref();
            let _ = window().add_event_listener_with_callback(name, function);
            listener
        });
        move || {
            if let Some(listener) = listener {
                let function = listener.as_ref().unchecked_ref();
                let _ = window().remove_event_listener_with_callback(name, function);
            }
        }
    });
}
