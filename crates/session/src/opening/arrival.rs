//! Gives a reader who arrives by a typed link the lesson that clicks would give. The page tells a
//! link that keeps the script of chapter 2 as that chapter, and typed settings get their card,
//! or a notice if they have no effect. The run and the moment stay those of the link.

use super::numbered_part::has_part;
use super::short_link::{named_chapter, with_interventions};
use crate::Session;
use crate::story::narration::narration;
use course::catalog::Catalog;
use lesson::link::{Complaint, Link, TOO_LONG_PARAM};
use std::rc::Rc;
use what_if::Edits;

/// The index and the note of the chapter that tells a pattern's default run.
pub(crate) const MAIN: usize = 1;
const NOTE: &str = "chapter.2";
/// The settings without a gain and a price. The **What if** card tells of a rule that is off.
const WITHOUT_CARD: [&str; 2] = ["seed", "off"];

impl Session {
    /// Returns this session, which `typed` has just opened, in its chapter, with its card and with
    /// its notices.
    pub(crate) fn arrived_by(self, catalog: &Catalog, typed: &Link) -> Session {
        let typed = &catalog.resolve_alias(typed.clone());
        let is_outside = self.place().origin().is_none() && self.lesson().is_some();
        let retold = is_outside.then(|| (narration().as_main_chapter)(&self, catalog, typed));
        let mut session = retold.flatten().unwrap_or_else(|| self.with_settings_card(typed));
        session.report.notices = session.notices_about(typed);
        session
    }

    /// Returns this session as chapter 2 tells it, or `None` if the link keeps its story.
    pub(crate) fn as_main_chapter(&self, catalog: &Catalog, typed: &Link) -> Option<Session> {
        if typed.param(TOO_LONG_PARAM).is_some() || self.keeps_main_chapter() != Some(true) {
            return None;
        }
        // This link has the event's number in place of a word such as `setup`.
        let mut link = Link { cursor_event: self.link.cursor_event.clone(), ..typed.clone() };
        // The chapter numbers its parts differently.
        let is_at_part = has_part(typed) && typed.cursor_event.is_none();
        link.cursor_event.take_if(|_| is_at_part);
        let mut told = Session::open_as_written(catalog, link.with_origin(Some(NOTE.into())))?;
        if told.cursor() != self.cursor() && !is_at_part {
            told = told.with_cursor(self.cursor());
        }
        told.playhead.mark_as_retold();
        told.transport.set_speed(self.transport.speed());
        told.transport.set_presented(self.transport.is_presented());
        told.changes.set_previous_run(self.changes.previous_run().cloned());
        told.left.keep_chapters_and_free_play(&self.left);
        Some(told.with_typed_change(&self.link))
    }

    /// Whether `typed`, which has just opened this session, is told as a chapter that it does not
    /// name.
    pub fn is_retold(&self, typed: &Link) -> bool {
        let is_short = || self.lesson().and_then(|it| named_chapter(it, typed));
        self.link.origin() == Some(NOTE) && typed.origin().is_none() && is_short().is_none()
    }

    /// Whether this run keeps the script of chapter 2, with settings that the chapter has words
    /// for. Returns `None` if the run has a story of its own.
    fn keeps_main_chapter(&self) -> Option<bool> {
        let is_plain = self.follows_story()
            && self.link.exercise.is_none()
            && !self.link.has_notes_or_origin()
            && self.link.given_interventions.is_empty()
            && self.live().is_none()
            && self.left.detour_origin().is_none()
            && !self.story().shows_closing_page();
        let lesson = self.lesson().filter(|_| is_plain)?;
        let story = lesson.story()?;
        let index = self
            .storyboard()?
            .chapter_of(&Link::of(&self.link.pattern))
            .filter(|it| *it == MAIN)?;
        let edits = Edits::find(lesson, (index, None), &self.link, &self.trace)?;
        let faultless = edits.baseline.as_deref().filter(|_| edits.has_what_if_card());
        let has_words = || story.tell((index, None), faultless.unwrap_or(&self.trace)).fits;
        Some(edits.first_unscripted_event.is_none() && has_words())
    }

    /// Returns this session with the card about the settings of `typed`, which has just opened it.
    /// That is a [short link](Self::full_link), or a [retold](Self::as_main_chapter) one with
    /// settings only, which the reader has reloaded or edited. A shared link says itself whether it
    /// has a card.
    fn with_settings_card(self, typed: &Link) -> Session {
        let is_short = self.lesson().and_then(|lesson| named_chapter(lesson, typed)).is_some();
        let was_retold = typed.origin() == Some(NOTE)
            && typed.notes.is_empty()
            && typed.interventions.is_empty()
            && typed.run.is_none();
        if is_short || was_retold && !self.settings().has_changed_setting() {
            return self.with_typed_change(typed);
        }
        self
    }

    /// Returns a notice for each setting of `typed`, which has just opened this session,
    /// that has no effect. A click may leave such a setting behind, so a shared link gets none.
    /// Nor does free play, whose address prepares the settings of every variant.
    fn notices_about(&self, typed: &Link) -> Vec<Complaint> {
        let is_typed = typed.run.is_none() && self.exercise().is_none() && self.live().is_none();
        let Some(lesson) = self.lesson().filter(|_| is_typed) else { return Vec::new() };
        let prepared = self.place().origin().and_then(|origin| origin.link(lesson));
        let mut own = typed.params.clone();
        if let Some(prepared) = prepared.filter(|_| named_chapter(lesson, typed).is_none()) {
            own.retain(|pair| !prepared.params.contains(pair));
        }
        self.declared.params.no_effect_complaints(&own, &self.declared.values)
    }

    /// Returns this session as if the reader had just changed the chapter to the settings of
    /// `typed`.
    fn with_typed_change(mut self, typed: &Link) -> Session {
        let Some(chapter) = self
            .story()
            .written_chapter()
            .filter(|_| self.settings().demonstration_spec().is_none())
        else {
            return self;
        };
        let params = &self.declared.params;
        let mut own = with_interventions(chapter.link(&self.link.pattern), typed);
        for name in WITHOUT_CARD {
            own = own.with_param(name, self.link.param(name));
        }
        let usual = params.resolve(&own.params).0;
        let mut names = Vec::new();
        for param in params.named_by(&typed.params).flatten() {
            let values = &self.declared.values;
            if param.applies(values) && usual.get(param.name) != values.get(param.name) {
                names.push(param.name);
            }
        }
        if names.is_empty() {
            return self;
        }
        let Link { params, interventions, skipped_lines, .. } = own;
        let before = self.story().with_own_origin(Link {
            params,
            interventions,
            skipped_lines,
            ..self.link.clone()
        });
        self.changes.set_before(self.settings().typed_change(before, names).map(Rc::new));
        self
    }
}
