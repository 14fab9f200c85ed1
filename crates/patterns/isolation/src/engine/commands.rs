//! The commands that a clerk accepts, and the tasks that they put in its queue.

use super::message::Statement;
use super::rows::{COUNT_MAX, Change, Party, Row, RowSet, SEATS, signed};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use std::fmt::{self, Display};

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Send(Statement),
    Sell(Party),
    /// Restores the starting counts and commits, for the next boat.
    Reset,
}

/// An entry of a clerk's queue.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Task {
    Send(Statement),
    Sell(Party),
    /// Sets a row to 0 if the clerk has seen tickets in it, so that an absent row stays absent.
    Clear(Row),
}

impl Task {
    pub(crate) fn ends_transaction(self) -> bool {
        matches!(self, Task::Send(Statement::Commit | Statement::Rollback))
    }
}

impl Command {
    pub(crate) fn tasks(self) -> Vec<Task> {
        match self {
            Command::Send(statement) => vec![Task::Send(statement)],
            Command::Sell(party) => vec![Task::Sell(party)],
            Command::Reset => reset_tasks(),
        }
    }
}

fn reset_tasks() -> Vec<Task> {
    let absent_at_first = RowSet::ALL.filter(|row| row.first_value().is_none());
    let mut tasks = vec![Task::Send(Statement::Read(absent_at_first))];
    tasks.extend(Row::ALL.map(|row| match row.first_value() {
        Some(value) => Task::Send(Statement::Write(row, Change::Set(value))),
        None => Task::Clear(row),
    }));
    tasks.push(Task::Send(Statement::Commit));
    tasks
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Command::Send(Statement::Read(rows)) => write!(f, "read {rows}"),
            Command::Send(Statement::Write(row, change)) => match change {
                Change::Set(value) => write!(f, "set {row} to {value}"),
                Change::Add(amount) => write!(f, "add {} to {row}", signed(amount)),
            },
            Command::Send(Statement::Commit) => write!(f, "commit"),
            Command::Send(Statement::Rollback) => write!(f, "roll back"),
            Command::Sell(party) => write!(f, "sell to {party}"),
            Command::Reset => write!(f, "prepare the next boat"),
        }
    }
}

pub(crate) fn specs() -> Vec<CommandSpec> {
    const MAX: i64 = COUNT_MAX as i64;
    const ROW: ArgSpec = ArgSpec { label: "Row", kind: ArgKind::Word(&Row::NAMES) };
    const ROWS: ArgSpec = ArgSpec { label: "Row", kind: ArgKind::CardRowName("seen", "all") };
    const TICKETS: ArgSpec =
        ArgSpec { label: "Number of tickets", kind: ArgKind::Number(1, SEATS as i64, 2) };
    const VALUE: ArgSpec = ArgSpec { label: "Value", kind: ArgKind::Number(0, MAX, 2) };
    const AMOUNT: ArgSpec = ArgSpec { label: "Amount", kind: ArgKind::Number(-MAX, MAX, 1) };
    let spec = |verb, label, args| CommandSpec { verb, label, to: "clerk", args };
    vec![
        spec("sell", "Sell tickets", &[ROW, TICKETS]),
        spec("commit", "Commit", &[]),
        spec("read", "Read", &[ROWS]),
        spec("set", "Set a row", &[ROW, VALUE]),
        spec("add", "Add to a row", &[ROW, AMOUNT]),
        spec("rollback", "Roll back", &[]),
        spec("reset", "Prepare the next boat", &[]),
    ]
}

/// Builds a command from arguments whose numbers are within the ranges of [`specs`].
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    let statement = match (verb, args) {
        ("sell", [Arg::Word(name), Arg::Number(size)]) => {
            return Ok(Command::Sell(Party { row: row(name)?, size: *size as u8 }));
        }
        ("reset", []) => return Ok(Command::Reset),
        ("read", [Arg::Word(name)]) if name.eq_ignore_ascii_case("all") => {
            Statement::Read(RowSet::ALL)
        }
        ("read", [Arg::Word(name)]) => Statement::Read(RowSet::of(row(name)?)),
        ("set", [Arg::Word(name), Arg::Number(value)]) => {
            Statement::Write(row(name)?, Change::Set(*value as u8))
        }
        ("add", [Arg::Word(name), Arg::Number(amount)]) => {
            Statement::Write(row(name)?, Change::Add(*amount as i32))
        }
        ("commit", []) => Statement::Commit,
        ("rollback", []) => Statement::Rollback,
        _ => return Err(format!("there is no command “{verb}”")),
    };
    Ok(Command::Send(statement))
}

fn row(name: &str) -> Result<Row, String> {
    let found = Row::ALL.into_iter().find(|row| name.eq_ignore_ascii_case(row.name()));
    found.ok_or_else(|| format!("there is no row “{name}”, only adults, kids, dogs and cats"))
}
