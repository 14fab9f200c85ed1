//! The figures of a sheet so far, and what the grid, the curves and the rows share: a value's
//! description, the marks on it, setting it, and **Show me**.

use super::measurements::with_results;
use crate::browser::focus;
use crate::widgets::icon::icon;
use session::Action;
use session::showing::{DemonstrationSpec, Subject};
use session::trade_offs::{MeasuredFigure, SettingChart};
use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;
use yew::prelude::*;

/// A value that is compared by identity.
pub struct Shared<T>(pub Rc<T>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(self.0.clone())
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// Cells and columns are given by their indexes in the sheet.
pub struct Figures {
    pub sheet: Shared<SettingChart>,
    /// For each cell and column, the cell that measures it. `None` if its runs do not fit.
    owners: Vec<Vec<Option<usize>>>,
    /// For each cell and column, the figure if that cell measures it.
    readings: Vec<Vec<Option<MeasuredFigure>>>,
    /// The cell that was set last, whose run may still be computed.
    asked: Cell<Option<usize>>,
    send: Callback<Action>,
}

impl Figures {
    pub fn new(sheet: Shared<SettingChart>, send: Callback<Action>) -> Figures {
        let of_cell = |cell: usize| -> (Vec<_>, Vec<_>) {
            let of_column = |id: &str| {
                let owner = sheet.measuring_cell(cell, id).map(|(owner, _)| owner);
                let read = |_| with_results(|all| sheet.measured_figure(cell, id, all));
                (owner, owner.filter(|owner| *owner == cell).and_then(read))
            };
            sheet.columns.iter().map(|column| of_column(column.id)).unzip()
        };
        let (owners, readings) = (0..sheet.cells.len()).map(of_cell).unzip();
        Figures { asked: Cell::new(sheet.current_cell), sheet, owners, readings, send }
    }

    pub fn reading(&self, cell: usize, column: usize) -> Option<&MeasuredFigure> {
        self.readings[(*self.owners.get(cell)?.get(column)?)?][column].as_ref()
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
            None if self.owners[cell].get(column).is_none_or(Option::is_none) => "–".to_string(),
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

    /// Returns the badges of the needs that a cell meets.
    pub fn badges(&self, cell: usize) -> Html {
        self.needs(cell).map(badge).collect()
    }

    /// Returns the indexes of the needs that a cell meets.
    pub fn needs(&self, cell: usize) -> impl Iterator<Item = usize> {
        let all = self.sheet.use_case_options.iter().enumerate();
        all.filter(move |(_, offer)| offer.cell == Some(cell)).map(|(index, _)| index)
    }

    /// Describes a cell, whose settings are called `name`, with its figures in `columns`.
    pub fn describe_briefly(
        &self,
        cell: usize,
        name: &str,
        columns: impl Iterator<Item = usize>,
    ) -> String {
        let mut text = format!("{name}.");
        for column in columns {
            let figure = match self.reading(cell, column) {
                Some(reading) if reading.is_final => reading.text.clone(),
                Some(reading) => format!("{} so far", reading.text),
                None => "not measured".to_string(),
            };
            text += &format!(" {}: {figure}.", self.sheet.columns[column].label);
        }
        text
    }

    /// Describes a cell, whose settings are called `name`, with all its figures and marks.
    pub fn describe(&self, cell: usize, name: &str) -> String {
        let mut text = self.describe_briefly(cell, name, 0..self.sheet.columns.len());
        for offer in self.sheet.use_case_options.iter().filter(|offer| offer.cell == Some(cell)) {
            text += &format!(" Meets the need: {}.", offer.use_case.title);
        }
        if self.sheet.previous_cell == Some(cell) {
            text += " Your value before.";
        }
        text
    }

    /// Returns the cell that was set last.
    pub fn asked(&self) -> usize {
        self.asked.get().unwrap_or(0)
    }

    /// Gives the learner's run the settings of a cell.
    pub fn set(&self, cell: usize) {
        if self.asked.replace(Some(cell)) == Some(cell) {
            return;
        }
        let texts = self.sheet.cells[cell].settings.iter().map(|(_, text)| text.clone());
        let mut all: Vec<_> = self.sheet.setting_names.iter().copied().zip(texts).collect();
        self.send.emit(match all.pop_if(|_| self.sheet.setting_names.len() == 1) {
            Some((name, text)) => Action::SetParam(name, Some(text)),
            None => Action::SetParams(all),
        });
    }

    /// Returns the cell with a failure in this column whose `distance` is the least.
    pub fn nearest_failure(
        &self,
        column: usize,
        distance: impl Fn(usize) -> usize,
    ) -> Option<usize> {
        let fails =
            |cell: &usize| self.reading(*cell, column).is_some_and(|it| it.failing_seed.is_some());
        (0..self.sheet.cells.len()).filter(fails).min_by_key(|cell| distance(*cell))
    }

    /// The button that plays a counted failure, if the figure has one. `place` follows its label.
    pub fn show_one(&self, cell: usize, column: usize, place: &str) -> Option<Html> {
        let (seed, owner) = (self.reading(cell, column)?.failing_seed?, self.owners[cell][column]?);
        let id = self.sheet.columns[column].id;
        let title = self.sheet.column(owner, id)?.failure_demo.as_ref()?.title.clone();
        let showing = DemonstrationSpec {
            subject: Subject::CountedRun(id.to_string(), seed),
            settings: self.sheet.cells[owner].settings.clone(),
            secondary_settings: self.sheet.changed_assumptions.clone(),
        };
        let onclick = self.send.reform(move |event: MouseEvent| {
            // A click on a row would also set its value.
            event.stop_propagation();
            Action::ShowDemonstration(Some(showing.clone()))
        });
        Some(html! {
            <button class="show-one" data-test={format!("show-one-{id}")} {title} {onclick}>
                { icon("play") }<span>{ format!("Show me{place}") }</span>
            </button>
        })
    }
}

/// Returns the handler of the arrow keys, Home and End for cells in rows of `width`. `up` is the
/// number of rows by which ↑ moves.
pub fn on_keys(figures: &Shared<Figures>, width: usize, up: isize) -> Callback<KeyboardEvent> {
    let figures = figures.clone();
    Callback::from(move |event: KeyboardEvent| {
        let (from, last) = (figures.asked(), figures.sheet.cells.len() - 1);
        let moved = |by: isize| from.checked_add_signed(by).filter(|to| *to <= last);
        let in_row = |by: isize| moved(by).filter(|to| width == 1 || to / width == from / width);
        let to = match event.key().as_str() {
            _ if event.alt_key() || event.ctrl_key() || event.meta_key() => return,
            "ArrowLeft" => in_row(-1),
            "ArrowRight" => in_row(1),
            "ArrowUp" => moved(up * width.cast_signed()),
            "ArrowDown" => moved(-up * width.cast_signed()),
            "Home" => Some(0),
            "End" => Some(last),
            _ => return,
        };
        event.prevent_default();
        let Some(to) = to else { return };
        focus(&format!(".values-body [data-cell='{to}']"));
        figures.set(to);
    })
}

/// The mark of the need with this index.
pub fn badge(index: usize) -> Html {
    html! { <i class="need-mark" aria-hidden="true">{ index + 1 }</i> }
}

/// A bar whose length is `share` of the full one.
pub fn bar(share: f64) -> Html {
    html! { <i class="values-bar" style={format!("--share:{share:.2}")}></i> }
}
