//! Selects what to tell about an attempt's run: what the people in the scene got.

use crate::TeachingView;
use lesson::run::Trace;
use lesson::telling::Outcome;
use sim::sorted::sort_by_key;
use what_if::is_about_final_state;

/// Maximum number of outcomes that are told.
const TOLD_MAX: usize = 3;

impl TeachingView<'_> {
    /// Simulates the exercise without the learner's changes, and returns its outcomes.
    pub fn starting_outcomes(self) -> Vec<Outcome> {
        let start = self.lesson().zip(self.starting_link());
        start.map(|(lesson, link)| self.outcomes_of(&lesson.run(&link))).unwrap_or_default()
    }

    /// Returns a few outcomes of this run, in order. It prefers those that the `starting` run
    /// lacks, and then the latest requests. A cause is given only once.
    pub fn attempt_outcomes(self, starting: &[Outcome]) -> Vec<Outcome> {
        let all = self.outcomes_of(self.trace());
        let mut chosen: Vec<&Outcome> = Vec::new();
        let mut candidates = missing_from(&all, starting);
        candidates.reverse();
        candidates.extend(all.iter().rev().filter(|outcome| !is_about_final_state(outcome)));
        candidates.extend(all.iter().filter(|outcome| is_about_final_state(outcome)));
        for outcome in candidates {
            if chosen.len() < TOLD_MAX && chosen.iter().all(|it| it.result != outcome.result) {
                chosen.insert(0, outcome);
            }
        }
        sort_by_key(&mut chosen, |outcome| outcome.event);
        let mut told: Vec<Outcome> = Vec::new();
        for mut outcome in chosen.into_iter().cloned() {
            if told.iter().any(|it| it.cause == outcome.cause) {
                outcome.cause.clear();
            }
            told.push(outcome);
        }
        told
    }

    fn outcomes_of(self, trace: &Trace) -> Vec<Outcome> {
        let story = self.lesson().and_then(|lesson| lesson.story());
        story.map(|story| story.outcomes(trace)).unwrap_or_default()
    }
}

/// Returns the outcomes of `ours` that `theirs` lacks. A result that both have counts once for
/// each time that it occurs.
fn missing_from<'o>(ours: &'o [Outcome], theirs: &[Outcome]) -> Vec<&'o Outcome> {
    let mut unmatched: Vec<&str> = theirs.iter().map(|outcome| outcome.result.as_str()).collect();
    let mut missing = Vec::new();
    for outcome in ours {
        match unmatched.iter().position(|result| *result == outcome.result) {
            Some(position) => _ = unmatched.remove(position),
            None => missing.push(outcome),
        }
    }
    missing
}
