//! The query engine's catalog: which rows each source holds, which operations it supports, and
//! statistics about its columns. Value frequencies are recorded only up to a limit on distinct
//! values. `data.rs` fills in this pattern's catalog.
//!
//! A table is split into fragments. Each fragment is held by one source and may have a key range.
//! For example, the table `positions` might have these two fragments:
//!
//! ```text
//! Fragment   Range of client_id   Source
//! 0          1–50                 Portfolio DB 1, which has 2 replicas
//! 1          51–100               Portfolio DB 2, which has 2 replicas
//! ```
//!
//! A *range* is a declared constraint. The source enforces it, so the source has no rows outside
//! the range. The planner can therefore skip (prune) a source whose range cannot match a query. The
//! exception is a stale catalog: if the engine knows that the data has a newer layout, the engine
//! cannot trust the ranges.
//!
//! *Statistics* are collected only occasionally. They are used to estimate costs, but never to
//! prune a source.

use crate::engine::relation::{Index, Name, Nullable, Relation, Schema, Schemas, Value};
use std::fmt;

/// The index of a source in [`Catalog::sources`].
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceId(pub u32);

/// The engine's metadata about sources and tables.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Catalog {
    /// The version of the data layout that this catalog describes.
    pub version: u32,
    /// The newest layout version that the engine knows of.
    pub newest: u32,
    /// The data sources.
    pub sources: Vec<Source>,
    /// The tables of the federation.
    pub tables: Vec<Table>,
}

/// A system that stores rows and answers sub-queries.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Source {
    /// The source's name.
    pub name: Name,
    /// The nodes that hold its rows; at least one.
    pub replicas: Vec<Replica>,
    /// Processing time per row, in microseconds.
    pub row_us: u64,
    /// Bandwidth, in bytes per millisecond.
    pub bytes_per_ms: u64,
}

/// A node that holds a source's rows.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Replica {
    /// Round-trip time in microseconds, excluding processing and transfer.
    pub latency_us: u64,
    /// Replication lag behind the primary, in microseconds.
    pub lag_us: u64,
}

/// A source's pushdown capabilities.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Abilities {
    /// The predicates that the source can evaluate.
    pub filters: Filters,
    /// The other operations that it supports.
    pub operations: Vec<Operation>,
}

/// The predicates that a source can evaluate.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Filters {
    /// No predicates: the source returns all rows.
    None,
    /// Key lookups on this column: `column = value` or `column IN (…)`.
    Key(Name),
    /// Like `Key`, but the source refuses full scans.
    KeyOnly(Name),
    /// Arbitrary predicates.
    Any,
}

/// An operation that a source may support.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Operation {
    /// Drop columns and compute new ones.
    Project,
    /// Group and aggregate.
    Aggregate,
    /// Sort rows and apply a limit.
    Limit,
    /// Join its own tables.
    Join,
}

impl Abilities {
    /// Returns the capabilities of a full SQL database.
    pub fn all() -> Abilities {
        use Operation::{Aggregate, Join, Limit, Project};
        let operations = vec![Project, Aggregate, Limit, Join];
        Abilities { filters: Filters::Any, operations }
    }

    /// Returns the capabilities of a source that supports only key lookups on `column`.
    pub fn by_key(column: &str) -> Abilities {
        Abilities { filters: Filters::Key(column.into()), operations: Vec::new() }
    }

    /// Returns the capabilities of a source that supports only full scans.
    pub fn scan_only() -> Abilities {
        Abilities { filters: Filters::None, operations: Vec::new() }
    }

    /// Returns whether the source supports this operation.
    pub fn can(&self, operation: Operation) -> bool {
        self.operations.contains(&operation)
    }
}

/// A table of the whole federation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Table {
    /// The table's name, both in the federation and at its sources.
    pub name: Name,
    /// Its columns, with unqualified names.
    pub schema: Schema,
    /// Its horizontal partitions. Each row is in exactly one fragment.
    pub fragments: Vec<Fragment>,
}

/// The rows of a table that one source holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fragment {
    /// The source that holds the rows.
    pub source: SourceId,
    /// The source's pushdown capabilities for this fragment.
    pub abilities: Abilities,
    /// The range constraint that the source enforces on the rows.
    pub range: Option<Range>,
    /// Statistics about the rows.
    pub statistics: Statistics,
}

