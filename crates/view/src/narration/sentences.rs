//! The sentences of **Step**, which quote the events' own texts, and the time that a subtitle needs
//! to be read.

use super::names::{is_code, list};
use lesson::run::Trace;
use lesson::run::trace::{EventNote, Record};
use lesson::text::capitalize;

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
    let is_fragment = |note: &EventNote| note.text.split(' ').count() <= FRAGMENT_WORDS;
    if record.notes.len() > FRAGMENTS_MAX && record.notes.iter().all(is_fragment) {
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

/// Returns the first sentence of `text`. A full stop within quotation marks ends none.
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

/// Whether the sentences of two events are the same, except for one node's name.
pub fn have_same_values(trace: &Trace, one: u32, other: u32) -> bool {
    let [one, other] = [one, other].map(|event| describe_event(trace.record(event)));
    one == other || other_name(trace, &one, &other).is_some()
}

/// Returns the description of the last of `events`, which [have the same values](have_same_values),
/// and names the nodes of the others. Returns `None` if they have no other nodes.
pub fn described_together(trace: &Trace, events: &[u32]) -> Option<String> {
    let (last, earlier) = events.split_last()?;
    let text = describe_event(trace.record(*last));
    let mut names = Vec::new();
    for event in earlier {
        let name = other_name(trace, &text, &describe_event(trace.record(*event)));
        names.extend(name.filter(|name| !names.contains(name)));
    }
    (!names.is_empty()).then(|| format!("{text} (The same goes for {}.)", list(&names)))
}

/// Returns the name that `other` has in place of one in `text`, if nothing else differs.
fn other_name(trace: &Trace, text: &str, other: &str) -> Option<String> {
    let [own, others] = [text, other].map(words);
    if own.len() != others.len() {
        return None;
    }
    let mut found = None;
    for index in (0..own.len()).filter(|index| own[*index] != others[*index]) {
        // A name is a capitalized word and a code, as in "Clinic B".
        let kind = *others.get(index.checked_sub(1)?)?;
        let is_node = |code: &str| {
            is_code(code) && trace.cast.iter().any(|it| it.name.rsplit(' ').next() == Some(code))
        };
        let is_name =
            kind.starts_with(char::is_uppercase) && is_node(own[index]) && is_node(others[index]);
        let name = format!("{kind} {}", others[index]);
        if !is_name || *found.get_or_insert_with(|| name.clone()) != name {
            return None;
        }
    }
    found
}

fn words(text: &str) -> Vec<&str> {
    text.split([' ', ',', '.', ':', '\'', '’']).collect()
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
