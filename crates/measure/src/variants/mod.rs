//! The **Compare settings** table, which repeats the current run with other values of one setting.
//! This module picks the offered and preselected settings, and orders the rows. It also writes the
//! findings ("With every value, …") and the remarks on each value's side effects.
//!
//! Each column is one run, with the same seed, script and interventions. This example compares the
//! values `off`, `hints` and `sloppy`:
//!
//! ```text
//!                       off    hints   sloppy
//! messages sent          50       54       58
//! Clinic E at the end    v1       v2       v2
//! forced writes          11       11       11
//! ```
//!
//! Rows whose values differ come first, and rows with identical values come last.
//!
//! This module knows no pattern: the rows and cells come from the finished runs.

mod outcome;
mod table;
mod values;

use lesson::link::Link;
use lesson::live::whole_run;
use lesson::run::trace::InterventionSource;
use lesson::statement::violation_text_by_title;
use lesson::{AnyLesson, Group, Kind, Param, Params, Tone, Value, Values};
use serde::{Deserialize, Serialize};
use sim::sorted::sort_by_key;

use outcome::Fact;
pub use outcome::Outcome;

/// The runs of one link under several values of a parameter.
#[derive(Clone, Debug, PartialEq)]
pub struct VariantComparison {
    /// The link of the current run, without its view state.
    pub link: Link,
    /// The time at which the runs of free play end, as in a link.
    end: Option<String>,
    /// The parameter's name in links.
    pub param_name: &'static str,
    /// The parameter's label in the settings form.
    pub param_label: &'static str,
    /// One variant per value, in declared or ascending order.
    pub all: Vec<Variant>,
}

/// One value of the parameter, and the outcome of its run.
#[derive(Clone, Debug, PartialEq)]
pub struct Variant {
    /// The value, as text.
    pub value: String,
    /// The description of this value if the parameter is a choice. Otherwise empty.
    pub about: &'static str,
    /// Whether the current run has this value.
    pub is_current: bool,
    /// The link of the run with this value.
    pub link: Link,
    amount: Value,
    /// Descriptions of the other parameters and the interventions that change with this value.
    dependent_changes: Vec<String>,
    outcome: Option<Outcome>,
}

/// The run that the learner gets by choosing a value.
#[derive(Clone, Debug, PartialEq)]
pub struct Rerun {
    pub link: Link,
    /// Descriptions of the interventions that come or go with the value.
    pub remarks: Vec<String>,
}

/// Returns the run with a value of the compared parameter, or with its default for `None`. Without
/// a result, only that parameter changes.
pub type RerunFn<'r> = &'r dyn Fn(Option<&str>) -> Option<Rerun>;

/// The category of a line (a row of the comparison table), in display order.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub enum ComparisonCategory {
    /// A guarantee's final verdict.
    Guarantee,
    /// A metric that the pattern measures.
    Figure,
    /// A cost, such as the number of messages sent.
    Cost,
    /// A node's state at the end.
    Node,
    /// The end of the run: its number of events, its duration and the reason why it ended.
    End,
}

/// One run's entry in a line of the comparison.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Cell {
    /// A few words or a number.
    pub text: String,
    /// The tone, such as good or bad.
    pub tone: Tone,
    /// The event at which a guarantee was broken or reached, if the cell reports that.
    pub event: Option<u32>,
    /// That event as a link's `at`, which in free play is a time.
    pub moment: Option<String>,
}

/// One line of the comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct ComparisonLine {
    /// The line's category.
    pub topic: ComparisonCategory,
    /// The line's label.
    pub label: String,
    /// One cell per variant. `None` if its run is pending, or has no value for this line.
    pub cells: Vec<Option<Cell>>,
    /// Whether the finished runs differ in this line.
    pub differs: bool,
    /// The reason why a run has no figure or no verdict in this line.
    pub missing_reason: Option<String>,
}

impl VariantComparison {
    /// Plans a run for each value of `name`, with the seed of `link`. Returns `None` if there is no
    /// such parameter, or it has only one value.
    pub fn new(lesson: &dyn AnyLesson, link: &Link, name: &str) -> Option<VariantComparison> {
        VariantComparison::following(None, lesson, link, name, &|_| None)
    }

    /// Like [`new`](Self::new), with the runs that `rerun` returns. Keeps the columns of an
    /// `earlier` comparison if the value in `link` is one of them, and reuses its finished runs.
    pub fn following(
        earlier: Option<&VariantComparison>,
        lesson: &dyn AnyLesson,
        link: &Link,
        name: &str,
        rerun: RerunFn<'_>,
    ) -> Option<VariantComparison> {
        let params = lesson.params();
        let (param, present) = (params.get(name)?, params.resolve(&link.params).0);
        let earlier = earlier.filter(|it| it.param_name == name);
        let known = earlier.map_or(&[][..], |it| &it.all);
        let mut values: Vec<Value> = known.iter().map(|variant| variant.amount).collect();
        if !values.contains(&present.get(name)) {
            values = values::values_to_compare(param, &present);
        }
        let link = whole_run(&lesson.play_setup(), link);
        let mut next = VariantComparison::with_values(&params, &link, param, values, rerun);
        if earlier.is_some_and(|it| it.end == next.end) {
            for variant in &mut next.all {
                let old = known.iter().find(|old| old.link.same_run_in_any_order(&variant.link));
                variant.outcome = old.and_then(|old| old.outcome.clone());
            }
        }
        (next.all.len() > 1).then_some(next)
    }

