//! The reader's position in a [`Playback`], and the controls that move it. The page only lets time
//! pass, and draws what [`Playhead::shown`] has at the position.

use super::{FirstPlayPhase, Playback};
use crate::ViewOptions;
use std::rc::Rc;

/// A request to a playhead.
#[derive(Copy, Clone, Debug, PartialEq)]
pub enum Msg {
    /// Go on to this phase, unless it has been reached. With reduced motion, nothing plays by
    /// itself, so playback skips to its stop.
    Reach(FirstPlayPhase),
    Toggle,
    Replay,
    /// Pause at this position.
    Seek(f64),
    /// Play the next step, and pause.
    Next,
    Previous,
    /// A presenter's "next": play, or skip to the outcomes.
    NextPart,
}

/// A movement, with the position at which it pauses.
#[derive(Copy, Clone)]
enum Motion {
    Playing(f64),
    Stepping(f64),
}

impl Motion {
    fn target(self) -> f64 {
        let (Motion::Playing(target) | Motion::Stepping(target)) = self;
        target
    }
}

/// A position in a playback, at rest or on its way to another.
pub struct Playhead {
    playback: Rc<Playback>,
    /// The playback of the latest step, until the reader plays or seeks.
    stepped: Option<Rc<Playback>>,
    position: f64,
    motion: Option<Motion>,
}

impl Playhead {
    /// Opens `playback` in this phase.
    pub fn new(playback: Rc<Playback>, phase: FirstPlayPhase, viewing: ViewOptions) -> Playhead {
        let mut playhead = Playhead { playback, stepped: None, position: 0.0, motion: None };
        playhead.update(Msg::Reach(phase), viewing);
        playhead
    }

    /// Goes on with `playback`. The same demonstration in other pictures keeps its place, and
    /// another one opens in `phase`.
    pub fn follow(&mut self, playback: &Rc<Playback>, phase: FirstPlayPhase, viewing: ViewOptions) {
        if !Rc::ptr_eq(&self.playback.demonstration, &playback.demonstration) {
            *self = Playhead::new(playback.clone(), phase, viewing);
        } else if !Rc::ptr_eq(&self.playback, playback) {
            let earlier = std::mem::replace(&mut self.playback, playback.clone());
            let like = |position: f64| playback.equivalent_position(&earlier, position);
            self.position = like(self.position);
            if let Some(Motion::Playing(target) | Motion::Stepping(target)) = &mut self.motion {
                *target = like(*target);
            }
            self.stepped = None;
        }
    }

    /// Returns the playback to draw. During and after a step, it shows only that step.
    pub fn shown(&self) -> &Rc<Playback> {
        self.stepped.as_ref().unwrap_or(&self.playback)
    }

    pub fn position(&self) -> f64 {
        self.position
    }

    /// Returns the phase that the position belongs to.
    pub fn phase(&self) -> FirstPlayPhase {
        if self.position >= self.playback.stop_position {
            FirstPlayPhase::Stopped
        } else if self.position > 0.0 {
            FirstPlayPhase::Playing
        } else {
            FirstPlayPhase::Waiting
        }
    }

    /// Whether time moves it.
    pub fn is_moving(&self) -> bool {
        self.motion.is_some()
    }

    /// Whether it plays on its own, and not for a single step.
    pub fn is_playing(&self) -> bool {
        matches!(self.motion, Some(Motion::Playing(_)))
    }

    /// Lets `ms` milliseconds pass at normal speed.
    pub fn advance(&mut self, ms: f64) {
        let Some(target) = self.motion.map(Motion::target) else { return };
        self.position = target.min(self.position + self.shown().distance_per_ms() * ms);
        if self.position >= target {
            self.motion = None;
        }
    }

    pub fn update(&mut self, msg: Msg, viewing: ViewOptions) {
        let Playback { stop_position, end_position, .. } = *self.playback;
        match (msg, self.motion) {
            (Msg::Reach(phase), _) if phase <= self.phase() => {}
            // Only a playback that starts by itself waits for its title to be read.
            (Msg::Reach(FirstPlayPhase::Playing), _) if !viewing.reduces_motion => {
                self.play_from(0.0);
            }
            (Msg::Reach(_), _) => self.rest_at(stop_position),
            (Msg::Toggle, Some(Motion::Playing(_))) => self.rest_at(self.position),
            (Msg::NextPart, Some(Motion::Playing(target))) => self.rest_at(target),
            (Msg::Toggle | Msg::NextPart, _) if self.position < end_position => {
                self.play_from(self.position.max(self.playback.motion_start()));
            }
            (Msg::Toggle | Msg::NextPart | Msg::Replay, _) => {
                self.play_from(self.playback.motion_start());
            }
            (Msg::Seek(position), _) => self.rest_at(position.clamp(0.0, end_position)),
            (Msg::Next, _) => self.step_forward(viewing),
            (Msg::Previous, _) => self.step_back(),
        }
    }

    fn rest_at(&mut self, position: f64) {
        (self.position, self.motion, self.stepped) = (position, None, None);
    }

    /// Plays up to the stop, or from there to the end.
    fn play_from(&mut self, position: f64) {
        let Playback { stop_position, end_position, .. } = *self.playback;
        let target = if position < stop_position { stop_position } else { end_position };
        self.rest_at(position);
        self.motion = Some(Motion::Playing(target));
    }

    /// Plays the next step. One that is still moving ends first.
    fn step_forward(&mut self, viewing: ViewOptions) {
        let from = match self.motion {
            Some(Motion::Stepping(target)) => target,
            _ => self.position.max(self.playback.motion_start()),
        };
        if from >= self.playback.end_position {
            return;
        }
        let to = self.show_step(from);
        (self.position, self.motion) =
            if viewing.reduces_motion { (to, None) } else { (from, Some(Motion::Stepping(to))) };
    }

    fn step_back(&mut self) {
        self.rest_at(self.playback.previous_step_end(self.position));
        if self.position > 0.0 {
            self.show_step(self.playback.previous_step_end(self.position));
        }
    }

    /// Shows the step that follows the position `from`, and returns the position of its end.
    fn show_step(&mut self, from: f64) -> f64 {
        let shown = self.shown().clone();
        self.stepped = Some(Rc::new(shown.single_step(from)));
        shown.next_step_end(from)
    }
}
