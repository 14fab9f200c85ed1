//! Divides an area into equal cells, for lists that show their latest entries.

use lesson::draw::Rect;

/// Equal cells in an area, numbered row by row.
#[derive(Copy, Clone, Debug)]
pub struct Grid {
    area: Rect,
    columns: usize,
    rows: usize,
    gap: f64,
}

impl Grid {
    /// Divides `area` into at least one column and one row, with `gap` between them.
    pub fn new(area: Rect, columns: usize, rows: usize, gap: f64) -> Grid {
        Grid { area, columns: columns.max(1), rows: rows.max(1), gap }
    }

    /// Returns the frame of a cell.
    pub fn cell(&self, index: usize) -> Rect {
        let across = (self.area.width + self.gap) / self.columns as f64;
        let down = (self.area.height + self.gap) / self.rows as f64;
        let x = across * (index % self.columns) as f64;
        let y = down * (index / self.columns) as f64;
        self.area.sub_rect(x, y, across - self.gap, down - self.gap)
    }

    /// Returns as many of the last entries of `all` as there are cells, each with its frame.
    pub fn latest<T>(self, all: &[T]) -> impl Iterator<Item = (Rect, &T)> {
        let shown = &all[all.len().saturating_sub(self.columns * self.rows)..];
        shown.iter().enumerate().map(move |(index, entry)| (self.cell(index), entry))
    }
}
