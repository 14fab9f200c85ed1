//! Stock effects and columns for a pattern's trade-offs. They compare a metric, and take their
//! sentences from its quantity.

use lesson::kit::trade_offs::{
    Column, Effect, Figure, FigureSource, FigureUnit, Outcome, OutcomeFn, Played,
};
use lesson::kit::words::capitalize;
use lesson::{Lesson, statement};
use std::marker::PhantomData;

/// A run that shows the effects of a setting of the pattern `L`.
pub struct Scenario<L> {
    title: String,
    query: String,
    tell: OutcomeFn,
    lesson: PhantomData<L>,
}

impl<L: Lesson> Scenario<L> {
    /// Declares a run by the sentence above its scenes and its link query. Its scenes stop at its
    /// last note.
    pub fn new(title: impl Into<String>, query: impl Into<String>) -> Scenario<L> {
        Scenario { title: title.into(), query: query.into(), tell: tell::<L>, lesson: PhantomData }
    }

    /// Replaces the function that says how a side ends, for example by one that calls
    /// [`outcome_at_last_note`].
    pub fn with_outcome_fn(self, tell: OutcomeFn) -> Scenario<L> {
        Scenario { tell, ..self }
    }

    /// Compares a metric, in the unit of its quantity. Less is better.
    pub fn metric(&self, name: &'static str) -> Effect {
        Effect::new(name, &self.title, &self.query, metric::<L>(name), self.tell)
    }

    /// Returns a column of **All values** that has a metric of this one run.
    pub fn column(&self, name: &'static str, label: &'static str) -> Column {
        let mut figure = metric::<L>(name);
        // The label already names what is counted.
        if matches!(figure.unit, FigureUnit::Count(..)) {
            figure.unit = FigureUnit::Number;
        }
        Column::new(name, label, &self.query, 1, figure)
    }
}

/// States the figure of `run` at its last note with this fact, or else at its end.
pub fn outcome_at_last_note<L: Lesson>(run: &Played<'_>, fact: &str) -> Outcome {
    outcome::<L>(run, run.last_with_fact(fact).unwrap_or(run.end()))
}

fn metric<L: Lesson>(name: &'static str) -> Figure {
    let unit =
        match const { L::TABLES.statements }.metric_statement(name).map(|quantity| quantity.unit) {
            Some(statement::Unit::Count(one, many)) => FigureUnit::Count(one, many),
            Some(statement::Unit::Millis) => FigureUnit::Millis,
            Some(statement::Unit::Dollars) => FigureUnit::Dollars,
            _ => FigureUnit::Number,
        };
    Figure::metric(name, unit)
}

fn tell<L: Lesson>(run: &Played<'_>) -> Outcome {
    let last_note = (0..=run.end()).rfind(|event| !run.trace.record(*event).notes.is_empty());
    outcome::<L>(run, last_note.unwrap_or(run.end()))
}

fn outcome<L: Lesson>(run: &Played<'_>, event: u32) -> Outcome {
    let text = statement::<L>(run).unwrap_or_else(|| format!("the result: {}", run.text()));
    Outcome::new(event, run.text(), format!("{}.", capitalize(&text)))
}

fn statement<L: Lesson>(run: &Played<'_>) -> Option<String> {
    let FigureSource::Metric(name) = &run.figure.source else { return None };
    let quantity = const { L::TABLES.statements }.metric_statement(name)?;
    match run.figure_value() {
        Some(value) => Some(quantity.describe(value)),
        None => quantity.text_if_unmeasured().map(String::from),
    }
}
