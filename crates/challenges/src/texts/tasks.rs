//! The form of a challenge's task, with its requests, guarantees, faults, hints and starter.

use crate::challenge::Challenge;
use lesson::live::ActionStyle;

/// The texts of an open challenge.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct TaskTexts {
    /// The statement of the task.
    pub text: &'static str,
    /// The servers that run the code, to follow "runs on".
    pub servers_text: &'static str,
    /// Each request with the fields of its answer. Empty if the challenge has no clients.
    pub requests: &'static [(&'static str, &'static str)],
    /// The guarantees that a test checks.
    pub guarantees: &'static [&'static str],
    /// The faults of a test, each with the style of its icon.
    pub faults: &'static [(ActionStyle, &'static str)],
    /// A sentence about the runs of a passed test.
    pub passed_text: &'static str,
    /// A sentence for a passed test: why any passing design works.
    pub why_it_works: &'static str,
    /// A sentence for a passed test: where a design's cost can fall.
    pub possible_saving: &'static str,
    /// The hints, from a question to an outline of a solution.
    pub hints: [&'static str; 3],
    /// The code that the learner starts from. It works until a fault occurs.
    pub starter_code: &'static str,
}

/// Returns the task of the challenge called `name`.
pub fn task_texts(name: &str) -> Option<&'static TaskTexts> {
    Challenge::named(name).map(Challenge::task)
}
