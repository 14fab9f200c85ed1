//! A text format for rows: one row per line, with `|` between values.
//!
//! This example has two rows of four columns. The third value of the second row is NULL:
//!
//! ```text
//! ALLEN|1600|300|30
//! SMITH|800|NULL|20
//! ```

use super::decimal::Decimal;
use super::error::Error;
use super::rows::Relation;
use super::schema::Schema;
use super::value::{Type, Value};
use std::fmt;

impl Relation {
    /// Parses rows from text, for tests and experiments. `NULL` is accepted in a column of any
    /// type, booleans are written `TRUE` and `FALSE`, and a time is an integer number of
    /// microseconds. Empty lines and whitespace around a value are ignored. Returns
    /// [`Error::Unread`] if a value does not fit its column's type.
    ///
    /// ```
    /// # testing::facade!(federated_query);
    /// use patternscope::patterns::federated_query::relation::{Relation, Schema, Type};
    /// let emp = Schema::new(&[("ename", Type::Text), ("sal", Type::Integer)]);
    /// let emp = Relation::read(emp, "ALLEN | 1600\nSMITH | NULL").unwrap();
    /// assert_eq!(emp.to_string(), "ALLEN|1600\nSMITH|NULL\n");
    /// ```
    pub fn read(schema: Schema, lines: &str) -> Result<Relation, Error> {
        let mut rows = Vec::new();
        for line in lines.lines().filter(|line| !line.trim().is_empty()) {
            let cells: Vec<&str> = line.split('|').map(str::trim).collect();
            if cells.len() != schema.len() {
                return Err(Error::Width(cells.len() as u32, schema.len() as u32));
            }
            let pairs = cells.iter().zip(schema.columns());
            rows.push(
                pairs.map(|(text, column)| read(text, column.kind)).collect::<Result<_, _>>()?,
            );
        }
        Relation::new(schema, rows)
    }
}

fn read(text: &str, kind: Type) -> Result<Value, Error> {
    let value = match (kind, text) {
        (_, "NULL") => Some(Value::Null),
        (Type::Unknown, _) => None,
        (Type::Boolean, "TRUE") => Some(true.into()),
        (Type::Boolean, "FALSE") => Some(false.into()),
        (Type::Boolean, _) => None,
        (Type::Integer, _) => text.parse::<i64>().ok().map(Value::Integer),
        (Type::Time, _) => text.parse::<i64>().ok().map(Value::Time),
        (Type::Decimal, _) => Decimal::parse(text).map(Value::Decimal),
        (Type::Text, _) => Some(text.into()),
    };
    value.ok_or_else(|| Error::Unread(text.into(), kind))
}

/// Formats one row per line, like the SQLite shell: `20|10875|2175.00`.
impl fmt::Display for Relation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for row in self.rows() {
            for (at, value) in row.iter().enumerate() {
                f.write_str(if at == 0 { "" } else { "|" })?;
                write!(f, "{value}")?;
            }
            f.write_str("\n")?;
        }
        Ok(())
    }
}
