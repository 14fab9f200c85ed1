//! The part of a trace that only a live run has, and the way to continue that run.

use super::buttons::{Button, Click};
use super::journal::Journal;
use super::picture::Controls;
use super::play::Setup;
use crate::draw::{Room, Scene};
use crate::link::Link;
use crate::run::Trace;
use crate::sim::time::Time;
use std::rc::Rc;

/// A live trace reaches this many screen seconds beyond the time shown and the last action.
pub const LOOKAHEAD_S: u64 = 10;

/// A recorder that stands at some time of its run, and can go on from there.
pub(crate) trait Continue {
    /// Returns the trace of `link`, or `None` if its past differs from the recorded one.
    fn trace(self: Rc<Self>, link: &Link) -> Option<Trace>;
}

/// The data of a live trace.
pub struct LiveRun {
    /// The pattern's constants.
    pub setup: Setup,
    /// The feed, the figures and the tasks.
    pub journal: Journal,
    /// The time up to which the trace is complete.
    pub horizon: Time,
    /// The time of the link's last action.
    pub last_action: Time,
    /// Whether the run reached a limit at `horizon`, and so cannot go on.
    pub is_full: bool,
    pub(crate) controls: Box<dyn Controls>,
    pub(crate) recorder: Option<Rc<dyn Continue>>,
}

impl Trace {
    /// Returns the data of a live run.
    #[doc(hidden)]
    pub fn live(&self) -> Option<&LiveRun> {
        self.live.as_deref()
    }

    /// Returns the trace of a later time or with further actions, without simulating the past
    /// again. Returns `None` if `link` has another past, or if this run is not live.
    #[doc(hidden)]
    pub fn continued(&self, link: &Link) -> Option<Trace> {
        self.live()?.recorder.clone()?.trace(link)
    }

    /// Returns the scene of a live run at `now`, which is not before `event`.
    #[doc(hidden)]
    pub fn live_scene(&self, event: u32, now: Time, room: Room) -> Option<Scene> {
        self.live()?.controls.scene(self, (event, now), room)
    }

    /// Returns the action bar of a live run after `event`.
    #[doc(hidden)]
    pub fn live_buttons(&self, event: u32) -> Vec<Button> {
        self.live().map_or_else(Vec::new, |live| live.controls.buttons(self, event))
    }

    /// Returns each top-level item of `scene` that has an effect of its own when it is clicked.
    #[doc(hidden)]
    pub fn live_clicks(&self, event: u32, scene: &Scene) -> Vec<(String, Click)> {
        self.live().map_or_else(Vec::new, |live| live.controls.clicks(self, event, scene))
    }
}
