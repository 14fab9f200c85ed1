//! Prints a story as text, for `--story` and the golden files of the chapters' branches.

use crate::Session;
use crate::lesson::telling::{ELSEWHERE, ToldPart};

impl Session {
    /// Returns the link, and then each part with its id, event, text, question and other runs.
    /// The **What if** card comes last.
    #[doc(hidden)]
    pub fn printed_story(&self) -> String {
        let mut lines = vec![self.link.address().trim_start_matches('/').to_string()];
        if let Some((_, chapter)) = self.chapter() {
            for (part, narrated) in chapter.parts.iter().zip(&self.trace.beats) {
                if narrated.at.is_some() || !self.is_further_run() {
                    lines.extend(self.printed_part(part, narrated.at.unwrap_or(ELSEWHERE)));
                }
            }
        } else {
            for part in self.stops().into_iter().flat_map(|stop| stop.parts) {
                let event = part.at.unwrap_or_default();
                lines.push(format!("[{}] event {event}: {}", part.name, part.title));
                lines.push(format!("  {}", part.text));
                if let Some(question) = &part.predict {
                    lines.push(printed_question(question.question, question.options));
                    let answer = question.answer.map(|(option, _)| question.options[option]);
                    lines.extend(answer.map(|answer| format!("  Answer: {answer}")));
                }
            }
        }
        lines.extend(self.what_if().map(|card| card.printed()).unwrap_or_default());
        lines.join("\n") + "\n"
    }

    fn printed_part(&self, part: &ToldPart, event: u32) -> Vec<String> {
        let ToldPart { id, title, text, detail, .. } = part;
        let is_elsewhere = event == ELSEWHERE || part.further_run("").is_some();
        if is_elsewhere && !self.is_further_run() {
            return vec![format!("[{id}] further run: {title}"), self.printed_run(part.runs[0])];
        }
        let mut lines = vec![format!("[{id}] event {event}: {title}"), format!("  {text}")];
        if !detail.is_empty() {
            lines.push(format!("  Detail: {detail}"));
        }
        if let Some(quiz) = &part.quiz {
            lines.push(printed_question(quiz.question, quiz.options));
            lines.push(format!("  Answer: {}. {}", quiz.options[quiz.answer], quiz.reason));
        }
        lines.extend(self.offered_runs(part).iter().map(|run| self.printed_run(*run)));
        lines
    }

    fn printed_run(&self, (button, query): (&str, &str)) -> String {
        let separator = if query.is_empty() { "" } else { "?" };
        format!("  {button}: {}{separator}{query}", self.link.pattern)
    }
}

fn printed_question(question: &str, options: &[&str]) -> String {
    format!("  Question: {question} ({})", options.join(" · "))
}
