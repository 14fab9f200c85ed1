//! Logical plans: trees of operators that say what a query computes, regardless of where it runs.
//! Covers their validation, the default position of NULLs in a sort, and an operator's one-line
//! text, such as `Filter sal > 2000`.
//!
//! The example plan below finds the three clients with the most valuable portfolios. Each
//! operator's inputs are indented below that operator, so rows flow from the bottom to the top:
//!
//! ```text
//! Limit 3
//! └ Sort value DESC
//!   └ Aggregate SUM(quantity * price) AS value BY client_id
//!     └ Join ON p.symbol = q.symbol
//!       ├ Scan positions AS p
//!       └ Scan quotes AS q
//! ```

use crate::engine::relation::{Aggregate, Column, Error, Expr, Name, Named, Schema, Type};
use std::fmt;
use std::rc::Rc;

/// A query, or a part of one. Cheap to clone. [`Query`](super::Query) builds valid ones.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Plan {
    /// A table scan.
    Scan(Scan),
    /// An empty relation, which replaces a table when no source can contribute to it.
    Nothing(Schema),
    /// Keeps the rows for which the predicate is TRUE.
    Filter(Rc<Plan>, Expr),
    /// Computes these columns for every row.
    Project(Rc<Plan>, Rc<[Named]>),
    /// A join of two plans.
    Join(Join),
    /// One row for each group of rows with equal keys, where NULL equals NULL. Without keys,
    /// exactly one row.
    Aggregate(Rc<Plan>, Rc<[Named]>, Rc<[Aggregate]>),
    /// A stable sort.
    Sort(Rc<Plan>, Rc<[SortKey]>),
    /// Skips the first `skip` rows and keeps at most `take`.
    Limit(Rc<Plan>, Window),
    /// UNION ALL: the rows of all branches, in branch order. Column names come from the first
    /// branch.
    Union(Rc<[Plan]>),
    /// Removes duplicate rows. NULLs count as equal.
    Distinct(Rc<Plan>),
}

/// A table scan.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Scan {
    /// The table.
    pub table: Name,
    /// The table's alias in this query.
    pub alias: Name,
    /// The output columns, which match the table's in number, types and order.
    pub schema: Schema,
}

/// A join of two plans.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Join {
    /// Inner or left outer join.
    pub kind: JoinKind,
    /// The left input.
    pub left: Rc<Plan>,
    /// The right input.
    pub right: Rc<Plan>,
    /// The join condition.
    pub on: Expr,
}

/// The treatment of unmatched rows in a join.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum JoinKind {
    /// Unmatched rows are dropped.
    Inner,
    /// Unmatched left rows are kept, with NULL in the columns of the right side.
    Left,
}

/// The OFFSET and LIMIT of a query.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Window {
    /// Number of rows to skip.
    pub skip: u64,
    /// Maximum number of rows to keep; [`Window::ALL`] for no limit.
    pub take: u64,
}

impl Window {
    /// No limit.
    pub const ALL: u64 = u64::MAX;
}

/// A key of an ORDER BY.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SortKey {
    /// The expression to sort by.
    pub expr: Expr,
    /// The sort direction.
    pub direction: Direction,
    /// The position of NULLs.
    pub nulls: Nulls,
}

/// A sort direction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Direction {
    /// Smallest value first.
    Ascending,
    /// Largest value first.
    Descending,
}

/// The position of NULLs in a sort order.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Nulls {
    /// Before all values.
    First,
    /// After all values.
    Last,
}

impl Expr {
    /// Sorts in ascending order with NULLs first, as in SQLite.
    pub fn asc(self) -> SortKey {
        SortKey { expr: self, direction: Direction::Ascending, nulls: Nulls::First }
    }

    /// Sorts in descending order with NULLs last, as in SQLite.
    pub fn desc(self) -> SortKey {
        SortKey { expr: self, direction: Direction::Descending, nulls: Nulls::Last }
    }
}

impl SortKey {
    /// Puts NULLs before all values.
    pub fn nulls_first(mut self) -> SortKey {
        self.nulls = Nulls::First;
        self
    }

    /// Puts NULLs after all values.
    pub fn nulls_last(mut self) -> SortKey {
        self.nulls = Nulls::Last;
        self
    }
}

