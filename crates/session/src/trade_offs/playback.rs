//! A demonstration on the screen: its pictures, its subtitle and its steps at each position. A
//! position is a time in ms at normal speed. `playback/side_by_side` makes the plan.

use super::{Demonstration, DrawingOptions};
use crate::clip::{Clip, Kind, reading_ms};
use crate::playback::displayed_run::Cache;
use crate::playback::side_by_side::{
    Budget, PlayedRun, SHARED_SHARE, Schedule, SideAction, TAIL_MS, TimeSlot,
};
use lesson::draw::Scene;
use lesson::live::duration;
use sim::time::{Span, Time};
use std::cell::RefCell;
use std::rc::Rc;
use view::stage::remove_halos;

/// The time for which the first picture rests if there is no title to read.
const LEAD_MS: f64 = 600.0;
/// The limits for a whole playback of **Show me**, and of excerpts.
const CHANGE_MAX_MS: f64 = 44_900.0;
const EXCERPTS_MAX_MS: f64 = 39_900.0;
/// The aim for each range of a single run, and of two in **Show me** and in a text lesson.
const SINGLE_AIM_MS: f64 = 15_000.0;
const CHANGE_AIM_MS: f64 = 12_000.0;
const EXCERPTS_AIM_MS: f64 = 9_000.0;
/// The share of a move after which its event counts as shown.
const LANDED: f64 = 0.6;

const _: () = {
    let total_ms = CHANGE_MAX_MS.min(EXCERPTS_MAX_MS);
    assert!(
        SHARED_SHARE * total_ms + 2.0 * TAIL_MS < total_ms,
        "each run needs time of its own after the fork"
    );
    assert!(SINGLE_AIM_MS + TAIL_MS <= total_ms, "a single run must have time for its aim");
};

/// The origin of a playback's runs.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum PlaybackKind {
    /// The change of a setting.
    SettingChange,
    /// Ordinary links.
    Excerpts,
}

/// A demonstration, laid out in time on the screen.
#[derive(Clone)]
pub struct Playback {
    pub demonstration: Rc<Demonstration>,
    pub kind: PlaybackKind,
    staging: DrawingOptions,
    /// The scene cache of each side.
    caches: Rc<[RefCell<Cache>]>,
    schedule: Rc<Schedule>,
    /// The step that takes the schedule's place between two positions.
    step: Option<Rc<Step>>,
    /// The position at which it stops by itself, and the outcomes appear.
    pub stop_position: f64,
    /// The position of the later outcome.
    pub end_position: f64,
}

struct Step {
    from: f64,
    to: f64,
    slot: TimeSlot,
}

impl Playback {
    /// Lays out `shown` without pictures. It gets them by being
    /// [staged](Self::with_staging).
    pub fn new(shown: Demonstration) -> Playback {
        Playback::of(Rc::new(shown), PlaybackKind::SettingChange, &DrawingOptions::default())
    }

    /// Lays out the same demonstration for other pictures.
    pub fn with_staging(&self, staging: &DrawingOptions) -> Playback {
        Playback::of(self.demonstration.clone(), self.kind, staging)
    }

    pub(super) fn of(
        demonstration: Rc<Demonstration>,
        kind: PlaybackKind,
        staging: &DrawingOptions,
    ) -> Playback {
        let caches: Rc<[_]> = demonstration.runs.iter().map(|_| RefCell::default()).collect();
        let (pair_aim_ms, total_ms) = match kind {
            PlaybackKind::SettingChange => (CHANGE_AIM_MS, CHANGE_MAX_MS),
            PlaybackKind::Excerpts => (EXCERPTS_AIM_MS, EXCERPTS_MAX_MS),
        };
        let budget = Budget {
            opening_pause_ms: if demonstration.title.is_empty() {
                LEAD_MS
            } else {
                reading_ms(&demonstration.title)
            },
            range_aim_ms: if demonstration.runs.len() > 1 { pair_aim_ms } else { SINGLE_AIM_MS },
            total_ms,
        };
        let schedule =
            Rc::new(Schedule::new(&staging.played_runs(&demonstration, &caches), budget));
        let (stop_position, end_position) = (schedule.stop_ms, schedule.end_ms());
        Playback {
            demonstration,
            kind,
            staging: staging.clone(),
            caches,
            schedule,
            step: None,
            stop_position,
            end_position,
        }
    }

