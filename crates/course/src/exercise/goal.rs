//! An exercise's goals: break a guarantee, keep one, or keep a metric within a bound. Parses them
//! from `goal=` and checks them. Also writes the task, as in "Make a run in which …", and the
//! feedback, as in "but the task needs at least 2".
//!
//! A goal has one of four forms. Its second part names a guarantee or a metric of the pattern:
//!
//! ```text
//! break.fresh            the guarantee `fresh` is violated at some point in the run
//! keep.fresh             the settings promise the guarantee `fresh`, and the run keeps it
//! least.committed.1      the metric `committed` is at least 1
//! most.false_alarms.0    the metric `false_alarms` is at most 0
//! ```

use super::attempt::Outcome;
use lesson::metric::format_number;
use lesson::run::trace::{Trace, Verdict, VerdictStatus};
use lesson::statement::Statements;
use std::fmt;

/// A goal. An attempt must reach all the goals of its exercise.
#[derive(Clone, Debug, PartialEq)]
pub enum Goal {
    /// The named guarantee is violated.
    Break(String),
    /// The named guarantee holds in the run, and not just by chance: the settings promise it.
    Keep(String),
    /// The named metric is at least this value.
    MetricAtLeast(String, f64),
    /// The named metric is at most this value.
    MetricAtMost(String, f64),
}

impl Goal {
    /// Parses a goal. The error is a message for the user.
    pub fn read(text: &str) -> Result<Goal, String> {
        let syntax_error =
            || format!("“{text}” is no goal; one is written break.NAME or least.FIGURE.1");
        let (kind, rest) = text.split_once('.').ok_or_else(syntax_error)?;
        let amount = || {
            let (name, amount) = rest.split_once('.')?;
            Some((name.to_string(), parse_decimal(amount)?))
        };
        let goal = match kind {
            "break" => Some(Goal::Break(rest.to_string())),
            "keep" => Some(Goal::Keep(rest.to_string())),
            "least" => amount().map(|(name, amount)| Goal::MetricAtLeast(name, amount)),
            "most" => amount().map(|(name, amount)| Goal::MetricAtMost(name, amount)),
            _ => None,
        };
        goal.filter(|_| !rest.is_empty()).ok_or_else(syntax_error)
    }

    /// Returns why the goal is not reached, or `None` if it is. The message uses generic wording
    /// instead of the pattern's own sentences (`Statements`).
    pub fn unmet_reason(&self, outcome: &Outcome<'_>) -> Option<String> {
        self.unmet(outcome, Statements::default(), &[])
    }

    /// Returns why the goal is not reached, in the pattern's own wording, or `None` if it is
    /// reached. `all` is every goal of the exercise, so that two equal bounds can be reported as
    /// "exactly".
    pub(super) fn unmet(
        &self,
        outcome: &Outcome<'_>,
        statements: Statements,
        all: &[Goal],
    ) -> Option<String> {
        let (name, bound) = match self {
            Goal::Break(name) => {
                return check_guarantee(name, outcome, |it| why_not_broken(it, statements));
            }
            Goal::Keep(name) => {
                return check_guarantee(name, outcome, |it| why_not_kept(it, statements));
            }
            Goal::MetricAtLeast(name, bound) | Goal::MetricAtMost(name, bound) => (name, *bound),
        };
        let Some(metric) = outcome.metrics.iter().find(|metric| metric.name == name) else {
            return Some(format!("no figure is called “{name}”"));
        };
        let quantity = statements.metric_statement(name);
        let Some(value) = metric.value else {
            let quoted = || format!("this run has no value for “{}”", metric.label);
            return Some(
                quantity.and_then(|it| it.text_if_unmeasured()).map_or_else(quoted, String::from),
            );
        };
        let (demand, opposite) = match self {
            Goal::MetricAtLeast(..) if value < bound => {
                ("needs at least", Goal::MetricAtMost(name.clone(), bound))
            }
            Goal::MetricAtMost(..) if value > bound => {
                ("allows at most", Goal::MetricAtLeast(name.clone(), bound))
            }
            _ => return None,
        };
        let demand = if all.contains(&opposite) { "needs exactly" } else { demand };
        let Some(quantity) = quantity else {
            let [value, bound] = [value, bound].map(|it| format_number(Some(it)));
            let label = metric.label;
            return Some(format!(
                "this run has {value} for “{label}”, but the task {demand} {bound}"
            ));
        };
        let fact = quantity.describe(value);
        Some(match quantity.text_if_zero() {
            Some(zero) if value == 0.0 && bound > 0.0 => zero.to_string(),
            _ if bound == 0.0 && value > 0.0 => format!("{fact}, but the task allows none"),
            _ => format!("{fact}, but the task {demand} {}", quantity.format_value(bound)),
        })
    }
}

/// Parses a decimal such as `12`, `-3` or `0.25`, of at most 15 digits. `0.25` is computed as
/// 25 / 100. The digit limit keeps both operands exact as floats, so the result is correctly
/// rounded.
fn parse_decimal(text: &str) -> Option<f64> {
    let (sign, number) = text.strip_prefix('-').map_or((1.0, text), |number| (-1.0, number));
    let (whole, places) = number.split_once('.').unwrap_or((number, ""));
    let digits = format!("{whole}{places}");
    let is_exact = digits.len() <= 15 && digits.bytes().all(|digit| digit.is_ascii_digit());
    let numerator: u64 = digits.parse().ok().filter(|_| is_exact)?;
    Some(sign * numerator as f64 / 10_u64.pow(places.len() as u32) as f64)
}

