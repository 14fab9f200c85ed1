//! Handles the player's buttons and settings. `steps.rs` has **Step**, and `next_part.rs` has
//! **Next part**. Pressing **Play** skips an unanswered question, and at the end of a run it starts
//! over.

use super::action::Pacing;
use super::on_demand::later;
use crate::acting::consequence::Clicker;
use crate::playback::transport::Drive;
use crate::{Guess, Move, Pace, Play, Session, Transport};
use course::catalog::Catalog;
use lesson::link::Link;

pub(super) fn set_pace(transport: &mut Transport, clicker: &mut Clicker, pace: Pace) {
    match pace {
        Pace::Speed(speed) => {
            transport.set_speed(speed);
            clicker.set_speed(speed);
        }
        Pace::Present(is_presented) => transport.set_presented(is_presented),
    }
}

impl Session {
    pub(super) fn played(&self, catalog: &Catalog, play: Play) -> Session {
        if self.live().is_some() {
            return (later().played_live)(self, catalog, play);
        }
        let now = self.clone();
        match play {
            Play::Pause => now.without_playback(),
            Play::Tick => now.after_clip().with_hold_after(self, Pacing::Own),
            // A log has no picture to follow.
            Play::Step if self.trace.is_imported() => self.update(catalog, Move::By(1)),
            Play::StepBack if self.trace.is_imported() => self.update(catalog, Move::By(-1)),
            Play::Step => now.stepped_forward(catalog),
            Play::StepBack => now.without_playback().stepped_back(catalog),
            Play::NextPart => self.next_part(catalog),
            Play::Toggle if self.transport.can_pause() => now.without_playback(),
            Play::Toggle if self.story().is_part_still_moving() => now.driven_by(Drive::Play),
            Play::Toggle if self.story().has_next_part_elsewhere() => {
                now.driven_by(Drive::Play).reading_for(0.0)
            }
            Play::Toggle => {
                let next = match self.playhead.pending_parts() {
                    0 => now.toggle_play(),
                    pending => now.with_pending_parts(pending - 1),
                };
                let next = next.with_refusal(None).corrected(self, &play.into());
                next.with_clips_after(self, Some(Drive::Play))
            }
        }
    }

    /// Like [`Session::played`], for a live run. A challenge steps through single events, beside
    /// its code. An embedded run has no clock, and plays as a row of steps.
    pub(super) fn played_live(&self, catalog: &Catalog, play: Play) -> Session {
        let (now, is_challenge) = (self.clone(), self.playback().is_challenge());
        let clocked = |next: Session| {
            next.with_refusal(None).corrected(self, &play.into()).paced(self, Pacing::Follows)
        };
        match play {
            Play::Pause => now.without_playback(),
            Play::Toggle | Play::NextPart if self.embedded() && self.transport.can_pause() => {
                now.without_playback()
            }
            Play::Toggle | Play::NextPart if self.embedded() => self.played_step(catalog),
            Play::Toggle => clocked(now.with_clock_toggled()),
            Play::NextPart => clocked(now.next_part_live()),
            Play::Tick if self.clip().is_none() => clocked(now),
            Play::Tick => {
                let next = now.after_clip();
                let plays_on = self.transport.drive() == Drive::Play && next.clip().is_none();
                if plays_on { next.played_step(catalog) } else { next }
            }
            Play::Step if is_challenge => self.update(catalog, Move::By(1)),
            Play::StepBack if is_challenge => self.update(catalog, Move::By(-1)),
            Play::Step => self.stepped_forward_live(catalog),
            Play::StepBack => self.stepped_back_live(catalog),
        }
    }

    pub(super) fn link_of_play(&self, play: Play) -> Option<Link> {
        if play == Play::NextPart { self.link_of_next_part() } else { None }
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
}
