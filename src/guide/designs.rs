//! The interview questions under "Whole systems", loaded from `texts/designs.txt`.
//!
//! These questions do not name a pattern. Each answer combines several patterns.

use super::read::{Item, Section, sections};

/// The text of the questions, in the same format as the `ask` sections in a pattern's
/// `closing.txt`. Lines that start with `+` draw the [whiteboard](super::whiteboard).
pub const TEXT: &str = include_str!("texts/designs.txt");
/// The topic of these questions in links and in saved progress, in place of a pattern's name.
pub const TOPIC: &str = "designs";
/// The heading above these questions.
pub const TITLE: &str = "Whole systems";

/// For each design, the sentences that have replaced those of 0.7.0, counted from 1. Stored links
/// have the old numbers.
const SUCCESSORS: [(&str, &[usize]); 6] = [
    ("checkout", &[1, 2, 4, 6, 7]),
    ("viral-post", &[3, 1, 5, 6, 7]),
    ("nightly-billing", &[3, 5, 4, 6]),
    ("profiles", &[2, 3, 4, 5, 6, 7]),
    ("failover", &[3, 5, 4, 2, 6]),
    ("key-value", &[2, 3, 5, 7, 4]),
];

/// Returns the index of the sentence of the design `id` that has replaced the one at `old_index`.
pub(super) fn successor(id: &str, old_index: usize) -> Option<usize> {
    let (_, numbers) = SUCCESSORS.iter().find(|(own, _)| *own == id)?;
    Some(numbers.get(old_index)? - 1)
}

/// Returns the questions with their answers.
pub fn questions() -> Vec<Section<'static>> {
    with_follow_ups().into_iter().filter(|section| section.kind == "ask").collect()
}

/// Returns the questions, each followed by its `senior` ones, whose ids start with its own.
pub(super) fn with_follow_ups() -> Vec<Section<'static>> {
    let mut all = sections(TEXT);
    for question in &mut all {
        question.items.retain(|item| diagram_line(item).is_none());
    }
    all
}

/// Returns the first field of a whiteboard's line without its `+`, or `None` for a sentence.
pub(super) fn diagram_line<'t>(item: &Item<'t>) -> Option<&'t str> {
    item.part(0).strip_prefix("+ ")
}

/// Returns the names of the patterns whose runs an answer links to, in order of first use.
pub fn patterns<'t>(answer: &Section<'t>) -> Vec<&'t str> {
    let mut names = Vec::new();
    for run in answer.items.iter().flat_map(|item| &item.shown) {
        let name = run.link.split_once('?').map_or(run.link, |(name, _)| name);
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;

    #[test]
    fn every_answer_combines_patterns_that_its_question_does_not_name() {
        let catalog = catalog();
        assert!(catalog.get(TOPIC).is_none(), "the topic is the name of a pattern");
        assert!(questions().len() >= 6);
        for question in questions() {
            let names = patterns(&question);
            assert!(names.len() >= 2, "{}: {names:?}", question.id);
            assert!(!question.items[0].shown.is_empty(), "{}", question.id);
            for name in names {
                assert!(catalog.get(name).is_some(), "{}: {name}", question.id);
                assert!(!question.title.to_lowercase().contains(&name.replace('-', " ")));
            }
        }
    }
}
