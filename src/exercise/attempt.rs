//! Whether an exercise is solved, and if not, why.

use super::{Exercise, Spent};
use crate::lesson::metric::Metric;
use crate::lesson::statement::Statements;
use crate::run::trace::{Trace, Verdict};
use crate::sim::simulation::End;
use std::borrow::Borrow;

/// What goals look at.
#[derive(Copy, Clone)]
pub struct Outcome<'r> {
    /// The figures of the run.
    pub metrics: &'r [Metric],
    /// How its guarantees stand.
    pub verdicts: &'r [Verdict],
    /// Why it ended.
    pub end: End,
}

/// What somebody has made of an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// What was used of the budget.
    pub spent: Spent,
    /// Why it is not solved; nothing when it is.
    pub missing: Option<String>,
}

impl Attempt {
    /// Whether the exercise is solved.
    pub fn is_solved(&self) -> bool {
        self.missing.is_none()
    }

    /// Applies the conditions of `exercise`. A trace costs several times as much as an outcome, so
    /// it is requested only if the goals are reached.
    pub(super) fn checked<T: Borrow<Trace>>(
        self,
        exercise: &Exercise,
        trace: impl FnOnce() -> T,
    ) -> Attempt {
        if !self.is_solved() || exercise.conditions.is_empty() {
            return self;
        }
        let trace = trace();
        let unmet =
            exercise.conditions.iter().find(|it| !it.holds(trace.borrow(), self.spent.count));
        Attempt { missing: unmet.map(|condition| condition.reason.clone()), ..self }
    }
}

/// A run that could not be read or did not end of itself is not judged.
pub(super) fn attempt(
    exercise: &Exercise,
    spent: Spent,
    complaint: Option<String>,
    outcome: &Outcome<'_>,
    statements: Statements,
) -> Attempt {
    let bound = match outcome.end {
        End::Events => Some("events"),
        End::Messages => Some("messages"),
        End::Time => Some("time"),
        End::Quiet | End::Settled | End::Waiting => None,
    };
    let bound = bound.map(|what| format!("not judged: the run reached its limit of {what}"));
    let wrong = exercise.wrong.first().map(|why| format!("the exercise cannot be judged: {why}"));
    let refused = spent.refused.first().cloned();
    let goals =
        || exercise.goals.iter().find_map(|goal| goal.unmet(outcome, statements, &exercise.goals));
    let missing = wrong.or(complaint).or(refused).or(bound).or_else(goals);
    Attempt { spent, missing }
}
