//! Reads lines that have a time at or near their start, and name no host. A label or a level may
//! come before the time, as in `Wall time: 10:00:01,120 - starts`.

use super::lines::{fields, table};
use super::{first_lines, most_lines_match};
use crate::notes::Notes;
use crate::table::Table;
use crate::times::split_leading;
use crate::words::{is_level, words};

/// Maximum length of a label, in bytes.
const LABEL_MAX: usize = 40;

pub(super) struct Line<'t> {
    /// The text before the time. May be empty.
    pub(super) label: &'t str,
    pub(super) time: &'t str,
    pub(super) text: &'t str,
}

/// Splits a line at its first time.
pub(super) fn split(line: &str) -> Option<Line<'_>> {
    let head = &line[..line.floor_char_boundary(LABEL_MAX)];
    let starts = head.match_indices([' ', '\t', ':', '=', '[', '|', '>']).map(|(at, _)| at + 1);
    // A colon after a digit is inside a time.
    let is_start = |at: &usize| {
        let is_inside =
            line[..*at].strip_suffix(':').is_some_and(|it| it.ends_with(char::is_numeric));
        !is_inside && line[*at..].starts_with(char::is_alphanumeric)
    };
    [0].into_iter().chain(starts.filter(is_start)).find_map(|at| {
        let (time, text) = split_leading(&line[at..])?;
        Some(Line { label: line[..at].trim_end_matches([' ', '\t', '[']), time, text })
    })
}

/// Returns the words of a label other than a level.
fn wording(label: &str) -> Vec<&str> {
    words(label).filter(|word| !is_level(word)).collect()
}

/// Reads `text` if most of its lines have a time, after no label or after the same one. Labels that
/// differ may be hosts, so they need an expression.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Option<Table> {
    let parse = |line| split(line).filter(|it| !it.text.is_empty());
    let labels: Vec<Vec<&str>> =
        first_lines(text).take(100).filter_map(parse).map(|it| wording(it.label)).collect();
    let count = |label: &&Vec<&str>| labels.iter().filter(|it| it == label).count();
    let usual = labels.iter().max_by_key(count)?;
    (usual.is_empty() || 10 * count(&usual) >= 9 * labels.len()).then_some(())?;
    let row = |line: &str| {
        let line = split(line).filter(|it| !it.text.is_empty() && wording(it.label) == *usual)?;
        let level = words(line.label).find(|word| is_level(word)).unwrap_or_default();
        Some(fields([("time", line.time), ("event", line.text), ("level", level)]))
    };
    most_lines_match(text, |line| row(line).is_some()).then_some(())?;
    let skipped = if usual.is_empty() {
        "this line does not start with a time, so it is left out."
    } else {
        "this line does not start with the usual label and a time, so it is left out."
    };
    Some(table(text, row, skipped, notes).await)
}
