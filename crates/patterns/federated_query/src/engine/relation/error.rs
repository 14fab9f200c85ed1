//! Defines the errors that a query plan can have, and the error messages, such as "there is no
//! column". Most errors are found when the plan is built. A few are found only when the plan is
//! evaluated.

use super::value::{Name, Type};
use std::fmt;

/// An error in building or evaluating a plan.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Error {
    /// No table has this name.
    NoTable(Name),
    /// No column has this name. The second field lists the available columns.
    NoColumn(Name, Name),
    /// A column reference is ambiguous. Holds the first two candidates.
    Ambiguous(Name, Name),
    /// Two columns of one result have the same name.
    Twice(Name),
    /// These two types are incompatible. The third field is the offending expression or column.
    Types(Type, Type, Name),
    /// A type mismatch: the expected type, the actual type, and the offending expression or column.
    Expected(Type, Type, Name),
    /// This text cannot be parsed as a value of this type.
    Unread(Name, Type),
    /// A row has the wrong length: its number of values, and the number of columns.
    Width(u32, u32),
    /// Two column counts differ although they must be equal. For a union, they are the counts of
    /// two branches. For a table or a subquery, they are the expected and the actual count.
    Branches(u32, u32),
    /// A union has no branches, or a projection has no columns.
    Empty,
    /// A number exceeded the range of a 64-bit integer or of a decimal (about 9.2 trillion).
    Overflow,
    /// A source serves a table only by key, but the query has no keys. Holds the source and table.
    Refused(Name, Name),
    /// The placeholder with this number has not been replaced by a bind join's keys.
    Unbound(u32),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::NoTable(name) => write!(f, "there is no table {name}"),
            Error::NoColumn(name, all) => {
                write!(f, "there is no column {name}; the columns are {all}")
            }
            Error::Ambiguous(one, other) => write!(f, "{one} or {other}? Write the table, too"),
            Error::Twice(name) => write!(f, "two columns are called {name}"),
            Error::Types(a, b, context) => write!(f, "{a} and {b} do not go together in {context}"),
            Error::Expected(wanted, found, context) => {
                write!(f, "{context} should be of type {wanted} and is of type {found}")
            }
            Error::Unread(text, kind) => write!(f, "“{text}” is no value of type {kind}"),
            Error::Width(values, columns) => {
                write!(f, "a row has {values} values for {columns} columns")
            }
            Error::Branches(one, other) => {
                write!(f, "the numbers of columns differ: {one} and {other}")
            }
            Error::Empty => f.write_str("there is nothing to take rows or columns from"),
            Error::Overflow => f.write_str("a number became too large"),
            Error::Refused(source, table) => {
                write!(f, "{source} must be asked for rows of {table} by their keys")
            }
            Error::Unbound(number) => write!(f, "parameter {number} has no values yet"),
        }
    }
}

impl std::error::Error for Error {}
