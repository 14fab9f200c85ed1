//! The values that **All values** shows for a setting, and the runs behind each of their figures.

use super::{
    CIRCUMSTANCES, Column, FaultPlan, MeasuredFigure, MeasurementPlan, Measurements, Picture,
    PlannedFault, Setting, UseCase, design, is_valid, named_value, with_query,
};
use crate::settings::change::value_name;
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::statement::Statements;
use lesson::{AnyLesson, Kind, Param, Params, Value, Values, setting_change};
use measure::survey::values_to_try;
use measure::wording::broken_rules;
use sim::sorted::sort_by_key;
use std::rc::Rc;

/// The [assumptions](super::Assumption) that the learner has changed, as (name, value) pairs.
pub type ChangedAssumptions = Vec<(String, String)>;

/// One value of a setting, or one square of a grid.
#[derive(Clone, Debug)]
pub struct ChartCell {
    /// The setting, or the two of a grid, as (name, value in a link) pairs.
    pub settings: Vec<(String, String)>,
    /// The display name of the first setting's value.
    pub label: String,
    /// All settings of its runs, before a column's query is added.
    pub values: Values,
    /// The columns whose runs are valid with these settings.
    pub columns: Vec<Column>,
    /// The probes of each column.
    probes: Rc<Vec<Vec<MeasurementPlan>>>,
    link: Link,
}

impl ChartCell {
    /// Returns the run with this seed for each query of `column`.
    pub fn links(&self, column: &Column, seed: u32) -> Vec<Link> {
        let run = |query: &String| column.spread.run(&with_query(&self.link, query), seed);
        column.queries.iter().map(run).collect()
    }

    /// Returns the value of the setting `name` as a number. `None` for `off` and for an option.
    pub fn numeric_value(&self, name: &str) -> Option<i64> {
        amount(self.values.get(name))
    }
}

/// A [need](UseCase) as the picture offers it.
#[derive(Clone, Debug)]
pub struct UseCaseOption {
    pub use_case: UseCase,
    /// The settings that meet it, starting with those of the picture.
    pub settings: Vec<(&'static str, String)>,
    /// Their names and values: "R = 2 and W = 4".
    pub label: String,
    /// The index of the cell with these settings.
    pub cell: Option<usize>,
    /// Whether the learner has these settings.
    pub is_met: bool,
}

/// The control of an [assumption](super::Assumption).
#[derive(Clone, Debug)]
pub struct AssumptionControl {
    pub name: &'static str,
    pub label: &'static str,
    /// (value in a link, display name) pairs. The value at the start is always among them.
    pub options: Vec<(String, String)>,
    pub chosen: String,
}

/// A picture with its values.
#[derive(Clone, Debug)]
pub struct SettingChart {
    pub picture: Picture,
    /// The setting, or the two of a grid.
    pub setting_names: Vec<&'static str>,
    /// The columns for the learner's settings.
    pub columns: Vec<Column>,
    /// The values in ascending order. A grid has them row by row.
    pub cells: Vec<ChartCell>,
    /// The index of the cell with the value before the latest change, if that is another one.
    pub previous_cell: Option<usize>,
    /// The index of the cell with the learner's value.
    pub current_cell: Option<usize>,
    pub use_case_options: Vec<UseCaseOption>,
    pub assumption_controls: Vec<AssumptionControl>,
    /// The changed assumptions that this picture uses.
    pub changed_assumptions: ChangedAssumptions,
    /// The heading that names the rules that all runs break on purpose.
    pub broken_rules: Option<String>,
    pub(super) statements: Statements,
    /// The size of the picture's planned fault, or 0.
    fault_size: u64,
}

impl SettingChart {
    /// Lists the values of `setting` around the other settings of `wanted`. `marked` has the links
    /// before the latest change and now. Returns `None` if the setting does not apply.
    pub fn new(
        lesson: &dyn AnyLesson,
        setting: &Setting,
        links: (&Link, [Option<&Link>; 2]),
        assumed: &ChangedAssumptions,
    ) -> Option<SettingChart> {
        SettingChart::of(None, lesson, setting, links, (Some(0), assumed))
    }