    fn with_values(
        params: &Params,
        link: &Link,
        param: &Param,
        values: Vec<Value>,
        rerun: RerunFn<'_>,
    ) -> VariantComparison {
        let (end, link, param_name) = (link.cursor_event.clone(), link.run_inputs(), param.name);
        let (present, complaints) = params.resolve(&link.params);
        let default =
            params.resolve(&link.clone().with_param(param_name, None).params).0.get(param_name);
        let variant = |amount: Value| {
            let is_current = amount == present.get(param_name);
            let value = param.text(amount);
            let typed = (amount != default).then_some(value.as_str());
            let Rerun { link: other, remarks } = rerun(typed).unwrap_or_else(|| Rerun {
                link: link.clone().with_param(param_name, typed),
                remarks: Vec::new(),
            });
            let link = if is_current { link.clone() } else { other.run_inputs() };
            let (values, new) = params.resolve(&link.params);
            let others = params.iter().filter(|other| other.name != param_name);
            let changed = others.filter(|other| values.get(other.name) != present.get(other.name));
            let dependent_changes = changed.map(|other| {
                let part = format!("{}=", other.name);
                let why = new.iter().find(|why| why.part.starts_with(&part));
                let now = || format!("{} is {}", other.label, other.text(values.get(other.name)));
                let why = why.filter(|why| !complaints.contains(why));
                why.map_or_else(now, ToString::to_string)
            });
            let dependent_changes = dependent_changes.chain(remarks).collect();
            let about = choice_description(param, &value);
            Variant { value, about, is_current, link, amount, dependent_changes, outcome: None }
        };
        let all = values.into_iter().map(variant).collect();
        VariantComparison { link, end, param_name, param_label: param.label, all }
    }

    /// Simulates one more variant, starting with the current value. Returns false if none is left.
    pub fn advance(&mut self, lesson: &dyn AnyLesson) -> bool {
        let Some((at, link)) = self.pending_runs().into_iter().next() else { return false };
        self.set_outcome(at, Outcome::of(&link, &lesson.run(&link)));
        true
    }

    /// Returns the index and link of each variant that has not been run yet, starting with the
    /// current value.
    pub fn pending_runs(&self) -> Vec<(usize, Link)> {
        let open = self.all.iter().enumerate().filter(|(_, variant)| !variant.is_finished());
        let whole = |it: &Variant| Link { cursor_event: self.end.clone(), ..it.link.clone() };
        let mut open: Vec<_> = open.map(|(at, it)| (at, whole(it))).collect();
        sort_by_key(&mut open, |(at, _)| !self.all[*at].is_current);
        open
    }

    /// Stores the outcome of the run with this index.
    pub fn set_outcome(&mut self, at: usize, outcome: Outcome) {
        if let Some(variant) = self.all.get_mut(at) {
            variant.outcome = Some(outcome);
        }
    }

    /// Returns the number of finished runs.
    pub fn finished_count(&self) -> usize {
        self.all.iter().filter(|variant| variant.is_finished()).count()
    }

