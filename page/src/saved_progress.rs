//! Saves the reader's progress in stories and free play. The crate `saved_work` decides what is
//! recorded, and for whom. `app/mod.rs` turns off saving in an embedded run.

use crate::chunks::{LATER, is_loaded};
use crate::context::PlayContext;
use crate::owner::tab;
use crate::save::save_text;
use crate::schedule::redraw::use_after_scene;
use lesson::chunk;
use lesson::link::Link;
use lesson::split::Chunk;
use saved_work::progress::Progress;
use session::Session;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

type FindBookmark = fn(&str) -> Option<Link>;

/// The function `bookmark`, whose JSON parser a first visit does not download.
pub const BOOKMARK: Chunk<FindBookmark> = chunk!("later__bookmark", FindBookmark, bookmark);

thread_local! {
    /// The tasks that were completed on this page, in case storage is blocked. Each has its
    /// owner's suffix, its pattern and its id.
    static TASKS: RefCell<Vec<(String, &'static str, &'static str)>> =
        const { RefCell::new(Vec::new()) };
}

/// Saves the position of `session` while [`SaveProgress`] has not loaded. Progress advances one
/// part at a time, so a single missed part would stop it for the rest of the chapter.
pub fn keep_early_position(session: &Session) {
    if !is_loaded(LATER) && !session.embedded() {
        session.positions().iter().for_each(|position| tab().save_position_as_text(position));
        session.story().last_place().iter().for_each(|place| tab().save_place(place));
    }
}

/// Returns the link at which the reader has left an unfinished story.
fn bookmark(pattern: &str) -> Option<Link> {
    let progress = tab().progress();
    progress.resume_link(pattern).filter(|_| !progress.has_finished(pattern)).map(Link::parse)
}

/// Whether the learner has ever completed the task of free play with this id.
pub fn has_completed(pattern: &'static str, id: &'static str) -> bool {
    TASKS.with_borrow(|tasks| tasks.contains(&(tab().storage_key_suffix(), pattern, id)))
        || tab().progress_text().is_some_and(|text| Progress::lists_task(&text, pattern, id))
}

/// Downloads the saved progress as a file, and returns a status message.
pub(crate) fn save_file() -> String {
    tab().report_progress_exported();
    save_text("patternscope-progress.json", "application/json", &tab().progress_file())
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// An invisible component that saves how far the reader has read the story, where they are in it,
/// and the tasks that they complete in free play.
#[component]
pub fn SaveProgress(Props { session }: &Props) -> Html {
    let session = use_after_scene(session);
    // The column names a part before the reader arrives there, so its number would miss an arrival.
    let position = session.positions().pop().map(|it| (it.part, it.kind, it.ends_chapter));
    let first =
        use_context::<PlayContext>().and_then(|context| context.authors.first_learner_action);
    let (session, played) = (session.clone(), session.clone());
    use_effect_with((session.acting().completed_tasks(), first), move |_| {
        let pattern = played.trace.pattern;
        for task in first.map_or_else(Vec::new, |first| played.acting().tasks_completed_from(first))
        {
            TASKS.with_borrow_mut(|tasks| {
                tasks.push((tab().storage_key_suffix(), pattern, task.id))
            });
            tab().change_progress(|it| it.record_task(pattern, task.id));
        }
    });
    let place = session.story().last_place();
    use_effect_with((session.declared.about.name, position), move |_| {
        tab().change_progress(|progress| {
            session.record_position(progress);
            progress.visit(session.declared.about.name);
        });
    });
    use_effect_with(place, |place| place.iter().for_each(|place| tab().save_place(place)));
    Html::default()
}
