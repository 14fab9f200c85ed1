//! `Table`, the rows and columns into which most log formats are parsed, and its conversion to
//! events. A row that names a receiver becomes a whole message, or only a send or a receipt. The
//! user is told about rows without a host. The number of rows and the length of column names are
//! limited.

use super::columns::{AMBIGUOUS_NAMES, Columns, Meaning, leaf, names_text};
use super::direction::{Role, role};
use super::draft::Draft;
use super::entry::{Entry, excerpt, is_blank};
use super::limits::{FIELDS_MAX, HOSTS_MAX, RECORDS_MAX};
use super::message_rows::add_message;
use super::notes::{Files, Notes};
use super::rows::{Row, Rows};
use super::time_slices::checkpoint;
use lesson::with_thousands_separators;
use sim::sorted::{SortedMap, SortedSet};

/// Maximum length of a column name, in bytes.
const NAME_MAX: usize = 200;

#[derive(Debug, Default)]
pub(super) struct Table {
    pub(super) names: Vec<String>,
    index: SortedMap<String, usize>,
    pub(super) rows: Rows,
    /// Number of records beyond [`RECORDS_MAX`].
    pub(super) omitted: usize,
    /// The index of the host column, if the format or `host::choose` has fixed it. Otherwise
    /// the host column is inferred.
    pub(super) host: Option<usize>,
    /// Whether the vector clocks confirm the host column, so that no guess may replace it.
    pub(super) host_matches_clocks: bool,
    /// The index of a column that holds vector clocks, although its name does not say so.
    pub(super) clock: Option<usize>,
    /// Whether all rows share one list of columns, as in CSV.
    pub(super) has_header: bool,
}

impl Table {
    /// Returns the index of a column, and adds the column if it is new and there is room.
    pub(super) fn column_or_insert(&mut self, name: &str) -> Option<usize> {
        let name = name[..name.floor_char_boundary(NAME_MAX)].trim();
        if let Some(at) = self.index.get(name) {
            return Some(*at);
        }
        (self.names.len() < FIELDS_MAX).then(|| {
            self.index.insert(name.to_string(), self.names.len());
            self.names.push(name.to_string());
            self.names.len() - 1
        })
    }

    pub(super) fn rename(&mut self, column: usize, name: &str) {
        self.index.remove(&self.names[column]);
        self.index.insert(name.to_string(), column);
        self.names[column] = name.to_string();
    }

    /// Returns whether the table is full. If it is, also counts one more record as omitted.
    pub(super) fn overflows(&mut self) -> bool {
        let is_full = self.rows.len() >= RECORDS_MAX;
        self.omitted += usize::from(is_full);
        is_full
    }

    /// Adds a record of (name, value) pairs. If a name occurs twice, its second value goes into a
    /// column with " 2" appended to the name.
    pub(super) fn push(&mut self, line: u32, fields: Vec<(String, String)>, notes: &mut Notes) {
        let (mut cells, mut is_cut) = (Vec::with_capacity(fields.len()), false);
        let mut is_used = [false; FIELDS_MAX];
        for (name, value) in fields.into_iter().filter(|(_, value)| !value.is_empty()) {
            let mut column = self.column_or_insert(&name);
            if column.is_some_and(|at| is_used[at]) {
                column = self.column_or_insert(&format!("{name} 2"));
            }
            match column.filter(|at| !is_used[*at]) {
                Some(at) => {
                    is_used[at] = true;
                    cells.push((at, value));
                }
                None => is_cut = true,
            }
        }
        if is_cut {
            report_too_many_fields(line, notes);
        }
        self.rows.push(line, cells);
    }

    /// Appends the rows of `other`, matching the columns by name.
    pub(super) async fn append(&mut self, other: Table, notes: &mut Notes) {
        self.omitted += other.omitted;
        let columns: Vec<Option<usize>> =
            other.names.iter().map(|it| self.column_or_insert(it)).collect();
        self.host = self.host.or(other.host.and_then(|at| columns[at]));
        self.clock = self.clock.or(other.clock.and_then(|at| columns[at]));
        self.host_matches_clocks |= other.host_matches_clocks;
        for (at, row) in other.rows.iter().enumerate() {
            checkpoint(at).await;
            if self.overflows() {
                continue;
            }
            if row.cells().any(|(at, _)| columns[at].is_none()) {
                report_too_many_fields(row.line, notes);
            }
            let cells = row.cells().filter_map(|(at, cell)| Some((columns[at]?, cell)));
            self.rows.push(row.line, cells);
        }
    }

