//! A `Clip` is one timed piece of playback, such as a move or a wait. This file draws its frames.

use crate::Session;
use crate::draw::Scene;
use crate::lesson::Direction;
use crate::sim::time::Time;
use view::stage::{Camera, Sequence, frame, with_arrivals};

/// Time in which a wait takes over from the picture before it.
const BLEND_MS: f64 = 350.0;

/// The kinds of clips.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Time passes until just before the event.
    Wait,
    /// The picture changes to that of the event.
    Move,
    /// A move that lights its causes in order.
    KeyMoment(Sequence),
    /// A move over many events, with the story's clause about them.
    FastForward(Option<&'static str>),
    /// **Play** rests at a part while its text is read.
    Reading,
}

/// A piece of playback: a wait, a move, or for a single step one after the other.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Clip {
    pub kind: Kind,
    /// The event after which it begins.
    pub from: u32,
    /// The event that it leads to.
    pub to: u32,
    /// The duration of the wait at normal speed.
    pub wait_ms: f64,
    /// The duration of the move at normal speed.
    pub move_ms: f64,
    /// The scene's display options during the wait.
    pub(super) direction: Direction,
    /// Whether it follows a wait.
    pub(super) is_continuation: bool,
}

impl Clip {
    pub(super) fn new(kind: Kind, from: u32, to: u32) -> Clip {
        let direction = Direction::default();
        Clip { kind, from, to, wait_ms: 0.0, move_ms: 0.0, direction, is_continuation: false }
    }

    /// Returns the duration at normal speed.
    pub fn ms(&self) -> f64 {
        self.wait_ms + self.move_ms
    }

    /// Returns the session's current event while the clip plays.
    pub(super) fn cursor(&self) -> u32 {
        if self.kind == Kind::Wait { self.from } else { self.to }
    }
}

impl Session {
    /// Returns the picture when the [clip](Self::clip) has played this `share` of its time. `start`
    /// is the picture that was showing when it began, and `target` is this session's scene.
    #[doc(hidden)]
    pub fn clip_frame(&self, start: &Scene, target: &Scene, share: f64) -> Scene {
        let Some(clip) = self.clip() else { return target.clone() };
        let ms = clip.ms() * share.min(1.0);
        let waited = self.wait_frame(clip, start, ms.min(clip.wait_ms));
        if ms < clip.wait_ms || clip.kind == Kind::Wait {
            return waited.unwrap_or_else(|| target.clone());
        }
        if share >= 1.0 {
            return target.clone();
        }
        let from = waited.as_ref().unwrap_or(start);
        let to = with_arrivals(from, target, &self.trace, clip.to);
        let ms = ms - clip.wait_ms;
        let is_still = self.pacing.viewing.reduces_motion;
        match &clip.kind {
            Kind::KeyMoment(sequence) => {
                sequence.frame(from, &to, if is_still { sequence.end_of_turn(ms) } else { ms })
            }
            _ if is_still => to,
            _ => frame(from, &to, ms / clip.move_ms),
        }
    }

    /// Returns the simulated time when `clip` has come this `share` of its way.
    #[doc(hidden)]
    pub fn clip_time(&self, clip: &Clip, share: f64) -> Time {
        // The wait before a move has already reached the time of its first event.
        let has_waited = clip.is_continuation && clip.kind != Kind::Wait;
        let start = self.trace.record(clip.from + u32::from(has_waited)).time;
        let span = self.trace.record(clip.to).time.since(start);
        Time(start.0 + (span.0 as f64 * share) as u64)
    }

    fn wait_frame(&self, clip: &Clip, start: &Scene, ms: f64) -> Option<Scene> {
        if clip.wait_ms == 0.0 {
            return None;
        }
        let now = self.clip_time(clip, ms / clip.wait_ms);
        let event = self.trace.event_at(now).clamp(clip.from, clip.to - 1);
        let camera = Camera { trace: &self.trace, room: start.room, direction: &clip.direction };
        let scene = camera.waiting(start, event, now)?;
        let blend_ms = BLEND_MS.min(clip.wait_ms);
        if clip.is_continuation || ms >= blend_ms {
            return Some(scene);
        }
        // The dots are on their way already, so only the items and the other messages blend.
        let mut before = start.clone();
        before.capsules.retain(|old| !old.flight.is_in_transit());
        before.capsules.extend_from_slice(&scene.capsules);
        Some(frame(&before, &scene, ms / blend_ms))
    }
}
