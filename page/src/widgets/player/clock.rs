//! The simulated time on the screen during a session's playback. It moves through each clip, and
//! waits while a dialog is open.

use super::reduced_motion;
use crate::schedule::frames::Frame;
use crate::widgets::elapsed::Elapsed;
use lesson::run::Trace;
use session::clip::Clip;
use session::{Action, Play, Session};
use sim::Time;
use std::rc::Rc;

/// Duration of the animation when the cursor moves by one event without a clip, in ms.
const STEP_MS: f64 = 300.0;

/// An interpolation between two simulated times.
struct Tween {
    from_us: f64,
    to_us: f64,
    elapsed: Elapsed,
    /// The action that advances playback at the end, if any.
    advance: Option<Action>,
    /// Whether the elements stay in place until the end, because the user prefers reduced motion.
    is_frozen: bool,
}

/// The result of a frame.
pub(super) enum Progress {
    Resting,
    /// A dialog holds playback.
    Waiting,
    Moving,
    /// The movement is over. It has the action that advances playback, if any.
    Ended(Option<Action>),
}

#[derive(Default)]
pub(super) struct Clock {
    now_us: f64,
    tween: Option<Tween>,
    /// The trace and the cursor at the last call of `follow`.
    last_position: Option<(Rc<Trace>, u32)>,
    /// The clip at that call.
    last_clip: Option<Rc<Clip>>,
}

impl Clock {
    pub fn now(&self) -> Time {
        Time(self.now_us as u64)
    }

    pub fn is_running(&self) -> bool {
        self.tween.is_some()
    }

    /// Starts, continues or stops the movement after the session has changed.
    pub fn follow(&mut self, session: &Session) {
        let (trace, cursor) = (&session.trace, session.cursor());
        let previous_cursor = match &self.last_position {
            Some((seen, at)) if Rc::ptr_eq(seen, trace) => Some(*at),
            _ => None,
        };
        let here_us = trace.record(cursor).time.0 as f64;
        let is_same_event = previous_cursor == Some(cursor);
        self.last_position = Some((trace.clone(), cursor));
        let last_clip = std::mem::replace(&mut self.last_clip, session.clip().cloned());
        if let Some(clip) = session.clip() {
            if last_clip.is_some_and(|last| Rc::ptr_eq(&last, clip)) {
                // The speed may have changed.
                if let Some(tween) = &mut self.tween {
                    tween.elapsed.duration_ms = session.transport.clip_ms();
                }
                return;
            }
            let advance = Some(session.transport.action_after_clip());
            let from_us = clip.time(trace, 0.0).0 as f64;
            self.start(
                from_us,
                clip.time(trace, 1.0).0 as f64,
                session.transport.clip_ms(),
                advance,
            );
        } else if session.is_playing() && session.live().is_none() {
            // A link has opened playing, and its way is not planned yet.
            self.start(here_us, here_us, 0.0, Some(Action::Play(Play::Tick)));
        } else if is_same_event {
            if self.tween.take_if(|tween| tween.advance.is_some()).is_some() {
                self.now_us = here_us;
            }
        } else if previous_cursor.is_some_and(|at| at.abs_diff(cursor) == 1) && !reduced_motion() {
            self.start(self.now_us, here_us, STEP_MS, None);
        } else {
            self.tween = None;
            self.now_us = here_us;
        }
    }

    fn start(&mut self, from_us: f64, to_us: f64, duration_ms: f64, advance: Option<Action>) {
        let is_frozen = advance.is_some() && reduced_motion();
        self.now_us = if is_frozen { to_us } else { from_us };
        let elapsed = Elapsed::of(duration_ms);
        self.tween = Some(Tween { from_us, to_us, elapsed, advance, is_frozen });
    }

    /// Moves on to `frame`.
    pub fn advance(&mut self, frame: Frame) -> Progress {
        let Some(tween) = &mut self.tween else { return Progress::Resting };
        if tween.advance.is_some() && frame.is_dialog_open {
            tween.elapsed.wait(frame.now_ms);
            return Progress::Waiting;
        }
        let fraction = tween.elapsed.advance(frame.now_ms);
        if fraction >= 1.0 {
            self.now_us = tween.to_us;
            return Progress::Ended(self.tween.take().and_then(|tween| tween.advance));
        }
        if !tween.is_frozen {
            self.now_us = tween.from_us + (tween.to_us - tween.from_us) * fraction;
        }
        Progress::Moving
    }
}
