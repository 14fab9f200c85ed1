//! Applies a pattern's `Retold` to a part: swaps its words, and drops what is no longer true.

use crate::draw::Color;
use crate::lesson::retelling::Retold;
use crate::lesson::storyboard::{Part, Quiz, Word};
use crate::lesson::telling::{label, labels};

/// Returns `part` with the edits of `retold`, except those to its cues.
pub(super) fn retell(part: &Part, retold: &Retold) -> Part {
    let swap = |text: &'static str| label(swapped(text, retold));
    let quiz = part.quiz.filter(|_| retold.keeps_quiz).map(|quiz| Quiz {
        question: swap(quiz.question),
        options: labels(quiz.options.iter().copied().map(swap)),
        reason: swap(quiz.reason),
        ..quiz
    });
    Part {
        title: swap(part.title),
        text: swap(part.text),
        detail: if retold.drops_detail { "" } else { swap(part.detail) },
        focus: focus(part.focus.iter().copied().map(swap)),
        quiz,
        ..*part
    }
}

/// Returns the focus with these keys, of which two may have become the same.
pub(super) fn focus(keys: impl Iterator<Item = &'static str>) -> &'static [&'static str] {
    let mut distinct = Vec::new();
    for key in keys {
        if !distinct.contains(&key) {
            distinct.push(key);
        }
    }
    labels(distinct)
}

/// Returns the colored word that `word` becomes, if `retold` changes it.
pub(super) fn word(word: &Word, retold: &Retold) -> Option<(String, Color)> {
    let marked = swapped(&format!("[[{}]]", word.text), retold);
    let text = marked.strip_prefix("[[")?.strip_suffix("]]")?;
    (text != word.text).then(|| (text.to_string(), word.color))
}

/// Replaces in one pass, so that a replacement is never replaced again.
fn swapped(text: &str, retold: &Retold) -> String {
    let (mut result, mut rest) = (String::new(), text);
    while let Some(first) = rest.chars().next() {
        let done = &text[..text.len() - rest.len()];
        let is_inside_word = first.is_alphanumeric() && done.ends_with(char::is_alphanumeric);
        let mut swaps = retold.swaps.iter().filter(|_| !is_inside_word);
        match swaps.find_map(|(from, to)| Some((strip_words(rest, from)?, to))) {
            Some((after, to)) => {
                let old = &rest[..rest.len() - after.len()];
                let is_same = strip_words(old, to) == Some("");
                result.push_str(if is_same { old } else { to });
                rest = after;
            }
            None => {
                result.push(first);
                rest = &rest[first.len_utf8()..];
            }
        }
    }
    result
}

/// Returns the rest of `text` if it starts with these whole words.
fn strip_words<'t>(text: &'t str, words: &str) -> Option<&'t str> {
    let plain = |letter: char| if letter == '\u{a0}' { ' ' } else { letter };
    let mut rest = text.chars();
    let has_words = words.chars().all(|letter| rest.next().map(plain) == Some(plain(letter)));
    let rest = rest.as_str();
    let goes_on = words.ends_with(char::is_alphanumeric) && rest.starts_with(char::is_alphanumeric);
    (has_words && !goes_on).then_some(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_words_are_swapped_once() {
        let retold = Retold::new().swap("3", 5).swap("5", 3).swap("1 s", "2 s").swap("4 s", "4 s");
        assert_eq!(swapped("3 of 5, v3, 35, 1\u{a0}s", &retold), "5 of 3, v3, 35, 2 s");
        assert_eq!(swapped("4\u{a0}s", &retold), "4\u{a0}s");
    }
}
