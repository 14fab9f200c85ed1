//! Executes a single operator of a plan. Scans, filters, projections, limits, unions and DISTINCT
//! are implemented here. Joins, grouping and sorting have their own files.
//!
//! An operator reads the complete output of its inputs. It pauses after about a given number of
//! rows (its budget), and can resume later. Scans and limits always finish in one call.

use super::hash_aggregate::HashAggregate;
use super::hash_join::HashJoin;
use super::logical::{Plan, Window};
use super::merge_sort::MergeSort;
use crate::engine::relation::{Column, Error, Expr, Index, Row, Schema, Tables, Type, Value};
use std::rc::Rc;

/// The output of an operator.
pub(super) enum Rows {
    /// Rows shared with a table.
    Shared(Rc<[Row]>),
    /// Rows that the operator has produced.
    Own(Vec<Row>),
}

impl Rows {
    pub(super) fn all(&self) -> &[Row] {
        match self {
            Rows::Shared(rows) => rows,
            Rows::Own(rows) => rows,
        }
    }

    pub(super) fn push(&mut self, row: Row) {
        if let Rows::Own(rows) = self {
            rows.push(row);
        }
    }
}

/// A compiled operator and its progress.
pub(super) enum Operator {
    Scan,
    Filter { predicate: Expr, at: usize },
    Project { columns: Vec<Expr>, at: usize },
    Join(Box<HashJoin>),
    Aggregate(Box<HashAggregate>),
    Sort(MergeSort),
    Limit(Window),
    Union { casts: Vec<Option<Vec<Expr>>>, branch: usize, at: usize },
    Distinct { seen: Index, at: usize },
}

impl Operator {
    /// Compiles the root operator of a plan, and returns it with its initial output.
    pub(super) fn new(plan: &Plan, tables: &dyn Tables) -> Result<(Operator, Rows), Error> {
        let own = Rows::Own(Vec::new());
        let bind = |input: &Plan, expr: &Expr| Ok(expr.bind(&input.schema()?)?.0);
        let operator = match plan {
            Plan::Scan(scan) => {
                let table = tables.table(&scan.table);
                let table = table.ok_or_else(|| Error::NoTable(scan.table.clone()))?;
                check_columns(&scan.schema, table.schema())?;
                return Ok((Operator::Scan, Rows::Shared(table.shared())));
            }
            Plan::Nothing(_) => Operator::Scan,
            Plan::Filter(input, predicate) => {
                Operator::Filter { predicate: bind(input, predicate)?, at: 0 }
            }
            Plan::Project(input, columns) => {
                let columns = columns.iter().map(|named| bind(input, &named.expr));
                Operator::Project { columns: columns.collect::<Result<_, Error>>()?, at: 0 }
            }
            Plan::Join(join) => Operator::Join(Box::new(HashJoin::new(join)?)),
            Plan::Aggregate(input, keys, aggregates) => {
                let keys = keys.iter().map(|named| bind(input, &named.expr));
                let keys = keys.collect::<Result<_, Error>>()?;
                let mut functions = Vec::new();
                for aggregate in aggregates.iter() {
                    // `COUNT(*)` is evaluated as the count of a non-NULL constant.
                    let argument = match &aggregate.argument {
                        Some(argument) => bind(input, argument)?,
                        None => Expr::Literal(Value::Boolean(true)),
                    };
                    functions.push((aggregate.function, argument));
                }
                Operator::Aggregate(Box::new(HashAggregate::new(keys, functions)))
            }
            Plan::Sort(input, keys) => {
                let keys =
                    keys.iter().map(|key| Ok((bind(input, &key.expr)?, key.direction, key.nulls)));
                Operator::Sort(MergeSort::new(keys.collect::<Result<_, Error>>()?))
            }
            Plan::Limit(_, window) => Operator::Limit(*window),
            Plan::Union(branches) => {
                let schema = plan.schema()?;
                let casts =
                    branches.iter().map(|branch| Ok(union_casts(&branch.schema()?, &schema)));
                Operator::Union { casts: casts.collect::<Result<_, Error>>()?, branch: 0, at: 0 }
            }
            Plan::Distinct(_) => Operator::Distinct { seen: Index::default(), at: 0 },
        };
        Ok((operator, own))
    }

