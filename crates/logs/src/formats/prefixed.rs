//! Reads JSON that a logger has put behind its own prefix, such as a time, a level and the
//! logger's name. OpenTelemetry's logging exporters for Java write their spans this way.

use super::json_syntax::{Object, validate};
use super::lines::{Fields, table};
use super::otlp_jaeger_zipkin::{is_batch, is_telemetry};
use super::{first_lines, most_lines_match, timed};
use crate::FIELDS_MAX;
use crate::columns::{Meaning, are_known, rank};
use crate::direction::{Role, role_of_text};
use crate::notes::Notes;
use crate::table::Table;
use crate::time_slices::checkpoint;
use crate::words::{is_level, words};

/// Maximum length of a logger's prefix, in bytes.
const PREFIX_MAX: usize = 1_000;
const LEFT_OUT: &str = "this line does not end with a JSON record, so it is left out.";

/// Splits a line into a prefix, which may be empty, and what seems to be a JSON object.
fn split(line: &str) -> Option<(&str, &str)> {
    let line = Some(line.trim_end()).filter(|it| it.ends_with('}'))?;
    Some(line.split_at(line[..line.floor_char_boundary(PREFIX_MAX)].find("{\"")?))
}

/// Returns `text` with only the tracing data of each line, if that data has a prefix. The other
/// lines are left empty, which keeps the line numbers.
///
/// An exporter writes a batch only now and then, between the program's own lines. A single span
/// may as well be quoted by such a line, so spans must make up most of the text.
pub(super) async fn telemetry(text: &str, notes: &mut Notes) -> Option<String> {
    let (mut lines, mut spans, mut has_batch) = (0, 0, false);
    for (at, line) in text.lines().filter(|it| !it.trim().is_empty()).enumerate() {
        checkpoint(at).await;
        lines += 1;
        // Inside a JSON document, only punctuation or a member's name comes before an object.
        let is_prefix = |it: &str| {
            it.contains(char::is_alphanumeric)
                && !it.trim_start_matches([' ', '\t', '[', ',']).starts_with(['"', '{'])
        };
        if let Some((_, json)) = split(line).filter(|(prefix, _)| is_prefix(prefix)) {
            let object = Object::new(json);
            has_batch |= is_batch(&object);
            spans += usize::from(is_telemetry(&object));
        }
    }
    (has_batch || 2 * spans > lines).then_some(())?;
    let mut kept = String::new();
    for (number, line) in (1..).zip(text.lines()) {
        checkpoint(number as usize).await;
        match split(line).filter(|(_, json)| is_telemetry(&Object::new(json))) {
            Some((_, json)) => kept.push_str(json),
            None if line.trim().is_empty() => {}
            None => {
                notes.add_line(number, "this line has no OpenTelemetry data, so it is left out.")
            }
        }
        kept.push('\n');
    }
    Some(kept)
}

/// Reads lines whose JSON names the host and the event. If the prefixes say more than a logger
/// does, the JSON is only something that the event mentions, and the result is `None`.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Option<Table> {
    let usual = wording(first_lines(text).find_map(split)?.0);
    let is_record = |line: &str| {
        let names =
            |all: Fields| all.into_iter().take(FIELDS_MAX).map(|it| it.0).collect::<Vec<_>>();
        record(line).is_some_and(|it| are_known(&names(it)))
    };
    let mut prefixes = first_lines(text).take(100).filter_map(split).map(|it| it.0);
    let is_logger = prefixes.all(|it| wording(it) == usual && role_of_text(it) == Role::Unknown);
    (is_logger && most_lines_match(text, is_record)).then_some(())?;
    notes.add_general("Each event is read from the JSON at the end of its line.");
    Some(table(text, record, LEFT_OUT, notes).await)
}

/// Returns the words of a prefix, without its time, its level and any bare numbers.
fn wording(prefix: &str) -> Vec<&str> {
    let (before, after) = timed::split(prefix).map_or((prefix, ""), |it| (it.label, it.text));
    let all = words(before).chain(words(after));
    all.filter(|word| !is_level(word) && word.contains(char::is_alphabetic)).collect()
}

/// Returns the fields of a line's JSON. The prefix adds the time and the level if needed.
fn record(line: &str) -> Option<Fields> {
    let (prefix, json) = split(line).filter(|(_, json)| validate(json).is_ok())?;
    let mut fields = Object::new(json).flatten();
    let is_time = |name: &str| matches!(rank(name), Some((Meaning::Time, _)));
    if !fields.iter().any(|(name, _)| is_time(name)) {
        fields.extend(timed::split(prefix).map(|it| ("time".to_string(), it.time.to_string())));
    }
    if !fields.iter().any(|(name, _)| name == "level") {
        fields.extend(words(prefix).find(|it| is_level(it)).map(|it| ("level".into(), it.into())));
    }
    Some(fields)
}
