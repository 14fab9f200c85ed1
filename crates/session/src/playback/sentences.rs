//! The words of steps and moves, which all come from the events' own texts, and the time that a
//! subtitle needs to be read.

use crate::lesson::text::capitalize;
use crate::run::trace::{Announcement, Record};

/// A subtitle stays for this long, plus `WORD_MS` for each word.
const NOTICING_MS: f64 = 1_000.0;
const WORD_MS: f64 = 150.0;
/// Beyond this many words, the text of a step has only one report of each kind.
const REPEATS_MAX_WORDS: usize = 30;
/// More fragments than this, such as names of tables, are a list that the event's text sums up.
const FRAGMENTS_MAX: usize = 3;
/// The most words of a report that is no sentence.
const FRAGMENT_WORDS: usize = 3;

/// Returns the time for which `subtitle` has to stay at normal speed.
pub fn reading_ms(subtitle: &str) -> f64 {
    NOTICING_MS + WORD_MS * subtitle.split_whitespace().count() as f64
}

/// Turns a node's report into a sentence, with a capital letter and final punctuation.
pub fn sentence(text: &str) -> String {
    let text = capitalize(text);
    if text.ends_with(['.', '?', ':']) { text } else { format!("{text}.") }
}

/// Returns the reports of `record` that a subtitle has room for.
fn shown_reports(record: &Record) -> Vec<&Announcement> {
    let mut shown: Vec<&Announcement> = Vec::new();
    let mut words = record.text.split(' ').count();
    for note in &record.notes {
        let with_note = words + note.text.split(' ').count();
        if with_note <= REPEATS_MAX_WORDS || shown.iter().all(|it| it.fact != note.fact) {
            shown.push(note);
            words = with_note;
        }
    }
    shown
}

/// Returns the description of an event with the nodes' reports.
pub fn described(record: &Record) -> String {
    let mut all = record.text.clone();
    let is_fragment = |note: &Announcement| note.text.split(' ').count() <= FRAGMENT_WORDS;
    if record.notes.len() > FRAGMENTS_MAX && record.notes.iter().all(is_fragment) {
        return all;
    }
    let reports = shown_reports(record);
    for note in &reports {
        all.push(' ');
        all.push_str(&sentence(&note.text));
    }
    let omitted = record.notes.len() - reports.len();
    if omitted > 0 {
        all.push_str(&format!(" (And {omitted} more like this.)"));
    }
    all
}

/// Returns the first sentence of `text`. A full stop within quotation marks ends none.
pub(super) fn first_sentence(text: &str) -> &str {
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

/// Returns `text`, which describes one of `count` like steps, with the number of the others.
pub(super) fn with_count(text: &str, count: usize) -> String {
    match count {
        0 | 1 => text.to_string(),
        2 => format!("{text} (And 1 similar step.)"),
        _ => format!("{text} (And {} similar steps.)", count - 1),
    }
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
