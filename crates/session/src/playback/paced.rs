//! The reducer's outer layer, in which playback follows the picture. It plays a range clip by clip,
//! puts a key moment in place of its last move, and lets **Play** go on from part to part until a
//! question.

use super::clip::{Clip, Kind};
use super::displayed_run::{Cache, ViewOptions};
use super::on_demand::motion;
use crate::{Action, Session};
use course::catalog::Catalog;
use std::cell::RefCell;
use std::rc::Rc;

/// **Play** rests at a part for this long, plus `WORD_MS` for each word.
const READING_MS: f64 = 1_000.0;
const WORD_MS: f64 = 250.0;

/// The state of paced playback.
#[derive(Clone, Default)]
pub(crate) struct Pacing {
    /// Whether a step has led to this moment of a live run, which has no clips otherwise.
    pub follows_step: bool,
    pub view_options: ViewOptions,
    pub(super) cache: Rc<RefCell<Cache>>,
    /// The rest of the range in reverse, so that the clip that is playing comes last.
    clips: Vec<Rc<Clip>>,
    pub(super) drive: Drive,
}

/// The button that set the clips in motion.
#[derive(Copy, Clone, Default, PartialEq, Eq)]
pub(super) enum Drive {
    #[default]
    NextPart,
    Step,
    Play,
}

impl Pacing {
    pub(crate) fn stop(&mut self) {
        self.clips.clear();
        self.drive = Drive::NextPart;
    }
}

impl PartialEq for Pacing {
    fn eq(&self, other: &Pacing) -> bool {
        let identity = |it: &Pacing| (it.clips.last().map(Rc::as_ptr), it.drive);
        identity(self) == identity(other)
    }
}

impl Session {
    /// Notes that a reader who rests between two parts is on the way to the next.
    pub(crate) fn noting_midway(mut self) -> Session {
        self.is_paused_midway |= !self.playing && self.is_between_parts();
        self
    }

    /// Returns this session in another window. Its later clips and steps are planned for that
    /// window. A session opens in one without a scene.
    pub fn seen_as(mut self, viewing: ViewOptions) -> Session {
        self.pacing.view_options = viewing;
        self.noting_midway()
    }

    /// Applies `action` to a recorded run, and starts, keeps or drops its clips.
    pub(crate) fn paced(&self, catalog: &Catalog, action: Action) -> Session {
        let now = || self.clone();
        match action {
            Action::Tick => now().after_clip().with_playback_after(self, &action),
            Action::Step => now().stepped_forward(catalog),
            Action::StepBack => now().without_playback().stepped_back(catalog),
            Action::NextPart | Action::Part(1..) if self.is_part_still_moving() => now().settled(),
            Action::TogglePlay if self.can_pause() => now().without_playback(),
            Action::TogglePlay if self.is_part_still_moving() => now().driven_by(Drive::Play),
            Action::TogglePlay if self.has_next_part_elsewhere() => {
                now().driven_by(Drive::Play).reading_for(0.0)
            }
            _ => self.edit(catalog, action.clone()).paced_after(self, &action),
        }
    }

    /// Returns the clip that is playing.
    pub fn clip(&self) -> Option<&Rc<Clip>> {
        self.pacing.clips.last()
    }

    /// Returns the screen time of that clip at the chosen speed.
    pub fn clip_ms(&self) -> f64 {
        self.clip().map_or(0.0, |clip| clip.ms()) * 100.0 / f64::from(self.speed.max(1))
    }

    /// Returns the action to send when the clip has ended.
    pub fn action_after_clip(&self) -> Action {
        if self.is_in_reading_pause() { Action::NextPart } else { Action::Tick }
    }

    /// Whether **Play** rests at a part.
    pub fn is_in_reading_pause(&self) -> bool {
        self.clip().is_some_and(|clip| clip.kind == Kind::Reading)
    }

    /// Whether there is playback for **Pause** to stop.
    pub fn can_pause(&self) -> bool {
        self.playing || self.clip().is_some() && self.pacing.drive != Drive::Step
    }

    /// Returns this session without any playback.
    pub(crate) fn without_playback(mut self) -> Session {
        self.playing = false;
        self.pacing.stop();
        self
    }

    pub(super) fn driven_by(mut self, drive: Drive) -> Session {
        self.pacing.drive = drive;
        self
    }

