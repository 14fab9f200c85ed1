//! Reads logs that are tables, with one event per row and commas, semicolons, tabs or `|` between
//! the cells. It tolerates a limited number of lines above the header, repeated headers, stray
//! quotes, and rows with too many cells.

use super::csv_layout::{Layout, layout};
use super::sample;
use crate::FIELDS_MAX;
use crate::clocks::parse_clock;
use crate::columns::{Meaning, are_known, meanings, rank};
use crate::notes::Notes;
use crate::table::{Table, report_too_many_fields};
use crate::time_slices::{checkpoint, yield_now};
use crate::times::{TimeFormat, time_format};
use ::export::csv::{BOM, Reader as LenientReader, unescape_formula};

const DELIMITERS: [u8; 4] = *b",;\t|";
/// Number of records that are searched for the start of the table. The records above the start are
/// skipped as a title or comments.
pub(super) const PREAMBLE_MAX: usize = 20;
/// Maximum number of cells of a record. In a wider one, the cells in the middle stay one text, so
/// that the columns before and after an event's text keep their values.
const CELLS_MAX: usize = 2 * FIELDS_MAX + 1;
/// Length of a cell, in bytes, from which a few rows would fill a time slice.
const LONG_CELL: usize = 10_000;

/// Reads a table whose header names the host and the event.
pub(super) async fn read_named(text: &str, notes: &mut Notes) -> Option<Table> {
    let mut headers = Vec::new();
    for delimiter in DELIMITERS {
        let records = Records::new(sample(text), delimiter).take(PREAMBLE_MAX);
        for (at, (line, cells)) in records.enumerate() {
            let is_name = |it: &String| it.len() < 200 && time_format(it) == TimeFormat::Other;
            let names = &cells[..cells.len().min(FIELDS_MAX)];
            if names.iter().all(is_name) && are_known(names) {
                let known = names.iter().filter(|name| rank(name).is_some()).count();
                headers.push((std::cmp::Reverse(known), line, at, delimiter));
            }
        }
    }
    // A title such as "Host, event" can look like a header. So compare the first candidate with any
    // candidates in the next two lines, and choose the one with the most known column names.
    let first = headers.iter().map(|it| it.1).min()?;
    let (_, _, preamble, delimiter) = headers.into_iter().filter(|it| it.1 <= first + 2).min()?;
    let mut records = Records::new(text, delimiter);
    skip_preamble(&mut records, preamble, notes);
    let (_, names) = records.next()?;
    Some(table(&names, records, notes).await)
}

/// Whether `line` is a header that names the host and the event. Looking up names is slow, so it
/// is done only for a row of words, and at most `budget` times.
pub(super) fn is_named_header(line: &str, budget: &mut usize) -> bool {
    let is_name = |it: &str| it.len() < 40 && it.split_whitespace().count() < 4;
    let has_numbers = || line.bytes().filter(u8::is_ascii_digit).count() > 4;
    DELIMITERS.into_iter().filter(|it| line.as_bytes().contains(it)).any(|delimiter| {
        let names = || line.split(char::from(delimiter)).take(FIELDS_MAX);
        let is_number = |it: &str| it.trim_start().starts_with(char::is_numeric);
        if *budget == 0 || has_numbers() || names().any(|it| is_number(it) || !is_name(it)) {
            return false;
        }
        *budget -= 1;
        are_known(&names().collect::<Vec<&str>>())
    })
}

/// Reads a table in which most rows have a vector clock, and a cell with one of its hosts. Such a
/// row also looks like a line of a ShiViz log.
pub(super) async fn read_clocked(text: &str, notes: &mut Notes) -> Option<Table> {
    let layouts = DELIMITERS.into_iter().filter_map(|delimiter| layout(text, delimiter));
    read_as(text, layouts.filter(|it| it.has_clocks).max()?, notes).await
}

/// Reads any table in which most rows have the same number of cells. It may have no header.
pub(super) async fn read_unnamed(text: &str, notes: &mut Notes) -> Option<Table> {
    let layout = DELIMITERS.into_iter().filter_map(|delimiter| layout(text, delimiter)).max()?;
    read_as(text, layout, notes).await
}

