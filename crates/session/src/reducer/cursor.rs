//! Moves the cursor, and starts or stops playback. Pressing Play skips an unanswered question.
//! Pressing it at the end of a run starts over.

use crate::{END, Guess, Session};

impl Session {
    pub(super) fn seek(self, cursor: u32) -> Session {
        self.playing_if(false).with_cursor(cursor)
    }

    pub(crate) fn playing_if(mut self, is_playing: bool) -> Session {
        self.transport.set_playing(is_playing);
        self
    }

    pub(crate) fn with_cursor(mut self, cursor: u32) -> Session {
        self.playhead.move_to(cursor.min(self.trace.last()));
        self.link.cursor_event =
            (self.cursor() != self.teaching().opening()).then(|| self.cursor().to_string());
        self.report.withdraw("at");
        let time = self.trace.record(self.cursor()).time;
        self.with_clock(time)
    }

    /// Shows the part that has `pending_parts` more parts after it at the current event.
    pub(crate) fn with_pending_parts(self, pending_parts: usize) -> Session {
        let (cursor, mut playhead) = (self.cursor(), self.playhead.clone());
        playhead.place_at(cursor, pending_parts);
        let mut next = Session { playhead, ..self.with_cursor(cursor) };
        if pending_parts > 0 {
            next.link.cursor_event =
                Some(format!("{cursor}.{}", next.story().parts_at(cursor) - pending_parts));
        }
        next
    }

    /// Shows the first of the parts at the current event.
    pub(crate) fn at_first_part(self) -> Session {
        let pending_parts = self.story().parts_at(self.cursor()).saturating_sub(1);
        self.with_pending_parts(pending_parts)
    }

    /// Goes to the event of the part with this index.
    pub(super) fn at_part(self, index: usize) -> Session {
        let Some(event) = self.trace.parts[index].trigger_event else { return self };
        let later = self.trace.parts[index + 1..]
            .iter()
            .filter(|it| it.trigger_event == Some(event))
            .count();
        let pending_parts = if self.place().is_in_chapter() { later } else { 0 };
        self.with_cursor(event).with_pending_parts(pending_parts)
    }

    /// Moves past the last event to the story's closing page, with its recap and next steps.
    pub(super) fn closed(self) -> Session {
        let last = self.trace.last();
        let mut closed = self.seek(last);
        if closed.follows_story() && closed.embed().is_none() {
            closed.link.cursor_event = Some(END.to_string());
        }
        closed
    }

    pub(super) fn toggle_play(mut self) -> Session {
        self.playhead.set_paused_midway(self.is_playing() && !self.story().stops_at(self.cursor()));
        self.transport.set_playing(!self.is_playing());
        if self.is_playing() {
            // Resuming playback skips an open question.
            if let Some((part, _)) = self.story().question() {
                let part = part.name;
                self.reading.answer(part, Guess::Skipped);
            }
            if self.story().follows_found_run_story() && self.story().is_at_story_end() {
                let opening = self.teaching().opening();
                return self.with_cursor(opening);
            }
            if self.cursor() == self.trace.last() {
                return self.with_cursor(0);
            }
        }
        self
    }

    pub(crate) fn played_to(mut self, next: u32) -> Session {
        self = self.with_cursor(next).at_first_part();
        if self.cursor() == self.trace.last()
            || self.follows_story() && self.story().stops_at(self.cursor())
            || self.story().has_stopping_note(self.cursor())
        {
            self.transport.set_playing(false);
        }
        self
    }
}