/// Sorts in ascending order.
impl From<Expr> for SortKey {
    fn from(expr: Expr) -> SortKey {
        expr.asc()
    }
}

/// Sorts by the column with this name, in ascending order.
impl From<&str> for SortKey {
    fn from(name: &str) -> SortKey {
        crate::engine::relation::col(name).asc()
    }
}

impl Plan {
    /// Returns the output schema, or an error if the plan is invalid.
    pub fn schema(&self) -> Result<Schema, Error> {
        match self {
            Plan::Scan(scan) => Ok(scan.schema.clone()),
            Plan::Nothing(schema) => Ok(schema.clone()),
            Plan::Filter(input, predicate) => {
                let schema = input.schema()?;
                check_predicate(predicate, &schema)?;
                Ok(schema)
            }
            Plan::Project(input, columns) => {
                typed_columns(columns, &input.schema()?).and_then(nonempty_schema)
            }
            Plan::Join(join) => {
                let schema = join.left.schema()?.concat(&join.right.schema()?)?;
                check_predicate(&join.on, &schema)?;
                Ok(schema)
            }
            Plan::Aggregate(input, keys, aggregates) => {
                let schema = input.schema()?;
                let mut columns = typed_columns(keys, &schema)?;
                for aggregate in aggregates.iter() {
                    let kind = aggregate.kind(&schema)?;
                    columns.push(Column { label: aggregate.name.clone(), kind });
                }
                nonempty_schema(columns)
            }
            Plan::Sort(input, keys) => {
                let schema = input.schema()?;
                for key in keys.iter() {
                    key.expr.kind(&schema)?;
                }
                Ok(schema)
            }
            Plan::Limit(input, _) | Plan::Distinct(input) => input.schema(),
            Plan::Union(branches) => union_schema(branches),
        }
    }

    /// Returns the operator's direct inputs.
    pub fn inputs(&self) -> Vec<&Plan> {
        match self {
            Plan::Scan(_) | Plan::Nothing(_) => Vec::new(),
            Plan::Filter(input, _)
            | Plan::Project(input, _)
            | Plan::Aggregate(input, ..)
            | Plan::Sort(input, _)
            | Plan::Limit(input, _)
            | Plan::Distinct(input) => vec![input],
            Plan::Join(join) => vec![&join.left, &join.right],
            Plan::Union(branches) => branches.iter().collect(),
        }
    }

    /// Returns this operator with new inputs. Their number must stay the same.
    pub(crate) fn with_inputs(&self, inputs: Vec<Plan>) -> Plan {
        let mut next = inputs.clone().into_iter().map(Rc::new);
        let mut input = || next.next().unwrap_or_else(|| Rc::new(self.clone()));
        match self {
            Plan::Scan(_) | Plan::Nothing(_) => self.clone(),
            Plan::Filter(_, predicate) => Plan::Filter(input(), predicate.clone()),
            Plan::Project(_, columns) => Plan::Project(input(), columns.clone()),
            Plan::Join(join) => {
                let (left, right) = (input(), input());
                Plan::Join(Join { kind: join.kind, left, right, on: join.on.clone() })
            }
            Plan::Aggregate(_, keys, aggregates) => {
                Plan::Aggregate(input(), keys.clone(), aggregates.clone())
            }
            Plan::Sort(_, keys) => Plan::Sort(input(), keys.clone()),
            Plan::Limit(_, window) => Plan::Limit(input(), *window),
            Plan::Distinct(_) => Plan::Distinct(input()),
            Plan::Union(_) => Plan::Union(inputs.into()),
        }
    }

    /// Returns the number of operators in the plan.
    pub fn size(&self) -> u32 {
        1 + self.inputs().iter().map(|input| input.size()).sum::<u32>()
    }

    /// Returns the operators in pre-order, left before right. An operator's index in this list is
    /// its operator number.
    pub fn operators(&self) -> Vec<&Plan> {
        let mut all = vec![self];
        for input in self.inputs() {
            all.extend(input.operators());
        }
        all
    }

    /// Returns the tables that the plan scans, in operator order.
    pub fn tables(&self) -> Vec<Name> {
        let table = |plan: &&Plan| match plan {
            Plan::Scan(scan) => Some(scan.table.clone()),
            _ => None,
        };
        self.operators().iter().filter_map(table).collect()
    }
}

