//! The values that **All values** shows for a setting, and the runs behind each of their figures.

use super::{Column, Measurements, Picture, Probe, Reading, Setting, design, is_valid, with_query};
use crate::change::value_name;
use crate::lesson::{AnyLesson, Kind, Param, Params, Value, Values, setting_change};
use crate::link::Link;
use crate::sim::sorted::sort_by_key;
use crate::survey::values_to_try;

/// The [assumptions](super::Assumption) that the learner has changed, as (name, value) pairs.
pub type Assumed = Vec<(String, String)>;

/// One value of a setting, or one square of a grid.
#[derive(Clone, Debug)]
pub struct Cell {
    /// The setting, or the two of a grid, as (name, value in a link) pairs.
    pub settings: Vec<(String, String)>,
    /// The display name of the first setting's value.
    pub label: String,
    /// All settings of its runs, before a column's query is added.
    pub values: Values,
    /// The columns whose runs are valid with these settings.
    pub columns: Vec<Column>,
    link: Link,
}

impl Cell {
    pub(super) fn links(&self, column: &Column) -> Vec<Link> {
        column.queries.iter().map(|query| with_query(&self.link, query)).collect()
    }
}

/// A picture with its values.
#[derive(Clone, Debug)]
pub struct Sheet {
    pub picture: Picture,
    /// The settings that the runs assume, before any value is chosen.
    pub assumed: Values,
    /// The values in ascending order. A grid has them row by row.
    pub cells: Vec<Cell>,
    /// The index of the cell with the value before the latest change, if that is another one.
    pub before: Option<usize>,
    /// The index of the cell with the learner's value.
    pub now: Option<usize>,
}

impl Sheet {
    /// Lists the values of `setting` around the other settings of `wanted`. `marked` has the links
    /// before the latest change and now. Returns `None` if the setting does not apply.
    pub fn new(
        lesson: &dyn AnyLesson,
        setting: &Setting,
        (wanted, marked): (&Link, [Option<&Link>; 2]),
        assumed: &Assumed,
    ) -> Option<Sheet> {
        let params = lesson.params();
        let marked = marked.map(|link| link.map(|link| params.resolve(&link.params).0));
        let own = marked[1].as_ref()?;
        params.get(setting.name).filter(|param| param.applies(own))?;
        let picture = (setting.picture)(own);
        let names = picture.grid.map_or(vec![setting.name], Vec::from);
        // Without the varied settings, the runs stay the same when the learner picks another value.
        let start = names.iter().fold(wanted.clone(), |link, name| link.with_param(name, None));
        let start = with_query(&design(&params, &start), &picture.base);
        let offered = assumed.iter().filter(|(name, value)| {
            let mut all = picture.assumptions.iter().filter(|it| it.name == name);
            all.any(|it| it.options.iter().any(|(option, _)| option == value))
        });
        let start = changed(lesson, &start, &offered.cloned().collect::<Vec<_>>())?;
        let assumed = params.resolve(&start.params).0;
        let mut all: Vec<Vec<(String, String)>> = vec![Vec::new()];
        for name in &names {
            let texts = listed_values(&params, params.get(name)?, &picture, &assumed, &marked);
            let with = |text: &String, known: &Vec<(String, String)>| {
                [known.clone(), vec![(name.to_string(), text.clone())]].concat()
            };
            all = texts.iter().flat_map(|text| all.iter().map(|known| with(text, known))).collect();
        }
        let first = params.get(names[0])?;
        let cell = |settings: Vec<(String, String)>| {
            let link = changed(lesson, &start, &settings)?;
            let values = params.resolve(&link.params).0;
            let label = value_name(lesson.storyboard(), first, values.get(first.name));
            let mut cell = Cell { settings, label, columns: Vec::new(), link, values };
            let mut columns = (picture.columns)(&cell.values);
            let is_diagonal = cell.settings.iter().all(|it| it.1 == cell.settings[0].1);
            columns.retain(|column| {
                (column.along.is_none() || is_diagonal)
                    && cell.links(column).iter().all(|link| is_valid(lesson, &params, link))
            });
            cell.columns = columns;
            Some(cell)
        };
        let cells: Vec<Cell> = all.into_iter().filter_map(cell).collect();
        let [before, now] = marked.map(|values| {
            let values = values?;
            cells
                .iter()
                .position(|it| names.iter().all(|name| it.values.get(name) == values.get(name)))
        });
        Some(Sheet { picture, assumed, cells, before: before.filter(|_| before != now), now })
    }

