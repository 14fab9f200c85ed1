//! Prints a story as text, for `--story` and the golden files of the chapters' branches.

use super::exported::{ExportedPart, ExportedQuestion};
use crate::StoryView;

impl StoryView<'_> {
    /// Returns the link, and then each part with its id, event, text, question and other runs.
    /// The **What if** card comes last.
    pub fn printed_story(self) -> String {
        let mut lines = vec![self.link().to_url_safe().trim_start_matches('/').to_string()];
        lines.extend(self.exported_parts().iter().flat_map(printed_part));
        lines.extend(self.what_if().map(|card| card.printed()).unwrap_or_default());
        lines.join("\n") + "\n"
    }
}

fn printed_part(part: &ExportedPart) -> Vec<String> {
    let moment = part.event.map_or("further run".to_string(), |event| format!("event {event}"));
    let mut lines = vec![format!("[{}] {moment}: {}", part.id, part.title)];
    lines.extend(part.marked_text.map(|text| format!("  {text}")));
    lines.extend(part.detail.map(|detail| format!("  Detail: {detail}")));
    lines.extend(part.question.iter().flat_map(printed_question));
    lines.extend(part.runs.iter().map(|run| format!("  {}: {}", run.label, run.link)));
    lines
}

fn printed_question(question: &ExportedQuestion) -> Vec<String> {
    let ExportedQuestion { text, options, answer, explanation } = *question;
    let explanation = explanation.map(|reason| format!(". {reason}")).unwrap_or_default();
    let mut lines = vec![format!("  Question: {text} ({})", options.join(" · "))];
    lines.extend(answer.map(|answer| format!("  Answer: {}{explanation}", options[answer])));
    lines
}
