//! Keeps the reader's place in the story when a setting changes. The place is the story part, even
//! if that part now happens at another time. A question that was pending stays undecided, and no
//! new one opens. Playback that was on its way to a part goes on to that part.

use crate::{Guess, Session};

impl Session {
    /// Returns this session, which has the time of `earlier`, at the place that `earlier` had in
    /// the story.
    pub(super) fn with_place_of(mut self, earlier: &Session) -> Session {
        if !earlier.follows_story() || !self.follows_story() {
            return self;
        }
        if let Some(index) = self.story().coming_counterpart(earlier) {
            self = self.heading_for(index, earlier);
        } else if self.place().is_in_chapter()
            && self.place().chapter_index() == earlier.place().chapter_index()
        {
            self = self.with_written_part_of(earlier);
        } else if let Some(index) = self.story().namesake(earlier) {
            self = self.within_part(index, earlier);
        }
        // The rest of a chapter is still to be told, and may answer its questions.
        if earlier.story().is_asking() || self.place().is_in_chapter() {
            self.playhead.reveal_only(self.cursor());
        }
        if !earlier.story().is_asking() || self.is_playing() {
            while let Some(name) = self.story().question().map(|(part, _)| part.name) {
                self.reading.answer(name, Guess::Skipped);
            }
        }
        self
    }

    /// Goes on toward the part with this index, from as near to the current time as possible.
    fn heading_for(self, index: usize, earlier: &Session) -> Session {
        let parts = &self.trace.parts;
        let previous = parts[..index].iter().filter_map(|part| part.trigger_event).max();
        let start = previous.unwrap_or(self.trace.opening_event);
        let Some(event) = parts[index].trigger_event.filter(|event| *event > start) else {
            return self.at_part(index);
        };
        let cursor = self.cursor().clamp(start, event - 1);
        let mut next = self.with_cursor(cursor).playing_if(earlier.is_playing());
        next.playhead.set_paused_midway(earlier.playhead.is_paused_midway());
        next
    }

    /// Goes to the chapter's part that `earlier` shows. While the run lacks that part, goes to the
    /// one before, and remembers to return.
    fn with_written_part_of(self, earlier: &Session) -> Session {
        if let Some(run) = self.place().further_run() {
            if earlier.is_playing()
                && earlier.story().is_entering_further_run()
                && run.start < run.first_part_event
            {
                let cursor = self.cursor().clamp(run.start, run.first_part_event - 1);
                return self.with_cursor(cursor).playing_if(true);
            }
            let wanted =
                earlier.story().written_part_index(earlier.story().parts_shown().saturating_sub(1));
            let mut own = (run.first_part_index..self.trace.parts.len())
                .filter(|it| self.trace.parts[*it].trigger_event.is_some());
            let index = own
                .find(|it| self.story().written_part_index(*it) >= wanted)
                .unwrap_or(run.first_part_index);
            return self.at_part(index);
        }
        let awaited = earlier.playhead.awaited_part();
        let shown = earlier
            .story()
            .parts_shown()
            .checked_sub(1)
            .and_then(|it| earlier.story().written_part_index(it));
        let wanted = awaited.or(shown);
        let mut indexes = 0..self.trace.parts.len();
        if let Some(index) =
            indexes.find(|it| wanted.is_some() && self.story().written_part_index(*it) == wanted)
        {
            return self.within_part(index, earlier);
        }
        let wanted = wanted.unwrap_or(earlier.story().written_part());
        let is_before =
            |index: &usize| self.story().written_part_index(*index).is_some_and(|it| it <= wanted);
        let before = (0..self.story().stops().len()).rfind(is_before).unwrap_or(0);
        let mut next = match self.story().namesake(earlier) {
            Some(index) => self.within_part(index, earlier),
            None => self.at_part(before),
        };
        let is_awaited = awaited.is_some() || shown.is_some();
        next.playhead.await_part(is_awaited.then_some(wanted));
        next
    }

    /// Goes to the part with this index. If `earlier` has moved on from its part's event, stays as
    /// near to the current time as that part lasts.
    fn within_part(self, index: usize, earlier: &Session) -> Session {
        let parts = &self.trace.parts;
        let Some(start) = parts[index].trigger_event else { return self };
        let is_at_part = earlier.story().part_now().and_then(|part| part.trigger_event)
            == Some(earlier.cursor());
        if !self.place().is_in_chapter() && earlier.cursor() == earlier.trace.last() {
            let last = self.trace.last();
            return self.with_cursor(last);
        }
        let answers =
            parts.iter().filter_map(|part| Some(part.question.as_ref()?.revealed_answer?.1));
        let answers = answers.filter(|at| *at > start && earlier.story().is_asking());
        let later = parts[index + 1..].iter().filter_map(|part| part.trigger_event);
        let later = later.filter(|at| *at > start || self.place().is_in_chapter());
        let end = later.chain(answers).min().unwrap_or(u32::MAX);
        if is_at_part || end == start {
            return self.at_part(index);
        }
        let event = self.cursor().clamp(start, end - 1);
        self.with_cursor(event)
    }
}
