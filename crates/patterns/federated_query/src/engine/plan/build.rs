//! `Query`, a fluent builder for query plans. It gives unnamed columns and aggregates default
//! names, such as `sum_sal`, and holds back errors until the plan is built.
//!
//! The documentation of [`plan`](super) lists the builder method for each SQL clause.

use super::logical::{Join, JoinKind, Plan, Scan, SortKey, Window};
use crate::engine::relation::{Aggregate, Error, Expr, Named, Schema, Schemas, col, unqualified};
use std::rc::Rc;

/// A plan builder. Steps can be chained. If any step fails, [`build`](Query::build) returns the
/// earliest error. The [module](super) has a table of the steps.
#[derive(Clone, Debug)]
pub struct Query(Result<Plan, Error>);

impl Query {
    /// Scans a table. Its columns are labeled `table.column`.
    pub fn scan(tables: &dyn Schemas, table: &str) -> Query {
        Query::scan_as(tables, table, table)
    }

    /// Scans a table under an alias. Its columns are labeled `alias.column`.
    pub fn scan_as(tables: &dyn Schemas, table: &str, alias: &str) -> Query {
        let schema = tables.columns_of(table).ok_or_else(|| Error::NoTable(table.into()));
        Query(schema.map(|schema| {
            let schema = schema.of_table(alias);
            Plan::Scan(Scan { table: table.into(), alias: alias.into(), schema })
        }))
    }

    /// Continues building from an existing plan.
    pub fn from(plan: Plan) -> Query {
        Query(Ok(plan))
    }

    /// Returns the plan, or the first error.
    pub fn build(self) -> Result<Plan, Error> {
        self.0
    }

    /// Wraps an already validated plan or its error.
    pub(super) fn checked(plan: Result<Plan, Error>) -> Query {
        Query(plan)
    }

    /// Appends a step and validates it immediately.
    fn step(self, next: impl FnOnce(Rc<Plan>, &Schema) -> Result<Plan, Error>) -> Query {
        let build = |plan: Plan| {
            let schema = plan.schema()?;
            let plan = next(Rc::new(plan), &schema)?;
            plan.schema().map(|_| plan)
        };
        Query(self.0.and_then(build))
    }

    /// `WHERE predicate`; after [`group_by`](Query::group_by) it is HAVING.
    pub fn filter(self, predicate: Expr) -> Query {
        self.step(|input, schema| Ok(Plan::Filter(input, predicate.resolved(schema)?)))
    }

    /// `SELECT columns`, given as column names or named expressions. A column keeps its label. Any
    /// other unnamed expression is named after its position: `column_1` and so on.
    pub fn select<T: Into<Named>>(self, columns: impl IntoIterator<Item = T>) -> Query {
        let columns: Vec<Named> = columns.into_iter().map(Into::into).collect();
        self.step(|input, schema| Ok(Plan::Project(input, resolve_columns(columns, schema)?)))
    }

    /// An inner `JOIN`: the pairs of rows for which the condition `on` is TRUE.
    pub fn join(self, other: Query, on: Expr) -> Query {
        self.joined(JoinKind::Inner, other, on)
    }

    /// `LEFT JOIN`: unmatched left rows are kept and padded with NULLs.
    pub fn left_join(self, other: Query, on: Expr) -> Query {
        self.joined(JoinKind::Left, other, on)
    }

    /// `CROSS JOIN other`: all pairs of rows.
    pub fn cross_join(self, other: Query) -> Query {
        self.joined(JoinKind::Inner, other, Expr::all(Vec::new()))
    }

    fn joined(self, kind: JoinKind, other: Query, on: Expr) -> Query {
        self.step(|left, schema| {
            let right = other.0?;
            let on = on.resolved(&schema.concat(&right.schema()?)?)?;
            Ok(Plan::Join(Join { kind, left, right: Rc::new(right), on }))
        })
    }

