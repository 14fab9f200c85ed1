//! The playback controls: play, pause, seek, the speeds, and moving to the story's next part or
//! closing page. Pressing Play skips an unanswered question. Pressing it at the end of a run starts
//! over.
//!
//! Playback follows the picture. Start at `paced.rs`, which queues the clips. `ranges.rs` finds
//! the events to play, `plan.rs` times them without a session, `clip.rs` draws the frames, and
//! `narrator.rs` picks the text. `side_by_side/` plays runs outside a session by the same plan.

mod captions;
pub mod clip;
pub(crate) mod displayed_run;
mod fast_forward;
pub mod footage;
mod groups;
pub(crate) mod live_picture;
mod live_steps;
mod moves;
pub(crate) mod narrator;
pub(crate) mod on_demand;
pub(crate) mod paced;
mod plan;
mod ranges;
pub(crate) mod result_playback;
pub(crate) mod side_by_side;
mod steps;

use super::{END, Guess, Session};

/// The playback speeds, in percent.
pub const SPEEDS: [u16; 7] = [25, 50, 100, 200, 400, 800, 1600];

impl Session {
    pub(super) fn seek(mut self, cursor: u32) -> Session {
        self.playing = false;
        self.with_cursor(cursor)
    }

    pub(super) fn with_cursor(mut self, cursor: u32) -> Session {
        (self.previous_cursor, self.pending_parts) = (self.cursor, 0);
        self.is_paused_midway = false;
        self.cursor = cursor.min(self.trace.last());
        self.furthest_seen = self.furthest_seen.max(self.cursor);
        self.link.cursor_event = (self.cursor != self.opening()).then(|| self.cursor.to_string());
        self.complaints.retain(|complaint| !complaint.part.starts_with("at="));
        let time = self.trace.record(self.cursor).time;
        self.with_clock(time)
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

    /// Whether the story's closing page is shown instead of an event.
    pub fn shows_closing_page(&self) -> bool {
        self.story_return_link.is_none()
            && self.link.cursor_event.as_deref() == Some(END)
            && !self.hides_story()
    }

    pub(super) fn toggle_play(mut self) -> Session {
        self.is_paused_midway = self.playing && !self.stops_at(self.cursor);
        self.playing = !self.playing;
        if self.playing {
            // Resuming playback skips an open question.
            if let Some((part, _)) = self.question() {
                let part = part.name;
                self.guesses.insert(part, Guess::Skipped);
            }
            if self.follows_found_run_story() && self.is_at_story_end() {
                let opening = self.opening();
                return self.with_cursor(opening);
            }
            if self.cursor == self.trace.last() {
                return self.with_cursor(0);
            }
        }
        self
    }

    fn played_to(mut self, next: u32) -> Session {
        self = self.with_cursor(next).at_first_part();
        if self.cursor == self.trace.last()
            || self.follows_story() && self.stops_at(self.cursor)
            || self.has_stopping_note(self.cursor)
        {
            self.playing = false;
        }
        self
    }

    /// Returns the speed for the run `next`. Free play's clock and recorded runs do not share one.
    pub(crate) fn speed_for(&self, next: &Session) -> u16 {
        if self.live.is_some() == next.live.is_some() { self.speed } else { next.speed }
    }

    /// Returns the event of the next story part (`by` is 1) or the previous one (−1). If the link
    /// hides the story, returns the event of the teacher's next or previous note instead.
    pub(super) fn adjacent_part(&self, by: i32) -> u32 {
        let events: Vec<u32> = if self.hides_story() {
            self.notes.iter().map(|note| note.event).collect()
        } else {
            self.trace.parts.iter().filter_map(|part| part.trigger_event).collect()
        };
        let mut events = events.into_iter();
        if by > 0 {
            events.find(|at| *at > self.cursor).unwrap_or(self.trace.last())
        } else {
            events.take_while(|at| *at < self.cursor).last().unwrap_or(0)
        }
    }
}