    /// Like [`new`](Self::new), but takes unchanged cells from an `earlier` sheet. Listing and
    /// checking the runs of all of them takes longer than a frame. `size_in_run` is that of the
    /// planned fault.
    pub(super) fn of(
        earlier: Option<&SettingChart>,
        lesson: &dyn AnyLesson,
        setting: &Setting,
        (wanted, marked): (&Link, [Option<&Link>; 2]),
        (size_in_run, assumed): (Option<u64>, &ChangedAssumptions),
    ) -> Option<SettingChart> {
        let (params, link) = (lesson.params(), marked[1]?);
        let marked = marked.map(|link| link.map(|link| params.resolve(&link.params).0));
        let own = marked[1].as_ref()?;
        let first = params.get(setting.name).filter(|param| param.applies(own))?;
        let mut picture = (setting.picture)(own);
        let setting_names = picture.grid_axis_settings.map_or(vec![setting.name], Vec::from);
        let first = params.get(setting_names[0]).unwrap_or(first);
        let start =
            designs(&params, own, link, wanted).map(|it| with_query(&it, &picture.base_query));
        let mut changed_assumptions = assumed.clone();
        changed_assumptions.retain(|(name, value)| {
            let is_setting = params.get(name).is_some();
            let mut all = picture.assumptions.iter().filter(|it| is_setting && it.name == name);
            all.any(|it| it.options.iter().any(|(option, _)| option == value))
        });
        // Each value is set as the learner would set it, so that dependent settings move.
        let changed = |settings: &[(String, String)]| {
            let all = changed_assumptions.iter().chain(settings);
            let changes: Vec<_> = all.map(|(name, text)| (&**name, Some(&**text))).collect();
            let link = setting_change::apply(lesson, (&start[0], &start[1]), &changes).ok()?.link;
            let values = params.resolve(&link.params).0;
            // One spelling, so that the results are found again after a change.
            Some((Link { params: params.non_default_pairs(&values), ..link }, values))
        };
        let around = changed(&[])?.1;
        let chosen_fault = chosen_fault(&picture, assumed, &around);
        let start_size = size_in_run.unwrap_or(0);
        let fault_size = chosen_fault.as_ref().map_or(start_size, |(size, _)| *size);
        if let Some(advise) = picture.planned_fault.as_ref().map(|fault| fault.advise) {
            let plan = FaultPlan { size: fault_size, size_in_run, own, assumed: &around };
            picture = advise(picture, &plan);
        }
        let mut all: Vec<Vec<(String, String)>> = vec![Vec::new()];
        for name in &setting_names {
            let param = params.get(name)?;
            let mut texts = listed_values(&params, param, &picture, &around, &marked);
            texts.dedup();
            let with = |text: &String, known: &Vec<(String, String)>| {
                [known.clone(), vec![(name.to_string(), text.clone())]].concat()
            };
            all = texts.iter().flat_map(|text| all.iter().map(|known| with(text, known))).collect();
        }
        let earlier =
            earlier.filter(|it| std::ptr::fn_addr_eq(it.picture.columns, picture.columns));
        let earlier = earlier.filter(|it| it.fault_size == fault_size);
        let known = earlier.map_or(&[][..], |it| &it.cells);
        let cell = |settings: Vec<(String, String)>| {
            let (link, values) = changed(&settings)?;
            let label = value_name(lesson.storyboard(), first, values.get(first.name));
            let is_same = |it: &&ChartCell| it.settings == settings && it.link == link;
            if let Some(known) = known.iter().find(is_same) {
                return Some(known.clone());
            }
            let is_diagonal = settings.iter().all(|it| it.1 == settings[0].1);
            let mut all = picture.columns_under(&values, fault_size);
            all.retain(|column| column.only_relevant_setting.is_none() || is_diagonal);
            let measured = all.iter().map(|column| (column.clone(), probes(&link, &all, column)));
            let fits = |probe: &MeasurementPlan| is_valid(lesson, &params, &probe.link);
            let (columns, probes) = measured.filter(|(_, probes)| probes.iter().all(fits)).unzip();
            Some(ChartCell { settings, label, values, columns, probes: Rc::new(probes), link })
        };
        let cells: Vec<ChartCell> = all.into_iter().filter_map(cell).collect();
        let find = |values: &Values| {
            let is_same = |it: &ChartCell, name: &str| it.values.get(name) == values.get(name);
            cells.iter().position(|it| setting_names.iter().all(|name| is_same(it, name)))
        };
        let [before, current_cell] = marked.each_ref().map(|values| find(values.as_ref()?));
        let offer = |need: &UseCase| {
            let asked = Link::parse(&format!("{}?{}", link.pattern, need.settings_query)).params;
            let settings = asked.into_iter().filter_map(|it| Some((params.get(&it.0)?.name, it.1)));
            let mut settings: Vec<_> = settings.collect();
            sort_by_key(&mut settings, |(name, _)| i64::from(!setting_names.contains(name)));
            let values = params.resolve(&with_query(link, &need.settings_query).params).0;
            let label = |(name, _): &(&str, _)| named_value(lesson, &params, name, &values);
            let label = english_list(&settings.iter().filter_map(label).collect::<Vec<_>>());
            // A cell that is measured without one of the settings does not meet the need.
            let is_shown = |cell: &usize| {
                settings.iter().all(|(name, _)| cells[*cell].values.get(name) == values.get(name))
                    && settings.first().is_some_and(|(name, _)| setting_names.contains(name))
            };
            let is_met = settings.iter().all(|(name, _)| own.get(name) == values.get(name));
            let cell = find(&values).filter(is_shown);
            UseCaseOption { use_case: need.clone(), settings, label, cell, is_met }
        };
        let broken_rules = broken_rules(&params, &around);
        // A need's card makes a promise that only the whole algorithm keeps.
        let needs = picture.use_cases.iter().filter(|_| broken_rules.is_none());
        let use_case_options = needs.map(offer).collect();
        if broken_rules.is_some() {
            picture.missing_needs.clear();
        }
        changed_assumptions.extend(chosen_fault.map(|(_, pair)| pair));
        Some(SettingChart {
            use_case_options,
            broken_rules,
            statements: lesson.tables().statements,
            assumption_controls: controls(
                lesson,
                &picture,
                [&params.resolve(&start[0].params).0, &around],
                [start_size, fault_size],
            ),
            columns: picture.columns_under(&around, fault_size),
            previous_cell: before.filter(|_| before != current_cell),
            picture,
            setting_names,
            cells,
            current_cell,
            changed_assumptions,
            fault_size,
        })
    }

