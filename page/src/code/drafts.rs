//! Keeps the editor in step with the saved draft, which `session::ownership` reads and changes.
//! Tabs that show the same challenge follow each other's edits.

use super::ON_EDIT;
use crate::browser::window;
use crate::owner::tab;
use challenges::Challenge;
use saved_work::ownership::Change;
use saved_work::progress::Attempt;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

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
    let read = move || tab().draft(challenge);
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
    let draft = stored.borrow().clone();
    let warn = Callback::from(|event: Event| event.prevent_default());
    use_window_event("beforeunload", draft.is_lost_on_tab_close.then_some(warn));
    let change = use_callback(running.clone(), move |change, running| {
        tab().change_draft(&stored.borrow(), running, change);
        refresh.emit(());
        ON_EDIT.with_borrow(Callback::clone).emit(());
    });
    let (text, is_foreign) = (draft.text(running).into(), draft.is_others_code(running));
    Draft {
        text,
        is_foreign,
        is_at_risk: draft.is_lost_on_tab_close,
        attempt: draft.attempt,
        change,
    }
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
