//! The shrinker by itself, for callers that generate their own failing runs.

use super::finding::Finding;
use super::shrink::Shrinker;
use super::targets::Targets;
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::run::trial::{Breach, Trial};

/// A failing run that is shortened one attempt at a time.
pub struct Shortening<'l> {
    lesson: &'l dyn AnyLesson,
    targets: Targets<'l>,
    shrinker: Shrinker,
}

impl<'l> Shortening<'l> {
    /// Starts with the run of `link`, which ends in `breach`.
    pub fn new(lesson: &'l dyn AnyLesson, link: Link, breach: Breach) -> Self {
        let targets = Targets::new(lesson, &link, &[breach.guarantee.to_string()]);
        Shortening { lesson, targets, shrinker: Shrinker::new(lesson, link, breach) }
    }

    /// Tries at most one simpler run. Returns false once there is nothing left to try.
    pub fn step(&mut self, trial: &mut dyn Trial) -> bool {
        self.shrinker.step(trial, &self.targets)
    }

    /// Returns the simplest failing run so far.
    pub fn finding(&self) -> Finding {
        self.shrinker.finding(self.lesson)
    }
}
