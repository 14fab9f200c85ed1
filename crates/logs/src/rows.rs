//! `Rows`, records that are packed into one string. All records of a log must be read to find its
//! earliest events, so each may cost little more than its own text.

use super::time_slices::checkpoint;

/// Numbers are written as ASCII digits in this base, the lowest first. Adding the base to a digit
/// says that another one follows.
const BASE: usize = 64;

/// The non-empty cells of a record, each with its column index.
pub(super) type Cells = Vec<(usize, String)>;

/// One record of a log.
#[derive(Copy, Clone, Debug)]
pub(super) struct Row<'t> {
    /// The record's first line, from 1.
    pub(super) line: u32,
    /// The column index, the length and the text of each cell.
    packed: &'t str,
}

impl<'t> Row<'t> {
    pub(super) fn cells(self) -> impl Iterator<Item = (usize, &'t str)> {
        let mut rest = self.packed;
        std::iter::from_fn(move || {
            let (column, length) = (read_number(&mut rest)?, read_number(&mut rest)?);
            let cell;
            (cell, rest) = rest.split_at(length);
            Some((column, cell))
        })
    }

    pub(super) fn cell(self, column: usize) -> &'t str {
        self.cells().find(|(at, _)| *at == column).map_or("", |(_, cell)| cell.trim())
    }

    pub(super) fn to_cells(self) -> Cells {
        self.cells().map(|(at, cell)| (at, cell.to_string())).collect()
    }
}

#[derive(Debug)]
struct Slot {
    line: u32,
    length: u32,
    start: usize,
}

#[derive(Debug, Default)]
pub(super) struct Rows {
    packed: String,
    slots: Vec<Slot>,
}

impl Rows {
    pub(super) fn len(&self) -> usize {
        self.slots.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    pub(super) fn get(&self, at: usize) -> Row<'_> {
        let Slot { line, length, start } = self.slots[at];
        Row { line, packed: &self.packed[start..start + length as usize] }
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = Row<'_>> + Clone {
        (0..self.len()).map(|at| self.get(at))
    }

    pub(super) fn push<S: AsRef<str>>(
        &mut self,
        line: u32,
        cells: impl IntoIterator<Item = (usize, S)>,
    ) {
        self.slots.push(Slot { line, length: 0, start: self.packed.len() });
        cells.into_iter().for_each(|(column, cell)| self.push_cell(column, cell.as_ref()));
    }

    /// Adds a cell to the row that was just pushed.
    pub(super) fn push_cell(&mut self, column: usize, cell: &str) {
        let Some(slot) = self.slots.last_mut() else { return };
        write_number(&mut self.packed, column);
        write_number(&mut self.packed, cell.len());
        self.packed.push_str(cell);
        slot.length = (self.packed.len() - slot.start) as u32;
    }

    /// Replaces the cells of each row for which `change` returns new ones.
    pub(super) async fn edit(&mut self, mut change: impl FnMut(Row<'_>) -> Option<Cells>) {
        // Most logs need no change, so nothing is copied until a row does.
        let mut edited = Rows::default();
        for (at, row) in self.iter().enumerate() {
            checkpoint(at).await;
            if let Some(cells) = change(row) {
                edited.catch_up(self, at).await;
                edited.push(row.line, cells);
            }
        }
        if !edited.is_empty() {
            edited.catch_up(self, self.len()).await;
            *self = edited;
        }
    }

    /// Copies the rows of `source` from the index `self.len()` until `end`.
    async fn catch_up(&mut self, source: &Rows, end: usize) {
        for at in self.len()..end {
            checkpoint(at).await;
            let row = source.get(at);
            self.push(row.line, row.cells());
        }
    }

    /// Adds to each row the cell that `text_of` returns for it.
    pub(super) async fn add_column(&mut self, column: usize, text_of: impl Fn(Row<'_>) -> String) {
        self.edit(|row| Some([row.to_cells(), vec![(column, text_of(row))]].concat())).await;
    }

    /// Adds `offset` to all line numbers.
    pub(super) fn shift(&mut self, offset: u32) {
        self.slots.iter_mut().for_each(|slot| slot.line += offset);
    }

    /// Reverses the order of the rows from index `first` on.
    pub(super) fn reverse_from(&mut self, first: usize) {
        self.slots[first..].reverse();
    }
}

fn write_number(text: &mut String, mut number: usize) {
    while number >= BASE {
        text.push(char::from((BASE + number % BASE) as u8));
        number /= BASE;
    }
    text.push(char::from(number as u8));
}

fn read_number(text: &mut &str) -> Option<usize> {
    let (mut number, mut weight, mut at) = (0, 1, 0);
    loop {
        let digit = usize::from(*text.as_bytes().get(at)?);
        number += digit % BASE * weight;
        at += 1;
        if digit < BASE {
            *text = &text[at..];
            return Some(number);
        }
        weight *= BASE;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time_slices::block_on;

    #[test]
    fn cells_of_any_length_and_column_come_back_unchanged() {
        let cell = |length: usize| (length, "é".repeat(length / 2) + &"\0".repeat(length % 2));
        let cells = [0, 1, 63, 64, 65, 4_095, 4_096, 300_000].map(cell).to_vec();
        let mut rows = Rows::default();
        rows.push(7, cells.clone());
        rows.push(9, Cells::new());
        let read: Vec<(u32, Cells)> = rows.iter().map(|row| (row.line, row.to_cells())).collect();
        assert_eq!(read, [(7, cells), (9, Cells::new())]);
    }

    #[test]
    fn an_edit_keeps_the_other_rows_in_their_places() {
        for changed in [&[][..], &[1], &[2, 4], &[5], &[1, 2, 3, 4, 5]] {
            let mut rows = Rows::default();
            (1..=5).for_each(|line| rows.push(line, [(0, "old")]));
            block_on(rows.edit(|row| changed.contains(&row.line).then(|| vec![(0, "new".into())])));
            let expected =
                (1..=5).map(|it| (it, if changed.contains(&it) { "new" } else { "old" }));
            assert!(rows.iter().map(|row| (row.line, row.cell(0))).eq(expected), "{changed:?}");
        }
    }
}
