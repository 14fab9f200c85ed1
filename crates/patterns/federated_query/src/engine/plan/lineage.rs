//! Computes data lineage, which says which tables contributed to each row of a result.
//!
//! To find those tables, the plan is evaluated with one extra *marker* column for each scanned
//! table. The scan adds the marker, with the value TRUE and a numbered name such as `from 1`. The
//! other operators pass the marker on:
//!
//! - A join keeps the markers of both sides. In an unmatched row of a left join, the right side's
//!   markers are NULL.
//! - An aggregate takes the MAX of each marker. The MAX is TRUE if the marker is TRUE in any row of
//!   the group.
//! - A union keeps the markers of the branch that a row came from, and sets the other markers to
//!   NULL.
//!
//! A marker records that some row of the table contributed (the why-provenance of Buneman, Khanna
//! and Tan 2001), but not which row.

use super::evaluate;
use super::logical::{Join, Plan};
use crate::engine::relation::{
    Error, Expr, Name, Named, Relation, Schema, Tables, Value, col, lit, max, null,
};
use std::rc::Rc;

/// A plan that is instrumented to track the lineage of its rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lineage {
    plan: Plan,
    schema: Schema,
    tables: Vec<Name>,
}

impl Lineage {
    /// Instruments a plan with a marker for every table that it scans.
    pub fn of(plan: &Plan) -> Result<Lineage, Error> {
        let mut tables = Vec::new();
        let (marked, marks) = marked(plan, &mut tables)?;
        let schema = plan.schema()?;
        let columns = columns(&schema).into_iter().chain(marks.iter().map(identity)).collect();
        let plan = Plan::Project(Rc::new(marked), columns);
        // List the tables in marker order. A table whose scan was replaced by `Plan::Nothing` has
        // no marker and is not listed.
        let tables = marks.iter().map(|mark| tables[marker_index(mark)].clone()).collect();
        Ok(Lineage { plan, schema, tables })
    }

    /// Returns the tables in marker order. A table that is scanned twice appears twice.
    pub fn tables(&self) -> &[Name] {
        &self.tables
    }

    /// Evaluates the plan. Returns its rows in order and, for each row, whether each of
    /// [`Lineage::tables`] contributed to it.
    pub fn evaluate(&self, tables: &dyn Tables) -> Result<(Relation, Vec<Vec<bool>>), Error> {
        Ok(self.read(&evaluate(&self.plan, tables)?))
    }

    /// Returns the instrumented plan, for callers that evaluate it themselves.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Splits the result of [`Lineage::plan`] into rows and markers, in the form that
    /// [`Lineage::evaluate`] returns.
    pub fn read(&self, all: &Relation) -> (Relation, Vec<Vec<bool>>) {
        let width = self.schema.len();
        let rows = all.rows().iter().map(|row| row[..width].into()).collect();
        let marks = all.rows().iter().map(|row| row[width..].iter().map(Value::is_true).collect());
        (Relation::new_unchecked(self.schema.clone(), rows), marks.collect())
    }
}

/// Returns the label of the marker for the scan at this index. The label contains a space, so that
/// it does not collide with an ordinary column name.
fn marker_label(at: usize) -> Name {
    format!("from {at}").into()
}

fn marker_index(mark: &Name) -> usize {
    mark.trim_start_matches("from ").parse().unwrap_or_default()
}

/// Returns the identity projection of a column.
fn identity(label: &Name) -> Named {
    Named { name: label.clone(), expr: Expr::Column(label.clone()) }
}

fn columns(schema: &Schema) -> Vec<Named> {
    schema.columns().iter().map(|column| identity(&column.label)).collect()
}

/// Returns the plan with marker columns added, and the markers' labels. Appends the name of each
/// scanned table to `tables`.
fn marked(plan: &Plan, tables: &mut Vec<Name>) -> Result<(Plan, Vec<Name>), Error> {
    Ok(match plan {
        Plan::Scan(scan) => {
            let mark = marker_label(tables.len());
            tables.push(scan.table.clone());
            let mut all = columns(&scan.schema);
            all.push(lit(true).named(&mark));
            (Plan::Project(Rc::new(plan.clone()), all.into()), vec![mark])
        }
        Plan::Nothing(_) => (plan.clone(), Vec::new()),
        Plan::Filter(input, _) | Plan::Sort(input, _) | Plan::Limit(input, _) => {
            let (input, marks) = marked(input, tables)?;
            (plan.with_inputs(vec![input]), marks)
        }
        Plan::Project(input, chosen) => {
            let (input, marks) = marked(input, tables)?;
            let all = chosen.iter().cloned().chain(marks.iter().map(identity)).collect();
            (Plan::Project(Rc::new(input), all), marks)
        }
        Plan::Join(join) => {
            let (left, mut marks) = marked(&join.left, tables)?;
            let (right, more) = marked(&join.right, tables)?;
            marks.extend(more);
            let (left, right) = (Rc::new(left), Rc::new(right));
            (Plan::Join(Join { kind: join.kind, left, right, on: join.on.clone() }), marks)
        }
        Plan::Aggregate(input, keys, aggregates) => {
            let (input, marks) = marked(input, tables)?;
            let maxima = marks.iter().map(|mark| max(col(mark)).named(mark));
            let aggregates = aggregates.iter().cloned().chain(maxima).collect();
            (Plan::Aggregate(Rc::new(input), keys.clone(), aggregates), marks)
        }
        Plan::Distinct(inner) => {
            let keys = columns(&inner.schema()?).into();
            let (input, marks) = marked(inner, tables)?;
            let maxima = marks.iter().map(|mark| max(col(mark)).named(mark)).collect();
            (Plan::Aggregate(Rc::new(input), keys, maxima), marks)
        }
        Plan::Union(branches) => {
            let (mut inputs, mut marks) = (Vec::new(), Vec::new());
            for branch in branches.iter() {
                let (input, branch_marks) = marked(branch, tables)?;
                inputs.push((columns(&branch.schema()?), input, branch_marks.clone()));
                marks.extend(branch_marks);
            }
            let branch = |(mut all, input, branch_marks): (Vec<Named>, Plan, Vec<Name>)| {
                all.extend(marks.iter().map(|mark| {
                    if branch_marks.contains(mark) { identity(mark) } else { null().named(mark) }
                }));
                Plan::Project(Rc::new(input), all.into())
            };
            (Plan::Union(inputs.into_iter().map(branch).collect()), marks)
        }
    })
}
