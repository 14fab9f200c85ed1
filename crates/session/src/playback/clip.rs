//! A `Clip` is one timed piece of playback, such as a move or a wait. This file draws its frames.

use super::on_demand::{motion, plain_frame};
use crate::{PlaybackView, Session};
use lesson::SceneOptions;
use lesson::draw::{Color, Scene};
use lesson::run::Trace;
use sim::time::Time;
use std::rc::Rc;
use view::stage::{
    GroupAnimation, SceneRenderer, Transition, frame, rearrangement_frame, remove_labels,
    with_arrivals, with_earlier_messages,
};

pub use view::narration::{describe_event, reading_ms, to_sentence};

/// Time in which a wait takes over from the picture before it.
const BLEND_MS: f64 = 350.0;
/// Time in which the halo returns to a part's focus.
const SETTLING_MS: f64 = 300.0;
/// Time for which a new layout rests, unless that is more than a third of its clip.
const LAYOUT_REST_MS: f64 = 800.0;

/// The kinds of clips.
#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// Time passes until just before the event.
    Wait,
    /// The picture changes to that of the event.
    Move,
    /// A move that lights its causes in order.
    KeyMoment(GroupAnimation),
    /// The picture changes to another layout or another run, while no event happens.
    LayoutChange,
    /// A move over many events.
    FastForward,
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
    /// The words below the picture. Consecutive clips may share them.
    pub subtitle: Option<Rc<str>>,
    /// The start of the clip, before its subtitle is true.
    pub approach: Option<Approach>,
    /// Its pictures, if the run has a scene.
    pub(super) pictures: Option<Rc<Pictures>>,
    /// Whether it follows a wait.
    pub(super) is_continuation: bool,
}

/// The time until a message lands. Words about its arrival wait for that.
#[derive(Clone, Debug, PartialEq)]
pub struct Approach {
    /// The duration at normal speed, which may outlast the clip.
    pub ms: f64,
    /// The earlier words, which stay meanwhile.
    pub subtitle: Option<Rc<str>>,
}

/// The scenes between which a clip moves.
#[derive(Debug, PartialEq)]
pub(super) struct Pictures {
    /// The picture after the previous move.
    pub before: Rc<Scene>,
    /// The picture at the end. A wait has that from before it.
    pub end: Rc<Scene>,
    /// The schedule of a move, and the picture that it leads to, in which the halo is on the
    /// action. A part's picture then takes over from it.
    pub move_transition: Option<(Transition, Rc<Scene>)>,
    /// The scene's display options during a wait, and the keys of the items with a halo.
    pub wait_display: (SceneOptions, Vec<String>),
}

impl Pictures {
    pub fn between(before: Rc<Scene>, end: Rc<Scene>) -> Pictures {
        Pictures { before, end, move_transition: None, wait_display: Default::default() }
    }

    /// Returns the time that the move needs at normal speed.
    pub fn move_ms(&self) -> f64 {
        let Some((transition, lit)) = &self.move_transition else { return 0.0 };
        transition.duration_ms() + if lit.items == self.end.items { 0.0 } else { SETTLING_MS }
    }

    /// Returns the pictures of a wait that comes before this move.
    pub fn while_waiting(&self) -> Pictures {
        let still = Pictures::between(self.before.clone(), self.before.clone());
        Pictures { wait_display: self.wait_display.clone(), ..still }
    }

    /// Returns these pictures for a move that follows a wait.
    fn after_wait(&self) -> Pictures {
        let move_transition =
            self.move_transition.as_ref().map(|(it, lit)| (it.after_wait(), lit.clone()));
        Pictures { move_transition, ..Pictures::between(self.before.clone(), self.end.clone()) }
    }

    /// Returns the picture at this `share` of `clip`'s move. Only the action is slowed down to fill
    /// the move, because a slow return of the halo would look like a standstill. Nor is a flight
    /// that the words wait for.
    fn action_frame(&self, from: &Scene, (trace, clip): (&Trace, &Clip), share: f64) -> Scene {
        let Some((transition, lit)) = &self.move_transition else {
            return frame(from, &with_arrivals(from, &self.end, trace, clip.to), share);
        };
        let settling_ms = self.move_ms() - transition.duration_ms();
        let acting_share = 1.0 - settling_ms / self.move_ms().max(clip.move_ms);
        if share < acting_share {
            let flight_ms = if clip.approach.is_some() { transition.arrival_ms() } else { 0.0 };
            let (played_ms, acting_ms) = (share * clip.move_ms, acting_share * clip.move_ms);
            let pace = (transition.duration_ms() - flight_ms) / (acting_ms - flight_ms);
            let ms = played_ms.min(flight_ms) + (played_ms - flight_ms).max(0.0) * pace;
            transition.frame(from, &with_arrivals(from, lit, trace, clip.to), ms)
        } else {
            frame(lit, &self.end, (share - acting_share) / (1.0 - acting_share))
        }
    }
}

