//! The figures of **All values** so far, as numbers and as text, and the marks on its values.

use super::Description;
use crate::trade_offs::{MeasuredFigure, Measurements, SettingChart};
use std::rc::Rc;

/// Cells and columns are given by their indexes in the sheet.
pub struct ChartFigures {
    pub sheet: Rc<SettingChart>,
    /// The words around them, with the notes once the figures are final.
    pub description: Description,
    /// For each cell and column, the cell that measures it. `None` if its runs do not fit.
    owners: Vec<Vec<Option<usize>>>,
    /// For each cell and column, the figure if that cell measures it.
    readings: Vec<Vec<Option<MeasuredFigure>>>,
}

impl ChartFigures {
    pub fn new(sheet: Rc<SettingChart>, description: Description, all: &Measurements) -> Self {
        let of_cell = |cell: usize| -> (Vec<_>, Vec<_>) {
            let of_column = |id: &str| {
                let owner = sheet.measuring_cell(cell, id).map(|(owner, _)| owner);
                let read = |_| sheet.measured_figure(cell, id, all);
                (owner, owner.filter(|owner| *owner == cell).and_then(read))
            };
            sheet.columns.iter().map(|column| of_column(column.id)).unzip()
        };
        let (owners, readings) = (0..sheet.cells.len()).map(of_cell).unzip();
        let mut figures = ChartFigures { sheet, description, owners, readings };
        if figures.state() == "final" {
            figures.description.notes = figures.sheet.notes(all);
        }
        figures
    }

    /// Returns the cell that measures this column for `cell`.
    pub fn owner(&self, cell: usize, column: usize) -> Option<usize> {
        *self.owners.get(cell)?.get(column)?
    }

    pub fn reading(&self, cell: usize, column: usize) -> Option<&MeasuredFigure> {
        self.readings[self.owner(cell, column)?][column].as_ref()
    }

    pub fn value(&self, cell: usize, column: usize) -> Option<f64> {
        self.reading(cell, column)?.value
    }

    /// Returns the figures of a column that exist so far.
    pub fn column(&self, column: usize) -> impl Iterator<Item = &MeasuredFigure> {
        self.readings.iter().filter_map(move |all| all.get(column)?.as_ref())
    }

    /// Returns a figure's size as a share of the largest in its column.
    pub fn share(&self, cell: usize, column: usize) -> f64 {
        let most = self.column(column).filter_map(|it| it.value).fold(0.0, |a, b| b.abs().max(a));
        self.value(cell, column).filter(|_| most > 0.0).map_or(0.0, |value| value.abs() / most)
    }

    /// Returns "measuring", "first" once every cell has a figure, or "final".
    pub fn state(&self) -> &'static str {
        let owners = self.owners.iter().flat_map(|all| all.iter().enumerate());
        let all = owners.filter_map(|(column, owner)| Some(self.reading((*owner)?, column)));
        match all.map(|reading| reading.map(|it| it.is_final)).min() {
            Some(None) => "measuring",
            Some(Some(false)) => "first",
            _ => "final",
        }
    }

    /// Returns a figure as text. A provisional one is marked, because its 0% proves nothing.
    pub fn text(&self, cell: usize, column: usize) -> String {
        self.written(cell, column, |reading| reading.text.clone())
    }

    /// Like [`text`](Self::text), for a figure that `write` formats.
    pub fn written(
        &self,
        cell: usize,
        column: usize,
        write: impl Fn(&MeasuredFigure) -> String,
    ) -> String {
        match self.reading(cell, column) {
            Some(reading) if reading.is_final && reading.value.is_none() => reading.text.clone(),
            Some(reading) if reading.is_final => write(reading),
            Some(reading) if reading.value.is_some() => format!("{}?", write(reading)),
            None if self.owner(cell, column).is_none() => "–".to_string(),
            _ => "…".to_string(),
        }
    }

    /// Returns the class of a figure that is not final.
    pub fn rough(&self, cell: usize, column: usize) -> Option<&'static str> {
        self.reading(cell, column).is_none_or(|it| !it.is_final).then_some("rough")
    }

    /// Returns the class and the word that mark the values now and before.
    pub fn mark(&self, cell: usize) -> Option<(&'static str, &'static str)> {
        let all = [
            (self.sheet.current_cell, ("is-now", "Now")),
            (self.sheet.previous_cell, ("was", "Before")),
        ];
        all.into_iter().find(|(marked, _)| *marked == Some(cell)).map(|(_, mark)| mark)
    }

    /// Returns the indexes of the needs that a cell meets.
    pub fn needs(&self, cell: usize) -> impl Iterator<Item = usize> {
        let all = self.sheet.use_case_options.iter().enumerate();
        all.filter(move |(_, offer)| offer.cell == Some(cell)).map(|(index, _)| index)
    }
}
