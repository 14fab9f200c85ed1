//! Handles the reader's answers, and leaves the story and returns to it.

use super::on_demand::later;
use super::stale_ids::can_answer;
use crate::{Read, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use std::rc::Rc;

impl Session {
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

    fn back_in_story(self, catalog: &Catalog) -> Session {
        if self.live().is_some() && self.reading.return_link().is_none() {
            return self.switched_to(catalog, self.acting().left_story());
        }
        match self.link_of_reading(Read::BackToStory) {
            Some(link) => self.opened_with_story(catalog, link).with_older_change_of(&self),
            None => self.without_demonstration(),
        }
    }
}
