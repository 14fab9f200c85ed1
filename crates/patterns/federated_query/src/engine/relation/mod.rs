//! The relational data model: nullable values, rows, expressions and aggregates.
//!
//! ```
//! # testing::facade!(federated_query);
//! use patternscope::patterns::federated_query::relation::{Relation, Schema, Type, Value};
//!
//! let schema = Schema::new(&[("ename", Type::Text), ("comm", Type::Integer)]);
//! let rows = [vec!["ALLEN".into(), 300.into()], vec!["SMITH".into(), Value::Null]];
//! let emp = Relation::new(schema, rows).unwrap();
//! assert_eq!(emp.rows()[1][1], Value::Null);
//! ```
//!
//! An expression is evaluated over a row ([`Expr::over`]) or without a row ([`Expr::constant`]).
//! Predicates use SQL's three-valued logic, and a filter keeps only the rows for which its
//! predicate is TRUE. NULL stands for an unknown value:
//!
//! - `a AND b` is FALSE if either side is FALSE, and TRUE if both are TRUE. Otherwise it is NULL.
//! - `a OR b` is TRUE if either side is TRUE, and FALSE if both are FALSE. Otherwise it is NULL.
//! - `NOT a` swaps TRUE and FALSE, and is NULL if `a` is NULL.
//! - `a = b` is NULL if either side is NULL.
//! - `x IN (…)` is FALSE if the list is empty. If the list contains a NULL, the result is TRUE or
//!   NULL, but never FALSE.
//! - `x IS NULL` is always TRUE or FALSE.
//!
//! Where SQL leaves the behavior unspecified, this module follows SQLite: NULL sorts before every
//! value, integer division truncates, and division by zero is NULL. An integer beyond 64 bits or a
//! decimal beyond 9.2 trillion is an [`Error::Overflow`], whereas SQLite would switch to a float.
//! AVG returns a decimal, even for integers. Averages, decimal products (`*`) and decimal quotients
//! (`/`) are rounded to six decimal places, with ties rounded away from zero. An integer is
//! implicitly converted where a decimal is expected.

mod aggregate;
mod decimal;
mod display;
mod error;
mod eval;
mod expr;
mod fingerprint;
mod index;
mod operators;
mod rows;
mod schema;
mod shorthand;
mod text_format;
mod typing;
mod value;

pub(crate) use aggregate::Accumulator;
pub use aggregate::{Aggregate, Function, avg, count, count_distinct, count_rows, max, min, sum};
pub use decimal::{Decimal, ONE};
pub use error::Error;
pub use expr::{Arithmetic, Cases, Comparison, Expr, Named, Nullable, col, dec, lit, null, when};
pub(crate) use index::Index;
pub use rows::{Relation, Row, Schemas, Snapshot, Tables};
pub(crate) use schema::unqualified;
pub use schema::{Column, Schema};
pub use value::{Name, Type, Value};
