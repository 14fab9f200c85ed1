//! Evaluates a plan over local tables, either all at once or incrementally.
//!
//! A plan is a tree of operators. A [`Cursor`] runs them one at a time, each after its inputs. It
//! keeps every operator's complete output, which the page shows when the user clicks the operator.
//!
//! A long query must not freeze the page, so [`Cursor::advance`] processes only about `budget` rows
//! per call. It can pause in the middle of an operator, such as after 4,200 of a join's 10,000
//! rows.

use super::logical::Plan;
use super::operator::{Operator, Rows};
use crate::engine::relation::{Error, Relation, Row, Schema, Tables};

/// Evaluates a plan over these tables. Without ORDER BY, rows come in processing order: a join
/// preserves the order of its left side, and groups are in order of first appearance.
pub fn evaluate(plan: &Plan, tables: &dyn Tables) -> Result<Relation, Error> {
    let mut cursor = Cursor::new(plan, tables)?;
    while cursor.advance(u64::MAX)? == Progress::Working {}
    Ok(cursor.result().unwrap_or_else(|| Relation::empty(cursor.schema.clone())))
}

/// The state of a cursor.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// There is more to do.
    Working,
    /// The result is ready.
    Done,
}

/// A resumable evaluation of a plan.
pub struct Cursor {
    schema: Schema,
    /// The steps in post-order, so the last one is the root.
    steps: Vec<Step>,
    /// Index of the current step.
    at: usize,
    /// The step index of each operator, by operator number.
    step_indices: Vec<usize>,
}

/// An operator with its inputs and its output so far.
struct Step {
    operator: Operator,
    inputs: Vec<usize>,
    rows: Rows,
}

impl Cursor {
    /// Creates a cursor that has not processed any row. It takes a snapshot of the tables.
    pub fn new(plan: &Plan, tables: &dyn Tables) -> Result<Cursor, Error> {
        let schema = plan.schema()?;
        let mut cursor = Cursor { schema, steps: Vec::new(), at: 0, step_indices: Vec::new() };
        cursor.compile(plan, tables)?;
        Ok(cursor)
    }

    /// Appends the steps of a plan and returns the index of its root.
    fn compile(&mut self, plan: &Plan, tables: &dyn Tables) -> Result<usize, Error> {
        let number = self.step_indices.len();
        self.step_indices.push(0);
        let mut inputs = Vec::new();
        for input in plan.inputs() {
            inputs.push(self.compile(input, tables)?);
        }
        let (operator, rows) = Operator::new(plan, tables)?;
        self.steps.push(Step { operator, inputs, rows });
        self.step_indices[number] = self.steps.len() - 1;
        Ok(self.step_indices[number])
    }

    /// Runs until the result is ready or about `budget` rows have been processed. A row counts
    /// again at each operator, and in each pass of a sort. Scans and limits are free.
    pub fn advance(&mut self, budget: u64) -> Result<Progress, Error> {
        let mut remaining = budget;
        while self.at < self.steps.len() {
            let (before, rest) = self.steps.split_at_mut(self.at);
            let Some(step) = rest.first_mut() else { break };
            let inputs: Vec<&[Row]> = step.inputs.iter().map(|at| before[*at].rows.all()).collect();
            let done = step.operator.advance(&inputs, &mut step.rows, &mut remaining)?;
            if !done {
                return Ok(Progress::Working);
            }
            self.at += 1;
        }
        Ok(Progress::Done)
    }

    /// Returns the result, once it is ready.
    pub fn result(&self) -> Option<Relation> {
        let root = self.steps.last().filter(|_| self.at == self.steps.len())?;
        Some(Relation::new_unchecked(self.schema.clone(), root.rows.all().to_vec()))
    }

    /// Returns an operator's output so far. Operators are numbered as in [`Plan::operators`].
    pub fn rows(&self, number: u32) -> &[Row] {
        let index = self.step_indices.get(number as usize);
        index.map_or(&[], |at| self.steps[*at].rows.all())
    }

    /// Returns how many operators have finished, and how many there are.
    pub fn finished(&self) -> (u32, u32) {
        (self.at as u32, self.steps.len() as u32)
    }
}
