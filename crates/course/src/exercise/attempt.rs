//! Decides whether an attempt solves an exercise and, if not, which reason to report first. A run
//! is not judged if it hit a limit or its link has errors. The messages for a missed goal and an
//! exceeded budget are in `goal.rs` and `budget.rs`.

use super::{BudgetUsed, Exercise, Vocabulary, budget};
use lesson::link::Link;
use lesson::metric::Metric;
use lesson::run::trace::{Trace, Verdict};
use lesson::statement::Statements;
use sim::simulation::RunEndReason;

/// The results of a run that goals are evaluated against.
#[derive(Copy, Clone)]
pub struct Outcome<'r> {
    /// The run's metrics.
    pub metrics: &'r [Metric],
    /// The verdicts on its guarantees.
    pub verdicts: &'r [Verdict],
    /// The reason that the run ended.
    pub end: RunEndReason,
}

/// A graded attempt at an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The part of the budget that was used.
    pub budget_used: BudgetUsed,
    /// The reason that the exercise is not solved, or `None` if it is.
    pub unsolved_reason: Option<String>,
}

impl Attempt {
    /// Whether the exercise is solved.
    pub fn is_solved(&self) -> bool {
        self.unsolved_reason.is_none()
    }

    /// Checks the `need` lines of the exercise's definition. They are extra conditions, checked
    /// only once the goals are reached.
    fn check_conditions(self, exercise: &Exercise, trace: &Trace) -> Attempt {
        if !self.is_solved() {
            return self;
        }
        let unmet = exercise.conditions.iter().find(|it| !it.holds(trace, self.budget_used.count));
        Attempt { unsolved_reason: unmet.map(|condition| condition.reason.clone()), ..self }
    }
}

impl Exercise {
    /// Grades the attempt `link`, whose run is `trace`.
    pub fn judge(&self, link: &Link, trace: &Trace, vocabulary: &Vocabulary<'_>) -> Attempt {
        let spent = self
            .budget_used(link, vocabulary)
            .with_violation(budget::forbidden_repair(self, trace));
        let complaint = trace.complaints.first().map(|it| format!("not understood: {it}"));
        let outcome =
            Outcome { metrics: &trace.metrics, verdicts: &trace.verdicts, end: trace.end_reason };
        attempt(self, spent, complaint, &outcome, trace.plain_statements())
            .check_conditions(self, trace)
    }
}

/// Grades an attempt against the goals. A run is not graded if its link has errors or it hit a
/// limit.
pub(super) fn attempt(
    exercise: &Exercise,
    budget_used: BudgetUsed,
    complaint: Option<String>,
    outcome: &Outcome<'_>,
    statements: Statements,
) -> Attempt {
    let limit_hit = reached_limit(outcome.end)
        .map(|limit| format!("not judged: the run reached its limit of {limit}"));
    let error = exercise
        .definition_errors
        .first()
        .map(|why| format!("the exercise cannot be judged: {why}"));
    let refused = budget_used.violations.first().cloned();
    let goals =
        || exercise.goals.iter().find_map(|goal| goal.unmet(outcome, statements, &exercise.goals));
    let unsolved_reason = error.or(complaint).or(refused).or(limit_hit).or_else(goals);
    Attempt { budget_used, unsolved_reason }
}

/// Returns the name of the limit that ended a run, if one did.
pub fn reached_limit(end: RunEndReason) -> Option<&'static str> {
    match end {
        RunEndReason::EventLimit => Some("events"),
        RunEndReason::MessageLimit => Some("messages"),
        RunEndReason::TimeLimit => Some("time"),
        RunEndReason::NothingPending | RunEndReason::Settled | RunEndReason::MessagesHeld => None,
    }
}