/// A range constraint: every row's value in the column lies within the inclusive bounds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Range {
    /// The unqualified column name.
    pub column: Name,
    /// The lower bound; NULL if unbounded.
    pub least: Value,
    /// The upper bound; NULL if unbounded.
    pub greatest: Value,
    /// Whether the column may be NULL.
    pub nulls: Nullable,
}

impl Range {
    /// Creates an inclusive range that excludes NULL.
    pub fn new(column: &str, least: impl Into<Value>, greatest: impl Into<Value>) -> Range {
        let (least, greatest) = (least.into(), greatest.into());
        Range { column: column.into(), least, greatest, nulls: Nullable::WithoutNull }
    }

    /// Returns whether a non-NULL value lies within the range.
    pub fn admits(&self, value: &Value) -> bool {
        (self.least.is_null() || self.least <= *value)
            && (self.greatest.is_null() || *value <= self.greatest)
    }
}

/// Formats the range as `client_id 1–50`.
impl fmt::Display for Range {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bound = |value: &Value| match value {
            Value::Null => String::new(),
            other => other.to_string(),
        };
        write!(f, "{} {}–{}", self.column, bound(&self.least), bound(&self.greatest))
    }
}

/// Statistics about a fragment's rows.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Statistics {
    /// Number of rows.
    pub rows: u64,
    /// Statistics for each column, in order.
    pub columns: Vec<ColumnStatistics>,
}

/// Statistics about a column.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ColumnStatistics {
    /// Number of distinct non-NULL values.
    pub distinct: u64,
    /// Number of NULLs.
    pub nulls: u64,
    /// The smallest value; NULL when there is none.
    pub least: Value,
    /// The largest value; NULL when there is none.
    pub greatest: Value,
    /// The mean size of a value in bytes, rounded up.
    pub bytes: u64,
    /// Each distinct non-NULL value with its number of occurrences. Empty if the column has more
    /// than a few distinct values.
    pub common: Vec<(Value, u64)>,
}

/// Maximum number of distinct values for which a column's frequencies are recorded.
const MAX_FREQUENCIES: usize = 8;

impl Statistics {
    /// Computes the statistics of a table.
    pub fn of(table: &Relation) -> Statistics {
        let rows = table.rows().len() as u64;
        let column = |at: usize| {
            let values = || table.rows().iter().map(|row| &row[at]);
            let non_null = || values().filter(|value| !value.is_null());
            let mut seen = Index::default();
            let mut common: Vec<(Value, u64)> = Vec::new();
            for value in non_null() {
                let number = seen.intern(std::slice::from_ref(value));
                match common.get_mut(number) {
                    Some((_, count)) => *count += 1,
                    None if number <= MAX_FREQUENCIES => common.push((value.clone(), 1)),
                    None => {}
                }
            }
            if common.len() > MAX_FREQUENCIES {
                common.clear();
            }
            let bytes: u64 = values().map(Value::bytes).sum();
            ColumnStatistics {
                distinct: seen.len() as u64,
                nulls: rows - non_null().count() as u64,
                least: non_null().min().cloned().unwrap_or(Value::Null),
                greatest: non_null().max().cloned().unwrap_or(Value::Null),
                bytes: bytes.div_ceil(rows.max(1)),
                common,
            }
        };
        Statistics { rows, columns: (0..table.schema().len()).map(column).collect() }
    }
}

impl Catalog {
    /// Returns the table with this name.
    pub fn table(&self, name: &str) -> Option<&Table> {
        self.tables.iter().find(|table| *table.name == *name)
    }

    /// Returns a source. `id` must belong to this catalog.
    pub fn source(&self, id: SourceId) -> &Source {
        &self.sources[id.0 as usize]
    }

    /// Returns whether the engine knows of a newer layout, in which case ranges cannot be trusted.
    pub fn is_stale(&self) -> bool {
        self.version < self.newest
    }
}

impl Schemas for Catalog {
    fn columns_of(&self, table: &str) -> Option<Schema> {
        self.table(table).map(|table| table.schema.clone())
    }
}