    /// Returns the index of the cell that measures the column `id` for `cell`, and that of the
    /// column in it. In a grid, a figure that depends on one setting is measured where both
    /// settings have its value.
    pub fn measuring_cell(&self, cell: usize, id: &str) -> Option<(usize, usize)> {
        let own = self.cells.get(cell)?;
        let along = self
            .columns
            .iter()
            .find(|column| column.id == id)
            .and_then(|it| it.only_relevant_setting);
        let has_column = |at: usize| {
            let is_same = |name| self.cells[at].values.get(name) == own.values.get(name);
            let column = self.cells[at].columns.iter().position(|column| column.id == id)?;
            along.is_none_or(is_same).then_some((at, column))
        };
        has_column(cell).or_else(|| along.and_then(|_| (0..self.cells.len()).find_map(has_column)))
    }

    /// Returns the column `id` of the cell with this index.
    pub fn column(&self, cell: usize, id: &str) -> Option<&Column> {
        self.measuring_cell(cell, id).map(|(cell, column)| &self.cells[cell].columns[column])
    }

    /// Returns the runs of the whole picture.
    pub fn measurement_plans(&self) -> Vec<MeasurementPlan> {
        let mut all: Vec<MeasurementPlan> = Vec::new();
        for probe in self.cells.iter().flat_map(|cell| cell.probes.iter().flatten()) {
            if !all.contains(probe) {
                all.push(probe.clone());
            }
        }
        all
    }

