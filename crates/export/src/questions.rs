//! Appends the story's questions and the shared narrator's parts to the JSON document of a run. The
//! released `Document` cannot gain a field.

use super::json::Document;
use super::narrator;
use crate::link::Link;
use crate::run::trace::{NarratedPart, Trace};
use serde::Serialize;

/// The fields of a [`Document`], and then `questions` and `faults`. `--json` appends `story`.
#[derive(Serialize)]
pub struct WithQuestions<'t> {
    #[serde(flatten)]
    document: Document<'t>,
    questions: Vec<QuestionLine<'t>>,
    faults: Vec<AddedPart>,
}

/// A part that the shared narrator adds to the story.
#[derive(Serialize)]
struct AddedPart {
    id: &'static str,
    title: &'static str,
    text: String,
    event: Option<u32>,
}

#[derive(Serialize)]
struct QuestionLine<'t> {
    part: &'t str,
    event: u32,
    question: &'t str,
    options: &'t [&'t str],
    answer: usize,
    answered_by: u32,
    explanation: Option<&'t str>,
}

impl<'t> WithQuestions<'t> {
    /// Builds the document for `trace`, which is the run of `link`.
    pub fn new(link: &Link, trace: &'t Trace) -> Self {
        let line = |part: &'t NarratedPart| {
            let question = part.predict.as_ref()?;
            let (answer, answered_by) = question.answer?;
            Some(QuestionLine {
                part: part.name,
                event: part.at?,
                question: question.question,
                options: question.options,
                answer,
                answered_by,
                explanation: trace.explanation(part),
            })
        };
        let questions = trace.beats.iter().filter_map(line).collect();
        let added = |NarratedPart { name, title, text, at, .. }| AddedPart {
            id: name,
            title,
            text,
            event: at,
        };
        let faults = narrator::parts(trace).into_iter().map(added).collect();
        WithQuestions { document: Document::new(link, trace), questions, faults }
    }
}
