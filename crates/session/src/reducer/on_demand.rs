//! The entry points into the session's code for exercises, free play and interventions. Reading a
//! story never calls them, so a release page keeps that code in the chunk `later`. The page loads
//! it before it opens a link or applies an action that needs it.
//!
//! The session's methods cannot report a missing chunk, so [`later`] panics then. Call it only with
//! an exercise, a live run or such an action at hand. `tests/any_action/` checks that.

use crate::opening::numbered_part::has_part;
use crate::story::narration::can_narrate;
use crate::story::origin::Origin;
use crate::teaching::notes::is_reserved;
use crate::{Action, Session};
use course::catalog::Catalog;
use course::exercise::{Attempt, Exercise};
use lesson::chunk;
use lesson::draw::Scene;
use lesson::link::Link;
use lesson::live::is_live;
use lesson::run::Trace;
use lesson::split::Chunk;
use sim::Time;

impl Session {
    /// Returns the names of the chunks that computing the run of `link` needs. An alias must be
    /// resolved first.
    pub fn chunks_for(link: &Link) -> Vec<String> {
        let mut chunks = vec![link.pattern.clone()];
        if is_live(link) || link.pattern == challenges::PATTERN_NAME {
            chunks.push(format!("{}-live", link.pattern));
        }
        if Session::needs_deferred_chunk(link) {
            chunks.push(LATER.name());
        }
        chunks
    }

    /// Returns the further chunks that a session of `link` needs to tell its story. Only the
    /// pattern knows its chapters, so it must have loaded.
    pub fn story_chunks_for(catalog: &Catalog, link: &Link) -> Vec<String> {
        let Some(lesson) = catalog.get(&link.pattern) else { return Vec::new() };
        let adaptive = Session::adaptive_chunk(&link.pattern);
        let link = &Session::expanded_link(catalog, link.clone());
        let is_chapter =
            |link: &Link| matches!(Origin::of(lesson, link), Some(Origin::Chapter(..)));
        let hides_story = link.notes.iter().any(|note| is_reserved(note));
        let may_leave = Session::needs_deferred_chunk(link) || hides_story;
        // **Reset** leads to the default run.
        if may_leave || !is_chapter(link) || !is_chapter(&Link::of(&link.pattern)) {
            return vec![adaptive];
        }
        let is_changed = Origin::of(lesson, link).is_some_and(|it| it.is_changed_in(lesson, link));
        if !is_changed || can_narrate(lesson) {
            return Vec::new();
        }
        Session::open_as_written(catalog, link.clone())
            .map(|it| it.missing_chunks())
            .unwrap_or_default()
    }

    /// Returns the chunks without which this session's story is incomplete. The page does not show
    /// such a session, but repeats the action that led to it once they have loaded.
    pub fn missing_chunks(&self) -> Vec<String> {
        match self.chapter() {
            Some((_, told)) if told.lacks_outcomes => {
                vec![Session::adaptive_chunk(&self.link.pattern)]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the name of the chunk with the adaptive story of `pattern`.
    pub fn adaptive_chunk(pattern: &str) -> String {
        format!("{pattern}-adaptive")
    }

    /// Whether `link` opens an exercise, free play or a challenge, may open a demonstration, or
    /// names a part by its number.
    pub fn needs_deferred_chunk(link: &Link) -> bool {
        let is_exercise = link.exercise.is_some() || link.goal.is_some();
        let is_played = is_live(link) || link.pattern == challenges::PATTERN_NAME;
        is_exercise || is_played || link.with.is_some() || has_part(link)
    }
}

impl Action {
    /// Returns the names of the chunks that this action needs, besides those of the open run and
    /// of a link that it opens.
    pub fn chunks(&self) -> Vec<String> {
        if self.needs_deferred_chunk() { vec![LATER.name()] } else { Vec::new() }
    }

    /// Whether this action does more than read a story or change its settings.
    pub fn needs_deferred_chunk(&self) -> bool {
        !matches!(
            self,
            Action::GoToEvent(_)
                | Action::MoveBy(_)
                | Action::Step
                | Action::StepBack
                | Action::Pause
                | Action::Visit(_)
                | Action::Part(_)
                | Action::Home
                | Action::End
                | Action::TogglePlay
                | Action::NextPart
                | Action::Tick
                | Action::Speed(_)
                | Action::Select(_)
                | Action::Hover(_)
                | Action::ToggleClocks
                | Action::ClearSelectionOrCut
                | Action::ShowPreviousRun(_)
                | Action::BackToStory
                | Action::Guess(..)
                | Action::SetParam(..)
                | Action::SetParams(_)
                | Action::ShowDemonstration(_)
                | Action::ShowAllValues(_)
                | Action::AdvanceLiveClock(_)
                | Action::Seek(_)
                | Action::SetPresentationMode(_)
                | Action::Cue(_)
                | Action::Open(_)
        )
    }
}

/// The session's functions in the chunk `later`.
pub(crate) struct Later {
    pub apply_deferred_action: fn(&Session, &Catalog, &Action) -> Session,
    pub edited_link: fn(&Session, &Action) -> Option<Link>,
    pub judge_exercise: fn(&Session, &Exercise) -> Attempt,
    pub refusal_reason: fn(&Session, &Session) -> Option<String>,
    pub setup_end: fn(&Session, &Exercise) -> Option<u32>,
    pub link_to_start: fn(&Session, &Exercise) -> Link,
    pub shortest_link: fn(&Exercise, &Link) -> Link,
    pub unknown_exercise_message: fn(&str) -> String,
    pub update_live: fn(&Session, &Catalog, &Action) -> Option<Session>,
    pub paced_live: fn(&Session, &Catalog, Action) -> Session,
    pub edit_run: fn(&Session, &Catalog, Action) -> Session,
    pub with_live_stop: fn(Session, &Session, &Action) -> Session,
    pub with_clock: fn(Session, Time) -> Session,
    pub label_messages: fn(&mut Scene, &Trace, u32),
    pub restore_demonstration: fn(&Session, &str) -> Result<Session, &'static str>,
    pub live_until_now: fn(&Session) -> Link,
    pub challenge_name: fn(&Link) -> &'static str,
    pub open_at_part: fn(&Catalog, Link) -> Option<Session>,
}

const LATER: Chunk<Later> = chunk!(
    "later__session",
    Later,
    Later {
        apply_deferred_action: Session::explore,
        edited_link: Session::edited_link,
        judge_exercise: Session::judge,
        refusal_reason: Session::refusal,
        setup_end: Session::setup_end,
        link_to_start: Session::link_to_start,
        shortest_link: Exercise::hand_in_link,
        unknown_exercise_message: crate::opening::view_state::unknown_exercise,
        update_live: Session::update_live,
        paced_live: Session::paced_live,
        edit_run: Session::edit_run,
        with_live_stop: Session::with_live_stop,
        with_clock: Session::with_live_clock,
        label_messages: view::stage::label_messages,
        restore_demonstration: Session::restored,
        live_until_now: |session| session.live_link_until(session.cursor),
        challenge_name: |link| challenges::challenge_of(link).name(),
        open_at_part: Session::open_at_part,
    }
);

/// Returns the functions, and panics if their chunk has not loaded.
pub(crate) fn later() -> Later {
    LATER.require()
}