fn check_predicate(predicate: &Expr, schema: &Schema) -> Result<(), Error> {
    let kind = predicate.kind(schema)?;
    match kind.common(Type::Boolean) {
        Some(_) => Ok(()),
        None => Err(Error::Expected(Type::Boolean, kind, predicate.to_string().into())),
    }
}

fn typed_columns(columns: &[Named], input: &Schema) -> Result<Vec<Column>, Error> {
    let column =
        |named: &Named| Ok(Column { label: named.name.clone(), kind: named.expr.kind(input)? });
    columns.iter().map(column).collect()
}

fn nonempty_schema(columns: Vec<Column>) -> Result<Schema, Error> {
    if columns.is_empty() {
        return Err(Error::Empty);
    }
    Schema::of(columns)
}

fn union_schema(branches: &[Plan]) -> Result<Schema, Error> {
    let (first, rest) = branches.split_first().ok_or(Error::Empty)?;
    let mut columns = first.schema()?.columns().to_vec();
    for branch in rest {
        let other = branch.schema()?;
        if other.len() != columns.len() {
            return Err(Error::Branches(columns.len() as u32, other.len() as u32));
        }
        for (column, other) in columns.iter_mut().zip(other.columns()) {
            let common = column.kind.common(other.kind);
            let mismatch = || Error::Types(column.kind, other.kind, column.label.clone());
            column.kind = common.ok_or_else(mismatch)?;
        }
    }
    Schema::of(columns)
}

/// Formats the root operator on one line: `Filter sal > 2000`.
impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Plan::Scan(scan) if scan.alias == scan.table => write!(f, "Scan {}", scan.table),
            Plan::Scan(scan) => write!(f, "Scan {} AS {}", scan.table, scan.alias),
            Plan::Nothing(_) => f.write_str("Nothing"),
            Plan::Filter(_, predicate) => write!(f, "Filter {predicate}"),
            Plan::Project(_, columns) => write!(f, "Project {}", list(columns)),
            Plan::Join(join) => write!(f, "{} ON {}", join.kind, join.on),
            Plan::Aggregate(_, keys, aggregates) => {
                let aggregates: Vec<String> =
                    aggregates.iter().map(|a| format!("{a} AS {}", a.name)).collect();
                f.write_str("Aggregate ")?;
                f.write_str(&aggregates.join(", "))?;
                if keys.is_empty() { Ok(()) } else { write!(f, " BY {}", list(keys)) }
            }
            Plan::Sort(_, keys) => {
                let keys: Vec<String> = keys.iter().map(SortKey::to_string).collect();
                write!(f, "Sort {}", keys.join(", "))
            }
            Plan::Limit(_, window) => write!(f, "Limit {window}"),
            Plan::Union(branches) => write!(f, "Union of {}", branches.len()),
            Plan::Distinct(_) => f.write_str("Distinct"),
        }
    }
}

fn list(columns: &[Named]) -> String {
    columns.iter().map(Named::to_string).collect::<Vec<_>>().join(", ")
}

/// Formats the column as `sal * 12 AS pay`, or as `e.sal` if it keeps its own label.
impl fmt::Display for Named {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.expr {
            Expr::Column(label) if *label == self.name => f.write_str(label),
            expr => write!(f, "{expr} AS {}", self.name),
        }
    }
}

impl fmt::Display for JoinKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(if *self == JoinKind::Inner { "Join" } else { "Left join" })
    }
}

impl fmt::Display for Window {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.take, self.skip) {
            (Window::ALL, skip) => write!(f, "all after {skip}"),
            (take, 0) => write!(f, "{take}"),
            (take, skip) => write!(f, "{take} after {skip}"),
        }
    }
}

/// Formats the key as `value DESC`.
impl fmt::Display for SortKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.expr.to_string())?;
        f.write_str(self.modifiers())
    }
}

impl SortKey {
    /// Returns the SQL modifiers that follow the expression, such as ` DESC`. Those that are
    /// SQLite's default are omitted.
    pub(crate) fn modifiers(&self) -> &'static str {
        match (self.direction, self.nulls) {
            (Direction::Ascending, Nulls::First) => "",
            (Direction::Ascending, Nulls::Last) => " NULLS LAST",
            (Direction::Descending, Nulls::Last) => " DESC",
            (Direction::Descending, Nulls::First) => " DESC NULLS FIRST",
        }
    }
}