impl Clip {
    pub(crate) fn new(kind: Kind, from: u32, to: u32) -> Clip {
        let (wait_ms, move_ms) = (0.0, 0.0);
        let (subtitle, approach, pictures, is_continuation) = (None, None, None, false);
        Clip { kind, from, to, wait_ms, move_ms, subtitle, approach, pictures, is_continuation }
    }

    /// Returns the duration at normal speed.
    pub fn ms(&self) -> f64 {
        self.wait_ms + self.move_ms
    }

    /// Returns the words when the clip has played this `share` of its time.
    pub fn subtitle_at(&self, share: f64) -> Option<&str> {
        let approach = self.approach.as_ref().filter(|it| share < 1.0 && share * self.ms() < it.ms);
        approach.map_or(&self.subtitle, |it| &it.subtitle).as_deref()
    }

    /// Returns the subtitle, unless it is the label of a fast-forward.
    pub(super) fn sentence(&self) -> Option<&Rc<str>> {
        self.subtitle.as_ref().filter(|_| self.kind != Kind::FastForward)
    }

    /// Returns the time into its move at which the event's message lands, or 0 without one.
    pub(super) fn flight_ms(&self) -> f64 {
        let action = self.pictures.as_ref().and_then(|it| it.move_transition.as_ref());
        match (&self.kind, action) {
            (Kind::KeyMoment(it), _) => it.arrival_ms() * self.move_ms / it.duration_ms(),
            (Kind::Move, Some((transition, _))) => transition.arrival_ms(),
            _ => 0.0,
        }
    }

    /// Whether it is a move in which something happens that takes time to watch.
    pub(super) fn has_action(&self) -> bool {
        let action = self.pictures.as_ref().and_then(|it| it.move_transition.as_ref());
        action.is_some_and(|(transition, _)| !transition.is_empty())
    }

    /// Returns the current event while the clip plays.
    pub fn cursor(&self) -> u32 {
        if self.kind == Kind::Wait { self.from } else { self.to }
    }

    /// Returns the picture that the clip leads to. A wait has that from before it.
    pub fn end_scene(&self) -> Option<&Rc<Scene>> {
        Some(&self.pictures.as_ref()?.end)
    }

    /// Returns the simulated time when the clip has played this `share` of its time.
    pub fn time(&self, trace: &Trace, share: f64) -> Time {
        if self.kind == Kind::LayoutChange {
            return trace.record(self.from).time;
        }
        // The wait before a move has already reached the time of its first event.
        let has_waited = self.is_continuation && self.kind != Kind::Wait;
        let start = trace.record(self.from + u32::from(has_waited)).time;
        let span = trace.record(self.to).time.since(start);
        Time(start.0 + (span.0 as f64 * share) as u64)
    }

    /// Returns the picture with which the clip begins, if playback has not been interrupted.
    pub fn start_scene(&self, trace: &Trace) -> Option<Rc<Scene>> {
        let before = &self.pictures.as_ref()?.before;
        if !self.is_continuation {
            return Some(before.clone());
        }
        self.waited(trace, before, self.from, self.time(trace, 0.0)).map(Rc::new)
    }

    /// Returns the picture when the clip has played this `share` of its time. `start` is the
    /// picture that was showing when it began. Returns `None` if it has no scene in that room.
    pub fn frame(&self, trace: &Trace, start: &Scene, share: f64) -> Option<Scene> {
        let pictures = self.pictures.as_ref().filter(|it| it.end.room == start.room)?;
        let ms = self.ms() * share.min(1.0);
        let waited = self.wait_frame(trace, start, ms.min(self.wait_ms));
        let mut scene = if ms < self.wait_ms || self.kind == Kind::Wait {
            waited?
        } else if share >= 1.0 {
            return Some(Scene::clone(&pictures.end));
        } else {
            let from = waited.as_ref().unwrap_or(start);
            self.move_frame(trace, from, pictures, (ms - self.wait_ms) / self.move_ms)
        };
        scene.verdict_line.clone_from(&pictures.before.verdict_line);
        Some(scene)
    }

    /// Like [`frame`](Self::frame), for a reader who prefers reduced motion. A move shows its
    /// result at once, and a key moment one group at a time.
    pub fn reduced_motion_frame(&self, trace: &Trace, start: &Scene, share: f64) -> Option<Scene> {
        let share = match &self.kind {
            Kind::KeyMoment(sequence) => {
                sequence.group_end_ms(share * sequence.duration_ms()) / sequence.duration_ms()
            }
            _ => 1.0,
        };
        self.frame(trace, start, share)
    }

