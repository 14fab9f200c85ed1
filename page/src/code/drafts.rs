//! Keeps the editor in step with the saved draft, which `session::ownership` reads and changes.
//! Tabs that show the same challenge follow each other's edits.

use super::ON_EDIT;
use crate::browser::Watcher;
use crate::owner::tab;
use challenges::Challenge;
use saved_work::ownership::{Change, DraftStatus};
use saved_work::progress::Attempt;
use std::rc::Rc;
use yew::prelude::*;

/// The code in the editor.
#[derive(Clone, PartialEq)]
pub struct Draft {
    pub text: Rc<str>,
    /// Whether `text` is the code of another person's link, which hides the learner's draft.
    pub is_foreign: bool,
    pub status: DraftStatus,
    pub attempt: Rc<Option<Attempt>>,
    pub change: Callback<Change>,
    /// Reads the saved draft again.
    pub refresh: Callback<()>,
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
    use_state(|| Watcher::new(refresh.clone()));
    let draft = stored.borrow().clone();
    let change =
        use_callback((running.clone(), refresh.clone()), move |change, (running, refresh)| {
            tab().change_draft(&stored.borrow(), running, change);
            refresh.emit(());
            ON_EDIT.with_borrow(Callback::clone).emit(());
        });
    let (text, is_foreign) = (draft.text(running).into(), draft.is_others_code(running));
    Draft { text, is_foreign, status: draft.status, attempt: draft.attempt, change, refresh }
}
