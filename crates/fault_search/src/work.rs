//! Estimates the work of a search. Time would differ between machines, and the number of runs says
//! little, because one run can cost a thousand times as much as another.

use crate::run::trial::{RunSize, Trial};
use std::cell::Cell;

/// The work so far. A unit is roughly a nanosecond of a native release build.
#[derive(Default)]
pub(super) struct Work(Cell<u64>);

impl Work {
    pub(super) fn done(&self) -> u64 {
        self.0.get()
    }

    /// Adds the run that `trial` has just simulated, `times` times.
    pub(super) fn add(&self, trial: &dyn Trial, times: u64) {
        self.0.set(self.0.get() + cost(trial.size()) * times);
    }
}

fn cost(RunSize { events, messages, bytes, state, history }: RunSize) -> u64 {
    20_000 + events * (1_000 + state + history) + messages + bytes
}