fn check_guarantee(
    name: &str,
    outcome: &Outcome<'_>,
    missing: impl Fn(&Verdict) -> Option<String>,
) -> Option<String> {
    let own = |verdict: &&Verdict| verdict.id == Some(name) || verdict.name == name;
    let Some(verdict) = outcome.verdicts.iter().find(own) else {
        return Some(format!("no guarantee is called “{name}”"));
    };
    missing(verdict)
}

/// Returns why a `break` goal is not reached.
fn why_not_broken(verdict: &Verdict, statements: Statements) -> Option<String> {
    let title = verdict.title;
    Some(match (&verdict.status, statements.absent_text(verdict.name)) {
        (VerdictStatus::Broken(..), _) => return None,
        (VerdictStatus::Unjudged(why), _) => format!("this run cannot be judged: {why}"),
        (VerdictStatus::Reached(_) | VerdictStatus::NeverReached, _) => {
            format!("the goal names something that no run can break (“{title}”)")
        }
        (VerdictStatus::Held, Some(absent)) if verdict.when == "finally" => absent.to_string(),
        (VerdictStatus::Held, Some(absent)) => format!("{absent} yet"),
        (VerdictStatus::Held, None) => {
            format!("the guarantee has not been broken yet (“{title}”)")
        }
    })
}

/// Returns why a `keep` goal is not reached.
fn why_not_kept(verdict: &Verdict, statements: Statements) -> Option<String> {
    let (name, title) = (verdict.name, verdict.title);
    let by_chance = |fact: Option<&str>| {
        let fact =
            fact.map_or_else(|| format!("this run meets the goal (“{title}”)"), String::from);
        verdict.promised.is_err().then(|| format!("{fact}, but that is not guaranteed here"))
    };
    match &verdict.status {
        VerdictStatus::Broken(_, why) => {
            Some(format!("{}: {why}", statements.violation_text(name, title)))
        }
        VerdictStatus::Unjudged(why) => Some(format!("this run cannot be judged: {why}")),
        VerdictStatus::NeverReached => Some(match statements.absent_text(name) {
            Some(absent) => format!("{absent} yet"),
            None => format!("the goal has not been reached yet (“{title}”)"),
        }),
        VerdictStatus::Reached(_) => by_chance(statements.happened_text(name)),
        VerdictStatus::Held => by_chance(statements.absent_text(name)),
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Goal::Break(name) => write!(f, "break.{name}"),
            Goal::Keep(name) => write!(f, "keep.{name}"),
            Goal::MetricAtLeast(name, amount) => write!(f, "least.{name}.{amount}"),
            Goal::MetricAtMost(name, amount) => write!(f, "most.{name}.{amount}"),
        }
    }
}

/// Describes `goals` as clauses that complete "Make a run in which …". Equal lower and upper bounds
/// on a metric become one clause. A goal is left out if `trace` has no guarantee or metric with its
/// name.
pub fn describe_goals(goals: &[Goal], trace: &Trace) -> Vec<String> {
    let describe = |goal: &Goal| match goal {
        Goal::Break(name) => {
            let verdict = verdict(trace, name)?;
            Some(trace.plain_statements().violation_text(verdict.name, verdict.title))
        }
        Goal::Keep(name) => Some(describe_keep(trace, verdict(trace, name)?)),
        Goal::MetricAtLeast(name, bound) => {
            let is_exact = goals.contains(&Goal::MetricAtMost(name.clone(), *bound));
            describe_bound(trace, name, if is_exact { "exactly" } else { "at least" }, *bound)
        }
        Goal::MetricAtMost(name, bound)
            if goals.contains(&Goal::MetricAtLeast(name.clone(), *bound)) =>
        {
            None
        }
        Goal::MetricAtMost(name, bound) => describe_bound(trace, name, "at most", *bound),
    };
    goals.iter().filter_map(describe).collect()
}

/// Returns the verdict on the guarantee that a goal calls `name`.
pub fn verdict<'t>(trace: &'t Trace, name: &str) -> Option<&'t Verdict> {
    trace.verdicts.iter().find(|it| it.id == Some(name) || it.name == name)
}

fn describe_keep(trace: &Trace, verdict: &Verdict) -> String {
    let statements = trace.plain_statements();
    let fact = match verdict.when {
        "sometimes" => statements.happened_text(verdict.name),
        _ => statements.absent_text(verdict.name),
    };
    let fact = fact.map_or_else(|| format!("“{}” holds", verdict.title), String::from);
    format!("{fact}, and the settings guarantee that")
}

fn describe_bound(trace: &Trace, name: &str, qualifier: &str, bound: f64) -> Option<String> {
    let metric = trace.metrics.iter().find(|metric| metric.name == name)?;
    Some(match trace.plain_statements().metric_statement(name) {
        Some(quantity) => quantity.describe_bound(qualifier, bound),
        None => {
            format!("the figure “{}” is {qualifier} {}", metric.label, format_number(Some(bound)))
        }
    })
}
