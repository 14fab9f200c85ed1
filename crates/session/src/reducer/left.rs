//! The runs that the reader has left, which a session keeps to lead back to them: the story and
//! free play, the part before a detour, and the place before the Summary.

use crate::Session;
use crate::playback::transport::NORMAL_SPEED;
use crate::story::way_back::LeftChapter;
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::rc::Rc;

/// A link opens with none of these. The reducer hands them on from session to session.
#[derive(Clone, Default)]
pub(crate) struct Left {
    /// The chapters that the reader has left from their last part, by index.
    pub(super) chapters: SortedMap<usize, Rc<LeftChapter>>,
    /// The link to the chapter and part that the reader saw last, while another run is open.
    pub(super) last_part_link: Option<Rc<Link>>,
    /// The link and the speed at which the learner left free play.
    pub(super) free_play_link_and_speed: Option<Rc<(Link, u16)>>,
    /// The link at which the learner left a story with settings of their own for free play or the
    /// summary.
    pub(super) changed_story_link: Option<Rc<Link>>,
    /// The link to the part whose button opened this run.
    pub(super) detour_origin: Option<Rc<Link>>,
    /// In a further run, the link of the chapter's latest run that had a **What if** card.
    pub(super) last_what_if_link: Option<Rc<Link>>,
    /// Whether the reader came here from a run of the story with settings of their own.
    pub(super) had_custom_settings: bool,
}

impl Left {
    pub(crate) fn chapters(&self) -> &SortedMap<usize, Rc<LeftChapter>> {
        &self.chapters
    }

    pub(crate) fn last_part_link(&self) -> Option<&Rc<Link>> {
        self.last_part_link.as_ref()
    }

    pub(crate) fn free_play_link(&self) -> Option<&Link> {
        self.free_play_link_and_speed.as_deref().map(|(link, _)| link)
    }

    pub(crate) fn changed_story_link(&self) -> Option<&Rc<Link>> {
        self.changed_story_link.as_ref()
    }

    pub(crate) fn detour_origin(&self) -> Option<&Link> {
        self.detour_origin.as_deref()
    }

    pub(crate) fn last_what_if_link(&self) -> Option<&Rc<Link>> {
        self.last_what_if_link.as_ref()
    }

    pub(crate) fn had_custom_settings(&self) -> bool {
        self.had_custom_settings
    }

    /// Takes over the ways back that do not depend on the story of the run itself.
    pub(crate) fn keep_chapters_and_free_play(&mut self, earlier: &Left) {
        self.chapters = earlier.chapters.clone();
        self.free_play_link_and_speed.clone_from(&earlier.free_play_link_and_speed);
    }
}

impl Session {
    /// Returns this session, which follows `before`, with every way back.
    pub(super) fn with_ways_back(self, before: &Session) -> Session {
        self.with_detour_from(before).with_other_mode_of(before).with_way_from_summary(before)
    }

    /// Returns this session, which follows `before`, with the ways back to the story and to free
    /// play, and with a speed that suits its run.
    fn with_other_mode_of(mut self, before: &Session) -> Session {
        self.left.free_play_link_and_speed.clone_from(&before.left.free_play_link_and_speed);
        self.left.changed_story_link.clone_from(&before.left.changed_story_link);
        let has_actions = !self.link.interventions.is_empty();
        match (before.live(), self.live()) {
            (Some(_), None) => {
                self.left.free_play_link_and_speed =
                    Some(Rc::new((before.acting().moment_link(), before.transport.speed())))
            }
            (None, Some(_)) => {
                let is_own =
                    before.acting().can_branch() && !before.story().is_unchanged_original();
                self.left.changed_story_link =
                    is_own.then(|| Rc::new(before.acting().moment_link()));
                let left = before.left.free_play_link_and_speed.as_deref();
                let left = left.filter(|(link, _)| link.same_run(&self.link));
                if self.acting().branches_from(before) {
                    self.free_play.set_inherited(self.acting().count_shared().or(Some(0)));
                    self.left.last_part_link = Some(Rc::new(before.acting().moment_link()));
                    self.transport.set_speed(self.acting().speed_to_follow(before));
                } else if left.is_none() && !self.acting().has_story_past() {
                    self.free_play.set_inherited(None);
                }
                if let Some((_, speed)) = left {
                    self.transport.set_speed(*speed);
                }
            }
            (Some(_), Some(_)) if before.free_play.is_branch() && !self.free_play.is_branch() => {
                if has_actions && self.link.skipped_lines == before.link.skipped_lines {
                    self.free_play.set_inherited(before.free_play.inherited());
                } else {
                    self.transport.set_speed(NORMAL_SPEED);
                }
            }
            _ => {}
        }
        self
    }

    /// Returns this session, which follows `before`, with the way back to the part that opened it.
    fn with_detour_from(mut self, before: &Session) -> Session {
        self.left.detour_origin = if self.place().is_in_chapter() || !self.follows_story() {
            None
        } else if before.story().has_button_for(&self.link) {
            Some(Rc::new(before.story().story_link()))
        } else {
            let id = |it: &Session| Some((it.trace.pattern, it.story().original_experiment()?.id));
            before.left.detour_origin.clone().filter(|_| id(before) == id(&self))
        };
        self
    }

    /// Returns this session as an example that was opened from `before`. A series of examples leads
    /// back to the run in which it began.
    pub fn opened_as_example(mut self, before: &Session) -> Session {
        let here = || Link { run: None, ..before.settings().own_link() };
        self.left.detour_origin =
            Some(Rc::new(before.story().detour_origin().cloned().unwrap_or_else(here)));
        self
    }

    /// Remembers the reader's place in the story, if this session has left it for the summary.
    fn with_way_from_summary(mut self, before: &Session) -> Session {
        if !self.story().shows_closing_page() {
            return self;
        }
        self.left.last_part_link = before.story().last_part_link();
        // The reader has not put their settings back, although the summary's run lacks them.
        if self.story().is_unchanged_original() {
            self.changes.set_choices(Default::default());
        }
        if !before.story().shows_closing_page() && before.live().is_none() {
            let is_own_story = before.exercise().is_none() && before.place().origin().is_none();
            self.left.changed_story_link =
                is_own_story.then(|| Rc::new(before.settings().own_link()));
        }
        self
    }
}
