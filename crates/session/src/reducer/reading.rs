//! Handles the reader's answers, and leaves the story and returns to it. Also finds the positions
//! that the reader has passed.

use super::on_demand::later;
use super::stale_ids::can_answer;
use crate::{Action, Guess, Play, Read, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use saved_work::progress::{Position, Progress};
use std::rc::Rc;

impl Session {
    /// Returns the actions that answer or skip the open question, and play on. Playback waits if
    /// another question is open at this event, because it would skip that one.
    pub fn answer_actions(&self, guess: Guess) -> Vec<Action> {
        let Some((part, _)) = self.story().question() else { return Vec::new() };
        let mut actions = vec![Action::Read(Read::Guess(part.name, guess))];
        let mut answered = self.clone();
        answered.reading.answer(part.name, guess);
        let goes_on = self.story().has_open_question() || guess == Guess::Skipped;
        if goes_on && !self.is_playing() && answered.story().question().is_none() {
            actions.push(Action::Play(Play::NextPart));
        }
        actions
    }

    /// Returns the positions that count as reached: the reader's own, after those of the earlier
    /// parts at its event. The event slider cannot stop at those.
    pub fn positions(&self) -> Vec<Position<'static>> {
        let earlier =
            (self.playhead.pending_parts() + 1..self.story().parts_at(self.cursor())).rev();
        let earlier =
            earlier.map(|pending| self.clone().with_pending_parts(pending).story().position());
        earlier.chain([self.story().position()]).flatten().collect()
    }

    /// Records the [positions](Self::positions) in `progress`.
    pub fn record_position(&self, progress: &mut Progress) {
        self.positions().iter().for_each(|position| progress.reach(position));
    }

    pub(super) fn read(mut self, catalog: &Catalog, read: Read) -> Option<Session> {
        match read {
            Read::Guess(part, guess) if !can_answer(&self.trace, part, guess) => None,
            Read::Guess(part, guess) => {
                self.reading.answer(part, guess);
                Some(self)
            }
            Read::LeaveStory => Some((later().leave_story)(self, catalog)),
            Read::BackToStory => Some(self.back_in_story(catalog)),
        }
    }

    pub(super) fn link_of_reading(&self, read: Read) -> Option<Link> {
        if read != Read::BackToStory {
            return None;
        }
        match (self.reading.return_link(), self.exercise()) {
            (Some(link), _) => Some(Link::clone(link)),
            (None, Some(_)) => Some(self.story().story_link()),
            (None, None) => {
                self.live().map(|_| self.settings().link_with_choices(self.acting().left_story()))
            }
        }
    }

    pub(super) fn without_story(self, catalog: &Catalog) -> Session {
        if self.reading.return_link().is_some() {
            return self;
        }
        let return_link = Rc::new(self.settings().own_link());
        let mut free = match self.exercise() {
            Some(_) => self.opened(catalog, self.teaching().without_exercise()),
            None => self,
        };
        free.reading.set_return_link(Some(return_link));
        free.playhead.place_at(free.cursor(), 0);
        free
    }

    fn back_in_story(mut self, catalog: &Catalog) -> Session {
        if self.live().is_some() && self.reading.return_link().is_none() {
            return self.switched_to(catalog, self.acting().left_story());
        }
        match self.link_of_reading(Read::BackToStory) {
            Some(link) => self.opened_with_story(catalog, link).with_older_change_of(&self),
            None => {
                self.showing().close_demonstration();
                self
            }
        }
    }
}
