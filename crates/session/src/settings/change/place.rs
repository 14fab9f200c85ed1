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
        if let Some(index) = self.coming_counterpart(earlier) {
            self = self.heading_for(index, earlier);
        } else if self.place.is_in_chapter()
            && self.place.chapter_index() == earlier.place.chapter_index()
        {
            self = self.with_written_part_of(earlier);
        } else if let Some(index) = self.namesake(earlier) {
            self = self.within_part(index, earlier);
        }
        // The rest of a chapter is still to be told, and may answer its questions.
        if earlier.is_asking() || self.place.is_in_chapter() {
            self.furthest_seen = self.cursor;
        }
        if !earlier.is_asking() || self.playing {
            while let Some(name) = self.question().map(|(part, _)| part.name) {
                self.guesses.insert(name, Guess::Skipped);
            }
        }
        self
    }

    /// Returns the index of the part that stands for the one that `earlier` is playing toward. If
    /// this run lacks that part, it is the next that `earlier` had not reached.
    fn coming_counterpart(&self, earlier: &Session) -> Option<usize> {
        if self.place.chapter_index() != earlier.place.chapter_index()
            || earlier.is_entering_further_run()
        {
            return None;
        }
        let (name, target) = earlier.part_under_way()?;
        let parts = &self.trace.parts;
        let mut shown = (0..parts.len()).filter(|index| parts[*index].trigger_event.is_some());
        let origin = earlier.written_part_index(target);
        let is_same = |index: &usize| {
            parts[*index].name == name
                || (origin.is_some() && self.written_part_index(*index) == origin)
        };
        let reached = earlier.written_part();
        let last_reached =
            shown.clone().rfind(|it| self.written_part_index(*it).is_some_and(|it| it <= reached));
        shown
            .clone()
            .find(is_same)
            .or_else(|| shown.find(|it| last_reached.is_some_and(|last| *it > last)))
    }

    /// Returns the id and the index of the part that playback is on its way to.
    fn part_under_way(&self) -> Option<(&'static str, usize)> {
        let is_under_way = self.playing || self.coming_stop().is_some();
        let event = Some(self.next_stop()).filter(|it| is_under_way && *it > self.cursor)?;
        let index = self.trace.parts.iter().position(|part| part.trigger_event == Some(event))?;
        Some((self.trace.parts[index].name, index))
    }

    /// Goes on toward the part with this index, from as near to the current time as possible.
    fn heading_for(self, index: usize, earlier: &Session) -> Session {
        let parts = &self.trace.parts;
        let previous = parts[..index].iter().filter_map(|part| part.trigger_event).max();
        let start = previous.unwrap_or(self.trace.opening_event);
        let Some(event) = parts[index].trigger_event.filter(|event| *event > start) else {
            return self.at_part(index);
        };
        let cursor = self.cursor.clamp(start, event - 1);
        let (playing, is_paused_midway) = (earlier.playing, earlier.is_paused_midway);
        Session { playing, is_paused_midway, ..self.with_cursor(cursor) }
    }

    /// Whether the story shows a question that the run has not decided yet.
    pub(super) fn is_asking(&self) -> bool {
        self.follows_story() && self.panel_content().question.is_some()
    }

    /// Goes to the chapter's part that `earlier` shows. While the run lacks that part, goes to the
    /// one before, and remembers to return.
    fn with_written_part_of(self, earlier: &Session) -> Session {
        if let Some(run) = self.place.further_run() {
            if earlier.playing
                && earlier.is_entering_further_run()
                && run.start < run.first_part_event
            {
                let cursor = self.cursor.clamp(run.start, run.first_part_event - 1);
                return Session { playing: true, ..self.with_cursor(cursor) };
            }
            let wanted = earlier.written_part_index(earlier.parts_shown().saturating_sub(1));
            let mut own = (run.first_part_index..self.trace.parts.len())
                .filter(|it| self.trace.parts[*it].trigger_event.is_some());
            let index = own
                .find(|it| self.written_part_index(*it) >= wanted)
                .unwrap_or(run.first_part_index);
            return self.at_part(index);
        }
        let awaited = earlier.awaited_part.filter(|(_, cursor)| *cursor == earlier.cursor);
        let shown =
            earlier.parts_shown().checked_sub(1).and_then(|it| earlier.written_part_index(it));
        let wanted = awaited.map(|(part, _)| part).or(shown);
        let mut indexes = 0..self.trace.parts.len();
        if let Some(index) =
            indexes.find(|it| wanted.is_some() && self.written_part_index(*it) == wanted)
        {
            return self.within_part(index, earlier);
        }
        let wanted = wanted.unwrap_or(earlier.written_part());
        let is_before =
            |index: &usize| self.written_part_index(*index).is_some_and(|it| it <= wanted);
        let before = (0..self.stops().len()).rfind(is_before).unwrap_or(0);
        let next = match self.namesake(earlier) {
            Some(index) => self.within_part(index, earlier),
            None => self.at_part(before),
        };
        let is_awaited = awaited.is_some() || shown.is_some();
        Session { awaited_part: is_awaited.then_some((wanted, next.cursor)), ..next }
    }

    /// Returns the index of the part that has the name of one that is current in `earlier`.
    fn namesake(&self, earlier: &Session) -> Option<usize> {
        let current = earlier.trace.parts.iter().filter(|part| earlier.is_current_part(part));
        let shown = earlier.part_now().filter(|_| earlier.place.is_in_chapter());
        shown.into_iter().chain(current).find_map(|part| {
            self.trace
                .parts
                .iter()
                .position(|it| it.name == part.name && it.trigger_event.is_some())
        })
    }

    /// Goes to the event of the part with this index.
    fn at_part(self, index: usize) -> Session {
        let Some(event) = self.trace.parts[index].trigger_event else { return self };
        let later = self.trace.parts[index + 1..]
            .iter()
            .filter(|it| it.trigger_event == Some(event))
            .count();
        let pending_parts = if self.place.is_in_chapter() { later } else { 0 };
        self.with_cursor(event).with_pending_parts(pending_parts)
    }

    /// Goes to the part with this index. If `earlier` has moved on from its part's event, stays as
    /// near to the current time as that part lasts.
    fn within_part(self, index: usize, earlier: &Session) -> Session {
        let parts = &self.trace.parts;
        let Some(start) = parts[index].trigger_event else { return self };
        let is_at_part =
            earlier.part_now().and_then(|part| part.trigger_event) == Some(earlier.cursor);
        if !self.place.is_in_chapter() && earlier.cursor == earlier.trace.last() {
            let last = self.trace.last();
            return self.with_cursor(last);
        }
        let answers =
            parts.iter().filter_map(|part| Some(part.question.as_ref()?.revealed_answer?.1));
        let answers = answers.filter(|at| *at > start && earlier.is_asking());
        let later = parts[index + 1..].iter().filter_map(|part| part.trigger_event);
        let later = later.filter(|at| *at > start || self.place.is_in_chapter());
        let end = later.chain(answers).min().unwrap_or(u32::MAX);
        if is_at_part || end == start {
            return self.at_part(index);
        }
        let event = self.cursor.clamp(start, end - 1);
        self.with_cursor(event)
    }
}
