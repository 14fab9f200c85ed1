//! The shrinker by itself, for callers that generate their own failing runs.

use super::finding::Finding;
use super::judge::{Failure, Judge, Rank};
use super::shrink::Shrinker;
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::run::trial::{Breach, Trial};

/// A failing run that is shortened one attempt at a time.
pub struct Shortening<'l> {
    lesson: &'l dyn AnyLesson,
    judge: Judge<'l>,
    shrinker: Shrinker,
}

impl<'l> Shortening<'l> {
    /// Starts with the run of `link`, which ends in `breach`.
    pub fn new(lesson: &'l dyn AnyLesson, link: Link, breach: Breach) -> Self {
        let judge = Judge::new(lesson, &link, &[breach.guarantee.to_string()]);
        let failure = Failure { breach, rank: Rank::Plain, tolerant: None };
        Shortening { lesson, judge, shrinker: Shrinker::new(lesson, link, failure) }
    }

    /// Tries at most one simpler run. Returns false once there is nothing left to try.
    pub fn step(&mut self, trial: &mut dyn Trial) -> bool {
        self.shrinker.step(trial, &self.judge)
    }

    /// Returns the simplest failing run so far.
    pub fn finding(&self) -> Finding {
        self.shrinker.finding(self.lesson)
    }
}