    fn move_frame(&self, trace: &Trace, from: &Scene, pictures: &Pictures, share: f64) -> Scene {
        let end = &pictures.end;
        let from = &with_earlier_messages(from, end, trace, self.from);
        match &self.kind {
            Kind::KeyMoment(sequence) => {
                let to = with_arrivals(from, end, trace, self.to);
                sequence.frame(from, &to, share * sequence.duration_ms())
            }
            Kind::LayoutChange => {
                let moving_ms = self.move_ms - LAYOUT_REST_MS.min(self.move_ms / 3.0);
                rearrangement_frame(from, end, (share * self.move_ms / moving_ms).min(1.0))
            }
            Kind::FastForward => {
                let mut from = from.clone();
                remove_labels(&mut from);
                pictures.action_frame(&from, (trace, self), share)
            }
            _ if self.is_continuation || self.wait_ms > 0.0 => {
                pictures.after_wait().action_frame(from, (trace, self), share)
            }
            _ => pictures.action_frame(from, (trace, self), share),
        }
    }

    fn wait_frame(&self, trace: &Trace, start: &Scene, ms: f64) -> Option<Scene> {
        if self.wait_ms == 0.0 {
            return None;
        }
        let now = self.time(trace, ms / self.wait_ms);
        let event = trace.event_at(now).clamp(self.from, self.to - 1);
        let scene = self.waited(trace, start, event, now)?;
        let blend_ms = BLEND_MS.min(self.wait_ms);
        if self.is_continuation || ms >= blend_ms {
            return Some(scene);
        }
        // The dots are on their way already, so only the items and the other messages blend.
        let mut before = start.clone();
        before.capsules.retain(|old| !old.message.is_in_transit());
        before.capsules.extend_from_slice(&scene.capsules);
        Some(frame(&before, &scene, ms / blend_ms))
    }

    fn waited(&self, trace: &Trace, start: &Scene, event: u32, now: Time) -> Option<Scene> {
        let (options, lit) = &self.pictures.as_ref()?.wait_display;
        let camera = SceneRenderer { trace, room: start.room, options, painter: None };
        let mut scene = camera.scene_during_wait(start, event, now)?;
        for key in lit {
            scene.highlight(key);
        }
        Some(scene)
    }
}

impl<'s> PlaybackView<'s> {
    /// Returns the picture when the current clip has played this `share` of its time. `start`
    /// is the picture that was showing when it began, and `target` is this session's scene.
    pub fn clip_frame(self, start: &Scene, target: &Scene, share: f64) -> Scene {
        (motion().frame)(self.session, start, target, share)
    }

    pub(super) fn planned_frame(self, start: &Scene, target: &Scene, share: f64) -> Scene {
        let draw = if self.transport().view_options().reduces_motion {
            Clip::reduced_motion_frame
        } else {
            Clip::frame
        };
        let clip = self.clip().filter(|clip| share < 1.0 || clip.kind == Kind::Wait);
        let planned = clip.and_then(|clip| draw(clip, self.trace(), start, share));
        planned.unwrap_or_else(|| plain_frame(self.session, start, target, share))
    }

    /// Returns the status line above `scene`, this session's scene. It changes only when a move has
    /// ended, so that it gives nothing away.
    pub fn status_line(self, scene: &'s Scene) -> Option<&'s (String, Color)> {
        let pictures = self.clip().and_then(|clip| clip.pictures.as_ref());
        let is_moving = |_: &&Rc<Pictures>| {
            !self.transport().view_options().reduces_motion || !self.is_playing()
        };
        pictures.filter(is_moving).map_or(scene, |it| &it.before).verdict_line.as_ref()
    }

    /// Returns the resting session from which the clip sets out.
    pub fn before_clip(self) -> Option<Session> {
        let clip = self.clip()?;
        let start = self.session.clone().without_playback();
        if clip.from == clip.to
            && self.playhead().pending_parts() + 1 < self.story().parts_at(self.cursor())
        {
            return Some(start.with_pending_parts(self.playhead().pending_parts() + 1));
        }
        Some(start.with_cursor(clip.from).noting_midway())
    }

    /// Whether the clip shows again what `earlier` has shown, as after **Replay**.
    pub fn rewinds_from(self, earlier: &Session) -> bool {
        let is_at_same_part = self.cursor() == earlier.cursor()
            && self.playhead().pending_parts() == earlier.playhead.pending_parts();
        let goes_back = self.cursor() < earlier.cursor()
            || is_at_same_part && self.story().is_part_still_moving();
        goes_back
            && !earlier.story().is_part_still_moving()
            && Rc::ptr_eq(self.trace(), &earlier.trace)
    }
}
