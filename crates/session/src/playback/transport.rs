//! [`Transport`]: whether a run plays, how fast, and with which clips.

use super::clip::{Clip, Kind};
use super::displayed_run::{Cache, ViewOptions};
use crate::Action;
use std::cell::RefCell;
use std::rc::Rc;

/// **Play** rests at a part for this long, plus `WORD_MS` for each word.
const READING_MS: f64 = 1_000.0;
const WORD_MS: f64 = 250.0;

/// The speed at which a run opens, in percent.
pub(crate) const NORMAL_SPEED: u16 = 100;

/// The state of playback.
#[derive(Clone)]
pub struct Transport {
    is_playing: bool,
    is_held: bool,
    is_presented: bool,
    speed: u16,
    view_options: ViewOptions,
    /// The scenes that planning has drawn for this run.
    pub(super) cache: Rc<RefCell<Cache>>,
    /// The rest of the range in reverse, so that the clip that is playing comes last.
    clips: Vec<Rc<Clip>>,
    drive: Drive,
}

/// The button that set the clips in motion.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Drive {
    NextPart,
    Step,
    Play,
    /// **Play** has stopped at a question, and goes on once that is answered.
    PlayAfterAnswer,
}

impl Default for Transport {
    fn default() -> Transport {
        Transport {
            is_playing: false,
            is_held: false,
            is_presented: false,
            speed: NORMAL_SPEED,
            view_options: ViewOptions::default(),
            cache: Rc::default(),
            clips: Vec::new(),
            drive: Drive::NextPart,
        }
    }
}

/// Compares what is visible. Clips are immutable, so they are compared by pointer.
impl PartialEq for Transport {
    fn eq(&self, other: &Transport) -> bool {
        let shown = |it: &Transport| {
            (it.is_playing, it.is_presented, it.speed, it.clip().map(Rc::as_ptr), it.drive)
        };
        shown(self) == shown(other)
    }
}

impl Transport {
    /// Whether the cursor is on its way to the next stop, or the clock of free play runs.
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Whether the run is shown in presentation mode.
    pub fn is_presented(&self) -> bool {
        self.is_presented
    }

    /// Returns the speed in percent.
    pub fn speed(&self) -> u16 {
        self.speed
    }

    /// Returns the clip that is playing.
    pub fn clip(&self) -> Option<&Rc<Clip>> {
        self.clips.last()
    }

    /// Returns the screen time of that clip at the chosen speed.
    pub fn clip_ms(&self) -> f64 {
        self.clip().map_or(0.0, |clip| clip.ms()) * 100.0 / f64::from(self.speed.max(1))
    }

    /// Returns the action to send when the clip has ended.
    pub fn action_after_clip(&self) -> Action {
        if self.is_in_reading_pause() {
            Action::Play(crate::Play::NextPart)
        } else {
            Action::Play(crate::Play::Tick)
        }
    }

    /// Whether **Play** rests at a part.
    pub fn is_in_reading_pause(&self) -> bool {
        self.clip().is_some_and(|clip| clip.kind == Kind::Reading)
    }

    /// Whether the cursor has come to rest, and the clip that leads there is still playing.
    pub(crate) fn is_in_last_move(&self) -> bool {
        self.clip().is_some() && !self.is_playing && !self.is_in_reading_pause()
    }

    /// Returns the label of the fast-forward that is playing.
    pub fn fast_forward_label(&self) -> Option<&str> {
        self.clip().filter(|clip| clip.kind == Kind::FastForward)?.subtitle.as_deref()
    }

    /// Whether there is playback for **Pause** to stop.
    pub fn can_pause(&self) -> bool {
        self.is_playing || self.clip().is_some() && self.drive != Drive::Step
    }

    /// Whether a menu or a demonstration has paused the playback, which resumes when it closes.
    pub(crate) fn is_held(&self) -> bool {
        self.is_held
    }

    pub(crate) fn view_options(&self) -> ViewOptions {
        self.view_options
    }

    pub(crate) fn drive(&self) -> Drive {
        self.drive
    }

    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
    }

    pub(crate) fn set_held(&mut self, is_held: bool) {
        self.is_held = is_held;
    }

    pub(crate) fn set_presented(&mut self, is_presented: bool) {
        self.is_presented = is_presented;
    }

    pub(crate) fn set_speed(&mut self, speed: u16) {
        self.speed = speed;
    }

    pub(crate) fn set_view_options(&mut self, view_options: ViewOptions) {
        self.view_options = view_options;
    }

    pub(crate) fn set_drive(&mut self, drive: Drive) {
        self.drive = drive;
    }

    /// Replaces the clips that are still to play.
    pub(crate) fn queue(&mut self, clips: Vec<Clip>) {
        self.clips = clips.into_iter().rev().map(Rc::new).collect();
    }

    pub(crate) fn end_clip(&mut self) {
        self.clips.pop();
    }

    /// Drops the clips, and forgets the button that started them.
    pub(crate) fn drop_clips(&mut self) {
        self.clips.clear();
        self.drive = Drive::NextPart;
    }

    /// Drops the drawn scenes, which a live run outgrows.
    pub(crate) fn forget_scenes(&mut self) {
        self.cache = Rc::default();
    }
}

/// Returns the time for which **Play** rests at a text with this number of words.
pub(crate) fn resting_ms(words: usize) -> f64 {
    READING_MS + WORD_MS * words as f64
}