    /// Converts the rows to entries. `lanes` gives each file a default host. A row with neither its
    /// own host nor a default is left out.
    pub(super) async fn into_draft(self, columns: &Columns, lanes: &Files) -> Draft {
        let mut draft = Draft { omitted: self.omitted, ..Draft::default() };
        let receiver = columns.index_of(Meaning::Receiver);
        let receiver_of = |row: Row<'_>| {
            receiver.map(|at| row.cell(at)).filter(|to| !is_blank(to)).map(short_host)
        };
        let (mut addressed, mut sends, mut receipts) = (0, 0, 0);
        let mut senders = SortedSet::new();
        for (at, row) in self.rows.iter().enumerate().take_while(|_| receiver.is_some()) {
            checkpoint(at).await;
            let entry =
                receiver_of(row).and_then(|_| entry(row, columns, lanes, &mut Notes::default()));
            let Some(entry) = entry else { continue };
            let role = role(&entry);
            addressed += 1;
            sends += usize::from(role == Role::Send);
            receipts += usize::from(role == Role::Receive);
            if senders.len() < HOSTS_MAX {
                senders.insert(entry.host);
            }
        }
        // A table with a receiver column either has one row per message, or separate rows for the
        // send and the receipt. Assume separate rows if the table has both sends and receipts, and
        // these make up most of the rows that name a receiver.
        let has_both_ends = sends > 0 && receipts > 0 && 2 * (sends + receipts) > addressed;
        let sender = columns.index_of(Meaning::Host).and_then(|at| columns.get(at));
        let mut delivered = 0;
        for (at, row) in self.rows.iter().enumerate() {
            checkpoint(at).await;
            let Some(mut entry) = entry(row, columns, lanes, &mut draft.notes) else { continue };
            match receiver_of(row) {
                Some(to) if !has_both_ends => {
                    delivered += usize::from(add_message(&mut draft, entry, &to, &senders));
                }
                Some(to) if role(&entry) == Role::Receive => {
                    // The host column names the sender, but a receipt happens at the receiver.
                    let from = std::mem::replace(&mut entry.host, to);
                    entry.fields.extend(sender.map(|(name, _)| (name.to_string(), from)));
                    draft.entries.push(entry);
                }
                _ => draft.entries.push(entry),
            }
        }
        if delivered > 0 {
            let delivered = with_thousands_separators(delivered);
            draft.notes.add_general(format!(
                "Rows with a receiver ({delivered}) are drawn as messages that arrive at once. To \
                 show delays, log the send and the receipt separately."
            ));
        }
        draft
    }
}

pub(super) fn report_too_many_fields(line: u32, notes: &mut Notes) {
    notes.add_remark("fields", line, || {
        format!("some fields are left out, because only {FIELDS_MAX} different names are kept.")
    });
}

fn short_host(name: &str) -> String {
    if name.len() > 1_000 { excerpt(name) } else { name.to_string() }
}

fn entry(row: Row<'_>, columns: &Columns, lanes: &Files, notes: &mut Notes) -> Option<Entry> {
    let mut entry = Entry { line: row.line, ..Entry::default() };
    for (at, cell) in row.cells() {
        let Some((name, meaning)) = columns.get(at) else { continue };
        entry.set(meaning, name, cell, notes);
    }
    if entry.host.is_empty() {
        let Some(lane) = lanes.locate(row.line).1.filter(|it| !it.is_empty()) else {
            notes.add_line(row.line, "this line names no host, so it is left out.");
            return None;
        };
        notes.add_line(
            row.line,
            "this line names no host, so it is on a lane named after its file.",
        );
        entry.host = lane.to_string();
    }
    if entry.text.is_empty() {
        // The column for the event's text is empty. This row may come from a different logger than
        // the other rows, so look for the text in a field such as "message" or "msg".
        let other =
            entry.fields.iter().find(|(name, _)| AMBIGUOUS_NAMES.contains(&leaf(name).as_str()));
        let other = other.or_else(|| entry.fields.iter().find(|(name, _)| names_text(name)));
        let text = columns.labeled_text(&entry.fields).or(other.map(|(_, text)| text));
        entry.text = text.cloned().unwrap_or_default();
    }
    Some(entry)
}
