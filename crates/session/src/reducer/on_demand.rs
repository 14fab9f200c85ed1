//! The entry points into the session's code for exercises, free play and interventions. Reading a
//! story never calls them, so a release page keeps that code in the chunk `later`. The page loads
//! it before it opens a link or applies an action that needs it.
//!
//! The session's methods cannot report a missing chunk, so [`later`] panics then. Call it only with
//! an exercise, a live run or such an action at hand. `tests/any_action/` checks that.

use crate::inspection::state::Selecting;
use crate::{Action, Edit, Inspect, Live, Move, Play, Session, TeachingView};
use course::catalog::Catalog;
use course::exercise::{Attempt, Exercise};
use lesson::chunk;
use lesson::draw::Scene;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::split::Chunk;
use sim::Time;

impl Session {
    /// Returns the chunks without which this session's story is incomplete. The page does not show
    /// such a session, but repeats the action that led to it once they have loaded.
    pub fn missing_chunks(&self) -> Vec<String> {
        match self.chapter() {
            Some((_, told)) if told.lacks_outcomes => {
                vec![crate::chunks::adaptive(&self.link.pattern)]
            }
            _ => Vec::new(),
        }
    }
}

/// The session's functions in the chunk `later`.
pub(crate) struct Later {
    pub inspect: fn(&mut Selecting, &Inspect) -> Option<()>,
    pub edit: fn(&Session, &Catalog, &Edit) -> Session,
    pub edited_link: fn(&Session, &Edit) -> Option<Link>,
    pub leave_story: fn(Session, &Catalog) -> Session,
    pub judge_exercise: fn(TeachingView, &Exercise) -> Attempt,
    pub refusal_reason: fn(&Session, &Session) -> Option<String>,
    pub setup_end: fn(TeachingView, &Exercise) -> Option<u32>,
    pub link_to_start: fn(TeachingView, &Exercise) -> Link,
    pub shortest_link: fn(&Exercise, &Link) -> Link,
    pub unknown_exercise_message: fn(&str) -> String,
    pub apply_live: fn(Session, Live) -> Session,
    pub moved_live: fn(&Session, &Catalog, Move) -> Option<Session>,
    pub played_live: fn(&Session, &Catalog, Play) -> Session,
    pub paced_live: fn(Session, &Session) -> Session,
    pub with_live_stop: fn(Session, &Session, &Action) -> Session,
    pub with_clock: fn(Session, Time) -> Session,
    pub label_messages: fn(&mut Scene, &Trace, u32),
    pub restore_demonstration: fn(&Session, &str) -> Result<Session, &'static str>,
    pub live_until_now: fn(&Session) -> Link,
    pub challenge_name: fn(&Link) -> &'static str,
    pub open_at_part: fn(&Catalog, Link) -> Option<Session>,
}

pub(crate) const LATER: Chunk<Later> = chunk!(
    "later__session",
    Later,
    Later {
        inspect: |it, action| it.inspect(action),
        edit: Session::edit,
        edited_link: Session::edited_link,
        leave_story: Session::without_story,
        judge_exercise: |it, exercise| it.judge(exercise),
        refusal_reason: |it, next| it.teaching().refusal(next),
        setup_end: |it, exercise| it.setup_end(exercise),
        link_to_start: |it, exercise| it.link_to_start(exercise),
        shortest_link: Exercise::hand_in_link,
        unknown_exercise_message: crate::opening::view_state::unknown_exercise,
        apply_live: Session::apply_live,
        moved_live: Session::moved_live,
        played_live: Session::played_live,
        paced_live: Session::paced_live,
        with_live_stop: Session::with_live_stop,
        with_clock: Session::with_live_clock,
        label_messages: view::stage::label_messages,
        restore_demonstration: Session::restored,
        live_until_now: |session| session.acting().live_link_until(session.cursor()),
        challenge_name: |link| challenges::challenge_of(link).name(),
        open_at_part: Session::open_at_part,
    }
);

/// Returns the functions, and panics if their chunk has not loaded.
pub(crate) fn later() -> Later {
    LATER.require()
}
