//! A table of events: a line for each, with a first line that names the columns.

use super::columns::{Columns, Meaning, Reading, meanings};
use super::entry::{Entry, is_nothing};
use super::notes::Notes;
use super::{EVENTS_MAX, Execution, Log};
use crate::export::csv::{BOM, unguard};

/// What may stand between two columns.
const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
/// So many lines may stand above the names of the columns, as a title does.
const ABOVE: usize = 5;

const ROW_IS_MESSAGE: &str = "Each row is drawn as a message that arrives at once. To show delays \
    and losses, a log needs a row for the sending and one for the receipt.";

/// The log in a table; `None` for what is no table of events.
pub(super) fn read(text: &str, reading: Reading<'_>) -> Option<Result<Log, String>> {
    let text = text.trim_start_matches(BOM);
    // What Excel writes into the first line for itself.
    let (own, text_below) = match text.split_once('\n') {
        Some((first, rest)) if first.trim().starts_with("sep=") => (1, rest),
        _ => (0, text),
    };
    let (above, separator) = head(text_below)
        .or_else(|| (reading != Reading::Named).then(|| any_head(text_below))?)?;
    let mut rows = Rows { rest: text_below, line: own + 1, separator };
    let cells = |cells: Vec<String>| -> Vec<String> {
        cells.iter().map(|cell| unguard(cell).to_string()).collect()
    };
    let names = cells(rows.by_ref().nth(above)?.1);
    let rows = rows.map(|(line, row)| Row { line, cells: cells(row) });
    Some(log(&names, rows, reading, Notes::default()))
}

/// An event with what it says under each name.
pub(super) struct Row {
    /// Its line in the log, from 1.
    pub(super) line: u32,
    /// In the order of the names; those at the end may be missing.
    pub(super) cells: Vec<String>,
}

impl Row {
    /// What it says at this place, without blanks around it.
    pub(super) fn cell(&self, at: usize) -> &str {
        self.cells.get(at).map_or("", |cell| cell.trim())
    }
}

/// The log of such events, by the columns that are chosen or else by those that are likely.
pub(super) fn log(
    names: &[String],
    rows: impl Iterator<Item = Row>,
    reading: Reading<'_>,
    mut notes: Notes,
) -> Result<Log, String> {
    let mut rows = rows.filter(|row| row.cells.iter().any(|cell| !cell.trim().is_empty()));
    let first: Vec<Row> = rows.by_ref().take(EVENTS_MAX).collect();
    let columns = match reading {
        Reading::Chosen(columns) => columns.clone(),
        Reading::Named | Reading::Guessed => Columns::guess(names, &first),
    };
    let receiver = columns.place(Meaning::Receiver);
    let (mut entries, mut is_cut) = (Vec::new(), false);
    for row in first.into_iter().chain(rows) {
        let to = receiver.map(|at| row.cell(at)).filter(|to| !is_nothing(to));
        if entries.len() + usize::from(to.is_some()) >= EVENTS_MAX {
            is_cut = true;
            break;
        }
        let (line, is_short) = (row.line, row.cells.len() < names.len());
        let mut entry = Entry { line, ..Entry::default() };
        for ((name, meaning), cell) in columns.all().zip(&row.cells) {
            entry.take(meaning, name, cell, &mut notes);
        }
        if entry.host.is_empty() {
            notes.remark(line, || "this line names no host, so it is left out.".to_string());
            continue;
        }
        if entry.text.is_empty() && is_short {
            notes.remark(line, || "this line names no event, so it is left out.".to_string());
            continue;
        }
        match to {
            Some(to) => entries.extend(sent_and_received(entry, to)),
            None => entries.push(entry),
        }
    }
    if receiver.is_some() {
        notes.remark(0, || ROW_IS_MESSAGE.to_string());
    }
    if is_cut {
        notes.remark(0, || format!("The log has more events: the first {EVENTS_MAX} are shown."));
    }
    if entries.is_empty() {
        return Err("The log names what it tells of an event, but has no event.".to_string());
    }
    let execution = Execution::of(String::new(), entries, notes)?;
    Ok(Log { executions: vec![execution], columns: Some(columns) })
}

/// The two events of a row that is a message.
fn sent_and_received(row: Entry, to: &str) -> [Entry; 2] {
    let row = Entry { message: format!("of line {}", row.line), ..row };
    let (host, text) = (to.to_string(), format!("receives {}", row.text));
    let received = Entry { host, text, clock: None, ..row.clone() };
    [Entry { text: format!("sends {}", row.text), ..row }, received]
}

/// How many rows are above the one that names a host and an event, and what separates its columns.
fn head(text: &str) -> Option<(usize, char)> {
    let fits = |separator: char| {
        let rows = Rows { rest: text, line: 1, separator };
        let names = |(_, cells): (u32, Vec<String>)| {
            let all = meanings(&cells);
            let least = cells.len() > 1 && all.contains(&Meaning::Host);
            least && all.contains(&Meaning::Event)
        };
        rows.take(ABOVE).position(names).map(|above| (above, separator))
    };
    SEPARATORS.into_iter().find_map(fits)
}

/// The same for any table: its first row with several names, and as many cells in the next two.
fn any_head(text: &str) -> Option<(usize, char)> {
    let fits = |separator: char| {
        let rows = Rows { rest: text, line: 1, separator };
        let rows: Vec<Vec<String>> = rows.take(ABOVE + 2).map(|(_, cells)| cells).collect();
        let is_table = |three: &[Vec<String>]| {
            three[0].iter().filter(|name| !name.trim().is_empty()).count() > 1
                && three.iter().all(|row| row.len() == three[0].len())
        };
        let above = rows.windows(3).position(is_table)?;
        Some((rows[above].len(), above, separator))
    };
    let (_, above, separator) = SEPARATORS.into_iter().filter_map(fits).max()?;
    Some((above, separator))
}

/// The rows of a table (RFC 4180), each with the number of its first line. A cell in quotes may
/// hold separators, doubled quotes and ends of lines.
struct Rows<'t> {
    rest: &'t str,
    line: u32,
    separator: char,
}

impl Iterator for Rows<'_> {
    type Item = (u32, Vec<String>);

    fn next(&mut self) -> Option<Self::Item> {
        if self.rest.is_empty() {
            return None;
        }
        let (first, mut cells) = (self.line, Vec::new());
        loop {
            let (cell, rest) = match self.rest.strip_prefix('"').and_then(quoted) {
                Some(found) => found,
                None => {
                    let end = self.rest.find([self.separator, '\n']).unwrap_or(self.rest.len());
                    let (cell, rest) = self.rest.split_at(end);
                    (cell.to_string(), rest)
                }
            };
            self.line += cell.matches('\n').count() as u32;
            cells.push(cell);
            // After a quote nothing else belongs to the cell.
            let end = rest.find([self.separator, '\n']).unwrap_or(rest.len());
            let mut rest = rest[end..].chars();
            let ends = rest.next() != Some(self.separator);
            self.rest = rest.as_str();
            if ends {
                self.line += 1;
                return Some((first, cells));
            }
        }
    }
}

/// What is in quotes, and what comes after; `None` when they are not closed.
fn quoted(text: &str) -> Option<(String, &str)> {
    let (mut cell, mut rest) = (String::new(), text);
    loop {
        let (part, after) = rest.split_once('"')?;
        cell.push_str(part);
        match after.strip_prefix('"') {
            Some(more) => {
                cell.push('"');
                rest = more;
            }
            None => return Some((cell, after)),
        }
    }
}
