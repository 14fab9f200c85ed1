//! **All values** as a chart: what it assumes, the assumptions that it cannot meet, and its saved
//! file. A picture of curves also gets the table there, because it names only one figure of each.

use super::Description;
use super::figures::ChartFigures;
use crate::Session;
use crate::trade_offs::{
    ChangedAssumptions, ChartCell, FigureUnit, MeasurementPlan, SettingChart, TradeOffs,
    UseCaseOption,
};
use lesson::kit::words::capitalize;
use lesson::link::Link;
use view::handout::{Block, Cell, Handout, Table, csv_number};

/// The settings of a picture of **All values**.
#[derive(Clone, PartialEq)]
pub struct Entry {
    /// One setting, or the two of a grid.
    pub names: Vec<&'static str>,
    pub labels: Vec<&'static str>,
    pub is_choice: bool,
}

impl Entry {
    pub fn title(&self) -> String {
        format!("All values of {}", self.labels.join(" and "))
    }
}

/// Describes `sheet`, which the learner has asked for with the assumptions `wanted`.
pub fn describe(
    session: &Session,
    declared: TradeOffs,
    (entry, sheet): (&Entry, &SettingChart),
    wanted: &ChangedAssumptions,
) -> Description {
    let meaning = |(name, label): (&&str, &&str)| {
        let about = session.declared.params.get(name)?.about;
        (!about.is_empty()).then(|| format!("{label}: {about}."))
    };
    let meanings = Vec::from_iter(entry.names.iter().zip(&entry.labels).filter_map(meaning));
    let (mut chosen, mut named) = (Vec::new(), entry.names.clone());
    for control in &sheet.assumption_controls {
        let option = control.options.iter().find(|(value, _)| *value == control.chosen);
        chosen.extend(option.map(|(_, shown)| format!("{}: {shown}.", control.label)));
        named.push(control.name);
    }
    let probes = sheet.measurement_plans();
    let runs = runs(&probes, sheet, entry);
    let links: Vec<Link> = probes.into_iter().map(|plan| plan.link).collect();
    let unmet = wanted.iter().filter_map(|it| unmet(session, declared, sheet, it));
    Description {
        title: entry.title(),
        warnings: sheet.broken_rules.clone().into_iter().chain(unmet).collect(),
        lead: format!("Assumes {} {runs}", sheet.picture.assumptions_text),
        notes: Vec::new(),
        method: vec![
            meanings.join(" "),
            chosen.join(" "),
            session.settings().shared_settings(&links, &named),
        ],
    }
}

/// Says so if `sheet` does not assume the value `text` for `name`.
fn unmet(
    session: &Session,
    declared: TradeOffs,
    sheet: &SettingChart,
    (name, text): &(String, String),
) -> Option<String> {
    let (params, values) = (&session.declared.params, &session.declared.values);
    let used = sheet.changed_assumptions.iter().find(|(other, _)| other == name);
    let fault = sheet.picture.planned_fault.as_ref().map(|it| &it.size);
    if let Some((size, (_, nearest))) = fault.filter(|size| size.name == name).zip(used) {
        return size.parse(text, values).is_err().then(|| {
            format!("{} cannot be {text} with these settings, so {nearest} is assumed.", size.label)
        });
    }
    if used.is_some() || text == "0" {
        return None;
    }
    // It may belong to another chart.
    let applies = |name| params.get(name).is_some_and(|it| it.applies(values));
    let others = declared.settings.iter().filter(|setting| applies(setting.name));
    let mut all = others.flat_map(|setting| (setting.picture)(values).assumptions);
    let label = all.find(|it| it.name == name).map_or(&**name, |it| it.label);
    Some(format!("This chart cannot assume “{}”.", [label, text].join(" ").trim()))
}

/// Says how many runs are behind a figure.
fn runs(probes: &[MeasurementPlan], sheet: &SettingChart, entry: &Entry) -> String {
    let all = || probes.iter().map(|probe| probe.runs);
    let text = |runs: Option<u32>| FigureUnit::Count("run", "runs").text(runs.map(f64::from));
    let (least, most) = (all().min().unwrap_or(1), all().max());
    let noun = if entry.is_choice { "figure" } else { "dot" };
    if sheet.picture.grid_axis_settings.is_some() {
        let squares = sheet.cells.iter().filter_map(|cell| cell.columns.first());
        let squares = squares.filter(|it| it.text_if_missing.is_none()).map(|it| it.runs);
        format!("{} per square.", text(squares.min()))
    } else if Some(least) == most {
        format!("{} per {noun}.", text(most))
    } else {
        format!("Up to {} per {noun}.", text(most))
    }
}

/// Returns the display name of an option, or else its keyword.
pub fn option_name(own: &ChartCell) -> String {
    let is_keyword = own.label == own.settings[0].1;
    if is_keyword { own.label.replace('-', " ") } else { own.label.clone() }
}

/// Returns the saved file. `picture` has the grid or the curves, which the page lays out.
pub fn handout(figures: &ChartFigures, entry: &Entry, picture: Vec<Block>) -> Handout {
    let (sheet, mut blocks) = (&figures.sheet, picture);
    if figures.state() != "final" {
        let text = "This was saved while it was being measured, so the figures are not final.";
        blocks.insert(0, Block::Warning(text.to_string()));
    }
    if entry.labels.len() == 1 {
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
    let missing = Some(&sheet.picture.missing_needs).filter(|text| !text.is_empty());
    blocks.extend(missing.cloned().map(Block::Paragraph));
    figures.description.handout(blocks, records(figures, entry))
}

/// Returns `content` with the marks that the value with this index has on the page.
pub fn marked(figures: &ChartFigures, cell: usize, content: Cell) -> Cell {
    let (class, remark) = figures.mark(cell).unzip();
    let badges = figures.needs(cell).collect();
    Cell { remark: remark.unwrap_or_default(), badges, ..content }.with_class(class)
}

fn table(figures: &ChartFigures, entry: &Entry) -> Table {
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
fn value_names(figures: &ChartFigures, entry: &Entry, cell: usize) -> Vec<String> {
    let own = &figures.sheet.cells[cell];
    match &own.settings[..] {
        [_] if entry.is_choice => vec![capitalize(&option_name(own))],
        [_] => vec![own.label.clone()],
        all => all.iter().map(|(_, value)| value.clone()).collect(),
    }
}

/// Returns a record for each value. A figure is a bare number, whose unit is in its heading.
fn records(figures: &ChartFigures, entry: &Entry) -> Vec<Vec<String>> {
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
