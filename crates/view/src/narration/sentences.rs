//! The sentences of **Step**, which quote the events' own texts, and the time that a subtitle needs
//! to be read.

use super::names::list;
use super::repeats::other_nodes;
use lesson::Caption;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, Record};
use lesson::text::capitalize;

/// A subtitle stays for this long, plus `WORD_MS` for each word.
const NOTICING_MS: f64 = 1_000.0;
const WORD_MS: f64 = 150.0;
/// Beyond this many words, the text of a step has only one report of each kind.
const REPEATS_MAX_WORDS: usize = 30;
/// More list items than this, such as names of tables, are left to the caption that sums them up.
const LIST_ITEMS_MAX: usize = 3;

/// Returns the time for which `subtitle` has to stay at normal speed.
pub fn reading_ms(subtitle: &str) -> f64 {
    NOTICING_MS + WORD_MS * subtitle.split_whitespace().count() as f64
}

/// Turns a node's report into a sentence, with a capital letter and final punctuation.
pub fn to_sentence(text: &str) -> String {
    let text = capitalize(text);
    if text.ends_with(['.', '?', ':']) { text } else { format!("{text}.") }
}

/// Returns the reports of `record` that a subtitle has room for.
fn shown_reports(record: &Record) -> Vec<&EventNote> {
    let mut shown: Vec<&EventNote> = Vec::new();
    let mut words = record.text.split(' ').count();
    for note in &record.notes {
        let with_note = words + note.text.split(' ').count();
        if with_note <= REPEATS_MAX_WORDS || shown.iter().all(|it| it.fact_id != note.fact_id) {
            shown.push(note);
            words = with_note;
        }
    }
    shown
}

/// Returns the description of an event with the nodes' reports.
pub fn describe_event(record: &Record) -> String {
    let mut all = record.text.clone();
    let is_item = |note: &EventNote| note.caption.as_ref().is_some_and(Caption::is_list_item);
    if record.notes.len() > LIST_ITEMS_MAX && record.notes.iter().all(is_item) {
        return all;
    }
    let reports = shown_reports(record);
    for note in &reports {
        all.push(' ');
        all.push_str(&to_sentence(&note.text));
    }
    let omitted = record.notes.len() - reports.len();
    if omitted > 0 {
        all.push_str(&format!(" (And {omitted} more like this.)"));
    }
    all
}

/// Returns the first sentence of an event's caption.
pub fn first_caption_sentence(record: &Record) -> String {
    match &record.caption {
        Some(caption) => caption.first_sentence(),
        None => first_sentence(&record.text).to_string(),
    }
}

/// Returns the first sentence of prose that has no structure, such as a story's part or a line of
/// an imported log. A full stop within quotation marks ends none.
pub fn first_sentence(text: &str) -> &str {
    let mut is_quoted = false;
    for (at, letter) in text.char_indices() {
        match letter {
            '“' => is_quoted = true,
            '”' => is_quoted = false,
            '.' if !is_quoted && text[at..].starts_with(". ") => return &text[..=at],
            _ => {}
        }
    }
    text
}

/// Adds to `text`, which is about the last of `events`, the nodes of the other events. All of them
/// [have the same values](super::have_same_values).
pub fn with_other_nodes(text: String, trace: &Trace, events: &[u32]) -> String {
    match other_nodes(trace, events).as_slice() {
        [] => text,
        names => format!("{text} (The same goes for {}.)", list(names)),
    }
}

/// Returns the description of the last of `events` [with the other nodes](with_other_nodes), or
/// `None` if there are none.
pub fn described_together(trace: &Trace, events: &[u32]) -> Option<String> {
    let last = events.last().filter(|_| !other_nodes(trace, events).is_empty())?;
    Some(with_other_nodes(describe_event(trace.record(*last)), trace, events))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_sentence_ends_at_a_full_stop_outside_numbers_and_quotations() {
        for (text, first) in [
            ("It waits 1.5 s. Then it asks.", "It waits 1.5 s."),
            ("Ana saves “Elm St. 4” again. It fails.", "Ana saves “Elm St. 4” again."),
            ("Node A crashes.", "Node A crashes."),
        ] {
            assert_eq!(first_sentence(text), first);
        }
    }
}
