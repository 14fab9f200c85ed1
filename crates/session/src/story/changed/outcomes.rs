//! Compares what the people got in two runs, and says how that differs.

use super::Teller;
use crate::lesson::telling::Outcome;

/// Returns the outcomes of `ours` that `theirs` lacks. A result that both have counts once for
/// each time that it occurs.
pub(super) fn missing_from<'o>(ours: &'o [Outcome], theirs: &[Outcome]) -> Vec<&'o Outcome> {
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

impl Teller<'_> {
    /// Quotes the first two outcomes that only `ours` has, and one that only `theirs` has, which is
    /// the run without `change`. Returns `None` if they are alike.
    pub(super) fn difference(
        &self,
        ours: &[Outcome],
        theirs: &[Outcome],
        change: &str,
    ) -> Option<String> {
        let new = missing_from(ours, theirs);
        let result = new.first().map(|it| format!("As a result, {}", self.continuing(&it.result)));
        let second = new.get(1).filter(|it| it.result != new[0].result).map(|it| it.result.clone());
        let sentences = result.into_iter().chain(second).chain(self.without(ours, theirs, change));
        let mut text = sentences.collect::<Vec<_>>().join(" ");
        if text.is_empty() {
            return None;
        }
        if new.is_empty() {
            text += " In this run, that does not happen.";
        }
        Some(text)
    }

    /// Quotes an outcome that only `theirs`, the run without `change`, has. It prefers one about
    /// the same people as the first outcome that only `ours` has.
    pub(super) fn without(
        &self,
        ours: &[Outcome],
        theirs: &[Outcome],
        change: &str,
    ) -> Option<String> {
        let new = missing_from(ours, theirs).first().map_or("", |it| it.result.as_str());
        let shared_words = |outcome: &&Outcome| {
            outcome.result.split(' ').zip(new.split(' ')).take_while(|(a, b)| a == b).count()
        };
        let lost = missing_from(theirs, ours).into_iter().rev().max_by_key(shared_words);
        lost.map(|it| format!("Without {change}, {}", self.continuing(&it.result)))
    }

    /// Returns `sentence` with a small first letter, unless it starts with a name.
    pub(super) fn continuing(&self, sentence: &str) -> String {
        let first = sentence.split([' ', '\u{a0}', '\'', '’']).next();
        let nodes = self.trace.cast.iter().map(|actor| actor.name.as_str());
        let mut names = nodes.chain(self.storyboard.words.iter().map(|word| word.text));
        if names.any(|name| name.split(' ').next() == first) {
            return sentence.to_string();
        }
        let mut text = sentence.to_string();
        if let Some(initial) = text.get_mut(..1) {
            initial.make_ascii_lowercase();
        }
        text
    }
}
