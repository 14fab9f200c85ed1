//! Reads logs that have one JSON object per event. The objects may follow one another or form an
//! array, which may be nested in a larger object. Damaged lines are skipped, and an invalid or
//! truncated document gets an error message.
//!
//! All JSON enters here. Distributed traces, Loki streams and the lab's own exports are passed on
//! to their parsers.

use super::json_syntax::{LineCounter, Object, elements, validate, value_length};
use super::otlp_jaeger_zipkin::TraceReader;
use super::{Parsed, jepsen, lab_export, loki, most_lines_match, sample};
use crate::columns::are_known;
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::table::Table;
use crate::time_slices::{checkpoint, yield_now};
use lesson::with_thousands_separators;

/// Maximum nesting depth at which to look for the array of events inside an object.
const NESTING_MAX: usize = 4;
/// After this many damaged objects, each object must end on the line where it starts. This avoids
/// quadratic time, because an unclosed object is scanned to the end of the file.
const DAMAGED_MAX: usize = 8;
/// Maximum size, in bytes, of an object whose syntax is validated. Validation cannot be split into
/// time slices, so a larger object would block the page.
const RECORD_MAX: usize = 1024 * 1024;

fn is_object(text: &str) -> bool {
    let inside = text.trim_start_matches([' ', '\t', '\n', '[', '\u{1e}']).strip_prefix('{');
    inside.is_some_and(|it| it.trim_start().starts_with(['"', '}']))
}

/// Whether `line` starts an object that is not part of another.
pub(super) fn is_record(line: &str) -> bool {
    is_object(line) && !line.starts_with([' ', '\t'])
}

/// Reads JSON. Returns `None` if `text` is something else.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Result<Option<Parsed>, String> {
    // A pretty-printed document may start after a few other lines, such as a comment or a Markdown
    // code fence.
    let mut starts = sample(text).match_indices('\n').take(3).map(|(at, _)| &text[at + 1..]);
    let has_preamble =
        starts.any(|it| it.starts_with(['{', '[']) && it[1..].starts_with('\n') && is_object(it));
    if !is_object(text) && !has_preamble && !most_lines_match(text, is_record) {
        return match text.trim().strip_prefix('[').map(str::trim) {
            Some("]") => Err("The JSON array is empty.".to_string()),
            _ => Ok(None),
        };
    }
    let objects = split(text, notes).await?;
    let is_single = objects.len() == 1;
    let mut reader = Reader { lines: LineCounter::new(text), table: Table::default(), notes };
    let mut traces = TraceReader::new(text);
    for (at, source) in objects.into_iter().enumerate() {
        checkpoint(at).await;
        let object = Object::new(source);
        if is_single && ["cast", "events", "messages"].iter().all(|it| object.has(it)) {
            return Ok(Some(Parsed::Document(Box::new(lab_export::read(&object).await?))));
        }
        if traces.read(source, &object, &mut reader.table, reader.notes).await? {
            continue;
        }
        if loki::read(&object, &mut reader.lines, &mut reader.table, reader.notes).await {
            continue;
        }
        if !(is_single && reader.read_inner_list(&object).await) {
            reader.record(source, &object);
        }
    }
    let mut table = reader.table;
    if let Some(spans) = traces.finish(&table, notes)? {
        return Ok(Some(Parsed::Spans(spans)));
    }
    jepsen::adapt(&mut table).await;
    Ok(Some(Parsed::Table(table)))
}