async fn read_as(text: &str, layout: Layout, notes: &mut Notes) -> Option<Table> {
    let Layout { width, preamble, delimiter, has_header, .. } = layout;
    let mut records = Records::new(text, delimiter);
    skip_preamble(&mut records, preamble, notes);
    let names = if has_header {
        let (line, names) = records.next()?;
        notes.add_line(line, "this line is taken as the header of a table.");
        names
    } else {
        notes.add_general(
            "The table seems to have no header, so its first row is read as an event.",
        );
        (1..=width).map(|number| format!("column {number}")).collect()
    };
    Some(table(&names, records, notes).await)
}

fn skip_preamble(records: &mut Records<'_>, count: usize, notes: &mut Notes) {
    for (line, cells) in records.take(count) {
        // A line such as "sep=;" only tells Excel the delimiter, so it needs no note.
        if !is_empty(&cells) && !cells[0].starts_with("sep=") {
            notes.add_line(line, "this line is above the table, so it is left out.");
        }
    }
}

/// Whether a record is blank or a horizontal line, such as `|---|---|` in Markdown.
fn is_empty(cells: &[String]) -> bool {
    cells.iter().all(|cell| cell.chars().all(|c| c.is_whitespace() || "-+:=".contains(c)))
}

async fn table(names: &[String], mut records: Records<'_>, notes: &mut Notes) -> Table {
    let mut table = Table::default();
    table.has_header = true;
    let mut columns = Vec::new();
    for (number, name) in (1..).zip(names) {
        let is_taken = name.trim().is_empty() || table.names.iter().any(|it| it == name.trim());
        let name = if is_taken { format!("{name} ({number})") } else { name.clone() };
        columns.push(table.column_or_insert(&name));
    }
    let event = meanings(&table.names).iter().position(|it| *it == Meaning::Event);
    let delimiter = char::from(records.delimiter).to_string();
    for (at, (line, mut cells)) in records.by_ref().enumerate() {
        checkpoint(at).await;
        if cells.iter().any(|cell| cell.len() > LONG_CELL) {
            yield_now().await;
        }
        if is_empty(&cells) || table.overflows() {
            continue;
        }
        let known = |cell: &String| table.names.iter().position(|name| name == cell.trim());
        if cells.len() > 1 && cells.iter().all(|cell| known(cell).is_some()) {
            // This row repeats the header, as in concatenated files. The next table may have its
            // columns in a different order.
            let order: Vec<Option<usize>> = cells.iter().map(known).collect();
            if (1..order.len().min(FIELDS_MAX)).all(|at| !order[..at].contains(&order[at])) {
                columns = order;
                notes.add_line(line, "this line repeats the header, so it is not an event.");
                continue;
            }
        }
        while cells.len() > columns.len() && cells.last().is_some_and(|it| it.trim().is_empty()) {
            cells.pop();
        }
        let text = columns.iter().position(|it| it.is_some() && *it == event);
        if let Some(extra @ 1..) = cells.len().checked_sub(columns.len()) {
            let at = text.unwrap_or(columns.len() - 1);
            let joined = cells[at..=at + extra].join(&delimiter);
            cells.splice(at..=at + extra, [joined]);
            notes.add_line(
                line,
                "this row has more cells than the table, so the rest is part of the event's text.",
            );
        } else if text.is_some_and(|at| at >= cells.len()) {
            notes.add_line(line, "this line names no event, so it is left out.");
            continue;
        }
        if cells.len() > FIELDS_MAX {
            report_too_many_fields(line, notes);
        }
        let cells = columns.iter().zip(cells).filter(|(_, cell)| !cell.is_empty());
        let cells = cells.filter_map(|(column, cell)| Some(((*column)?, cell)));
        table.rows.push(line, cells);
    }
    table
}

/// An iterator over the non-empty records of a table. Yields each record's first line number and
/// its cells.
///
/// The `csv` crate silently drops stray quotes, and lets an unclosed quote swallow the following
/// rows. A lenient reader therefore takes over at the first record with such a quote. It treats
/// these quotes as ordinary text.
pub(super) struct Records<'t> {
    text: &'t str,
    delimiter: u8,
    strict: csv::Reader<&'t [u8]>,
    /// The strict reader's buffer.
    record: csv::StringRecord,
    /// The byte offset and line of the strict reader's next record.
    position: (usize, u32),
    lenient: Option<LenientReader<'t>>,
}

