//! Paces the playback after an action, so that it follows the picture. It plays a range clip by
//! clip, puts a key moment in place of its last move, and lets **Play** go on from part to part
//! until a question, and on from its answer. A menu holds the playback while it is open. In an
//! exercise, an intervention plays its result, and the verdict waits for that result.

use super::action::Pacing;
use super::on_demand::later;
use crate::Session;
use crate::playback::clip::{Clip, Kind};
use crate::playback::displayed_run::ViewOptions;
use crate::playback::on_demand::motion;
use crate::playback::transport::{Drive, resting_ms};
use lesson::draw::Room;
use std::rc::Rc;

impl Session {
    /// Starts, keeps or drops the clips of this session, which an action made of `before`.
    pub(super) fn paced(self, before: &Session, pacing: Pacing) -> Session {
        match pacing {
            Pacing::Own => self,
            _ if before.live().is_some() => (later().paced_live)(self, before),
            Pacing::Ignores | Pacing::Continues => self,
            Pacing::Resumes(drive) if before.transport.drive() == Drive::PlayAfterAnswer => {
                self.driven_by(drive).settled()
            }
            Pacing::Follows
            | Pacing::HoldsForMenu
            | Pacing::PlaysResult
            | Pacing::ShowsResult
            | Pacing::Resumes(_) => self.with_clips_after(before, None),
        }
    }

    /// Returns this session in another window. Its later clips and steps are planned for that
    /// window. A session opens in one without a scene.
    pub fn seen_as(mut self, options: ViewOptions) -> Session {
        self.transport.set_view_options(options);
        self.noting_midway()
    }

    /// Notes that a reader who rests between two parts is on the way to the next.
    pub(crate) fn noting_midway(mut self) -> Session {
        if !self.is_playing() && self.story().is_between_parts() {
            self.playhead.set_paused_midway(true);
        }
        self
    }

    /// Returns this session without any playback.
    pub(crate) fn without_playback(mut self) -> Session {
        self.transport.drop_clips();
        self.playing_if(false)
    }

    pub(super) fn driven_by(mut self, drive: Drive) -> Session {
        self.transport.set_drive(drive);
        self
    }

    /// Plans the clips that lead here from `before`. `button` is the one that the reader pressed to
    /// go on, if any.
    pub(super) fn with_clips_after(mut self, before: &Session, button: Option<Drive>) -> Session {
        if self.live().is_some() {
            return self;
        }
        let is_same_run = Rc::ptr_eq(&self.trace, &before.trace);
        let is_same_event = is_same_run && self.cursor() == before.cursor();
        let is_in_place =
            is_same_event && self.playhead.pending_parts() == before.playhead.pending_parts();
        let is_unaffected = is_in_place && self.is_playing() == before.is_playing();
        if is_unaffected
            && !before.transport.is_in_reading_pause()
            && self.follows_story() == before.follows_story()
        {
            return self;
        }
        self.transport.set_view_options(before.transport.view_options());
        self.transport.drop_clips();
        if button == Some(Drive::Play) || before.transport.drive() == Drive::Play {
            self.transport.set_drive(Drive::Play);
        }
        let goes_on = button.is_some();
        if self.is_playing() && !is_same_event {
            let clip = (motion().plan_first_picture)(&self);
            self.with_clips(vec![clip])
        } else if self.is_playing() {
            self.after_clip()
        } else if goes_on
            && is_same_event
            && self.playhead.pending_parts() < before.playhead.pending_parts()
        {
            self.with_move_in_place(before)
        } else if goes_on && self.place().chapter_index() == before.place().chapter_index() {
            self.settled()
        } else if self.transport.is_held() {
            self
        } else {
            self.without_playback()
        }
    }

    /// Ends the clip that is playing, and starts the next one.
    pub(super) fn after_clip(mut self) -> Session {
        self.transport.end_clip();
        if self.is_playing() && self.clip().is_none() {
            self.transport.queue((motion().plan_range)(&self));
        }
        self.at_clip()
    }

