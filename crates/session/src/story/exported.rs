//! Collects the parts that the page tells, for `--story` and for the JSON document's field `story`.

use crate::StoryView;
use export::json::Document;
use lesson::run::trace::StoryPart;
use lesson::telling::{OTHER_RUN_EVENT, ToldPart};
use serde::Serialize;

/// The output of `--json`.
#[derive(Serialize)]
struct WithStory<'s> {
    #[serde(flatten)]
    document: Document<'s>,
    story: Vec<ExportedPart<'s>>,
}

/// A part of the story. One that plays a further run has only its id, its title and that run.
#[derive(Default, Serialize)]
pub(super) struct ExportedPart<'s> {
    pub id: &'s str,
    pub title: &'s str,
    pub event: Option<u32>,
    text: Option<String>,
    /// The text with brackets around the words that the page colors.
    #[serde(skip)]
    pub marked_text: Option<&'s str>,
    pub detail: Option<&'s str>,
    pub question: Option<ExportedQuestion<'s>>,
    pub runs: Vec<ExportedRun<'s>>,
}

#[derive(Serialize)]
pub(super) struct ExportedQuestion<'s> {
    pub text: &'s str,
    pub options: &'s [&'s str],
    pub answer: Option<usize>,
    pub explanation: Option<&'s str>,
}

/// A button that opens another run.
#[derive(Serialize)]
pub(super) struct ExportedRun<'s> {
    pub label: &'s str,
    pub link: String,
}

impl<'s> StoryView<'s> {
    /// Appends the field `story` to the JSON document of this session's run.
    pub fn append_story(self, document: Document<'s>) -> impl Serialize {
        WithStory { document, story: self.exported_parts() }
    }

    pub(super) fn exported_parts(self) -> Vec<ExportedPart<'s>> {
        if self.hides_story() {
            return Vec::new();
        }
        let Some((_, chapter)) = self.chapter() else {
            return self.stops().into_iter().flat_map(|stop| stop.parts).map(stop_part).collect();
        };
        let mut parts = Vec::new();
        for (part, narrated) in chapter.parts.iter().zip(&self.trace().parts) {
            if narrated.trigger_event.is_some() || !self.is_further_run() {
                parts.push(self.exported_part(part, narrated));
            }
        }
        if let Some(last) = parts.iter_mut().rfind(|part| part.event.is_some()) {
            last.runs.extend(last.event.and_then(|event| self.exported_offer(event)));
        }
        parts
    }

    fn exported_offer(self, event: u32) -> Option<ExportedRun<'s>> {
        let label = self.coming_offer()?.label;
        let (link, _) = self.link_with_offer(event)?;
        Some(ExportedRun { label, link: link.to_url_safe().trim_start_matches('/').to_string() })
    }

    fn exported_part(self, part: &'s ToldPart, narrated: &StoryPart) -> ExportedPart<'s> {
        let event = narrated.trigger_event.unwrap_or(OTHER_RUN_EVENT);
        let ToldPart { id, title, text, detail, .. } = part;
        let is_elsewhere = event == OTHER_RUN_EVENT || part.further_run("").is_some();
        if is_elsewhere && !self.is_further_run() {
            let runs = part.run_buttons.iter().take(1).map(|run| self.exported_run(*run)).collect();
            return ExportedPart { id, title, runs, ..ExportedPart::default() };
        }
        let question = part.question.as_ref().map(|asked| ExportedQuestion {
            text: asked.question,
            options: asked.options,
            answer: Some(asked.answer),
            explanation: Some(&asked.reason),
        });
        ExportedPart {
            id,
            title,
            event: Some(event),
            text: Some(narrated.text.clone()),
            marked_text: Some(text),
            detail: if detail.is_empty() { None } else { Some(detail) },
            question,
            runs: self.offered_runs(part).iter().map(|run| self.exported_run(*run)).collect(),
        }
    }

    fn exported_run(self, (label, query): (&'s str, &str)) -> ExportedRun<'s> {
        let separator = if query.is_empty() { "" } else { "?" };
        ExportedRun { label, link: format!("{}{separator}{query}", self.link().pattern) }
    }
}

/// Converts a part of a run that is not a chapter.
fn stop_part(part: &StoryPart) -> ExportedPart<'_> {
    let question = part.question.as_ref().map(|question| ExportedQuestion {
        text: &question.question,
        options: &question.options,
        answer: question.revealed_answer.map(|(option, _)| option),
        explanation: None,
    });
    ExportedPart {
        id: part.name,
        title: part.title,
        event: part.trigger_event,
        text: Some(part.text.clone()),
        marked_text: Some(&part.text),
        question,
        ..ExportedPart::default()
    }
}
