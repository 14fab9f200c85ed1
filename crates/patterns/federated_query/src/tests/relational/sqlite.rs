//! Uses SQLite as an oracle: loads the same tables, runs a plan's SQL and compares the rows.

use crate::engine::plan::{Plan, evaluate};
use crate::engine::relation::{Decimal, Relation, Schema, Snapshot, Type, Value};
use crate::engine::sql::{column_names, quoted, sql};
use rusqlite::types::Value as Cell;
use rusqlite::{Connection, params_from_iter};

/// Creates an in-memory SQLite database that contains `tables`.
pub(crate) fn database(tables: &Snapshot) -> Connection {
    let database = Connection::open_in_memory().expect("a database in memory");
    for (name, relation) in tables.iter() {
        let columns: Vec<String> = column_names(relation.schema())
            .iter()
            .zip(relation.schema().columns())
            .map(|(name, column)| format!("{} {}", quoted(name), sqlite_type(column.kind)))
            .collect();
        let create = format!("CREATE TABLE {} ({})", quoted(name), columns.join(", "));
        database.execute(&create, []).expect("a table");
        let marks = vec!["?"; columns.len()].join(", ");
        let insert = format!("INSERT INTO {} VALUES ({marks})", quoted(name));
        let mut insert = database.prepare(&insert).expect("an insertion");
        for row in relation.rows() {
            let cells = row.iter().map(cell);
            insert.execute(params_from_iter(cells)).expect("a row");
        }
    }
    database
}

fn sqlite_type(kind: Type) -> &'static str {
    match kind {
        Type::Decimal => "REAL",
        Type::Text => "TEXT",
        _ => "INTEGER",
    }
}

fn cell(value: &Value) -> Cell {
    match value {
        Value::Null => Cell::Null,
        Value::Boolean(truth) => Cell::Integer(i64::from(*truth)),
        Value::Integer(number) | Value::Time(number) => Cell::Integer(*number),
        Value::Decimal(number) => Cell::Real(number.0 as f64 / 1e6),
        Value::Text(text) => Cell::Text(text.to_string()),
    }
}

/// Runs `text` in SQLite and converts the rows to `schema`.
pub(crate) fn run_sql(database: &Connection, text: &str, schema: &Schema) -> Vec<Vec<Value>> {
    let statement = database.prepare(text).unwrap_or_else(|why| panic!("{why}\n{text}"));
    let names: Vec<&str> = statement.column_names().collect();
    assert_eq!(names, column_names(schema), "{text}");
    run_sql_any_names(database, text, schema)
}

/// Like `run_sql`, but ignores the column names.
pub(crate) fn run_sql_any_names(
    database: &Connection,
    text: &str,
    schema: &Schema,
) -> Vec<Vec<Value>> {
    let mut statement = database.prepare(text).unwrap_or_else(|why| panic!("{why}\n{text}"));
    assert_eq!(statement.column_count(), schema.len(), "{text}");
    let mut rows = statement.query([]).expect("an answer");
    let mut all = Vec::new();
    while let Some(row) = rows.next().unwrap_or_else(|why| panic!("{why}\n{text}")) {
        let columns = schema.columns().iter().enumerate();
        all.push(columns.map(|(at, column)| value(row.get_unwrap(at), column.kind)).collect());
    }
    all
}

fn value(cell: Cell, kind: Type) -> Value {
    match (cell, kind) {
        (Cell::Null, _) => Value::Null,
        (Cell::Integer(number), Type::Boolean) => Value::Boolean(number != 0),
        (Cell::Integer(number), Type::Decimal) => Value::Decimal(Decimal(number * 1_000_000)),
        (Cell::Integer(number), Type::Time) => Value::Time(number),
        (Cell::Integer(number), _) => Value::Integer(number),
        (Cell::Real(number), _) => Value::Decimal(Decimal((number * 1e6).round() as i64)),
        (Cell::Text(text), _) => Value::from(text.as_str()),
        (Cell::Blob(_), _) => panic!("no blobs"),
    }
}

/// Whether two values are equal. Decimals may differ by a millionth, to allow for floating-point
/// rounding.
fn same(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Decimal(a), Value::Decimal(b)) => {
            a.0.abs_diff(b.0) <= 1 + (a.0.unsigned_abs() >> 40)
        }
        _ => a == b,
    }
}

/// Asserts that both lists have equal rows in the same order.
#[track_caller]
pub(crate) fn assert_same(ours: &[Vec<Value>], theirs: &[Vec<Value>], text: &str) {
    let equal = |(a, b): (&Vec<Value>, &Vec<Value>)| a.iter().zip(b).all(|(a, b)| same(a, b));
    let all = ours.len() == theirs.len() && ours.iter().zip(theirs).all(equal);
    assert!(all, "{text}\nours {ours:?}\nSQLite {theirs:?}");
}

pub(crate) fn rows(relation: &Relation) -> Vec<Vec<Value>> {
    relation.rows().iter().map(|row| row.to_vec()).collect()
}

/// Asserts that SQLite returns the same rows as our engine for `plan`, and returns the rows. Order
/// matters only if the plan ends with a sort or a limit.
#[track_caller]
pub(crate) fn assert_agrees(database: &Connection, tables: &Snapshot, plan: &Plan) -> Relation {
    let text = sql(plan);
    let answer = evaluate(plan, tables).unwrap_or_else(|why| panic!("{why}\n{text}"));
    let (mut ours, mut theirs) = (rows(&answer), run_sql(database, &text, answer.schema()));
    if !matches!(plan, Plan::Sort(..) | Plan::Limit(..)) {
        ours.sort();
        theirs.sort();
    }
    assert_same(&ours, &theirs, &text);
    answer
}
