//! Searches the text, host, time and fields of each event in a log. Also moves to the next or
//! previous match.

use super::Execution;

/// Returns the events that contain `text` in their text, host, time or any field, ignoring case.
pub fn matching_events(execution: &Execution, text: &str) -> Vec<u32> {
    let wanted = text.trim().to_lowercase();
    if wanted.is_empty() {
        return Vec::new();
    }
    let trace = &execution.trace;
    let contains = |text: &str| text.to_lowercase().contains(&wanted);
    let is_match = |at: &u32| {
        let (record, details) = (trace.record(*at), &execution.event_details[*at as usize]);
        contains(&record.text)
            || record.node.is_some_and(|node| contains(trace.name(node)))
            || contains(&details.when)
            || details.fields.iter().any(|(_, value)| contains(value))
            || record.notes.iter().any(|note| contains(&note.text))
    };
    (1..=trace.last()).filter(is_match).collect()
}

/// Returns the next event after event `at` in the sorted list `found`. If `is_back` is set, returns
/// the previous one instead. Wraps around at the ends.
pub fn adjacent_match(found: &[u32], at: u32, is_back: bool) -> Option<u32> {
    if is_back {
        found.iter().rfind(|other| **other < at).or(found.last())
    } else {
        found.iter().find(|other| **other > at).or(found.first())
    }
    .copied()
}
