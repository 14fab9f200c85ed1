//! Names the cause of a failed attempt at a built-in exercise, in the terms of its task.
//!
//! `causes.txt` has a section for each exercise, which also serves its variants. Each line is a
//! rule (see `crates/session/src/evidence/rule.rs`), and the first one that fits the run is told.
//! The section `any` is tried last. These texts are not in the patterns' crates, so that a first
//! visit does not download them.

mod evidence;

use course::exercise::Outcome;
use course::exercise::assignment::base_name;
use session::Session;
use session::evidence::Rule;

const CAUSES: &str = include_str!("causes.txt");

/// The reason why an attempt misses its goal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cause {
    pub text: String,
    /// Whether the pattern's usual outcomes have nothing to do with the task. The section's heading
    /// then ends in `alone`.
    pub stands_alone: bool,
}

/// Returns the cause, if the attempt is within its budget, is unsolved, and a rule fits its run.
/// If it meets every goal, only the rules that start with `unintended` count.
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
    let name = format!("{} {}", trace.pattern, base_name(&exercise.id));
    CAUSES.split("# ").find_map(|section| {
        let mut lines = section.lines();
        let heading = lines.next()?;
        if heading != "any" && heading.trim_end_matches(" alone") != name {
            return None;
        }
        let lines = lines.filter(|line| !missed.is_empty() || line.starts_with("unintended"));
        let text = lines.filter_map(Rule::parse).find_map(|rule| rule.tell(trace, &evidence))?;
        Some(Cause { text, stands_alone: heading.ends_with(" alone") })
    })
}

/// Returns the lines of `causes.txt` that cannot be read.
pub fn invalid_rules() -> Vec<&'static str> {
    let rules = CAUSES.lines().filter(|line| !line.is_empty() && !line.starts_with("# "));
    rules.filter(|line| Rule::parse(line).is_none()).collect()
}
