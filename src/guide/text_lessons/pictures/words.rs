//! Rewords a pattern's subtitles and steps for the lesson's pictures, which have no coordinators
//! and no version numbers, and name each doctor after their clinic.

use super::Pictures;
use lesson::run::fault_kinds::FaultKind;
use view::narration::{Importance, Table};

/// The names that quorum's events have for a doctor.
const DOCTORS: [&str; 4] = ["Doctor 1", "Doctor 2", "A doctor", "Another doctor"];
/// The start of a step's remark about further nodes.
const REMARK: &str = " (The same goes for ";
/// Words about write-back, each with its replacement in the parts before the one that teaches it.
const WRITE_BACK: [(&str, &str); 2] = [
    ("the read writes its result back", "the read spreads its result"),
    ("That completes the write-back, so ", ""),
];

impl Pictures {
    /// Returns `text`, which is about `event`, with the names that the scene has.
    pub(super) fn in_own_words(&self, event: u32, text: &str) -> String {
        // The crack shows the sides, and the scene leaves out some of their nodes.
        if self.trace.fault_kind(event) == Some(FaultKind::Partition)
            && let Some((statement, _sides)) = text.split_once(':')
        {
            return format!("{statement}.");
        }
        if self.trace.pattern != "quorum" {
            return text.to_string();
        }
        let mut text = without_versions(&self.without_coordinators(event, text));
        if !self.part.shows("write-back") {
            text = WRITE_BACK.iter().fold(text, |text, (old, new)| text.replace(old, new));
        }
        let node = self.trace.record(event).node;
        let people = self.history.people();
        let Some(person) = people.iter().find(|it| Some(it.node) == node) else { return text };
        DOCTORS.iter().fold(text, |text, name| text.replace(name, &person.name))
    }

    /// Replaces the sentence of a step by the event's subtitle, which names no coordinator.
    fn without_coordinators(&self, event: u32, text: &str) -> String {
        let record = self.trace.record(event);
        if !text.contains("coordinator") && !text.contains(" receives ") {
            return text.to_string();
        }
        let table = Table::of(&self.trace);
        let row = table.row(&self.trace, event);
        let remark = text.find(REMARK).map_or("", |at| &text[at..]);
        if row.importance != Importance::Quiet {
            return row.subtitle(&self.trace, &[event]) + remark;
        }
        let node = record.node.map_or("A clinic", |node| self.trace.name(node));
        format!("This message changes nothing at {node}.{remark}")
    }
}

/// Removes each version number in brackets, such as " (v2)".
fn without_versions(text: &str) -> String {
    let mut pieces = text.split(" (v");
    let first = pieces.next().unwrap_or_default().to_string();
    pieces.fold(first, |all, piece| all + piece.split_once(')').map_or(piece, |(_, rest)| rest))
}
