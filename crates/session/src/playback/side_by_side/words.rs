//! The words that a run beside another needs besides its narration table: the last subtitle, which
//! tells the outcomes apart, and the sentence of a step.

use super::PlayedRun;
use view::narration::{describe_event, first_caption_sentence, with_other_nodes};

/// Returns the words that replace the table's for a last move to `event`. That is the run's outcome
/// if the table has no words for it, or the same as for the outcome of the `other` run.
pub(super) fn last_subtitle(
    played: &PlayedRun,
    event: u32,
    other: Option<&PlayedRun>,
) -> Option<String> {
    if event != played.end || played.outcome_sentence.is_empty() {
        return None;
    }
    let own = played.run.subtitle(event);
    let is_ambiguous = other.is_some_and(|other| other.run.subtitle(other.end) == own);
    (own.is_none() || is_ambiguous).then(|| played.outcome_sentence.to_string())
}

/// Returns the rows that apply to the played events after `start`.
pub(super) fn rows_after(played: &PlayedRun, start: u32) -> Vec<&'static str> {
    let table = played.run.narration_table();
    let mut rows = Vec::new();
    for event in start + 1..=played.end {
        let row = table.row(played.run.trace, event).source;
        if !rows.contains(&row) {
            rows.push(row);
        }
    }
    rows
}

/// Returns the description of the step over `events`.
pub(super) fn step_sentence(played: &PlayedRun, events: &[u32]) -> String {
    let (trace, last) = (played.run.trace, events[events.len() - 1]);
    if !played.shows_reports {
        return trace.record(last).text.clone();
    }
    let words = picture_words(played, last).unwrap_or_else(|| describe_event(trace.record(last)));
    with_other_nodes(words, trace, events)
}

/// Returns the shortest description of `event`, without its effects.
pub(super) fn brief_sentence(played: &PlayedRun, event: u32) -> String {
    picture_words(played, event)
        .unwrap_or_else(|| first_caption_sentence(played.run.trace.record(event)))
}

/// Returns the words of a picture that has rows of its own.
fn picture_words(played: &PlayedRun, event: u32) -> Option<String> {
    let trace = played.run.trace;
    played.run.narration_table().row(trace, event).step_words(trace, event)
}