    /// Returns the figure in the column `id` of the cell with this index, once it has a first one.
    pub fn measured_figure(
        &self,
        cell: usize,
        id: &str,
        all: &Measurements,
    ) -> Option<MeasuredFigure> {
        let (cell, column) = self.measuring_cell(cell, id)?;
        all.reading(&self.cells[cell].columns[column], &self.cells[cell].probes[column])
    }
}

/// Returns the designs of the learner's `link` and of what they `wanted`. The latter keeps the
/// values from which a setting had to move.
fn designs(params: &Params, own: &Values, link: &Link, wanted: &Link) -> [Link; 2] {
    let now = design(params, link);
    let has_moved = |name: &str, text: &str| {
        params.get(name).is_some_and(|param| param.text(own.get(name)) != text)
            && link.param(name) != Some(text)
            && !CIRCUMSTANCES.contains(&name)
    };
    let mut params = wanted.params.clone();
    params.retain(|(name, text)| now.param(name).is_some() || has_moved(name, text));
    [now.clone(), Link { params, ..now }]
}

/// Returns a probe for each query of `column`, with the figures of all `columns` that share it.
fn probes(link: &Link, columns: &[Column], column: &Column) -> Vec<MeasurementPlan> {
    let probe = |query: &String| {
        let sharing =
            columns.iter().filter(|it| it.queries.contains(query) && it.spread == column.spread);
        let runs = sharing.clone().map(|it| it.runs).max().unwrap_or(1);
        let link = (with_query(link, query), column.spread);
        MeasurementPlan::new(link, sharing.map(|it| &it.figure.source), runs)
    };
    column.queries.iter().map(probe).collect()
}

/// Returns the size that `assumed` gives the planned fault, or the nearest possible one, and that
/// assumption.
fn chosen_fault(
    picture: &Picture,
    assumed: &ChangedAssumptions,
    values: &Values,
) -> Option<(u64, (String, String))> {
    let param = &picture.planned_fault.as_ref()?.size;
    let (name, text) = assumed.iter().rfind(|(name, _)| name == param.name)?;
    let size = param.nearest_valid(text, values).ok()?;
    Some((amount(size)?.cast_unsigned(), (name.clone(), param.text(size))))
}

/// Returns the controls of the assumptions that apply, given the settings and the sizes of the
/// planned fault without and with the learner's changes to them.
fn controls(
    lesson: &dyn AnyLesson,
    picture: &Picture,
    [start, now]: [&Values; 2],
    fault_sizes: [u64; 2],
) -> Vec<AssumptionControl> {
    let params = lesson.params();
    let control = |&super::Assumption { name, label, options }| {
        let (param, [first, chosen]) = match &picture.planned_fault {
            Some(PlannedFault { size, .. }) if size.name == name => {
                (size, fault_sizes.map(|it| size.value_from_amount(it.cast_signed())))
            }
            _ => (params.get(name).filter(|it| it.applies(now))?, [start.get(name), now.get(name)]),
        };
        let option = |(text, shown): &(&str, &str)| {
            Some((param.parse(text, now).ok()?, text.to_string(), shown.to_string()))
        };
        let mut all: Vec<_> = options.iter().filter_map(option).collect();
        for value in [first, chosen] {
            if all.iter().all(|(known, ..)| *known != value) {
                let at = all.partition_point(|(known, ..)| amount(*known) <= amount(value));
                let shown = value_name(lesson.storyboard(), param, value);
                all.insert(at, (value, param.text(value), shown));
            }
        }
        let chosen = all.iter().find(|(value, ..)| *value == chosen)?.1.clone();
        let options = all.into_iter().map(|(_, text, shown)| (text, shown)).collect();
        Some(AssumptionControl { name, label, options, chosen }).filter(|it| it.options.len() > 1)
    };
    picture.assumptions.iter().filter_map(control).collect()
}

fn amount(value: Value) -> Option<i64> {
    match value {
        Value::Number(amount) => Some(amount),
        Value::Span(span) => Some(span.0.cast_signed()),
        _ => None,
    }
}

/// Returns the valid values of `param` that `picture` lists or needs, and those of `marked`.
fn listed_values(
    params: &Params,
    param: &Param,
    picture: &Picture,
    values: &Values,
    marked: &[Option<Values>; 2],
) -> Vec<String> {
    let mut texts = picture.setting_values.clone();
    if texts.is_empty() {
        // Around the default, so that the values stay the same when the learner picks one.
        let mut others = params.non_default_pairs(values);
        others.retain(|(name, _)| name != param.name);
        texts = values_to_try(params, &params.resolve(&others).0, param.name).unwrap_or_default();
    }
    let needed = picture.use_cases.iter().flat_map(|need| need.settings_query.split('&'));
    let needed = needed.filter_map(|it| it.strip_prefix(param.name)?.strip_prefix('='));
    texts.extend(needed.map(String::from));
    texts.extend(marked.iter().flatten().map(|it| param.text(it.get(param.name))));
    let mut all: Vec<Value> = texts.iter().filter_map(|it| param.parse(it, values).ok()).collect();
    sort_by_key(&mut all, |value| match (*value, param.kind) {
        (Value::Choice(word), Kind::Choice(words)) => {
            words.iter().take_while(|(other, _)| *other != word).count() as i64
        }
        _ => amount(*value).unwrap_or(i64::MAX),
    });
    all.dedup();
    all.into_iter().map(|value| param.text(value)).collect()
}
