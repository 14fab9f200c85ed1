//! The JSON document's fields `questions` and `faults`: the story's questions, and the parts that
//! the shared narrator adds.

use super::narrator;
use lesson::run::trace::{StoryPart, Trace};
use serde::Serialize;

/// A part that the shared narrator adds to the story.
#[derive(Serialize)]
pub struct AddedPart {
    id: &'static str,
    title: &'static str,
    text: String,
    event: Option<u32>,
}

/// A question of the story, with its answer.
#[derive(Serialize)]
pub struct QuestionLine<'t> {
    part: &'t str,
    event: u32,
    question: &'t str,
    options: &'t [&'t str],
    answer: usize,
    answered_by: u32,
    explanation: Option<&'t str>,
}

pub(super) fn questions<'t>(trace: &'t Trace) -> Vec<QuestionLine<'t>> {
    let line = |part: &'t StoryPart| {
        let question = part.question.as_ref()?;
        let (answer, answered_by) = question.answer?;
        Some(QuestionLine {
            part: part.name,
            event: part.at?,
            question: &question.question,
            options: &question.options,
            answer,
            answered_by,
            explanation: part.explanation(),
        })
    };
    trace.parts.iter().filter_map(line).collect()
}

pub(super) fn added_parts(trace: &Trace) -> Vec<AddedPart> {
    let added =
        |StoryPart { name, title, text, at, .. }| AddedPart { id: name, title, text, event: at };
    narrator::parts(trace).into_iter().map(added).collect()
}
