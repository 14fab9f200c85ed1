//! Saves the reader's progress in stories and free play. `crates/session/src/progress.rs` decides
//! what is recorded, and `session::ownership` for whom. `app/mod.rs` turns off saving in an
//! embedded run.

use crate::chunks::{LATER, is_loaded};
use crate::context::PlayContext;
use crate::owner::tab;
use crate::save::save_text;
use patternscope::session::Session;
use patternscope::session::progress::Progress;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Maximum number of positions that wait to be saved. Each keeps its run in memory.
const EARLY_MAX: usize = 100;

thread_local! {
    /// The positions that were reached before the code that saves them had loaded, oldest first.
    /// Each has its owner's suffix.
    static EARLY: RefCell<Vec<(String, Rc<Session>)>> = const { RefCell::new(Vec::new()) };
    /// The tasks that were completed on this page, in case storage is blocked. Each has its
    /// owner's suffix, its pattern and its id.
    static TASKS: RefCell<Vec<(String, &'static str, &'static str)>> =
        const { RefCell::new(Vec::new()) };
}

/// Keeps the position of `session` if it cannot be saved yet. Progress advances one part at a time,
/// so a single missed part would stop it for the rest of the chapter.
pub fn keep_early_position(session: &Rc<Session>) {
    if is_loaded(LATER) || session.embedded() {
        return;
    }
    let position =
        |it: &Session| (Rc::as_ptr(&it.trace), it.page().number, it.playing, it.is_closed());
    EARLY.with_borrow_mut(|early| {
        let is_new = early.last().is_none_or(|(_, last)| position(last) != position(session));
        if is_new && early.len() < EARLY_MAX {
            early.push((tab().suffix(), session.clone()));
        }
    });
}

/// Saves the positions of [`keep_early_position`] that belong to the owner on the screen.
pub fn save_early_positions() {
    for (owner, session) in EARLY.take() {
        if owner == tab().suffix() {
            tab().change_progress(|it| it.record_position(&session));
        }
    }
}

/// Whether the learner has ever completed the task of free play with this id.
pub fn has_completed(pattern: &'static str, id: &'static str) -> bool {
    TASKS.with_borrow(|tasks| tasks.contains(&(tab().suffix(), pattern, id)))
        || tab().progress_text().is_some_and(|text| Progress::lists_task(&text, pattern, id))
}

/// Downloads the saved progress as a file, and returns a status message.
pub(crate) fn save_file() -> String {
    let text = tab().progress_text().unwrap_or_else(|| Progress::default().text());
    save_text("patternscope-progress.json", "application/json", &text)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// An invisible component that saves how far the reader has read the unmodified story, and the
/// tasks that they complete in free play.
#[component]
pub fn SaveProgress(Props { session }: &Props) -> Html {
    let position = (session.link.experiment(), session.page().number, session.is_closed());
    let first = use_context::<PlayContext>().and_then(|context| context.authors.learner);
    let (session, played) = (session.clone(), session.clone());
    use_effect_with((session.completed_tasks(), first), move |_| {
        let pattern = played.trace.pattern;
        for task in first.map_or_else(Vec::new, |first| played.tasks_completed_from(first)) {
            TASKS.with_borrow_mut(|tasks| tasks.push((tab().suffix(), pattern, task.id)));
            tab().change_progress(|it| it.record_task(pattern, task.id));
        }
    });
    use_effect_with((position, session.follows(), session.playing), move |_| {
        save_early_positions();
        tab().change_progress(|it| it.record_position(&session))
    });
    Html::default()
}
