//! A demonstration on the screen: its pictures, its subtitle and its steps at each position. A
//! position is a time in ms at normal speed. `playback/side_by_side` makes the plan.

use super::{Demonstration, Staging};
use crate::clip::{Clip, Kind, reading_ms};
use crate::draw::Scene;
use crate::live::duration;
use crate::playback::side_by_side::{Role, Script, Turn};
use crate::sim::time::{Span, Time};
use std::cell::RefCell;
use std::rc::Rc;
use view::stage::remove_halos;

/// The time for which the first picture rests if there is no title to read.
const LEAD_MS: f64 = 600.0;
/// The share of a move after which its event counts as shown.
const LANDED: f64 = 0.6;

/// The origin of a playback's runs.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum PlaybackKind {
    /// The change of a setting.
    Change,
    /// Ordinary links.
    Excerpts,
}

/// A demonstration, laid out in time on the screen.
pub struct Playback {
    pub shown: Rc<Demonstration>,
    pub kind: PlaybackKind,
    reduces_motion: bool,
    /// The turns, each with the position at which it ends. The first is a rest.
    turns: Vec<(f64, Turn)>,
    /// The positions at which **Step** stops. The first is 0.
    steps: Vec<f64>,
    /// The position at which it stops by itself, and the outcomes appear.
    pub stop: f64,
    /// The position of the later outcome.
    pub end: f64,
}

impl Playback {
    /// Lays out `shown` without pictures. It gets them by being [staged](Self::staged).
    pub fn new(shown: Demonstration) -> Playback {
        Playback::of(Rc::new(shown), PlaybackKind::Change, &Staging::default())
    }

    /// Lays out the same demonstration for other pictures.
    pub fn staged(&self, staging: &Staging) -> Playback {
        Playback::of(self.shown.clone(), self.kind, staging)
    }

    pub(super) fn of(shown: Rc<Demonstration>, kind: PlaybackKind, staging: &Staging) -> Playback {
        let caches: Vec<RefCell<_>> = shown.sides.iter().map(|_| RefCell::default()).collect();
        let stretch = |(index, cache)| staging.stretch(&shown, index, cache);
        let stretches: Vec<_> = caches.iter().enumerate().map(stretch).collect();
        let lead_ms = if shown.title.is_empty() { LEAD_MS } else { reading_ms(&shown.title) };
        let mut script = Script::until_stop(&stretches, lead_ms);
        let until_stop = script.turns.len();
        script.add_tails();
        let mut turns = Vec::new();
        let mut end = 0.0;
        for turn in script.turns {
            end += turn.ms;
            turns.push((end, reworded(turn, staging)));
        }
        let stop = turns[until_stop - 1].0;
        let ends_step = |pair: &&[(f64, Turn)]| pair[0].1.ends_step(&pair[1].1);
        let mut steps = vec![0.0];
        steps.extend(turns[1..].windows(2).filter(ends_step).map(|pair| pair[0].0));
        steps.push(end);
        Playback { shown, kind, reduces_motion: staging.reduces_motion, turns, steps, stop, end }
    }

    /// Returns the position at which the scenes begin to move, after the time for the title.
    pub fn opening(&self) -> f64 {
        self.turns[0].0
    }

    /// Returns the position that stands for `position` of `other`, which has the same runs.
    pub fn position_like(&self, other: &Playback, position: f64) -> f64 {
        if position >= other.end {
            self.end
        } else if position >= other.stop {
            self.stop
        } else {
            position * self.stop / other.stop
        }
    }

    fn turn_index(&self, position: f64) -> usize {
        self.turns.partition_point(|(end, _)| *end < position).min(self.turns.len() - 1)
    }

    /// Returns the turn at `position`, and the share of it that has played.
    fn turn(&self, position: f64) -> (&Turn, f64) {
        let (end, turn) = &self.turns[self.turn_index(position)];
        (turn, (1.0 - (end - position) / turn.ms).clamp(0.0, 1.0))
    }

    /// Returns the side that the subtitle is about, unless it is about all.
    pub fn actor(&self, position: f64) -> Option<usize> {
        self.turn(position).0.actor
    }

    /// Whether a side waits while the other plays.
    pub fn is_idle(&self, side: usize, position: f64) -> bool {
        let is_over = position == self.stop || position >= self.end;
        !is_over && self.actor(position).is_some_and(|actor| actor != side)
    }

    /// Whether the scene of a side is in the middle of a clip.
    pub fn is_moving(&self, side: usize, position: f64) -> bool {
        let (turn, share) = self.turn(position);
        turn.roles[side].clip.is_some() && share < 1.0
    }

    /// Returns the subtitle while it plays.
    pub fn subtitle(&self, position: f64) -> Option<&str> {
        self.turn(position).0.subtitle.as_deref()
    }

