//! Describes an exercise's goals in plain words. Each description completes the sentence "Make a
//! run in which …". The feedback on a missed goal is in `goal.rs`.

use super::Goal;
use crate::lesson::metric::format_number;
use crate::run::trace::{Trace, Verdict};

/// Describes `goals` as clauses that complete "Make a run in which …". Equal lower and upper bounds
/// on a metric become one clause. A goal is left out if `trace` has no guarantee or metric with its
/// name.
pub fn describe_goals(goals: &[Goal], trace: &Trace) -> Vec<String> {
    let describe = |goal: &Goal| match goal {
        Goal::Break(name) => {
            let verdict = verdict(trace, name)?;
            Some(trace.statements().violation(verdict.name, verdict.title))
        }
        Goal::Keep(name) => Some(describe_keep(trace, verdict(trace, name)?)),
        Goal::Least(name, bound) => {
            let is_exact = goals.contains(&Goal::Most(name.clone(), *bound));
            describe_bound(trace, name, if is_exact { "exactly" } else { "at least" }, *bound)
        }
        Goal::Most(name, bound) if goals.contains(&Goal::Least(name.clone(), *bound)) => None,
        Goal::Most(name, bound) => describe_bound(trace, name, "at most", *bound),
    };
    goals.iter().filter_map(describe).collect()
}

/// Returns the verdict on the guarantee that a goal calls `name`.
pub(crate) fn verdict<'t>(trace: &'t Trace, name: &str) -> Option<&'t Verdict> {
    trace.verdicts.iter().find(|it| it.id == Some(name) || it.name == name)
}

fn describe_keep(trace: &Trace, verdict: &Verdict) -> String {
    let statements = trace.statements();
    let fact = match verdict.when {
        "sometimes" => statements.happened(verdict.name),
        _ => statements.absent(verdict.name),
    };
    let fact = fact.map_or_else(|| format!("“{}” holds", verdict.title), String::from);
    format!("{fact}, and the settings guarantee that")
}

fn describe_bound(trace: &Trace, name: &str, qualifier: &str, bound: f64) -> Option<String> {
    let metric = trace.metrics.iter().find(|metric| metric.name == name)?;
    Some(match trace.statements().quantity(name) {
        Some(quantity) => quantity.describe_bound(qualifier, bound),
        None => {
            format!("the figure “{}” is {qualifier} {}", metric.label, format_number(Some(bound)))
        }
    })
}
