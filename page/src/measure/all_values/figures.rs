//! Helpers for the grid, the curves and the rows: a value's accessible name, its badges, and the
//! functions that select it and draw its **Show me** button.

use crate::browser::focus;
use crate::widgets::icon::icon;
use session::charts::figures::ChartFigures;
use session::showing::{DemonstrationSpec, Subject};
use session::{Action, Set, Show};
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

/// The figures with their controls.
pub struct Figures {
    chart: ChartFigures,
    /// The cell that was set last, whose run may still be computed.
    asked: Cell<Option<usize>>,
    send: Callback<Action>,
}

impl Deref for Figures {
    type Target = ChartFigures;

    fn deref(&self) -> &ChartFigures {
        &self.chart
    }
}

impl Figures {
    pub fn new(chart: ChartFigures, send: Callback<Action>) -> Figures {
        Figures { asked: Cell::new(chart.sheet.current_cell), chart, send }
    }

    /// Returns the badges of the needs that a cell meets.
    pub fn badges(&self, cell: usize) -> Html {
        self.needs(cell).map(badge).collect()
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
            Some((name, text)) => Action::Set(Set::Param(name, Some(text))),
            None => Action::Set(Set::Params(all)),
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
        let (seed, owner) = (self.reading(cell, column)?.failing_seed?, self.owner(cell, column)?);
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
            Action::Show(Show::Demonstration(Some(showing.clone())))
        });
        Some(html! {
            <button class="show-one" name={id.to_string()} data-test={format!("show-one-{id}")}
                {title} {onclick}>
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
