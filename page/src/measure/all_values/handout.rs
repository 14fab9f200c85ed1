//! The saved file of **All values**: its picture, its needs and its assumptions. A picture of
//! curves also gets the table, because it names only one figure of each.

use super::figures::{Figures, Shared};
use super::rows::option_name;
use super::{curves, grid, with_results};
use crate::measure::chart::Entry;
use crate::measure::place::values_id;
use crate::save::offer::{Savable, Subject};
use crate::text::capitalize;
use lesson::link::Link;
use session::Session;
use session::trade_offs::{FigureUnit, UseCaseOption};
use std::rc::Rc;
use view::handout::{Block, Cell, Handout, Table, csv_number};
use yew::prelude::*;

/// Offers the figures so far. `assumes` is the sentence below the picture.
pub fn savable(entry: &Entry, figures: Shared<Figures>, assumes: &str) -> Html {
    let subject = if entry.is_choice { Subject::Table } else { Subject::Chart };
    let (name, entry, assumes) = (values_id(entry.names[0]), entry.clone(), assumes.to_string());
    let content = move |session: Rc<Session>| handout(&session, &entry, &figures, &assumes);
    html! { <Savable {subject} {name} content={Callback::from(content)} /> }
}

fn handout(session: &Session, entry: &Entry, figures: &Shared<Figures>, assumes: &str) -> Handout {
    let sheet = &figures.sheet;
    let mut blocks = Vec::from_iter(sheet.broken_rules.clone().map(Block::Warning));
    if figures.state() != "final" {
        let text = "This was saved while it was being measured, so the figures are not final.";
        blocks.push(Block::Warning(text.to_string()));
    }
    let meaning = |(name, label): (&&str, &&str)| {
        let about = session.declared.params.get(name)?.about;
        (!about.is_empty()).then(|| format!("{label}: {about}."))
    };
    let meanings: Vec<String> = entry.names.iter().zip(&entry.labels).filter_map(meaning).collect();
    blocks.push(Block::Paragraph(meanings.join(" ")));
    if entry.labels.len() > 1 {
        blocks.extend(grid::handout::blocks(figures, &entry.labels));
    } else {
        if !entry.is_choice {
            blocks.push(Block::Drawings(vec![curves::handout::drawing(figures, entry.labels[0])]));
        }
        blocks.push(Block::Table(table(figures, entry)));
    }
    if !sheet.use_case_options.is_empty() {
        blocks.push(Block::Heading("What do you need?".to_string()));
    }
    for (index, UseCaseOption { use_case, label, .. }) in sheet.use_case_options.iter().enumerate()
    {
        let text = format!("{}: {label}. {}", use_case.title, use_case.reason);
        blocks.push(Block::Numbered(index, text));
    }
    let (mut notes, mut named) = (vec![assumes.to_string()], entry.names.clone());
    if figures.state() == "final" {
        notes.extend(with_results(|all| sheet.notes(all)));
    }
    let mut chosen = Vec::new();
    for control in &sheet.assumption_controls {
        let option = control.options.iter().find(|(value, _)| *value == control.chosen);
        chosen.extend(option.map(|(_, shown)| format!("{}: {shown}.", control.label)));
        named.push(control.name);
    }
    let links: Vec<Link> = sheet.measurement_plans().into_iter().map(|plan| plan.link).collect();
    notes.extend([chosen.join(" "), session.settings().shared_settings(&links, &named)]);
    let (records, css) = (records(figures, entry), curves::CSS);
    Handout { title: entry.title(), blocks, notes, records, css, ..Handout::default() }
}

/// Returns `content` with the marks that the value with this index has on the page.
pub fn marked(figures: &Figures, cell: usize, content: Cell) -> Cell {
    let (class, remark) = figures.mark(cell).unzip();
    let badges = figures.needs(cell).collect();
    Cell { remark: remark.unwrap_or_default(), badges, ..content }.with_class(class)
}

fn table(figures: &Figures, entry: &Entry) -> Table {
    let sheet = &figures.sheet;
    let hue = |column: usize| Some(format!("hue-{column}"));
    let heading = |column: usize| {
        Cell::heading(sheet.columns[column].label).with_class(hue(column)).with_class(Some("hued"))
    };
    let columns = || 0..sheet.columns.len();
    let mut rows =
        vec![[Cell::heading(entry.labels[0])].into_iter().chain(columns().map(heading)).collect()];
    for cell in 0..sheet.cells.len() {
        let figure = |column: usize| {
            let bar = entry.is_choice.then(|| figures.share(cell, column));
            let plain = Cell { bar, ..Cell::new(figures.text(cell, column)) };
            plain.with_class(hue(column)).with_class(figures.mark(cell).map(|it| it.0))
        };
        let name = Cell::heading(value_names(figures, entry, cell).concat());
        rows.push([marked(figures, cell, name)].into_iter().chain(columns().map(figure)).collect());
    }
    Table(rows)
}

/// Returns the value of each setting of the cell with this index.
fn value_names(figures: &Figures, entry: &Entry, cell: usize) -> Vec<String> {
    let own = &figures.sheet.cells[cell];
    match &own.settings[..] {
        [_] if entry.is_choice => vec![capitalize(&option_name(own))],
        [_] => vec![own.label.clone()],
        all => all.iter().map(|(_, value)| value.clone()).collect(),
    }
}

/// Returns a record for each value. A figure is a bare number, whose unit is in its heading.
fn records(figures: &Figures, entry: &Entry) -> Vec<Vec<String>> {
    let sheet = &figures.sheet;
    let mut all = vec![entry.labels.iter().map(ToString::to_string).collect::<Vec<_>>()];
    all.extend((0..sheet.cells.len()).map(|cell| value_names(figures, entry, cell)));
    for (index, column) in sheet.columns.iter().enumerate() {
        let (unit, factor) = match figures.column(index).next().map(|it| it.unit) {
            None | Some(FigureUnit::Number) => (None, 1.0),
            Some(FigureUnit::Count(_, many)) => (Some(many), 1.0),
            Some(FigureUnit::Millis) => (Some("ms"), 1.0),
            Some(FigureUnit::Dollars) => (Some("$"), 1.0),
            Some(FigureUnit::Share) => (Some("%"), 100.0),
        };
        // On the page, a label such as "99th percentile" continues the one before it.
        let is_shared = sheet.columns.iter().filter(|it| it.label == column.label).count() > 1;
        let label = match index.checked_sub(1).filter(|_| is_shared) {
            Some(before) => format!("{}, {}", sheet.columns[before].label, column.label),
            None => column.label.to_string(),
        };
        all[0].push(unit.map_or(label.clone(), |unit| format!("{label} ({unit})")));
        for (cell, record) in all[1..].iter_mut().enumerate() {
            // A rare failure has the value 0, which would pass for an impossible one.
            let reading = figures.reading(cell, index).filter(|it| !it.is_rare);
            let number = reading.and_then(|it| it.value).map(|value| csv_number(value * factor));
            record.push(number.unwrap_or_else(|| figures.text(cell, index)));
        }
    }
    all
}
