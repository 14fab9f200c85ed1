//! `PackedEntries`, the events of a log before it is cut to the event limit. They are stored as
//! [`Rows`], and only those that are shown become an [`Entry`] for good.

use super::entry::Entry;
use super::limits::FIELDS_MAX;
use super::rows::{Row, Rows};
use sim::sorted::SortedMap;

pub(super) const HOST: usize = 0;
pub(super) const TIME: usize = 1;
pub(super) const MESSAGE_ID: usize = 2;
const REQUEST_ID: usize = 3;
const TEXT: usize = 4;
/// An empty cell that says that the entry has a clock.
const CLOCK: usize = 5;
/// The name that belongs to the next cell, which is a `COUNT` or a `VALUE`.
const NAME: usize = 6;
const COUNT: usize = 7;
const VALUE: usize = 8;
/// From here on, a column stands for a field with one of the shared names.
const SHARED: usize = 9;

#[derive(Debug, Default)]
pub(super) struct PackedEntries {
    pub(super) rows: Rows,
    /// The field names that are stored only once, and the index of each.
    names: Vec<String>,
    index: SortedMap<String, usize>,
}

impl PackedEntries {
    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    pub(super) fn push(&mut self, entry: Entry) {
        let Entry { line, host, text, timestamp, clock, message_id, request_id, fields } = entry;
        let cells = [
            (HOST, host),
            (TIME, timestamp),
            (MESSAGE_ID, message_id),
            (REQUEST_ID, request_id),
            (TEXT, text),
        ];
        let filled = cells.iter().filter(|(_, cell)| !cell.is_empty());
        self.rows.push(line, filled.map(|(column, cell)| (*column, cell)));
        if clock.is_some() {
            self.rows.push_cell(CLOCK, "");
        }
        for (name, count) in clock.iter().flatten() {
            self.rows.push_cell(NAME, name);
            self.rows.push_cell(COUNT, &count.to_string());
        }
        for (name, value) in &fields {
            let shared = self.shared(name);
            if shared.is_none() {
                self.rows.push_cell(NAME, name);
            }
            self.rows.push_cell(shared.map_or(VALUE, |at| SHARED + at), value);
        }
    }

    fn shared(&mut self, name: &str) -> Option<usize> {
        let known = self.index.get(name).copied();
        if known.is_some() || self.names.len() == FIELDS_MAX {
            return known;
        }
        self.index.insert(name.to_string(), self.names.len());
        self.names.push(name.to_string());
        Some(self.names.len() - 1)
    }

    pub(super) fn get(&self, at: usize) -> Entry {
        let row = self.rows.get(at);
        let clock = clock(row).map(|it| it.map(|(name, count)| (name.into(), count)).collect());
        let mut entry = Entry { line: row.line, clock, ..Entry::default() };
        let mut name = "";
        for (column, cell) in row.cells() {
            match column {
                HOST => entry.host = cell.into(),
                TIME => entry.timestamp = cell.into(),
                MESSAGE_ID => entry.message_id = cell.into(),
                REQUEST_ID => entry.request_id = cell.into(),
                TEXT => entry.text = cell.into(),
                CLOCK | COUNT => {}
                NAME => name = cell,
                VALUE => entry.fields.push((name.into(), cell.into())),
                _ => entry.fields.push((self.names[column - SHARED].clone(), cell.into())),
            }
        }
        entry
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = Entry> {
        (0..self.len()).map(|at| self.get(at))
    }
}

/// Returns the (host, count) pairs of a packed entry's vector clock, if it has one.
pub(super) fn clock(row: Row<'_>) -> Option<impl Iterator<Item = (&str, u64)>> {
    let mut cells = row.cells();
    cells.find(|(column, _)| *column == CLOCK)?;
    Some(std::iter::from_fn(move || match (cells.next()?, cells.next()?) {
        ((NAME, name), (COUNT, count)) => Some((name, count.parse().ok()?)),
        _ => None,
    }))
}
