//! The notes below a picture of **All values**, which explain each figure that is missing, that
//! leaves out runs, or that reads "rare".

use super::measurements::RARE;
use super::{Column, FigureSource, FigureUnit, MeasuredFigure, Measurements, SettingChart};
use lesson::kit::words::capitalize;
use measure::wording::{MISSING, missing_reason};

impl SettingChart {
    /// Returns the notes for the results in `all`. Columns with the same reason share a note.
    pub fn notes(&self, all: &Measurements) -> Vec<String> {
        let (mut notes, mut told) = (Vec::new(), Vec::new());
        let mut has_rare = false;
        for column in &self.columns {
            let owners: Vec<_> =
                (0..self.cells.len()).map(|cell| self.measuring_cell(cell, column.id)).collect();
            let own =
                (0..owners.len()).filter(|cell| owners[*cell].is_some_and(|it| it.0 == *cell));
            let figures: Vec<MeasuredFigure> =
                own.filter_map(|cell| self.measured_figure(cell, column.id, all)).collect();
            has_rare |= figures.iter().any(|it| it.is_rare);
            let reason = self.missing_reason(column);
            let shares = figures.iter().filter(|it| it.value.is_some()).map(|it| it.missing_share);
            let left_out = shares.fold(0.0, f64::max);
            let share = FigureUnit::Share.text(Some(left_out));
            let mut add = |applies: bool, id: (u8, &'static str), text: String| {
                if applies && !told.contains(&id) {
                    told.push(id);
                    notes.push(format!("{}: {text}.", column.label));
                }
            };
            // A column's own word for a missing figure needs no note.
            let is_missing = figures.iter().any(|it| it.text == MISSING);
            add(is_missing, (0, reason), format!("{MISSING} means that {reason}"));
            add(
                left_out > 0.0,
                (1, reason),
                format!("runs in which {reason} are left out, up to {share}"),
            );
            add(
                owners.contains(&None),
                (2, ""),
                format!("{MISSING} means that its runs do not fit that value"),
            );
        }
        let rare = format!("{}: this can happen, but none of these runs had it.", capitalize(RARE));
        notes.extend(has_rare.then_some(rare));
        notes
    }

    fn missing_reason(&self, column: &Column) -> &'static str {
        match &column.figure.source {
            FigureSource::Metric(name) => missing_reason(&self.statements, name),
            FigureSource::Broken(_) => "the guarantee could not be checked",
            _ => "it never happened",
        }
    }
}