/// Returns the source text of each top-level object, and reports the lines that belong to none.
async fn split<'t>(text: &'t str, notes: &mut Notes) -> Result<Vec<&'t str>, String> {
    let (mut objects, mut lines) = (Vec::new(), LineCounter::new(text));
    let (mut rest, mut damaged) = (text, 0);
    for step in 0.. {
        checkpoint(step).await;
        rest =
            rest.trim_start_matches(|c: char| c.is_whitespace() || ",[]\u{1e}\u{feff}".contains(c));
        if rest.is_empty() {
            break;
        }
        let scope = if damaged < DAMAGED_MAX { rest } else { lines.rest_of_line(rest) };
        let source = rest.starts_with('{').then(|| value_length(scope)).flatten();
        let source = source.map(|length| &rest[..length]);
        let source = source.filter(|it| it.len() > RECORD_MAX || validate(it).is_ok());
        if let Some(source) = source {
            objects.push(source);
            rest = &rest[source.len()..];
            continue;
        }
        let (number, line) = (lines.line(rest), lines.rest_of_line(rest));
        if line.starts_with('{') {
            // The damaged object is the whole document if it is pretty-printed or nothing follows
            // it. Report its syntax error then, instead of skipping it line by line.
            let is_whole =
                line.trim_end().ends_with(['{', '[']) || line.len() == rest.trim_end().len();
            if objects.is_empty() && is_whole {
                return Err(syntax_error(rest, number));
            }
            damaged += 1;
            yield_now().await;
        }
        notes.add_line(number, "this line is not a JSON object, so it is left out.");
        rest = &rest[line.len()..];
    }
    if objects.is_empty() {
        return Err(syntax_error(text, 1));
    }
    Ok(objects)
}

/// Describes the first syntax error in `text`, which starts in line `first_line`.
fn syntax_error(text: &str, first_line: u32) -> String {
    match validate(text) {
        Err(error) if error.is_eof() => "The JSON is cut off before its end.".to_string(),
        Err(error) => {
            let line = first_line as usize + error.line() - 1;
            format!("The JSON has a syntax error in line {line}, column {}.", error.column())
        }
        Ok(()) => "The JSON has no objects.".to_string(),
    }
}

struct Reader<'t, 'n> {
    lines: LineCounter<'t>,
    table: Table,
    notes: &'n mut Notes,
}

impl Reader<'_, '_> {
    fn record(&mut self, source: &str, object: &Object<'_>) {
        if !self.table.overflows() {
            self.table.push(self.lines.line(source), object.flatten(), self.notes);
        }
    }

    /// Reads the events from an array nested in `object`, and returns whether it found one. Of
    /// several arrays of objects, it prefers one whose first element looks like an event, and then
    /// the largest.
    async fn read_inner_list(&mut self, object: &Object<'_>) -> bool {
        let mut lists = Vec::new();
        let mut level: Vec<(String, &str)> =
            object.0.iter().map(|(name, value)| (excerpt(name), *value)).collect();
        for _ in 0..NESTING_MAX {
            for (at, (path, value)) in std::mem::take(&mut level).into_iter().enumerate() {
                checkpoint(at).await;
                let inner = Object::new(value).0.into_iter();
                level.extend(inner.map(|(name, it)| (format!("{path}.{}", excerpt(&name)), it)));
                if let Some(first) = elements(value).next().filter(|it| it.starts_with('{')) {
                    lists.push((is_event(&Object::new(first)), value.len(), path, value));
                }
            }
        }
        let Some((has_events, _, chosen, list)) = lists.iter().max_by_key(|it| (it.0, it.1)) else {
            return false;
        };
        if !has_events && is_event(object) {
            return false;
        }
        for (_, _, path, other) in lists.iter().filter(|it| it.2 != *chosen).take(20) {
            self.notes.add_remark("other list", self.lines.line(other), || {
                let count = with_thousands_separators(elements(other).count());
                format!("the list “{path}” ({count}) is left out. Events are read from “{chosen}”.")
            });
        }
        for (at, source) in elements(list).enumerate() {
            checkpoint(at).await;
            if source.starts_with('{') && validate(source).is_ok() {
                self.record(source, &Object::new(source));
            } else {
                let line = self.lines.line(source);
                self.notes.add_line(line, "this element is not a JSON object, so it is left out.");
            }
        }
        true
    }
}

fn is_event(object: &Object<'_>) -> bool {
    let names = object.flatten().into_iter().map(|(name, _)| name);
    are_known(&names.take(crate::FIELDS_MAX).collect::<Vec<String>>())
}
