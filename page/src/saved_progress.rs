//! Reads and writes the reader's progress in local storage. An update never overwrites progress
//! that a newer version of the lab has saved. `crates/session/src/progress.rs` decides what is
//! recorded. `app/mod.rs` turns off saving in an embedded run. A student's work on a worksheet has
//! a progress of its own, whose key has a suffix (`worksheet/owner.rs`).

use crate::browser::window;
use crate::context::PlayContext;
use crate::save::save_text;
use crate::worksheet::owner::{is_gone, suffix};
use patternscope::session::Session;
use patternscope::session::progress::Progress;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The storage key. `static/boot.js` also checks it.
const KEY: &str = "patternscope-progress";

thread_local! {
    /// The tasks that were completed on this page, in case storage is blocked. Each has its
    /// owner's suffix, its pattern and its id.
    static TASKS: RefCell<Vec<(String, &'static str, &'static str)>> =
        const { RefCell::new(Vec::new()) };
}

/// Whether the learner has ever completed the task of free play with this id.
pub fn has_completed(pattern: &'static str, id: &'static str) -> bool {
    TASKS.with_borrow(|tasks| tasks.contains(&(suffix(), pattern, id)))
        || saved_text().is_some_and(|text| Progress::lists_task(&text, pattern, id))
}

/// Returns the saved progress, which is empty if storage is blocked.
pub fn progress() -> Progress {
    progress_of(&suffix())
}

/// Returns the progress of the owner with this suffix.
pub fn progress_of(suffix: &str) -> Progress {
    text_of(suffix).and_then(|text| Progress::read(&text)).unwrap_or_default()
}

/// Returns the saved progress as text.
pub fn saved_text() -> Option<String> {
    text_of(&suffix())
}

/// Returns the progress of the owner with this suffix as text.
pub fn text_of(suffix: &str) -> Option<String> {
    window().local_storage().ok()??.get_item(&format!("{KEY}{suffix}")).ok()?
}

/// Downloads the saved progress as a file, and returns a status message.
pub(crate) fn save_file() -> String {
    let text = saved_text().unwrap_or_else(|| Progress::default().text());
    save_text("patternscope-progress.json", "application/json", &text)
}

/// Updates the saved progress. Does nothing if the saved text cannot be read, so that progress
/// written by a newer version of the page is not overwritten.
pub fn change(change: impl FnOnce(&mut Progress)) {
    if !is_gone() {
        change_of(&suffix(), change);
    }
}

/// Like [`change`], for the owner with this suffix.
pub fn change_of(suffix: &str, change: impl FnOnce(&mut Progress)) {
    let saved = text_of(suffix);
    let Some(mut progress) = saved.as_deref().map_or(Some(Progress::default()), Progress::read)
    else {
        return;
    };
    let before = progress.clone();
    change(&mut progress);
    if progress != before {
        write(suffix, &progress);
    }
}

/// Overwrites the saved progress.
pub fn replace(progress: &Progress) {
    write(&suffix(), progress);
}

fn write(suffix: &str, progress: &Progress) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(&format!("{KEY}{suffix}"), &progress.text());
    }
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
            TASKS.with_borrow_mut(|tasks| tasks.push((suffix(), pattern, task.id)));
            change(|it| it.record_task(pattern, task.id));
        }
    });
    use_effect_with((position, session.follows()), move |_| {
        change(|it| it.record_position(&session))
    });
    Html::default()
}