    /// Returns the parameters that can be compared, given `values`. The seed is excluded, because
    /// it is held constant.
    pub fn comparable_params(params: &Params, values: &Values) -> Vec<&'static str> {
        // A multi-select parameter is compared with the empty selection, so there is nothing to
        // compare unless something is selected.
        let chosen = |param: &&Param| values.get(param.name) != Value::Subset(0);
        let names = params.applicable(values).filter(chosen).map(|param| param.name);
        names.filter(|name| *name != "seed").collect()
    }

    /// Returns the parameter to compare by default. Among those that apply under `values`, it
    /// prefers `declared`, the pattern's suggestion. Next comes the first choice parameter of
    /// `Group::Pattern`, and then any parameter of that group.
    pub fn default_param(
        params: &Params,
        values: &Values,
        declared: Option<&'static str>,
    ) -> Option<&'static str> {
        let own = || params.applicable(values).filter(|param| param.group == Group::Pattern);
        let declared = declared.filter(|name| params.applicable(values).any(|p| p.name == *name));
        let choice = own().find(|param| matches!(param.kind, Kind::Choice(_)));
        declared.or(choice.or(own().next()).map(|param| param.name))
    }

    /// Returns the comparison of the finished runs, with the lines that differ first. It has a
    /// learner's words and rounded figures.
    pub fn lines(&self) -> Vec<ComparisonLine> {
        self.lines_with(|fact| Cell { text: fact.plain_text.clone(), ..fact.cell.clone() })
    }

    /// Like [`lines`](Self::lines), with the checker's words and exact figures.
    fn exact_lines(&self) -> Vec<ComparisonLine> {
        self.lines_with(|fact| fact.cell.clone())
    }

    fn lines_with(&self, cell: fn(&Fact) -> Cell) -> Vec<ComparisonLine> {
        let mut keys: Vec<&(ComparisonCategory, String)> = Vec::new();
        let facts = self.all.iter().filter_map(|variant| variant.outcome.as_ref());
        for fact in facts.flat_map(|outcome| &outcome.facts) {
            if !keys.contains(&&fact.about) {
                keys.push(&fact.about);
            }
        }
        sort_by_key(&mut keys, |(topic, _)| *topic);
        let mut lines: Vec<ComparisonLine> =
            keys.into_iter().map(|key| self.line(key, cell)).collect();
        sort_by_key(&mut lines, |line| !line.differs);
        lines
    }

    /// Returns a sentence for each guarantee that is broken with at least one value. Guarantees
    /// that are broken with every value come last. Empty until every run is finished.
    pub fn findings(&self, lesson: &dyn AnyLesson) -> Vec<String> {
        if self.finished_count() < self.all.len() {
            return Vec::new();
        }
        let (mut some, mut every) = (Vec::new(), Vec::new());
        for line in self.lines().iter().filter(|line| line.topic == ComparisonCategory::Guarantee) {
            let cells = self.all.iter().zip(&line.cells);
            let broken =
                cells.filter(|(_, cell)| cell.as_ref().is_some_and(|it| it.tone == Tone::Bad));
            let values: Vec<&str> = broken.map(|(variant, _)| variant.value.as_str()).collect();
            let (label, statement) =
                (self.param_label, violation_text_by_title(lesson, &line.label));
            match values.as_slice() {
                [] => {}
                all if all.len() == self.all.len() => {
                    every.push(format!("With every value, {statement}."));
                }
                [one] => some.push(format!("With {label} set to {one}, {statement}.")),
                [first @ .., last] => {
                    let first = first.join(", ");
                    some.push(format!("With {label} set to {first} or {last}, {statement}."));
                }
            }
        }
        some.extend(every);
        some
    }

    fn line(&self, key: &(ComparisonCategory, String), cell: fn(&Fact) -> Cell) -> ComparisonLine {
        let cells: Vec<Option<Cell>> = self.all.iter().map(|one| one.fact(key).map(cell)).collect();
        let texts = self.all.iter().zip(&cells).filter(|(variant, _)| variant.is_finished());
        let mut texts = texts.map(|(_, cell)| cell.as_ref().map(|cell| &cell.text));
        let first = texts.next();
        let differs = texts.any(|text| Some(text) != first);
        let (topic, label) = (key.0, key.1.clone());
        let missing_reason = self.all.iter().find_map(|it| it.fact(key)?.missing_reason.clone());
        ComparisonLine { topic, label, cells, differs, missing_reason }
    }

    /// Returns the index of the variant that has the current value.
    pub fn current_index(&self) -> Option<usize> {
        self.all.iter().position(|variant| variant.is_current)
    }

    /// Returns the remarks on a variant: dependent parameters that changed, and interventions that
    /// had no effect.
    pub fn remarks(&self, variant: &Variant) -> Vec<String> {
        let own = self.current_index().and_then(|at| self.all[at].outcome.as_ref());
        let own: &[_] = own.map_or(&[], |outcome| &outcome.unused);
        let unused = variant.outcome.iter().flat_map(|outcome| &outcome.unused);
        // Always report the link's own interventions that had no effect. Leave out a scripted one
        // if it has no effect in the current run either.
        let reported =
            unused.filter(|one| matches!(one.0, InterventionSource::Link(_)) || !own.contains(one));
        variant
            .dependent_changes
            .iter()
            .cloned()
            .chain(reported.map(|(_, why)| why.clone()))
            .collect()
    }
}

impl Variant {
    /// Whether its run is finished.
    pub fn is_finished(&self) -> bool {
        self.outcome.is_some()
    }

    fn fact(&self, key: &(ComparisonCategory, String)) -> Option<&Fact> {
        self.outcome.as_ref()?.facts.iter().find(|fact| fact.about == *key)
    }
}

/// Returns the description of a choice, or an empty string for a number.
fn choice_description(param: &Param, text: &str) -> &'static str {
    let words = match param.kind {
        Kind::Choice(words) => words,
        _ => &[],
    };
    words.iter().find(|(word, _)| *word == text).map_or("", |(_, about)| about)
}

#[cfg(test)]
mod tests;