    /// Returns the words for a reader who steps or has paused, and so has time for more.
    pub fn sentence(&self, position: f64) -> Option<&str> {
        self.turn(position).0.sentence.as_deref().or(self.subtitle(position))
    }

    /// Returns the picture of a side at `position`, if it has a scene.
    pub fn picture(&self, side: usize, position: f64) -> Option<Rc<Scene>> {
        let (turn, share) = self.turn(position);
        let (Role { picture, clip, .. }, trace) =
            (&turn.roles[side], &self.shown.sides[side].trace);
        let Some(clip) = clip else {
            let mut scene = picture.clone()?;
            if self.is_idle(side, position) {
                remove_halos(Rc::make_mut(&mut scene));
            }
            return Some(scene);
        };
        let draw = if self.reduces_motion { Clip::still_frame } else { Clip::frame };
        draw(clip, trace, &*clip.start(trace)?, share).map(Rc::new)
    }

    /// Returns the latest event that a side has shown at `position`, and its time.
    pub fn moment(&self, side: usize, position: f64) -> (u32, Time) {
        let (turn, share) = self.turn(position);
        let (Role { event, clip, .. }, trace) = (&turn.roles[side], &self.shown.sides[side].trace);
        match clip {
            Some(clip) if share < LANDED && !self.reduces_motion => {
                (clip.from, clip.time(trace, share))
            }
            Some(clip) => (*event, clip.time(trace, share)),
            None => (*event, trace.record(*event).time),
        }
    }

    /// Returns the simulated time at `position`. It is that of the side that acts.
    pub fn time(&self, position: f64) -> Time {
        if position == self.stop {
            return self.shown.stop;
        }
        self.moment(self.actor(position).unwrap_or(0), position).1
    }

    /// Formats a time of this playback. A short part of a long run needs its milliseconds.
    pub fn text(&self, time: Time) -> String {
        let (start, end) = (self.time(0.0), self.time(self.end));
        if end.0 >= 1_000_000 && end.since(start).0 < 1_000_000 {
            return format!("{}.{:03}\u{a0}s", time.0 / 1_000_000, time.0 / 1_000 % 1_000);
        }
        duration(Span(time.0))
    }

    /// Returns the time of a side that rests at another time than the clock's.
    pub fn own_time(&self, side: usize, position: f64) -> Option<Time> {
        let (event, time) = self.moment(side, position);
        let outcome = &self.shown.sides[side].outcome;
        // An outcome without a mark is no event of its own, but the state at the stop.
        let is_state = outcome.mark.is_empty() && self.kind == PlaybackKind::Change;
        let has_ended = event >= outcome.event && !is_state;
        (has_ended && time != self.time(position)).then_some(time)
    }

    /// Returns the position at which a side has shown `event`, and whether it then played alone.
    /// Returns `None` if that event is not played.
    pub(super) fn position(&self, side: usize, event: u32) -> Option<(f64, bool)> {
        let shows = |(_, turn): &&(f64, Turn)| {
            let clip = turn.roles[side].clip.as_ref().filter(|clip| clip.kind != Kind::Wait);
            clip.is_some_and(|clip| clip.from < event && event <= clip.to)
        };
        self.turns.iter().find(shows).map(|(end, turn)| (*end, turn.actor.is_some()))
    }

    /// Whether the outcome of a side may be told at `position`.
    pub fn has_outcome(&self, side: usize, position: f64) -> bool {
        let arrival = self.position(side, self.moment(side, self.end).0);
        position >= arrival.map_or(self.stop, |(arrival, _)| arrival.min(self.stop))
    }

    /// Returns the number of whole steps from the start to `position`.
    pub fn step(&self, position: f64) -> usize {
        self.steps.partition_point(|end| *end <= position).saturating_sub(1)
    }

    /// Returns the position after this number of steps, or the end.
    pub fn step_position(&self, step: usize) -> f64 {
        self.steps.get(step).copied().unwrap_or(self.end)
    }

    /// Returns the position at which the next step ends.
    pub fn next(&self, position: f64) -> f64 {
        self.step_position(self.step(position) + 1)
    }

    /// Returns the last position before `position` at which a step ends.
    pub fn previous(&self, position: f64) -> f64 {
        self.steps.iter().copied().rfind(|end| *end < position).unwrap_or(0.0)
    }
}

/// Returns `turn` with the names of the picture that it is about.
fn reworded(mut turn: Turn, staging: &Staging) -> Turn {
    let side = turn.actor.unwrap_or(0);
    if let Some(reword) = staging.picture(side).and_then(|it| it.rewording.as_ref()) {
        let event = turn.roles[side].event;
        turn.subtitle = turn.subtitle.map(|words| reword(event, &words).into());
        turn.sentence = turn.sentence.map(|words| reword(event, &words));
    }
    turn
}