    /// Moves the cursor to where the current clip needs it.
    fn at_clip(self) -> Session {
        let Some(cursor) = self.clip().map(|clip| clip.cursor()) else {
            return self.playing_if(false).settled();
        };
        if cursor == self.cursor() { self } else { self.played_to(cursor).with_arrival_clip() }
    }

    /// Plays the move from `before`, which shows the previous part at the same event.
    pub(super) fn with_move_in_place(self, before: &Session) -> Session {
        let clip = (motion().plan_move_in_place)(before, &self);
        self.with_clips(vec![clip])
    }

    pub(super) fn with_clips(mut self, clips: Vec<Clip>) -> Session {
        self.transport.queue(clips);
        self.with_arrival_clip()
    }

    /// With reduced motion, ends a last move at once, unless it is a key moment.
    fn with_arrival_clip(self) -> Session {
        let is_key_moment = self.clip().is_some_and(|clip| matches!(clip.kind, Kind::KeyMoment(_)));
        let is_over =
            self.transport.view_options().reduces_motion && !self.is_playing() && !is_key_moment;
        if is_over { self.settled() } else { self }
    }

    /// Comes to rest. **Play** only waits until the part has been read.
    pub(super) fn settled(mut self) -> Session {
        self.transport.queue(Vec::new());
        let has_more = self.playhead.has_pending_part()
            || self.story().has_next_part_elsewhere()
            || !self.story().is_at_story_end();
        let plays_on = self.transport.drive() == Drive::Play
            && self.follows_story()
            && has_more
            && !self.story().ends_chapter()
            && self.story().offer().is_none()
            && !self.story().has_stopping_note(self.cursor());
        if !plays_on {
            return self.without_playback();
        }
        if self.story().question().is_some() {
            return self.without_playback().driven_by(Drive::PlayAfterAnswer);
        }
        let page = self.story().panel_content();
        let texts = page.parts.iter().map(|part| &part.text);
        let texts =
            texts.chain(page.recent_answers.iter().filter_map(|answer| answer.reason.as_ref()));
        let words: usize = texts.map(|text| text.split(' ').count()).sum();
        self.reading_for(resting_ms(words))
    }

    pub(super) fn reading_for(mut self, move_ms: f64) -> Session {
        let mut clip = Clip::new(Kind::Reading, self.cursor(), self.cursor());
        clip.move_ms = move_ms;
        self.transport.queue(vec![clip]);
        self
    }

    /// Holds or resumes the playback of this session, which an action made of `before`.
    pub(super) fn with_hold_after(mut self, before: &Session, pacing: Pacing) -> Session {
        if self.live().is_some() {
            return self;
        }
        if pacing == Pacing::HoldsForMenu {
            let runs = before.is_playing() || before.transport.is_held();
            self.transport.set_playing(runs && !self.selection.has_menu());
            self.transport.set_held(runs && self.selection.has_menu());
        } else if pacing != Pacing::Ignores {
            self.transport.set_held(false);
        }
        if self.exercise().is_none() {
            return self;
        }
        if self.link.interventions != before.link.interventions {
            let is_own = pacing != Pacing::ShowsResult && !self.link.interventions.is_empty();
            self.solving.set_awaits_result(is_own);
            let plays = is_own && pacing == Pacing::PlaysResult;
            self.transport.set_playing(plays && self.teaching().is_before_goal_result());
        }
        if self.solving.awaits_result() && !self.teaching().is_before_goal_result() {
            self.solving.set_awaits_result(false);
            self.transport.set_playing(false);
        }
        self
    }

    /// Returns this session at rest, without the reader's answers and the clock of free play.
    pub(crate) fn filmed(&self, room: Option<Room>) -> Session {
        let mut session = self.clone().without_playback();
        if session.live().is_some() {
            session.free_play.set_clock(None);
            // Free play has no story.
            session.reading.set_return_link(Some(Rc::new(session.link.clone())));
        }
        session.reading.set_answers(Default::default());
        session.seen_as(ViewOptions { room, ..ViewOptions::default() })
    }
}
