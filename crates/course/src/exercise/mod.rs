//! Exercises: goals to reach in a run, with a budget of interventions.
//!
//! An exercise can be written as one link, shown here with one part on each line:
//!
//! ```text
//! quorum?n=3&r=1&w=1&skip=all                settings, which are locked
//!   &given=5ms.write.A.penicillin            interventions that the exercise provides
//!   &goal=break.fresh                        the goals (`goal.rs`)
//!   &may=read.1                              the allowed interventions (`budget.rs`)
//!   &do=40ms.read.B                          the learner's answer; this link is the hand-in
//! ```
//!
//! A pattern declares its built-in exercises in `exercises.txt`. A link can name one of them, as in
//! `exercise=stale-read`. Or it can define a custom exercise inline, as above, with the
//! instructions in `task=`. An [`assignment`] gives each student a variant of a built-in exercise.

pub mod altered;
pub mod assignment;
mod attempt;
mod attempt_link;
mod budget;
mod condition;
mod custom;
mod exercises_txt;
pub mod goal;
pub mod proof;
pub mod solver;

use condition::Condition;
use lesson::link::Link;

pub use altered::AlteredParts;
pub use attempt::{Attempt, Outcome, reached_limit};
pub use budget::is_repair;
pub use budget::{BudgetEntry, BudgetUsed, Vocabulary, counted_noun, plural_noun};
pub use exercises_txt::{has_practice_variants, named, parse_all};
pub use goal::{Goal, describe_goals};

/// The name in links of the page that lists the exercises.
pub const LIST_PAGE: &str = "exercises";

/// The par of an exercise: the fewest interventions known to solve it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Par {
    /// Number of interventions in the best known solution.
    pub fewest_interventions: u32,
    /// Whether a [`proof`] shows that one fewer is not enough.
    pub proved: bool,
}

/// An exercise.
#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    /// The id in links. Empty for a custom exercise.
    pub id: String,
    /// The title.
    pub title: String,
    /// The instructions for the learner.
    pub task: String,
    /// Hints, the vaguest first.
    pub hints: Vec<String>,
    /// An explanation of why the solution works. May be empty.
    pub solution_explanation: String,
    /// The standard term for what the solution demonstrates, such as "stale read".
    pub standard_term: String,
    /// The fewest interventions that solve the exercise, if known.
    pub par: Option<Par>,
    /// The run before the learner intervenes.
    pub start: Link,
    /// The goals, all of which must be reached.
    pub goals: Vec<Goal>,
    /// The budget of allowed interventions.
    pub budget: Vec<BudgetEntry>,
    /// Errors in the exercise's definition.
    pub definition_errors: Vec<String>,
    /// A candidate solution (settings and interventions), for the solver and for tests.
    solution: Option<Link>,
    /// Conditions on how the goals are reached.
    conditions: Vec<Condition>,
}

impl Exercise {
    /// Whether this is a custom exercise, defined entirely by a link.
    pub fn is_custom(&self) -> bool {
        self.id.is_empty()
    }

    /// Whether the task is to solve the exercise with as few interventions as possible. That number
    /// is then part of the answer, so it must not be shown before the exercise is solved.
    pub fn asks_for_fewest(&self) -> bool {
        self.conditions.iter().any(Condition::is_fewest)
    }
}