    /// `GROUP BY`. The output has the grouping keys, followed by the aggregates. An unnamed
    /// aggregate gets a default name: `sum_sal` for `SUM(sal)`, `count` for `COUNT(*)`.
    pub fn group_by<K: Into<Named>>(
        self,
        by: impl IntoIterator<Item = K>,
        aggregates: impl IntoIterator<Item = Aggregate>,
    ) -> Query {
        let by: Vec<Named> = by.into_iter().map(Into::into).collect();
        let calls: Vec<Aggregate> = aggregates.into_iter().collect();
        self.step(|input, schema| {
            let calls = calls.into_iter().map(|aggregate| named_aggregate(aggregate, schema));
            let calls = calls.collect::<Result<_, Error>>()?;
            Ok(Plan::Aggregate(input, resolve_columns(by, schema)?, calls))
        })
    }

    /// Aggregates over all rows, without groups: exactly one row.
    pub fn aggregate(self, aggregates: impl IntoIterator<Item = Aggregate>) -> Query {
        self.group_by([] as [&str; 0], aggregates)
    }

    /// `ORDER BY`. The sort keys are names, expressions, or `col("x").desc()`. The sort is stable.
    /// NULL is smaller than every value, unless a key specifies otherwise.
    pub fn order_by<T: Into<SortKey>>(self, by: impl IntoIterator<Item = T>) -> Query {
        let by: Vec<SortKey> = by.into_iter().map(Into::into).collect();
        self.step(|input, schema| {
            let key = |key: SortKey| Ok(SortKey { expr: key.expr.resolved(schema)?, ..key });
            let by = by.into_iter().map(key).collect::<Result<_, Error>>()?;
            Ok(Plan::Sort(input, by))
        })
    }

    /// `LIMIT take`
    pub fn limit(self, take: u64) -> Query {
        self.limit_after(take, 0)
    }

    /// `LIMIT take OFFSET skip`
    pub fn limit_after(self, take: u64, skip: u64) -> Query {
        self.step(|input, _| Ok(Plan::Limit(input, Window { skip, take })))
    }

    /// `UNION ALL`: all rows of `self`, followed by all rows of `other`.
    pub fn union_all(self, other: Query) -> Query {
        self.step(|input, _| {
            let mut branches = match &*input {
                Plan::Union(branches) => branches.to_vec(),
                other => vec![other.clone()],
            };
            branches.push(other.0?);
            Ok(Plan::Union(branches.into()))
        })
    }

    /// `DISTINCT`: removes duplicate rows.
    pub fn distinct(self) -> Query {
        self.step(|input, _| Ok(Plan::Distinct(input)))
    }
}

/// Resolves the column references in `columns` and assigns default names.
fn resolve_columns(columns: Vec<Named>, schema: &Schema) -> Result<Rc<[Named]>, Error> {
    let column = |(at, named): (usize, Named)| {
        let expr = named.expr.resolved(schema)?;
        let name = match &expr {
            _ if !named.name.is_empty() => named.name,
            Expr::Column(label) => label.clone(),
            _ => format!("column_{}", at + 1).into(),
        };
        Ok(Named { name, expr })
    };
    columns.into_iter().enumerate().map(column).collect()
}

/// Resolves the column references in an aggregate and assigns a default name.
fn named_aggregate(aggregate: Aggregate, schema: &Schema) -> Result<Aggregate, Error> {
    let argument = aggregate.argument.map(|argument| argument.resolved(schema)).transpose()?;
    let function = aggregate.function.to_string().to_ascii_lowercase();
    let name = match &argument {
        _ if !aggregate.name.is_empty() => aggregate.name,
        Some(Expr::Column(label)) => format!("{function}_{}", unqualified(label)).into(),
        _ => function.into(),
    };
    Ok(Aggregate { name, function: aggregate.function, argument })
}

/// Lets later steps of a query refer to an output column, such as a grouping key.
impl Named {
    /// Returns a reference to this output column.
    pub fn reference(&self) -> Expr {
        col(&self.name)
    }
}