    fn runs(&self) -> Vec<PlayedRun<'_>> {
        self.staging.played_runs(&self.demonstration, &self.caches)
    }

    /// Returns the position at which the scenes begin to move, after the time for the title.
    pub fn motion_start(&self) -> f64 {
        self.schedule.slots[0].0
    }

    /// Returns the position that stands for `position` of `other`, which has the same runs.
    pub fn equivalent_position(&self, other: &Playback, position: f64) -> f64 {
        if position >= other.end_position {
            self.end_position
        } else if position >= other.stop_position {
            self.stop_position
        } else {
            position * self.stop_position / other.stop_position
        }
    }

    /// Returns the time slot at `position`, and the share of it that has played.
    fn slot(&self, position: f64) -> (&TimeSlot, f64) {
        if let Some(Step { from, to, slot }) = self.step.as_deref() {
            return (slot, ((position - from) / (to - from)).clamp(0.0, 1.0));
        }
        let slots = &self.schedule.slots;
        let index = slots.partition_point(|(end, _)| *end < position).min(slots.len() - 1);
        let (end, slot) = &slots[index];
        (slot, (1.0 - (end - position) / slot.ms).clamp(0.0, 1.0))
    }

    /// Returns the clip that sets the pace at `position`.
    pub fn clip(&self, position: f64) -> Option<&Clip> {
        self.slot(position).0.clip()
    }

    /// Returns the side that plays alone at `position`.
    pub fn acting_side(&self, position: f64) -> Option<usize> {
        self.slot(position).0.focused_run
    }

    /// Whether a side waits while the other plays.
    pub fn is_side_waiting(&self, side: usize, position: f64) -> bool {
        let is_over = position == self.stop_position || position >= self.end_position;
        !is_over && self.acting_side(position).is_some_and(|actor| actor != side)
    }

    /// Whether the scene of a side is in the middle of a clip.
    pub fn is_side_animating(&self, side: usize, position: f64) -> bool {
        let (slot, share) = self.slot(position);
        slot.actions[side].clip.is_some() && share < 1.0
    }

    /// Returns the words about the move at `position`. Those of a [step](Self::single_step) are its
    /// full sentence.
    pub fn subtitle(&self, position: f64) -> Option<String> {
        let (slot, share) = self.slot(position);
        slot.clip()?.subtitle_at(share).map(String::from)
    }

    /// Returns the side that the subtitle is about, unless it is about all. Its words may stay
    /// while the other side's first message flies.
    pub fn subtitled_side(&self, position: f64) -> Option<usize> {
        let (slot, share) = self.slot(position);
        let words = slot.clip()?.subtitle_at(share)?;
        let has_words =
            |it: &&TimeSlot| it.clip().is_some_and(|it| it.subtitle.as_deref() == Some(words));
        let earlier = self.schedule.slots.iter().filter(|(end, _)| *end < position).map(|it| &it.1);
        earlier.chain([slot]).rfind(has_words)?.focused_run
    }

    /// Returns the picture of a side at `position`, if it has a scene.
    pub fn scene_at(&self, side: usize, position: f64) -> Option<Rc<Scene>> {
        let (slot, share) = self.slot(position);
        let (SideAction { picture, clip, .. }, trace) =
            (&slot.actions[side], &self.demonstration.runs[side].trace);
        let Some(clip) = clip else {
            let mut scene = picture.clone()?;
            if self.is_side_waiting(side, position) {
                remove_halos(Rc::make_mut(&mut scene));
            }
            return Some(scene);
        };
        let draw =
            if self.staging.reduces_motion { Clip::reduced_motion_frame } else { Clip::frame };
        draw(clip, trace, &*clip.start_scene(trace)?, share).map(Rc::new)
    }

    /// Returns the latest event that a side has shown at `position`, and its time.
    pub fn event_and_time(&self, side: usize, position: f64) -> (u32, Time) {
        let (slot, share) = self.slot(position);
        let (SideAction { event, clip, .. }, trace) =
            (&slot.actions[side], &self.demonstration.runs[side].trace);
        match clip {
            Some(clip) if share < LANDED && !self.staging.reduces_motion => {
                (clip.from, clip.time(trace, share))
            }
            Some(clip) => (*event, clip.time(trace, share)),
            None => (*event, trace.record(*event).time),
        }
    }

    /// Returns the simulated time at `position`. It is that of the side that acts.
    pub fn time(&self, position: f64) -> Time {
        if position == self.stop_position {
            return self.demonstration.stop_time;
        }
        self.event_and_time(self.acting_side(position).unwrap_or(0), position).1
    }

    /// Formats a time of this playback. A short part of a long run needs its milliseconds.
    pub fn format_time(&self, time: Time) -> String {
        let whole = Playback { step: None, ..self.clone() };
        let (start, end) = (whole.time(0.0), whole.time(self.end_position));
        if end.0 >= 1_000_000 && end.since(start).0 < 1_000_000 {
            return format!("{}.{:03}\u{a0}s", time.0 / 1_000_000, time.0 / 1_000 % 1_000);
        }
        duration(Span(time.0))
    }

    /// Returns the time of a side that rests at another time than the clock's.
    pub fn resting_time(&self, side: usize, position: f64) -> Option<Time> {
        let (event, time) = self.event_and_time(side, position);
        let outcome = &self.demonstration.runs[side].outcome;
        // An outcome without a mark is no event of its own, but the state at the stop.
        let is_state =
            outcome.timeline_label.is_empty() && self.kind == PlaybackKind::SettingChange;
        let has_ended = event >= outcome.event && !is_state;
        (has_ended && time != self.time(position)).then_some(time)
    }

    /// Returns the position at which a side has shown `event`, and whether it then played alone.
    /// Returns `None` if that event is not played.
    pub(super) fn position(&self, side: usize, event: u32) -> Option<(f64, bool)> {
        let shows = |(_, slot): &&(f64, TimeSlot)| {
            let clip = slot.actions[side].clip.as_ref().filter(|clip| clip.kind != Kind::Wait);
            clip.is_some_and(|clip| clip.from < event && event <= clip.to)
        };
        self.schedule.slots.iter().find(shows).map(|(end, slot)| (*end, slot.focused_run.is_some()))
    }

    /// Whether the outcome of a side may be told at `position`.
    pub fn is_outcome_revealed(&self, side: usize, position: f64) -> bool {
        let arrival = self.position(side, self.schedule.last().actions[side].event);
        position
            >= arrival.map_or(self.stop_position, |(arrival, _)| arrival.min(self.stop_position))
    }

    /// Returns the positions at which a slider may rest: the start, and the end of each move.
    pub fn slider_positions(&self) -> Vec<f64> {
        let is_move = |slot: &TimeSlot| slot.clip().is_some_and(|clip| clip.kind != Kind::Wait);
        let moves = self.schedule.slots.iter().filter(|(_, slot)| is_move(slot));
        let mut all: Vec<f64> = [0.0].into_iter().chain(moves.map(|(end, _)| *end)).collect();
        if all.len() == 1 {
            all.push(self.end_position);
        }
        all
    }

    /// Returns the position at which the next step ends.
    pub fn next_step_end(&self, position: f64) -> f64 {
        self.schedule.next_step(&self.runs(), position)
    }

    /// Returns the last position before `position` at which a step ends.
    pub fn previous_step_end(&self, position: f64) -> f64 {
        self.schedule.previous_step(&self.runs(), position)
    }

    /// Returns a playback that shows nothing but the step from the position `from` to the
    /// [next](Self::next_step_end) one. Without such a step, it shows the schedule.
    pub fn single_step(&self, from: f64) -> Playback {
        let (showing, share) = self.slot(from);
        let showing = (share == 1.0 || showing.clip().is_none()).then_some(showing);
        let slot = self.schedule.step_slot(&self.runs(), from, showing);
        let step = slot.map(|slot| Rc::new(Step { from, to: self.next_step_end(from), slot }));
        Playback { step, ..self.clone() }
    }

    /// Returns the distance between two positions that 1 ms at normal speed covers.
    pub fn distance_per_ms(&self) -> f64 {
        self.step.as_ref().map_or(1.0, |step| (step.to - step.from) / step.slot.ms)
    }
}