impl<'t> Records<'t> {
    pub(super) fn new(text: &'t str, delimiter: u8) -> Records<'t> {
        let text = text.trim_start_matches(BOM);
        let mut builder = csv::ReaderBuilder::new();
        builder.has_headers(false).flexible(true).delimiter(delimiter);
        let strict = builder.from_reader(text.as_bytes());
        let record = csv::StringRecord::new();
        Records { text, delimiter, strict, record, position: (0, 1), lenient: None }
    }

    /// Returns the next record, or `None` if the text ends or is not RFC 4180 from here on.
    fn next_strict(&mut self) -> Option<(u32, Vec<String>)> {
        self.strict.read_record(&mut self.record).ok().filter(|is_read| *is_read)?;
        let (start, line) = self.position;
        let end = usize::try_from(self.strict.position().byte()).ok()?;
        let raw = self.text.get(start..end)?;
        let source = raw.trim_start_matches('\n');
        // Match the parsed cells against the raw text, to detect quotes that the `csv` crate
        // dropped.
        let (mut rest, has_quotes) = (source, source.contains('"'));
        for cell in self.record.iter().take_while(|_| has_quotes) {
            rest = match rest.strip_prefix('"') {
                Some(inner) => inner.strip_prefix(&cell.replace('"', "\"\""))?.strip_prefix('"')?,
                None if cell.trim_start().starts_with('"') => return None,
                None => rest.strip_prefix(cell)?,
            };
            rest = rest.get(1..).unwrap_or_default();
        }
        self.position = (end, line + raw.bytes().filter(|it| *it == b'\n').count() as u32);
        Some((line + (raw.len() - source.len()) as u32, self.cells(self.record.iter())))
    }

    /// Returns the cells of a record as at most `CELLS_MAX` texts.
    fn cells<'c>(&self, cells: impl Iterator<Item = &'c str> + Clone) -> Vec<String> {
        // Spreadsheets may pad each row with thousands of empty cells.
        let filled = (1..).zip(cells.clone()).filter(|(_, cell)| !cell.is_empty());
        let count: usize = filled.last().map_or(0, |(number, _)| number);
        let mut cells = cells.take(count.max(CELLS_MAX));
        let mut all: Vec<String> = cells.by_ref().take(FIELDS_MAX + 1).map(clean).collect();
        for cell in cells.by_ref().take(count.saturating_sub(CELLS_MAX)) {
            all[FIELDS_MAX].push(char::from(self.delimiter));
            all[FIELDS_MAX].push_str(cell);
        }
        all.extend(cells.map(clean));
        join_clocks(&mut all, self.delimiter);
        all
    }
}

/// Joins the cells into which the delimiter has cut an unquoted vector clock, such as `[2,1,0]`.
fn join_clocks(cells: &mut Vec<String>, delimiter: u8) {
    let mut start = None;
    let mut at = 0;
    while let Some(cell) = cells.get(at).map(|it| it.trim()) {
        if cell.starts_with(['{', '[', '(', '<']) {
            start = Some(at);
        }
        if let Some(first) =
            start.take_if(|_| cell.ends_with(['}', ']', ')', '>'])).filter(|it| *it < at)
        {
            let joined = cells[first..=at].join(&char::from(delimiter).to_string());
            if parse_clock(&joined).is_some() {
                cells.splice(first..=at, [joined]);
                at = first;
            }
        }
        at += 1;
    }
}

fn clean(cell: &str) -> String {
    // Concatenated files have a byte order mark in the middle.
    let cell = cell.trim_start_matches(BOM);
    if cell.as_bytes().contains(&b'\'') { unescape_formula(cell) } else { cell.to_string() }
}

impl Iterator for Records<'_> {
    type Item = (u32, Vec<String>);

    fn next(&mut self) -> Option<Self::Item> {
        if self.lenient.is_none()
            && let Some(record) = self.next_strict()
        {
            return Some(record);
        }
        let (start, first_line) = self.position;
        let reader = self.lenient.get_or_insert_with(|| LenientReader::new(&self.text[start..]));
        loop {
            let line = first_line + reader.line_number - 1;
            let fields = reader.record(&[char::from(self.delimiter)])?;
            if fields.len() > 1 || fields.iter().any(|field| !field.text.is_empty()) {
                let cells = fields.iter().map(|field| field.text.as_str());
                return Some((line, self.cells(cells)));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_has_a_limited_number_of_cells_and_loses_no_text() {
        for start in ["a", "\"a"] {
            let row = format!("{start}{}", ",1".repeat(5_000));
            let (_, cells) = Records::new(&row, b',').next().expect("a record");
            assert_eq!((cells.len(), cells.join(",")), (CELLS_MAX, row));
        }
    }
}
