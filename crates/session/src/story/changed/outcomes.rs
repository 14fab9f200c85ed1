//! Compares what the people got in two runs, and says how that differs.

use super::Teller;
use crate::lesson::telling::Outcome;
use crate::sim::sorted::sort_by_key;

/// Returns the outcomes of `ours` that `theirs` lacks. A result that both have counts once for
/// each time that it occurs.
pub(crate) fn missing_from<'o>(ours: &'o [Outcome], theirs: &[Outcome]) -> Vec<&'o Outcome> {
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

pub(super) fn are_alike(ours: &[Outcome], theirs: &[Outcome]) -> bool {
    ours.len() == theirs.len() && missing_from(ours, theirs).is_empty()
}

/// Returns at most two outcomes that only `ours` has, in order. It prefers those with a counterpart
/// about the same people, and takes one that differs only in a figure as a last resort.
fn contrasts<'o>(ours: &'o [Outcome], theirs: &[Outcome]) -> Vec<&'o Outcome> {
    const ONLY_FIGURES: u32 = 2;
    let others = missing_from(theirs, ours);
    let letters = |it: &Outcome| it.result.replace(|c: char| !c.is_alphabetic(), "");
    let rank = |outcome: &Outcome| {
        let subject = || outcome.result.split(' ').take(2);
        if others.iter().any(|it| letters(it) == letters(outcome)) {
            return ONLY_FIGURES;
        }
        u32::from(!others.iter().any(|it| it.result.split(' ').take(2).eq(subject())))
    };
    let mut all = missing_from(ours, theirs);
    sort_by_key(&mut all, |outcome| rank(outcome));
    let is_worthwhile = |it: &&Outcome| rank(it) < ONLY_FIGURES && it.result != all[0].result;
    let count = 1 + usize::from(all.get(1).is_some_and(is_worthwhile));
    all.truncate(count);
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Returns the outcome's cause if that only comments on the result, as "That takes 20 ms." does.
fn remark(outcome: &Outcome) -> Option<&str> {
    let cause = outcome.cause.as_str();
    matches!(cause.split(' ').next(), Some("It" | "This" | "That")).then_some(cause)
}

/// Returns the outcome's remark if that has a figure, which a comparison then needs.
fn measure(outcome: &Outcome) -> Option<&str> {
    remark(outcome).filter(|text| text.contains(|c: char| c.is_ascii_digit()))
}

fn clause(sentence: &str) -> &str {
    sentence.trim_end_matches('.')
}

impl Teller<'_> {
    /// Says what only `ours` has, and what only `theirs` has, which is the run without `change`.
    /// Returns `None` if they are alike.
    pub(super) fn difference(
        &self,
        ours: &[Outcome],
        theirs: &[Outcome],
        change: &str,
    ) -> Option<String> {
        let result = self.quote("As a result", &contrasts(ours, theirs));
        let text = format!("{result} {}", self.without(ours, theirs, change));
        (!are_alike(ours, theirs)).then(|| text.trim().to_string())
    }

    /// Says what only `theirs`, the run without `change`, has. The text may be empty.
    pub(super) fn without(&self, ours: &[Outcome], theirs: &[Outcome], change: &str) -> String {
        let new = missing_from(ours, theirs);
        let mut lost = contrasts(theirs, ours);
        // A longer or a shorter form of the same result is no contrast.
        let extends = |a: &Outcome, b: &Outcome| a.result.starts_with(clause(&b.result));
        let is_empty = |old: &Outcome| new.iter().any(|it| extends(it, old) || extends(old, it));
        lost.retain(|old| measure(old).is_some() || !is_empty(old));
        let text = self.quote(&format!("Without {change}"), &lost);
        if new.is_empty() && !lost.is_empty() {
            return text + " In this run, that does not happen.";
        }
        text
    }

    /// Continues `opening` with the results of one or two outcomes.
    fn quote(&self, opening: &str, outcomes: &[&Outcome]) -> String {
        let Some(first) = outcomes.first() else { return String::new() };
        let text = format!("{opening}, {}", self.continuing(&first.result));
        match (outcomes.get(1), measure(first)) {
            (Some(second), _) => {
                format!("{}, and {}", clause(&text), self.continuing(&second.result))
            }
            (None, Some(measure)) => format!("{text} {measure}"),
            (None, None) => text,
        }
    }

    /// Tells an outcome with its cause, in one sentence if both are plain clauses. A remark stays
    /// a sentence of its own.
    pub(super) fn explained(&self, outcome: &Outcome) -> String {
        let Outcome { result, cause, .. } = outcome;
        let is_plain = |text: &str| !text.contains(", ") && !text.contains("because");
        if cause.is_empty() {
            result.clone()
        } else if is_plain(result) && is_plain(cause) && remark(outcome).is_none() {
            format!("{}, because {}", clause(result), self.continuing(cause))
        } else {
            format!("{result} {cause}")
        }
    }

    /// Returns `sentence` with a small first letter, unless it starts with a name.
    pub(super) fn continuing(&self, sentence: &str) -> String {
        let first = sentence.split([' ', '\u{a0}', '\'', '’']).next();
        let singular = first.and_then(|word| word.strip_suffix('s'));
        let nodes = self.trace.cast.iter().map(|actor| actor.name.as_str());
        let mut names = nodes.chain(self.storyboard.words.iter().map(|word| word.text));
        if names.any(|name| [first, singular].contains(&name.split(' ').next())) {
            return sentence.to_string();
        }
        let mut text = sentence.to_string();
        if let Some(initial) = text.get_mut(..1) {
            initial.make_ascii_lowercase();
        }
        text
    }
}
