//! Names the cause of a failed attempt at a built-in exercise, in the terms of its task.
//!
//! The pattern's `causes.txt` has a section `[exercise ID]`, which also serves that exercise's
//! variants. The first of its cause templates that fits the run is told.

mod evidence;

use course::exercise::Outcome;
use course::exercise::assignment::base_name;
use session::Session;
use session::evidence::{CauseTemplate, section};

/// The templates that are tried last, in any exercise.
const SHARED: [&str; 2] = [
    "unsent | You chose a message from {1.from} to {1.to}, but this run never sends it.",
    "unpromised | The settings do not guarantee what the task asks for, because {1.text}.",
];

/// The reason why an attempt misses its goal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cause {
    pub text: String,
    /// The line that the text comes from.
    pub template: &'static str,
    /// Whether the pattern's usual outcomes have nothing to do with the task. The section's heading
    /// then ends in `alone`.
    pub stands_alone: bool,
}

/// Returns the cause, if the attempt is within its budget, is unsolved, and a template fits its
/// run. If it meets every goal, only the templates that start with `unintended` count.
pub fn cause(session: &Session) -> Option<Cause> {
    let exercise = session.exercise()?;
    let trace = &session.trace;
    let outcome =
        Outcome { metrics: &trace.metrics, verdicts: &trace.verdicts, end: trace.end_reason };
    let missed: Vec<_> =
        exercise.goals.iter().filter(|it| it.unmet_reason(&outcome).is_some()).collect();
    let attempt = session.teaching().attempt()?;
    let is_valid = trace.complaints.is_empty() && attempt.budget_used.violations.is_empty();
    if attempt.is_solved() || !is_valid {
        return None;
    }
    let evidence = evidence::collect(session, &missed);
    let heading = format!("exercise {}", base_name(&exercise.id));
    let alone = section(trace.causes_text(), &format!("{heading} alone")).map(|line| (line, true));
    let others = section(trace.causes_text(), &heading).chain(SHARED).map(|line| (line, false));
    let mut lines = alone
        .chain(others)
        .filter(|(line, _)| !missed.is_empty() || line.starts_with("unintended"));
    lines.find_map(|(template, stands_alone)| {
        let told = CauseTemplate::parse(template, &trace.algorithm).ok()?.tell(&evidence)?;
        Some(Cause { text: told.text, template, stands_alone })
    })
}
