//! The words that a run beside another needs besides its narration table: the last subtitle, which
//! tells the outcomes apart, and the sentence of a step.

use super::PlayedRun;
use view::narration::{describe_event, described_together};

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
    let trace = played.run.trace;
    let record = trace.record(events[events.len() - 1]);
    if !played.shows_reports {
        return record.text.clone();
    }
    described_together(trace, events).unwrap_or_else(|| describe_event(record))
}
