//! The protocol: transactions on a multi-version store with row locks, at four isolation levels.
//!
//! - A **clerk** sends one statement at a time: `Read`, `Set`, `Add`, `Commit` or `Rollback`. To
//!   sell tickets, it counts all rows, and sets one of them if the boat has room. After `Aborted`,
//!   it replays the whole transaction.
//! - The **database** keeps several versions of each row, and the level decides which one a read
//!   gets. A write locks its row until its transaction ends. From snapshot up, only the first of
//!   two overlapping writers of a row may commit. At serializable, the database also marks what
//!   each transaction reads, and aborts one before missed writes can form a cycle.
//!
//! `checks/guarantees.rs` says what must hold.
//!
//! - From read committed up, no transaction reads another's uncommitted write.
//! - From snapshot up, no transaction overwrites a change that its read missed.
//! - At serializable, the committed transactions could have run in turn.
//! - Every transaction ends, unless the database stays down or paused.
//!
//! Read `rows.rs` and `message.rs` first, then `clerk.rs` and `database.rs`. The database keeps its
//! versions in `table.rs` and its locks in `locks.rs`, and `conflicts.rs` is serializable snapshot
//! isolation. `algorithm.rs` has the rules that can be switched off. `protocol.rs`, `commands.rs`,
//! `note.rs` and `fingerprint.rs` connect the roles to the simulator.

pub(crate) mod algorithm;
pub(crate) mod clerk;
pub(crate) mod commands;
pub(crate) mod conflicts;
pub(crate) mod corrections;
pub(crate) mod database;
mod fingerprint;
pub(crate) mod locks;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod protocol;
pub(crate) mod rows;
pub(crate) mod table;
