//! The aggregate functions COUNT, SUM, AVG, MIN and MAX, with their result types and their
//! treatment of NULL and empty input.
//!
//! All aggregates except `COUNT(*)` ignore NULL. If there are no values, a count is 0 and every
//! other aggregate is NULL.

use super::error::Error;
use super::eval::add;
use super::expr::Expr;
use super::index::Index;
use super::schema::Schema;
use super::value::{Name, Type, Value};
use std::fmt;

/// An aggregate function.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Function {
    /// `COUNT`: the number of values.
    Count,
    /// `COUNT(DISTINCT …)`: the number of distinct values.
    Different,
    /// `SUM`, which has the type of its argument.
    Sum,
    /// `AVG`, as a decimal rounded to six places, half away from zero.
    Average,
    /// `MIN`.
    Least,
    /// `MAX`.
    Greatest,
}

impl fmt::Display for Function {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Function::Count | Function::Different => "COUNT",
            Function::Sum => "SUM",
            Function::Average => "AVG",
            Function::Least => "MIN",
            Function::Greatest => "MAX",
        })
    }
}

/// An output column of an aggregation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Aggregate {
    /// The column's name; empty for the default name.
    pub name: Name,
    /// The aggregate function.
    pub function: Function,
    /// The argument; `None` for `COUNT(*)`.
    pub argument: Option<Expr>,
}

/// `COUNT(*)`
pub fn count_rows() -> Aggregate {
    Aggregate { name: "".into(), function: Function::Count, argument: None }
}

/// `COUNT(argument)`
pub fn count(argument: Expr) -> Aggregate {
    over(Function::Count, argument)
}

/// `COUNT(DISTINCT argument)`
pub fn count_distinct(argument: Expr) -> Aggregate {
    over(Function::Different, argument)
}

/// `SUM(argument)`
pub fn sum(argument: Expr) -> Aggregate {
    over(Function::Sum, argument)
}

/// `AVG(argument)`
pub fn avg(argument: Expr) -> Aggregate {
    over(Function::Average, argument)
}

/// `MIN(argument)`
pub fn min(argument: Expr) -> Aggregate {
    over(Function::Least, argument)
}

/// `MAX(argument)`
pub fn max(argument: Expr) -> Aggregate {
    over(Function::Greatest, argument)
}

fn over(function: Function, argument: Expr) -> Aggregate {
    Aggregate { name: "".into(), function, argument: Some(argument) }
}

impl Aggregate {
    /// Names the output column.
    pub fn named(mut self, name: &str) -> Aggregate {
        self.name = name.into();
        self
    }

    /// Formats the aggregate as SQL, with this text as its argument.
    pub(crate) fn to_sql(&self, argument: &str) -> String {
        let distinct = if self.function == Function::Different { "DISTINCT " } else { "" };
        format!("{}({distinct}{argument})", self.function)
    }

    /// Returns the type of the result.
    pub fn kind(&self, input: &Schema) -> Result<Type, Error> {
        let Some(argument) = &self.argument else { return Ok(Type::Integer) };
        let kind = argument.kind(input)?;
        match self.function {
            Function::Count | Function::Different => Ok(Type::Integer),
            Function::Least | Function::Greatest => Ok(kind),
            _ if !kind.is_number() => {
                Err(Error::Expected(Type::Decimal, kind, self.to_string().into()))
            }
            Function::Sum => Ok(kind),
            Function::Average => Ok(Type::Decimal),
        }
    }
}

/// Formats the aggregate as `SUM(sal)`.
impl fmt::Display for Aggregate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.argument {
            Some(argument) => f.write_str(&self.to_sql(&argument.to_string())),
            None => f.write_str(&self.to_sql("*")),
        }
    }
}

/// The running state of one aggregate for one group.
#[derive(Clone, Debug)]
pub(crate) struct Accumulator {
    value: Value,
    count: i64,
    /// The distinct values seen so far, for `COUNT(DISTINCT …)`.
    seen: Index,
}

impl Accumulator {
    /// Creates an empty accumulator.
    pub(crate) fn new() -> Accumulator {
        Accumulator { value: Value::Null, count: 0, seen: Index::default() }
    }

    /// Adds a value. For `COUNT(*)`, the caller passes any non-NULL value.
    pub(crate) fn update(&mut self, function: Function, value: Value) -> Result<(), Error> {
        if value.is_null() {
            return Ok(());
        }
        self.count += 1;
        let better = match function {
            Function::Count => return Ok(()),
            Function::Different => {
                self.seen.intern(&[value]);
                return Ok(());
            }
            Function::Sum | Function::Average => {
                let sum = std::mem::replace(&mut self.value, Value::Null);
                self.value = if sum.is_null() { value } else { add(&sum, &value)? };
                return Ok(());
            }
            Function::Least => value < self.value,
            Function::Greatest => value > self.value,
        };
        if better || self.value.is_null() {
            self.value = value;
        }
        Ok(())
    }

    /// Returns the final value of the aggregate.
    pub(crate) fn result(&self, function: Function) -> Result<Value, Error> {
        match function {
            Function::Count => Ok(Value::Integer(self.count)),
            Function::Different => Ok(Value::Integer(self.seen.len() as i64)),
            Function::Average => super::eval::average(&self.value, self.count),
            _ => Ok(self.value.clone()),
        }
    }
}
