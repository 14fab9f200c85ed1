//! Proves that an exercise needs more than a given number of changed settings. The proof grades
//! every combination of changes, in up to 5,000 runs. It works only for exercises that allow
//! nothing but changes of settings.

use crate::exercise::{BudgetEntry, Exercise, Vocabulary};
use lesson::AnyLesson;
use lesson::check::{AnyRunningCheck, CheckProgress, CheckResult, Counterexample};
use lesson::link::Link;
use lesson::link::params::{Kind, Param, Value, Values};

/// Maximum number of runs in a proof.
const RUNS_MAX: usize = 5_000;

/// Whether `exercise` only allows changing settings that are numbers or choices.
pub(super) fn applies(lesson: &dyn AnyLesson, exercise: &Exercise) -> bool {
    let params = lesson.params();
    let is_countable = |name: &str| {
        params.get(name).is_some_and(|it| matches!(it.kind, Kind::Number { .. } | Kind::Choice(_)))
    };
    let is_setting =
        |one: &BudgetEntry| one.verb == "set" && one.settings().all(|it| is_countable(it.0));
    exercise.definition_errors.is_empty() && exercise.budget.iter().all(is_setting)
}

/// Returns a link for every way to change at most `count` settings, or `None` if there are too
/// many.
///
/// A setting's range and default depend on the settings declared before it, so the links are
/// extended in that order.
pub(super) fn links(lesson: &dyn AnyLesson, exercise: &Exercise, count: u32) -> Option<Vec<Link>> {
    let params = lesson.params();
    let original = params.resolve(&exercise.start.params).0;
    let mut links = vec![(exercise.start.clone(), count)];
    for param in params.iter() {
        let original_value = original.get(param.name);
        let may_change =
            exercise.budget.iter().flat_map(BudgetEntry::settings).any(|it| it.0 == param.name);
        for (link, changes_left) in std::mem::take(&mut links) {
            let values = params.resolve(&link.params).0;
            let with = |value| link.clone().with_param(param.name, Some(&param.text(value)));
            // An earlier change may have moved this setting's default. Setting it back to its
            // original value does not count as a change.
            if values.get(param.name) != original_value {
                links.push((with(original_value), changes_left));
            }
            if may_change && changes_left > 0 {
                let others = all_values(param, &values).filter(|value| *value != original_value);
                links.extend(others.take(RUNS_MAX).map(|value| (with(value), changes_left - 1)));
            }
            links.push((link, changes_left));
            if links.len() > RUNS_MAX {
                return None;
            }
        }
    }
    Some(links.into_iter().map(|(link, _)| link).collect())
}

/// Iterates over every valid value of a number or a choice.
fn all_values(param: &Param, values: &Values) -> impl Iterator<Item = Value> {
    let (words, numbers) = match param.kind {
        Kind::Choice(words) => (words, None),
        _ => (&[][..], Some(param.range_for(values))),
    };
    let numbers = numbers.into_iter().flat_map(|(least, most)| least..=most).map(Value::Number);
    let words = words.iter().map(|(word, _)| Value::Choice(word));
    numbers.chain(words).chain(param.can_be_off.then_some(Value::Off))
}

/// Grades `link` as a hand-in, which is one case of the proof. The result is `Holds` if the link
/// does not solve `exercise`, and a counterexample if it does.
pub(super) fn grade(
    lesson: &dyn AnyLesson,
    exercise: &Exercise,
    link: Link,
) -> Box<dyn AnyRunningCheck> {
    let (params, trace) = (lesson.params(), lesson.run(&link));
    let commands = lesson.commands(&params.resolve(&link.params).0);
    let vocabulary = Vocabulary { params: &params, commands: &commands, cast: &trace.cast };
    if !exercise.judge(&link, &trace, &vocabulary).is_solved() {
        return Box::new(GradedCase(CheckResult::Holds));
    }
    let (why, run) = ("these settings solve the exercise".to_string(), Some((link, trace.last())));
    Box::new(GradedCase(CheckResult::Broken(Box::new(Counterexample {
        why,
        moves: Vec::new(),
        run,
    }))))
}

/// A case that consists of one graded run.
struct GradedCase(CheckResult);

impl AnyRunningCheck for GradedCase {
    fn advance(&mut self, _more: u32) -> CheckProgress {
        CheckProgress { states: 1, depth: 0, found: Some(self.0.clone()) }
    }
}
