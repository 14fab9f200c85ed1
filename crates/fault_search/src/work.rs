//! Estimates the work of a search. Time would differ between machines, and the number of runs says
//! little, because one run can cost a thousand times as much as another.
//!
//! The weights are fitted to the CPU time of all patterns, with each setting at the ends of its
//! range.

use lesson::link::Link;
use lesson::run::trial::{RunSize, TrialRunner};
use lesson::{AnyLesson, Param, Value};
use std::cell::Cell;

/// The work that a search allows for each of its runs: about 1.5 ms of a native release build.
pub(super) const WORK_PER_RUN: u64 = 1_000_000;

/// The work so far.
pub(super) struct Work {
    done: Cell<u64>,
    /// The further work of each event because a count, such as the rows of a table, is far above
    /// its default. A step may loop over it without leaving a trace in the run.
    surcharge: u64,
}

impl Work {
    pub(super) fn new(lesson: &dyn AnyLesson, link: &Link) -> Work {
        let params = lesson.params();
        let values = params.resolve(&link.params).0;
        let factor = |param: &Param| match (values.get(param.name), param.default_for(&values)) {
            (Value::Number(count), Value::Number(usual)) if usual > 1 => count.max(0) / usual,
            _ => 0,
        };
        let factor = params.applicable(&values).map(factor).max().unwrap_or(0).min(100) as u64;
        Work { done: Cell::new(0), surcharge: 450 * factor.saturating_sub(5) }
    }

    /// Adds the run that `trial` has just simulated, `times` times.
    pub(super) fn add(&self, trial: &dyn TrialRunner, times: u64) {
        let RunSize { events, messages, bytes, state_values, history_values } = trial.size();
        let nodes = trial.cast().len().max(1) as u64;
        let steps = events * (30 * nodes + self.surcharge);
        // Timers and the lookahead tend to scan the cluster. The contents of a message tend to be
        // merged into a state, and compared with the history.
        let scans = 1_100 * events.saturating_sub(messages);
        let merges =
            10 * bytes + 80 * bytes / nodes + 35 * history_values * bytes / messages.max(1);
        self.done.set(self.done.get() + (steps + scans + merges + 120 * state_values) * times);
    }

    /// Returns the work that counts against the budget after `runs` runs. Work beyond their
    /// allowance counts three times, because the estimate is least reliable for costly runs.
    pub(super) fn charged(&self, runs: u32) -> u64 {
        let done = self.done.get();
        done + 2 * done.saturating_sub(u64::from(runs) * WORK_PER_RUN)
    }
}
