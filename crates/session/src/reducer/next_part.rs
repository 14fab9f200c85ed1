//! **Next part**. In a recorded run, it does the first of these that applies:
//!
//! 1. It ends the last move to a part, if that is still playing.
//! 2. It opens the run of the next part, if that is another run, and plays it from its start.
//! 3. It shows the next part at the same event.
//! 4. It opens what follows the chapter: the next one, the Summary, or the way back from a detour.
//! 5. While playing, it jumps to the next stop.
//! 6. At the story's end, it shows the closing page.
//! 7. It plays to the next stop, and so skips an open question.
//!
//! In free play it is **Play**, except that a presentation runs from stop to stop. Under another
//! label, such as **Skip question** or a repair, the same button sends another action, which
//! `page/src/story/step_buttons.rs` chooses.

use crate::playback::transport::Drive;
use crate::{END, Play, Session};
use course::catalog::Catalog;
use lesson::link::Link;

impl Session {
    pub(super) fn next_part(&self, catalog: &Catalog) -> Session {
        self.advanced(catalog).with_clips_after(self, Some(Drive::NextPart))
    }

    /// Like [`Session::next_part`], without new clips.
    pub(super) fn advanced(&self, catalog: &Catalog) -> Session {
        let (next, story) = (self.clone().with_refusal(None), self.story());
        let next = if self.story().is_part_still_moving() {
            next.settled()
        } else if let Some(link) = story.next_part_elsewhere() {
            next.opened(catalog, link).playing_further_run()
        } else if self.playhead.has_pending_part() {
            next.with_pending_parts(self.playhead.pending_parts() - 1)
        } else if let Some(link) = story.link_after_chapter() {
            next.opened(catalog, link)
        } else if self.is_playing() {
            next.seek(story.next_stop()).at_first_part()
        } else if story.is_at_story_end() {
            next.closed()
        } else {
            next.toggle_play()
        };
        next.corrected(self, &Play::NextPart.into())
    }

    /// Returns the link of the other run that **Next part** opens, if it opens one.
    pub(super) fn link_of_next_part(&self) -> Option<Link> {
        self.story().next_part_elsewhere().or_else(|| self.story().link_after_chapter())
    }

    /// Jumps to the stop that the clock of a presentation is running to, or else starts the clock.
    pub(super) fn next_part_live(self) -> Session {
        match self.free_play.clicker().next_stop() {
            _ if !self.transport.is_presented() => self.with_clock_toggled(),
            Some(stop) => self.paused_at(stop).without_menu(),
            None => self.running_to_next_stop().without_menu(),
        }
    }

    /// Moves past the last event to the story's closing page, with its recap and next steps.
    fn closed(self) -> Session {
        let last = self.trace.last();
        let mut closed = self.seek(last);
        if closed.follows_story() && closed.embed().is_none() {
            closed.link.cursor_event = Some(END.to_string());
        }
        closed
    }
}
