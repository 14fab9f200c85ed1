//! The fields of node state that go into a run's digest. Stored links depend on these lists, so
//! leave new fields out and list new variants last.

use super::clerk::{Clerk, Phase};
use super::commands::Task;
use super::conflicts::{Transaction, Transactions};
use super::database::Database;
use super::locks::{Locks, Waiter};
use super::message::{Statement, StatementId, TxId};
use super::protocol::Node;
use super::rows::{Change, Counts, Party, Row, RowSet};
use super::table::{Table, Version};
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Clerk(clerk), Database(database) }
    struct Clerk { latest, phase, queue, seen }
    enum Phase { Closed, Open, AwaitingReply, Skipping }
    enum Task { Send(statement), Sell(party), Clear(row) }
    enum Statement { Read(rows), Write(row, change), Commit, Rollback }
    enum Change { Set(value), Add(amount) }
    struct Database { table, locks, transactions, latest }
    struct Table { rows }
    struct Version { number, value, writer, committed }
    struct Locks { holders, waiters }
    struct Waiter { tx, row }
    struct Transactions { all }
    struct Transaction { id, snapshot, committed, marked, written, is_doomed }
    struct StatementId { tx, number }
    struct TxId { clerk, number, attempt }
    enum Row { Adults, Kids, Dogs, Cats }
    struct RowSet { bits }
    struct Party { row, size }
    struct Counts { values }
}