    /// Processes about `budget` rows and subtracts them from `budget`. Returns whether the operator
    /// is done.
    pub(super) fn advance(
        &mut self,
        inputs: &[&[Row]],
        out: &mut Rows,
        budget: &mut u64,
    ) -> Result<bool, Error> {
        let input = inputs.first().copied().unwrap_or_default();
        match self {
            Operator::Scan => {}
            Operator::Filter { predicate, at } => {
                for row in take_rows(input, at, budget) {
                    if predicate.holds(row)? {
                        out.push(row.clone());
                    }
                }
                return Ok(*at == input.len());
            }
            Operator::Project { columns, at } => {
                for row in take_rows(input, at, budget) {
                    out.push(project(columns, row)?);
                }
                return Ok(*at == input.len());
            }
            Operator::Join(join) => return join.advance(inputs, out, budget),
            Operator::Aggregate(aggregate) => return aggregate.advance(input, out, budget),
            Operator::Sort(sort) => {
                let Some(order) = sort.advance(input, budget)? else { return Ok(false) };
                order.iter().for_each(|at| out.push(input[*at as usize].clone()));
            }
            Operator::Limit(window) => {
                let to_usize = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
                let kept = input.iter().skip(to_usize(window.skip)).take(to_usize(window.take));
                kept.for_each(|row| out.push(row.clone()));
            }
            Operator::Union { casts, branch, at } => {
                while let Some(input) = inputs.get(*branch) {
                    for row in take_rows(input, at, budget) {
                        out.push(match &casts[*branch] {
                            Some(columns) => project(columns, row)?,
                            None => row.clone(),
                        });
                    }
                    if *at < input.len() {
                        return Ok(false);
                    }
                    (*branch, *at) = (*branch + 1, 0);
                }
            }
            Operator::Distinct { seen, at } => {
                for row in take_rows(input, at, budget) {
                    let before = seen.len();
                    if seen.intern(row) == before {
                        out.push(row.clone());
                    }
                }
                return Ok(*at == input.len());
            }
        }
        Ok(true)
    }
}

/// Returns the rows from `at` on that fit in the budget. Advances `at` and reduces the budget.
pub(super) fn take_rows<'r>(rows: &'r [Row], at: &mut usize, budget: &mut u64) -> &'r [Row] {
    let max_rows = usize::try_from(*budget).unwrap_or(usize::MAX);
    let from = *at;
    *at += max_rows.min(rows.len() - from);
    *budget -= (*at - from) as u64;
    &rows[from..*at]
}

fn project(columns: &[Expr], row: &Row) -> Result<Row, Error> {
    // Keep errors aside in `first_error` instead of collecting into a `Result`. That way `collect`
    // knows the iterator's exact length and can fill the row in place.
    let mut first_error = None;
    let value = |column: &Expr| {
        column.eval(row).unwrap_or_else(|error| {
            first_error.get_or_insert(error);
            Value::Null
        })
    };
    let row = columns.iter().map(value).collect();
    first_error.map_or(Ok(row), Err)
}

/// Checks that a table has the columns that the plan expects.
fn check_columns(planned: &Schema, table: &Schema) -> Result<(), Error> {
    if planned.len() != table.len() {
        return Err(Error::Branches(planned.len() as u32, table.len() as u32));
    }
    for (column, other) in planned.columns().iter().zip(table.columns()) {
        // The table's type must equal the planned type or widen to it. This accepts a column of
        // only NULLs, whose type is `Type::Unknown`.
        if column.kind.common(other.kind) != Some(column.kind) {
            return Err(Error::Expected(column.kind, other.kind, column.label.clone()));
        }
    }
    Ok(())
}

/// Returns the casts from a branch's column types to the union's, or `None` if none is needed.
fn union_casts(branch: &Schema, union: &Schema) -> Option<Vec<Expr>> {
    let pairs = branch.columns().iter().zip(union.columns());
    if pairs.clone().all(|(from, to)| from.kind == to.kind || from.kind == Type::Unknown) {
        return None;
    }
    let column = |(at, (from, to)): (usize, (&Column, &Column))| {
        Expr::Place(at as u32).widened(from.kind, to.kind)
    };
    Some(pairs.enumerate().map(column).collect())
}
