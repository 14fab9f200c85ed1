//! [`FreePlay`]: the state that only a live run has.

use super::consequence::Clicker;
use super::free_play::LiveClock;

/// The clock of a live run, and what the learner has done with it. It is empty for any other run.
#[derive(Clone, Default, PartialEq)]
pub struct FreePlay {
    clock: Option<LiveClock>,
    cue: Option<&'static str>,
    inherited: Option<usize>,
    follows_step: bool,
    pub(super) clicker: Clicker,
}

impl FreePlay {
    pub(crate) fn clock(&self) -> Option<LiveClock> {
        self.clock
    }

    /// Returns the cue that the learner has given the scene.
    pub fn cue(&self) -> Option<&'static str> {
        self.cue
    }

    /// Whether the run branched off from a story.
    pub fn is_branch(&self) -> bool {
        self.inherited.is_some()
    }

    /// Returns the number of the link's interventions that came with that story.
    pub(crate) fn inherited(&self) -> Option<usize> {
        self.inherited
    }

    /// Whether a step has led to this moment, and no other action has moved the run since.
    pub(crate) fn follows_step(&self) -> bool {
        self.follows_step
    }

    pub(crate) fn clicker(&self) -> &Clicker {
        &self.clicker
    }

    pub(crate) fn clicker_mut(&mut self) -> &mut Clicker {
        &mut self.clicker
    }

    pub(crate) fn set_clock(&mut self, clock: Option<LiveClock>) {
        self.clock = clock;
    }

    pub(crate) fn set_cue(&mut self, cue: Option<&'static str>) {
        self.cue = cue;
    }

    pub(crate) fn set_inherited(&mut self, count: Option<usize>) {
        self.inherited = count;
    }

    pub(crate) fn set_follows_step(&mut self, follows_step: bool) {
        self.follows_step = follows_step;
    }
}
