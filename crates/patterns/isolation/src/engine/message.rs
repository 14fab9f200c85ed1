//! The messages and timers, each with its wording, and the ids of transactions and statements.

use super::protocol::name;
use super::rows::{Change, Counts, Row, RowSet, signed};
use pieces::{MessageKind, answer, describe, question, request};
use sim::{NodeId, OpId};
use std::fmt::{self, Display};

/// Identifies a transaction. A clerk's later transactions have greater ids.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TxId {
    pub(crate) clerk: NodeId,
    /// Counted from 1 at each clerk. A retry keeps the number.
    pub(crate) number: u32,
    /// Counted from 1. To the database, each attempt is a transaction of its own.
    pub(crate) attempt: u8,
}

impl TxId {
    /// Returns the id that all attempts share.
    pub(crate) fn request(self) -> OpId {
        OpId { node: self.clerk, number: self.number }
    }
}

/// A transaction is shown as the name of its clerk, who has only one at a time.
impl Display for TxId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(name(self.clerk))
    }
}

/// Identifies a statement and its reply. A clerk's later statements have greater ids.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StatementId {
    pub(crate) tx: TxId,
    /// Counted from 1 in each transaction.
    pub(crate) number: u32,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Statement {
    Read(RowSet),
    Write(Row, Change),
    Commit,
    Rollback,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    Rows(Counts),
    Saved(Row, u8),
    Committed,
    RolledBack,
    Aborted,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Statement(StatementId, Statement),
    Reply(StatementId, Reply),
}

describe! {
    impl Message as MessageKind {
        Message::Statement(_, Statement::Read(rows)) => question("Read", 16), "Read {rows}";
        Message::Statement(_, Statement::Write(row, Change::Set(value))) => request("Set", 24),
            "Set {row} = {value}";
        Message::Statement(_, Statement::Write(row, Change::Add(amount))) => request("Add", 24),
            "Add {} to {row}", signed(amount);
        Message::Statement(_, Statement::Commit) => request("Commit", 8), "Commit";
        Message::Statement(_, Statement::Rollback) => request("Rollback", 8), "Rollback";
        Message::Reply(_, Reply::Rows(counts)) => answer("Rows", 40), "Rows ({counts})";
        Message::Reply(_, Reply::Saved(_, value)) => answer("Saved", 16), "Saved {value}";
        Message::Reply(_, Reply::Committed) => answer("Committed", 8), "Committed";
        Message::Reply(_, Reply::RolledBack) => answer("RolledBack", 8), "RolledBack";
        Message::Reply(_, Reply::Aborted) => answer("Aborted", 8), "Aborted";
    }
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A clerk's statement has had no reply.
    Unanswered,
    /// The database has had no further statement of this transaction.
    Idle(TxId),
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Unanswered => write!(f, "the statement timed out"),
            Timer::Idle(tx) => write!(f, "{tx}'s transaction has reached the idle timeout"),
        }
    }
}
