//! Writes a statement as SQL. The full form runs on PostgreSQL, given the table
//! `tickets (kind text PRIMARY KEY, n int)`.

use super::View;
use super::transcript::Exchange;
use crate::engine::message::{Statement, StatementId};
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::rows::{Change, Row, RowSet};

#[derive(Default)]
pub(crate) struct Sql {
    /// Has a line for each clause.
    pub(crate) full: String,
    pub(crate) short: String,
}

pub(super) fn of(view: &View<'_>, exchange: &Exchange) -> Sql {
    let keyword = keyword(view, exchange.id, exchange.statement);
    let (full, short) = match exchange.statement {
        Statement::Read(rows) => {
            let names = if rows == RowSet::ALL { "*".into() } else { rows.to_string() };
            if view.settings.for_update {
                (select(rows) + "\nFOR UPDATE", format!(" {names} FOR UPDATE"))
            } else {
                (select(rows), format!(" {names}"))
            }
        }
        Statement::Write(row, change) if is_absent(view, exchange.id, row) => {
            (insert(exchange, row, change), assignment(row, change))
        }
        Statement::Write(row, change) => {
            let update = format!(" tickets SET n = {}\nWHERE kind = '{row}'", value("n", change));
            (update, assignment(row, change))
        }
        Statement::Commit | Statement::Rollback => (String::new(), String::new()),
    };
    let begin = if exchange.id.number == 1 { "BEGIN;\n" } else { "" };
    Sql { full: format!("{begin}{keyword}{full};"), short: format!("{keyword}{short}") }
}

pub(super) fn keyword(view: &View<'_>, id: StatementId, statement: Statement) -> &'static str {
    match statement {
        Statement::Read(_) => "SELECT",
        Statement::Write(row, _) if is_absent(view, id, row) => "INSERT",
        Statement::Write(..) => "UPDATE",
        Statement::Commit => "COMMIT",
        Statement::Rollback => "ROLLBACK",
    }
}

/// Whether `row` was absent when the statement's transaction began, which has not written it since.
fn is_absent(view: &View<'_>, id: StatementId, row: Row) -> bool {
    let mut earlier = view.transcript.exchanges.iter().filter(|it| it.id.tx == id.tx && it.id < id);
    if row.first_value().is_some() || earlier.any(|it| it.write.is_some_and(|it| it.row == row)) {
        return false;
    }
    let mut writer = None;
    for &(_, _, Note(tx, step)) in view.shot.notes() {
        match step {
            _ if tx == id.tx => break,
            Step::Wrote(write) if write.row == row => writer = Some(tx),
            Step::Ended(End::Committed) if writer == Some(tx) => return false,
            _ => {}
        }
    }
    true
}

fn select(rows: RowSet) -> String {
    let quoted: Vec<String> = rows.iter().map(|row| format!("'{row}'")).collect();
    match quoted.as_slice() {
        _ if rows == RowSet::ALL => " * FROM tickets".into(),
        [only] => format!(" n FROM tickets\nWHERE kind = {only}"),
        all => format!(" * FROM tickets\nWHERE kind IN ({})", all.join(", ")),
    }
}

/// The engine's write is an upsert. Its long second half is shown only where it matters: when
/// another transaction has inserted the same row.
fn insert(exchange: &Exchange, row: Row, change: Change) -> String {
    let insert = format!(" INTO tickets\nVALUES ('{row}', {})", change.apply(0));
    let has_conflict = exchange.blocker.is_some()
        || exchange.abort == Some(Cause::Changed(row))
        || exchange.write.is_some_and(|it| it.old.value.is_some());
    if !has_conflict {
        return insert;
    }
    format!("{insert}\nON CONFLICT (kind) DO UPDATE\nSET n = {}", value("tickets.n", change))
}

fn value(column: &str, change: Change) -> String {
    match change {
        Change::Set(value) => value.to_string(),
        Change::Add(amount) => format!("{column} {} {}", operator(amount), amount.unsigned_abs()),
    }
}

fn assignment(row: Row, change: Change) -> String {
    match change {
        Change::Set(value) => format!(" {row} = {value}"),
        Change::Add(amount) => format!(" {row} {}= {}", operator(amount), amount.unsigned_abs()),
    }
}

fn operator(amount: i32) -> &'static str {
    if amount < 0 { "-" } else { "+" }
}