    /// Returns the cell that has the column `id` for `cell`. In a grid, a figure that depends on
    /// one setting is measured where both settings have its value.
    fn owner(&self, cell: usize, id: &str) -> Option<(&Cell, &Column)> {
        let own = self.cells.get(cell)?;
        let candidates = [own].into_iter().chain(&self.cells);
        let mut all = candidates.flat_map(|cell| cell.columns.iter().map(move |it| (cell, it)));
        all.find(|(cell, column)| {
            let is_same = |name: &str| cell.values.get(name) == own.values.get(name);
            column.id == id && column.along.map_or(std::ptr::eq(*cell, own), is_same)
        })
    }

    /// Returns the column `id` of the cell with this index.
    pub fn column(&self, cell: usize, id: &str) -> Option<&Column> {
        Some(self.owner(cell, id)?.1)
    }

    /// Returns the runs of the whole picture.
    pub fn probes(&self) -> Vec<Probe> {
        let own =
            |cell: &Cell| cell.columns.iter().flat_map(|it| probes(cell, it)).collect::<Vec<_>>();
        let mut all: Vec<Probe> = Vec::new();
        for probe in self.cells.iter().flat_map(own) {
            if !all.contains(&probe) {
                all.push(probe);
            }
        }
        all
    }

    pub(super) fn probes_of(&self, cell: usize, id: &str) -> Vec<Probe> {
        self.owner(cell, id).map(|(cell, column)| probes(cell, column)).unwrap_or_default()
    }

    /// Returns the figure in the column `id` of the cell with this index, once it has a first one.
    pub fn reading(&self, cell: usize, id: &str, all: &Measurements) -> Option<Reading> {
        all.reading(self.column(cell, id)?, &self.probes_of(cell, id))
    }
}

/// Returns a probe for each query of `column`, with the figures of all columns that share it.
fn probes(cell: &Cell, column: &Column) -> Vec<Probe> {
    let probe = |(query, link): (&String, Link)| {
        let sharing = cell.columns.iter().filter(|it| it.queries.contains(query));
        let runs = sharing.clone().map(|it| it.runs).max().unwrap_or(1);
        Probe::new(link, sharing.map(|it| &it.figure.source), runs)
    };
    column.queries.iter().zip(cell.links(column)).map(probe).collect()
}

/// Sets `settings` as the learner would, so that dependent settings move.
fn changed(lesson: &dyn AnyLesson, link: &Link, settings: &[(String, String)]) -> Option<Link> {
    let changes: Vec<_> = settings.iter().map(|(name, text)| (&**name, Some(&**text))).collect();
    if changes.is_empty() {
        return Some(link.clone());
    }
    Some(setting_change::apply(lesson, (link, link), &changes).ok()?.link)
}

/// Returns the valid values of `param` that `picture` lists, and those of `marked`.
fn listed_values(
    params: &Params,
    param: &Param,
    picture: &Picture,
    values: &Values,
    marked: &[Option<Values>; 2],
) -> Vec<String> {
    let mut texts = picture.values.clone();
    if texts.is_empty() {
        texts = values_to_try(params, values, param.name).unwrap_or_default();
    }
    texts.extend(marked.iter().flatten().map(|it| param.text(it.get(param.name))));
    let mut all: Vec<Value> = texts.iter().filter_map(|it| param.parse(it, values).ok()).collect();
    sort_by_key(&mut all, |value| match (*value, param.kind) {
        (Value::Number(amount), _) => amount,
        (Value::Span(span), _) => span.0.cast_signed(),
        (Value::Choice(word), Kind::Choice(words)) => {
            words.iter().take_while(|(other, _)| *other != word).count() as i64
        }
        _ => i64::MAX,
    });
    all.dedup();
    all.into_iter().map(|value| param.text(value)).collect()
}
