//! The part of a trace that only a live run has, and the way to continue that run.

use super::buttons::{Button, ClickEffect};
use super::journal::Journal;
use super::picture::{Controls, Cue};
use super::play::Setup;
use super::scoreboard::{Score, ScoreSpec};
use crate::draw::{Point, Room, Scene};
use crate::link::Link;
use crate::run::Trace;
use crate::run::past::Past;
use sim::time::{NodeId, Time};
use std::cell::Cell;
use std::rc::Rc;

/// A live trace reaches this many screen seconds beyond the time shown and the last action.
pub const LOOKAHEAD_S: u64 = 10;

/// A recorder that stands at some time of its run, and can go on from there.
pub(crate) trait Continue {
    /// Returns the trace of `link`, or `None` if its past differs from the recorded one.
    fn trace(self: Rc<Self>, link: &Link, past: Past) -> Option<Trace>;
}

/// The data of a live trace.
pub struct LiveRun {
    /// The pattern's constants.
    pub setup: Setup,
    /// The version of Traffic that the switch starts.
    pub traffic_version: u8,
    /// The feed, the figures and the tasks.
    pub journal: Journal,
    /// The time up to which the trace is complete.
    pub simulated_until: Time,
    /// The time of the link's last action.
    pub last_action_time: Time,
    /// Whether the run reached a limit at `simulated_until`, and so cannot go on.
    pub reached_limit: bool,
    pub(crate) controls: Box<dyn Controls>,
    pub(crate) recorder: Option<Rc<dyn Continue>>,
    /// The numbers of events and of messages that no later action can replace.
    pub(crate) past_events: usize,
    pub(crate) past_messages: usize,
    /// The trace that was shown before this one, until its memory is reused.
    pub(crate) replaced: Cell<Option<Rc<Trace>>>,
}

impl LiveRun {
    /// Returns the scoreboard after `event`.
    pub fn scores_at(&self, event: u32) -> impl Iterator<Item = (ScoreSpec, Score)> {
        self.setup.scores.iter().map(move |name| (*name, self.journal.score_at(*name, event)))
    }
}

impl Trace {
    /// Returns the data of a live run.
    pub fn live(&self) -> Option<&LiveRun> {
        self.live.as_deref()
    }

    /// Returns the trace of a later time or with further actions, without simulating the past
    /// again. Returns `None` if `link` has another past, or if this run is not live.
    pub fn extend_live_run(&self, link: &Link) -> Option<Trace> {
        self.live()?.recorder.clone()?.trace(link, Past::for_successor_of(self))
    }

    /// Returns the scene of a live run at `now`, which is not before `event`.
    pub fn live_scene(&self, event: u32, now: Time, room: Room) -> Option<Scene> {
        self.cued_live_scene((event, now), room, None)
    }

    /// Returns that scene with the cue that the learner has chosen.
    pub fn cued_live_scene(&self, moment: (u32, Time), room: Room, cue: Cue) -> Option<Scene> {
        self.live()?.controls.scene(self, moment, room, cue)
    }

    /// Returns the pattern's own lines for the menu of `node` after `event` of a live run.
    pub fn live_menu(&self, event: u32, node: NodeId) -> Vec<ClickEffect> {
        self.live().map_or_else(Vec::new, |live| live.controls.menu(self, event, node))
    }

    /// Returns the value of `setting` when its mark in the scene is dragged to the point `to`.
    pub fn live_dragged_value(&self, setting: &str, room: Room, to: Point) -> Option<String> {
        self.live()?.controls.slide(setting, room, to)
    }

    /// Returns the action bar of a live run after `event`.
    pub fn live_buttons(&self, event: u32) -> Vec<Button> {
        self.live().map_or_else(Vec::new, |live| live.controls.buttons(self, event))
    }

    /// Returns each top-level item of `scene` that has an effect of its own when it is clicked.
    pub fn live_click_effects(&self, event: u32, scene: &Scene) -> Vec<(String, ClickEffect)> {
        self.live().map_or_else(Vec::new, |live| live.controls.clicks(self, event, scene))
    }
}
