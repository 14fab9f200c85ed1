//! The shrinker by itself, for callers that generate their own failing runs.

use super::finding::live_at;
use super::judge::{Failure, Judge, Rank};
use super::scenario::Scenario;
use super::shrink::Shrinker;
use lesson::AnyLesson;
use lesson::run::trial::{Breach, TrialRunner};

/// A failing run that is shortened one attempt at a time.
pub struct Shortening<'l> {
    judge: Judge<'l>,
    shrinker: Shrinker,
}

impl<'l> Shortening<'l> {
    /// Starts with `run`, which ends in `breach`.
    pub fn new(lesson: &'l dyn AnyLesson, run: Scenario, breach: Breach) -> Self {
        let judge = Judge::new(lesson, &run.base, None, &[breach.guarantee.to_string()]);
        let failure = Failure { breach, rank: Rank::Plain, tolerant: None };
        Shortening { judge, shrinker: Shrinker::new(lesson, run, failure) }
    }

    /// Tries at most one simpler run. Returns false once there is nothing left to try.
    pub fn step(&mut self, trial: &mut dyn TrialRunner) -> bool {
        self.shrinker.step(trial, &self.judge)
    }

    /// Returns the simplest failing run so far, as free play at the moment of its violation.
    pub fn simplest(&self) -> Scenario {
        live_at(&self.shrinker.run, &self.shrinker.failure.breach)
    }
}
