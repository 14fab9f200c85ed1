//! Rows, relations and collections of named tables. A relation is a schema with its rows. Creating
//! one checks each row's length and types.

use super::error::Error;
use super::eval::cast;
use super::schema::Schema;
use super::value::{Name, Type, Value};
use sim::SortedMap;
use sim::sorted::sort_by_key;
use std::rc::Rc;

/// One row: a value for each column. Cheap to clone.
pub type Row = Rc<[Value]>;

/// A schema and its rows: a table or the result of a plan. Cheap to clone. Row order is significant
/// only after an ORDER BY.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Relation {
    pub(super) schema: Schema,
    pub(super) rows: Rc<[Row]>,
}

impl Relation {
    /// Creates a relation. Returns an error unless every row has one value of the right type per
    /// column. An integer in a decimal column is converted.
    ///
    /// ```
    /// # testing::facade!(federated_query);
    /// use patternscope::patterns::federated_query::relation::{Relation, Schema, Type, Value};
    /// let schema = Schema::new(&[("deptno", Type::Integer), ("dname", Type::Text)]);
    /// let rows = [vec![10.into(), "ACCOUNTING".into()], vec![40.into(), Value::Null]];
    /// assert_eq!(Relation::new(schema, rows).unwrap().rows().len(), 2);
    /// ```
    pub fn new(
        schema: Schema,
        rows: impl IntoIterator<Item = Vec<Value>>,
    ) -> Result<Relation, Error> {
        let rows: Result<Vec<Row>, Error> =
            rows.into_iter().map(|row| checked_row(&schema, row)).collect();
        Ok(Relation::new_unchecked(schema, rows?))
    }

    /// Creates a relation without checking the rows against the schema.
    pub(crate) fn new_unchecked(schema: Schema, rows: Vec<Row>) -> Relation {
        Relation { schema, rows: rows.into() }
    }

    /// Creates a relation without rows.
    pub fn empty(schema: Schema) -> Relation {
        Relation::new_unchecked(schema, Vec::new())
    }

    /// Returns the schema.
    pub fn schema(&self) -> &Schema {
        &self.schema
    }

    /// Returns the rows.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Returns a shared handle to the rows.
    pub(crate) fn shared(&self) -> Rc<[Row]> {
        self.rows.clone()
    }

    /// Returns whether both relations point to the same allocation of rows, or both are empty. The
    /// values are not compared.
    pub(crate) fn shares_rows_with(&self, other: &Relation) -> bool {
        Rc::ptr_eq(&self.rows, &other.rows) || (self.rows.is_empty() && other.rows.is_empty())
    }

    /// Returns the relation with its rows sorted by value, so that two results can be compared
    /// regardless of row order.
    pub fn sorted(&self) -> Relation {
        let mut rows = self.rows.to_vec();
        sort_by_key(&mut rows, Row::clone);
        Relation::new_unchecked(self.schema.clone(), rows)
    }

    /// Returns the same rows under another schema, for example to change the table alias. The new
    /// schema must have the same column types.
    pub fn renamed(&self, schema: Schema) -> Relation {
        Relation { schema, rows: self.rows.clone() }
    }

    /// Returns the encoded size of all values, in bytes.
    pub fn bytes(&self) -> u64 {
        self.rows.iter().flat_map(|row| row.iter()).map(Value::bytes).sum()
    }

    /// Returns the value of `column` in a one-row relation. Returns `None` if there is no such
    /// column or the relation does not have exactly one row.
    pub fn single(&self, column: &str) -> Option<&Value> {
        let at = self.schema.find(column).ok()?;
        let [row] = &*self.rows else { return None };
        row.get(at)
    }
}

/// Validates a row against a schema, converting integers to decimals where needed.
fn checked_row(schema: &Schema, mut row: Vec<Value>) -> Result<Row, Error> {
    if row.len() != schema.len() {
        return Err(Error::Width(row.len() as u32, schema.len() as u32));
    }
    for (value, column) in row.iter_mut().zip(schema.columns()) {
        match (value.kind(), column.kind) {
            (Type::Unknown, _) => {}
            (found, wanted) if found == wanted => {}
            (Type::Integer, Type::Decimal) => *value = cast(value, Type::Decimal)?,
            (found, wanted) => return Err(Error::Expected(wanted, found, column.label.clone())),
        }
    }
    Ok(row.into())
}

/// A collection of named tables.
pub trait Tables {
    /// Returns the table with this name.
    fn table(&self, name: &str) -> Option<&Relation>;
}

/// A provider of table schemas, such as a collection of tables or the catalog.
pub trait Schemas {
    /// Returns the schema of this table.
    fn columns_of(&self, table: &str) -> Option<Schema>;
}

impl<T: Tables> Schemas for T {
    fn columns_of(&self, table: &str) -> Option<Schema> {
        self.table(table).map(|relation| relation.schema().clone())
    }
}

/// Tables by name, as they were at one moment. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    tables: SortedMap<Name, Relation>,
}

impl Snapshot {
    /// Creates an empty snapshot.
    pub const fn new() -> Snapshot {
        Snapshot { tables: SortedMap::new() }
    }

    /// Returns the snapshot with this table added, replacing any table of the same name.
    pub fn with(mut self, name: &str, table: Relation) -> Snapshot {
        self.set(name, table);
        self
    }

    /// Adds a table, replacing any table of the same name.
    pub fn set(&mut self, name: &str, table: Relation) {
        self.tables.insert(name.into(), table);
    }

    /// Iterates over the tables, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&Name, &Relation)> {
        self.tables.iter()
    }
}

impl Tables for Snapshot {
    fn table(&self, name: &str) -> Option<&Relation> {
        self.tables.get(name)
    }
}
