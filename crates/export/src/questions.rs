//! The JSON document's fields `questions` and `faults`: the story's questions, and the parts that
//! the shared narrator adds.

use super::narrator;
use lesson::run::trace::{StoryPart, Trace};
use serde::Serialize;

/// A part that the shared narrator adds to the story.
#[derive(Serialize)]
pub struct NarratorPartLine {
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
        let (answer, answered_by) = question.revealed_answer?;
        Some(QuestionLine {
            part: part.name,
            event: part.trigger_event?,
            question: &question.question,
            options: &question.options,
            answer,
            answered_by,
            explanation: part.explanation(),
        })
    };
    trace.parts.iter().filter_map(line).collect()
}

pub(super) fn added_parts(trace: &Trace) -> Vec<NarratorPartLine> {
    let added = |StoryPart { name, title, text, trigger_event, .. }| NarratorPartLine {
        id: name,
        title,
        text,
        event: trigger_event,
    };
    narrator::parts(trace).into_iter().map(added).collect()
}
