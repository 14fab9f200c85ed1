//! Schemas: the names and types of a table's or a result's columns. Unknown, ambiguous and
//! duplicate column names are detected here.
//!
//! A column's label is either a plain name (`ename`) or a name that is qualified by its table
//! (`e.ename`). The reference `ename` matches both forms, as long as only one column matches.

use super::error::Error;
use super::value::{Name, Type};
use std::rc::Rc;

/// A column: its label and its type.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Column {
    /// `name`, or `table.name`.
    pub label: Name,
    /// The type of its non-NULL values.
    pub kind: Type,
}

impl Column {
    /// Creates a column.
    pub fn new(label: &str, kind: Type) -> Column {
        Column { label: label.into(), kind }
    }

    /// Returns the label without its table qualifier.
    pub fn bare(&self) -> &str {
        unqualified(&self.label)
    }
}

/// Returns a label without its table qualifier.
pub(crate) fn unqualified(label: &str) -> &str {
    label.rsplit_once('.').map_or(label, |(_, name)| name)
}

/// An ordered list of columns. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Schema(pub(super) Rc<[Column]>);

impl Schema {
    /// Creates a schema from labels and types.
    ///
    /// ```
    /// # testing::facade!(federated_query);
    /// use patternscope::patterns::federated_query::relation::{Schema, Type};
    /// let schema = Schema::new(&[("symbol", Type::Text), ("price", Type::Decimal)]);
    /// assert_eq!(schema.find("price"), Ok(1));
    /// ```
    pub fn new(columns: &[(&str, Type)]) -> Schema {
        Schema(columns.iter().map(|(label, kind)| Column::new(label, *kind)).collect())
    }

    /// Creates a schema. Returns an error if two columns have the same label.
    pub fn of(columns: Vec<Column>) -> Result<Schema, Error> {
        for (at, column) in columns.iter().enumerate() {
            if columns[..at].iter().any(|other| other.label == column.label) {
                return Err(Error::Twice(column.label.clone()));
            }
        }
        Ok(Schema(columns.into()))
    }

    /// Returns the columns in order.
    pub fn columns(&self) -> &[Column] {
        &self.0
    }

    /// Returns the number of columns.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether there are no columns.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether a column has exactly this label.
    pub fn has(&self, label: &str) -> bool {
        self.0.iter().any(|column| *column.label == *label)
    }

    /// Resolves a column reference to its index.
    pub fn find(&self, reference: &str) -> Result<usize, Error> {
        let label = |at: usize| self.0[at].label.clone();
        if let Some(at) = self.0.iter().position(|column| *column.label == *reference) {
            return Ok(at);
        }
        let dotted = reference.contains('.');
        let is_match = |column: &Column| !dotted && column.bare() == reference;
        let mut found = (0..self.0.len()).filter(|at| is_match(&self.0[*at]));
        match (found.next(), found.next()) {
            (Some(at), None) => Ok(at),
            (Some(one), Some(other)) => Err(Error::Ambiguous(label(one), label(other))),
            (None, _) => Err(Error::NoColumn(reference.into(), self.labels().into())),
        }
    }

    /// Returns the labels, separated by commas.
    pub fn labels(&self) -> String {
        let mut text = String::new();
        for column in self.columns() {
            text.push_str(if text.is_empty() { "" } else { ", " });
            text.push_str(&column.label);
        }
        text
    }

    /// Returns the columns qualified by `table`: `ename` becomes `e.ename`.
    pub fn of_table(&self, table: &str) -> Schema {
        let label = |column: &Column| format!("{table}.{}", column.bare());
        Schema(self.0.iter().map(|c| Column::new(&label(c), c.kind)).collect())
    }

    /// Returns these columns followed by those of `other`.
    pub fn concat(&self, other: &Schema) -> Result<Schema, Error> {
        Schema::of(self.columns().iter().chain(other.columns()).cloned().collect())
    }
}