    /// Starts, keeps or drops the clips of this session, which `action` made of `before`.
    fn paced_after(mut self, before: &Session, action: &Action) -> Session {
        if self.live.is_some() {
            return self;
        }
        let is_same_run = Rc::ptr_eq(&self.trace, &before.trace);
        let is_same_event = is_same_run && self.cursor == before.cursor;
        let is_in_place = is_same_event && self.pending_parts == before.pending_parts;
        let is_aside =
            matches!(action, Action::Hover(_) | Action::Speed(_) | Action::SetPresentationMode(_));
        let is_unaffected = is_in_place && self.playing == before.playing;
        if is_aside
            || is_unaffected
                && !before.is_in_reading_pause()
                && self.follows_story() == before.follows_story()
        {
            return self;
        }
        self.pacing.view_options = before.pacing.view_options;
        self.pacing.clips.clear();
        self.pacing.drive = match (action, before.pacing.drive) {
            (Action::TogglePlay, _) | (_, Drive::Play) => Drive::Play,
            _ => Drive::NextPart,
        };
        let goes_on = matches!(action, Action::NextPart | Action::TogglePlay);
        if self.playing && !is_same_event {
            let clip = (motion().plan_first_picture)(&self);
            self.with_clips(vec![clip])
        } else if self.playing {
            self.after_clip()
        } else if goes_on && is_same_event && self.pending_parts < before.pending_parts {
            self.with_move_in_place(before)
        } else if goes_on && self.place.chapter_index() == before.place.chapter_index() {
            self.settled()
        } else if self.is_held {
            self
        } else {
            self.without_playback()
        }
    }

    /// Ends the clip that is playing, and starts the next one.
    pub(super) fn after_clip(mut self) -> Session {
        self.pacing.clips.pop();
        if self.playing && self.pacing.clips.is_empty() {
            self.pacing.clips = queue((motion().plan_range)(&self));
        }
        self.at_clip()
    }

    /// Moves the cursor to where the current clip needs it.
    fn at_clip(mut self) -> Session {
        let Some(cursor) = self.clip().map(|clip| clip.cursor()) else {
            self.playing = false;
            return self.settled();
        };
        if cursor == self.cursor { self } else { self.played_to(cursor).with_arrival_clip() }
    }

    /// Plays the move from `before`, which shows the previous part at the same event.
    pub(super) fn with_move_in_place(self, before: &Session) -> Session {
        let clip = (motion().plan_move_in_place)(before, &self);
        self.with_clips(vec![clip])
    }

    pub(super) fn with_clips(self, clips: Vec<Clip>) -> Session {
        self.with_queue(clips).with_arrival_clip()
    }

    /// Like [`with_clips`](Self::with_clips), but plays a last move with reduced motion too.
    pub(super) fn with_queue(mut self, clips: Vec<Clip>) -> Session {
        self.pacing.clips = queue(clips);
        self
    }

    /// With reduced motion, ends a last move at once, unless it is a key moment.
    fn with_arrival_clip(self) -> Session {
        let is_key_moment = self.clip().is_some_and(|clip| matches!(clip.kind, Kind::KeyMoment(_)));
        let is_over = self.pacing.view_options.reduces_motion && !self.playing && !is_key_moment;
        if is_over { self.settled() } else { self }
    }

    /// Returns the resting session from which the clip sets out.
    pub fn before_clip(&self) -> Option<Session> {
        let clip = self.clip()?;
        let start = self.clone().without_playback();
        if clip.from == clip.to && self.pending_parts + 1 < self.parts_at(self.cursor) {
            return Some(start.with_pending_parts(self.pending_parts + 1));
        }
        Some(start.with_cursor(clip.from).noting_midway())
    }

    /// Whether the clip shows again what `earlier` has shown, as after **Replay**.
    pub fn rewinds_from(&self, earlier: &Session) -> bool {
        let is_at_same_part =
            self.cursor == earlier.cursor && self.pending_parts == earlier.pending_parts;
        let goes_back =
            self.cursor < earlier.cursor || is_at_same_part && self.is_part_still_moving();
        goes_back && !earlier.is_part_still_moving() && Rc::ptr_eq(&self.trace, &earlier.trace)
    }

    /// Comes to rest. **Play** only waits until the part has been read.
    fn settled(mut self) -> Session {
        self.pacing.clips.clear();
        let has_more = self.has_another_part_here()
            || self.has_next_part_elsewhere()
            || !self.is_at_story_end();
        let plays_on = self.pacing.drive == Drive::Play
            && self.follows_story()
            && has_more
            && !self.ends_chapter()
            && self.question().is_none()
            && !self.has_stopping_note(self.cursor);
        if !plays_on {
            return self.without_playback();
        }
        let page = self.panel_content();
        let texts = page.parts.iter().map(|part| &part.text);
        let texts =
            texts.chain(page.recent_answers.iter().filter_map(|answer| answer.reason.as_ref()));
        let words: usize = texts.map(|text| text.split(' ').count()).sum();
        self.reading_for(resting_ms(words))
    }

    fn reading_for(mut self, move_ms: f64) -> Session {
        let clip = Clip::new(Kind::Reading, self.cursor, self.cursor);
        self.pacing.clips = vec![Rc::new(Clip { move_ms, ..clip })];
        self
    }
}

/// Returns the time for which **Play** rests at a text with this number of words.
pub(super) fn resting_ms(words: usize) -> f64 {
    READING_MS + WORD_MS * words as f64
}

/// Returns `clips` in reverse, so that the next one can be taken from the end.
fn queue(clips: Vec<Clip>) -> Vec<Rc<Clip>> {
    clips.into_iter().rev().map(Rc::new).collect()
}
