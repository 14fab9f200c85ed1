//! Pairs the outcomes of a changed run with those of the run without the change, by their keys.
//! Also compares their events and their verdicts.

mod figures;
pub(crate) mod limit;
mod pairing;
mod run_end;

use lesson::run::Trace;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::telling::{AnyStory, Harm, Outcome, Row};
use run_end::{end_of_requests, is_open, postpone_final_state};

pub struct Comparison {
    /// The outcomes of the changed run, in the pattern's order.
    pub edited_outcomes: Vec<Outcome>,
    /// The outcomes without the change.
    pub baseline_outcomes: Vec<Outcome>,
    /// The event by which every request has ended, if the run has requests and they all end.
    requests_end: Option<u32>,
}

impl Comparison {
    pub fn new(story: &dyn AnyStory, trace: &Trace, baseline: Option<&Trace>) -> Comparison {
        let mut edited_outcomes = story.outcomes(trace);
        let mut baseline_outcomes =
            baseline.map_or_else(|| edited_outcomes.clone(), |it| story.outcomes(it));
        if let Some(baseline) = baseline {
            pairing::align_keys(trace, baseline, &mut baseline_outcomes);
        }
        let baseline = baseline.unwrap_or(trace);
        drop_open(trace, &mut edited_outcomes, &mut baseline_outcomes);
        drop_open(baseline, &mut baseline_outcomes, &mut edited_outcomes);
        postpone_final_state(trace, &mut edited_outcomes);
        for outcome in &mut edited_outcomes {
            let key = key_of(outcome);
            if let Some(other) = baseline_outcomes.iter_mut().find(|it| key_of(it) == key) {
                figures::compare(other, outcome);
            }
        }
        let decided = requests(&edited_outcomes).map(|request| request.event).max();
        let decided = decided.filter(|_| trace.end_reason.is_final());
        let requests_end = decided.and_then(|event| end_of_requests(trace, baseline, event));
        Comparison { edited_outcomes, baseline_outcomes, requests_end }
    }

    /// Returns the usual outcome with the row of `outcome`.
    pub fn baseline_outcome_of(&self, outcome: &Outcome) -> Option<&Outcome> {
        outcome_in(&self.baseline_outcomes, key_of(outcome)?)
    }

    /// Whether `outcome` differs from the usual one. One without a row cannot be compared.
    pub fn is_changed(&self, outcome: &Outcome) -> bool {
        let Some(row) = &outcome.row else { return false };
        find_outcome_row(&self.baseline_outcomes, &row.key)
            .is_none_or(|usual| row.differs_from(usual))
    }

    /// Returns the harm of the usual outcome with this row.
    pub fn baseline_harm(&self, key: &str) -> Option<Harm> {
        Some(outcome_in(&self.baseline_outcomes, key)?.harm)
    }

    /// Whether the run has requests, and all of them end as usual before `onset`.
    pub fn requests_end_before(&self, onset: u32) -> bool {
        let now = requests(&self.edited_outcomes);
        self.requests_end.is_some_and(|end| end < onset)
            && now.clone().all(|request| !self.is_changed(request))
            && now.count() == requests(&self.baseline_outcomes).count()
    }
}

/// Drops the outcomes that a run has left open at its limit, and their rows in the `other` run.
fn drop_open(trace: &Trace, own: &mut Vec<Outcome>, other: &mut Vec<Outcome>) {
    if !trace.end_reason.is_final() {
        own.retain(|outcome| !is_open(trace, outcome));
        other.retain(|outcome| {
            key_of(outcome).is_none_or(|key| find_outcome_row(own, key).is_some())
        });
    }
}

fn key_of(outcome: &Outcome) -> Option<&str> {
    Some(&outcome.row.as_ref()?.key)
}

fn requests(outcomes: &[Outcome]) -> impl Iterator<Item = &Outcome> + Clone {
    outcomes.iter().filter(|outcome| outcome.row.as_ref().is_some_and(|row| !row.is_final_state))
}

fn outcome_in<'o>(outcomes: &'o [Outcome], key: &str) -> Option<&'o Outcome> {
    outcomes.iter().find(|outcome| key_of(outcome) == Some(key))
}

pub fn find_outcome_row<'o>(outcomes: &'o [Outcome], key: &str) -> Option<&'o Row> {
    outcome_in(outcomes, key)?.row.as_ref()
}

/// Whether `outcome` is about the state in which the run ends.
pub fn is_about_final_state(outcome: &Outcome) -> bool {
    outcome.row.as_ref().is_some_and(|row| row.is_final_state)
}

/// Returns the most important guarantee that `trace` breaks, and `baseline` does not.
pub fn newly_broken<'t>(trace: &'t Trace, baseline: &Trace) -> Option<&'t Verdict> {
    let is_new =
        |verdict: &&Verdict| broken_verdicts(baseline).all(|other| other.name != verdict.name);
    trace.plain_statements().most_important(broken_verdicts(trace).filter(is_new))
}

pub fn broken_verdicts(trace: &Trace) -> impl Iterator<Item = &Verdict> {
    trace.verdicts.iter().filter(|verdict| matches!(verdict.status, VerdictStatus::Broken(..)))
}

/// Returns the first event at which two runs differ, or `None` if they are identical.
pub fn first_difference(a: &Trace, b: &Trace) -> Option<u32> {
    let pairs = a.records.iter().zip(&b.records);
    let same = pairs.take_while(|(a, b)| a.running_digest == b.running_digest).count();
    let all = same == a.records.len() && same == b.records.len();
    (!all).then_some(same as u32)
}
