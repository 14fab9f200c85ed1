//! Proves that N interventions are too few to solve an exercise ("Can it be done with N?"). The
//! proof is an exhaustive search, with a limit on the total number of states.
//!
//! A proof must cover every answer (hand-in) that the grader would accept. That is possible for two
//! kinds of exercise. If only settings may change, the `settings` module grades every combination
//! of them. If only commands and message faults are allowed, the `interleavings` module runs a
//! model check for every sequence of commands.

mod interleavings;
mod settings;

use super::Exercise;
use interleavings::Interleavings;
use lesson::AnyLesson;
use lesson::check::{AnyRunningCheck, Check, CheckProgress, CheckResult};

/// The kind of search that a proof makes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Method {
    /// Grades the run for every allowed change of settings. [`CheckProgress::states`] counts the
    /// runs. If the search finds a counterexample, it is a solution of the exercise.
    EnumerateSettings,
    /// Model checks every choice of commands. The checks allow more than a student may do, so a
    /// counterexample proves nothing.
    ModelCheck,
}

/// Returns the proof method for `exercise`, or `None` if no search covers all hand-ins. For
/// example, no search covers a goal on a metric if faults are allowed at any time.
pub fn method(lesson: &dyn AnyLesson, exercise: &Exercise) -> Option<Method> {
    if settings::applies(lesson, exercise) {
        Some(Method::EnumerateSettings)
    } else {
        Interleavings::new(lesson, exercise).map(|_| Method::ModelCheck)
    }
}

/// Starts a search that ends with [`CheckResult::Holds`] only if `count` or fewer interventions
/// cannot solve `exercise`. Returns `None` if there is no [`method`] for it.
pub fn start_proof(
    lesson: &'static dyn AnyLesson,
    exercise: &Exercise,
    count: u32,
) -> Option<Box<dyn AnyRunningCheck>> {
    Some(match method(lesson, exercise)? {
        Method::EnumerateSettings => {
            let exercise = exercise.clone();
            let links = settings::links(lesson, &exercise, count);
            Cases::boxed(links, move |link| settings::grade(lesson, &exercise, link))
        }
        Method::ModelCheck => {
            let checks = Interleavings::new(lesson, exercise)?.checks(count);
            Cases::boxed(checks, move |check| lesson.check(&check))
        }
    })
}

/// Returns a single check whose success proves that `count` interventions cannot solve `exercise`.
/// Returns `None` if one check is not enough. [`start_proof`] also handles proofs that need several
/// checks.
pub fn check(lesson: &dyn AnyLesson, exercise: &Exercise, count: u32) -> Option<Check> {
    match Interleavings::new(lesson, exercise)?.checks(count)?[..] {
        [check] => Some(check),
        _ => None,
    }
}

/// Maximum number of states in all cases of a proof together.
const STATES_MAX: u32 = 20_000_000;

/// A proof by cases, each of which must hold.
struct Cases {
    pending: Box<dyn Iterator<Item = Box<dyn AnyRunningCheck>>>,
    current: Option<Box<dyn AnyRunningCheck>>,
    /// The totals of the finished cases, and the result.
    done: CheckProgress,
}

impl Cases {
    /// Creates a proof in which `begin` starts each case. `cases` is `None` if there are too many.
    fn boxed<T: 'static>(
        cases: Option<Vec<T>>,
        begin: impl FnMut(T) -> Box<dyn AnyRunningCheck> + 'static,
    ) -> Box<dyn AnyRunningCheck> {
        let found = cases.is_none().then_some(CheckResult::TooMany);
        let pending = Box::new(cases.into_iter().flatten().map(begin));
        Box::new(Cases {
            pending,
            current: None,
            done: CheckProgress { states: 0, depth: 0, found },
        })
    }
}

impl AnyRunningCheck for Cases {
    /// Advances at most one case per call, because even a case with few states can be slow.
    fn advance(&mut self, more: u32) -> CheckProgress {
        if self.done.found.is_some() {
            return self.done.clone();
        }
        let Some(mut case) = self.current.take().or_else(|| self.pending.next()) else {
            self.done.found = Some(CheckResult::Holds);
            return self.done.clone();
        };
        let checked = case.advance(more);
        let (states, depth) =
            (self.done.states + checked.states, self.done.depth.max(checked.depth));
        let found = match checked.found {
            None => {
                self.current = Some(case);
                return CheckProgress { states, depth, found: None };
            }
            Some(CheckResult::Holds) => (states > STATES_MAX).then_some(CheckResult::TooMany),
            found => found,
        };
        self.done = CheckProgress { states, depth, found };
        self.done.clone()
    }
}
