//! The events that the nodes report, for the captions, the guarantees and the scene.

use super::message::TxId;
use super::rows::{Change, Counts, Party, Row};
use super::table::{Reading, Version};
use crate::settings::Level;
use lesson::{Phrase, Tone, phrase, pluralize};
use pieces::{NoteKind, describe, fact};
use std::fmt::{self, Display};

/// A step of a transaction. Between two transactions, a clerk reports under the earlier id.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Note(pub TxId, pub Step);

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Step {
    // At a clerk
    Queued,
    Skipped,
    NothingToEnd,
    NextBoat,
    Begins,
    Continues,
    Saw(Counts),
    Sells(Party),
    /// The party does not fit beside this many tickets.
    SoldOut(Party, u8),
    Saved(Row, u8),
    Committed,
    RolledBack,
    Failed,
    Retries,
    GaveUp,
    TimedOut,
    // At the database
    Ignored,
    Opened(Level),
    Read(Reading),
    Wrote(Write),
    /// An Add has stopped at this limit of a row.
    Clamped(u8),
    /// The row is locked by this other transaction.
    Waits(Row, TxId),
    /// The wait has closed a cycle, and no transaction is aborted.
    Deadlocked,
    Doomed,
    Ended(End),
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    pub(crate) row: Row,
    pub(crate) change: Change,
    pub(crate) old: Version,
    pub(crate) new: Version,
}

impl Write {
    /// Returns the amount by which the row has grown.
    pub(crate) fn difference(self) -> i32 {
        i32::from(self.new.count()) - i32::from(self.old.count())
    }
}

/// The end of a transaction at the database.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum End {
    Committed,
    RolledBack,
    Aborted(Cause),
}

/// The reason for an abort. It is shown as a clause that can follow "because".
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    Changed(Row),
    Deadlock,
    Doomed,
    Idle,
    Superseded,
    Restart,
}

impl Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Cause::Changed(row) => write!(f, "the row of {row} has changed since its snapshot"),
            Cause::Deadlock => write!(f, "waiting would be a deadlock"),
            Cause::Doomed => write!(f, "missed writes could form a cycle"),
            Cause::Idle => write!(f, "the next statement did not come in time"),
            Cause::Superseded => write!(f, "the clerk has begun a newer one"),
            Cause::Restart => write!(f, "the database crashed while it was open"),
        }
    }
}

describe! {
    impl Note as NoteKind with captions {
        Note(tx, Step::Queued) => fact("queued"),
            "{tx} must first wait for the reply to the previous statement.";
        Note(tx, Step::Skipped) => fact("skipped"),
            "{tx} skips this command, because the transaction has failed.";
        Note(tx, Step::NothingToEnd) => fact("nothing-to-end"), "{tx} has no transaction to end.";
        Note(tx, Step::NextBoat) => fact("next-boat"), "{tx} will restore the starting counts.";
        Note(tx, Step::Begins) => fact("begins").begins(tx.request()),
            "{tx} begins a transaction.";
        Note(tx, Step::Continues) => fact("continues"), "{tx} continues the transaction.";
        Note(tx, Step::Saw(counts)) => fact("saw"), "{tx} sees {counts}.";
        Note(tx, Step::Sells(party)) => fact("sells"), "{tx} counts enough seats for {party}.";
        Note(tx, Step::SoldOut(party, total)) => fact("sold-out").flag("sold out", Tone::Warn),
            "{tx} counts {} and turns {party} away.", pluralize(total, "ticket");
        Note(tx, Step::Saved(row, value)) => fact("saved"),
            "{tx} has written {row} = {value} (not committed yet).";
        Note(tx, Step::Committed) => fact("committed").completes(tx.request()),
            "{tx}'s transaction is committed.";
        Note(tx, Step::RolledBack) => fact("rolled-back").completes(tx.request()),
            "{tx}'s transaction is rolled back.";
        Note(tx, Step::Failed) => fact("failed"), "{tx}'s transaction has failed.";
        Note(tx, Step::Retries) => fact("retries").flag("retry", Tone::Plain),
            "{tx} starts over with attempt {}.", tx.attempt;
        Note(tx, Step::GaveUp) => fact("gave-up").completes(tx.request()).flag("error", Tone::Bad),
            "{tx} ends with an error.";
        Note(tx, Step::TimedOut) =>
            fact("timed-out").completes(tx.request()).flag("no reply", Tone::Bad),
            "{tx} gives up on the transaction without a reply.";
        Note(_, Step::Ignored) => fact("ignored"), "It ignores this old or repeated statement.";
        Note(tx, Step::Opened(Level::Snapshot | Level::Serializable)) => fact("opens"),
            "It takes a snapshot for {tx}.";
        Note(tx, Step::Opened(_)) => fact("opens"), "It opens {tx}'s transaction.";
        Note(tx, Step::Read(reading)) =>
            fact("reads").flag("read", Tone::Plain).sending(&["returns"]),
            "It returns {} to {tx}.", reading.counts();
        Note(tx, Step::Wrote(write)) => fact("writes").flag("write", Tone::Plain),
            "It locks {} for {tx} and writes an uncommitted {}.", write.row, write.new.count();
        Note(_, Step::Clamped(limit)) => fact("clamps").flag("limit", Tone::Warn),
            "The row cannot go {} {limit}.", if limit == 0 { "below" } else { "above" };
        Note(tx, Step::Waits(row, holder)) => fact("waits").flag("waits", Tone::Warn),
            "{tx} has to wait for {holder}'s lock on {row}.";
        Note(_, Step::Deadlocked) => fact("deadlocked").flag("deadlock", Tone::Bad),
            "That is a deadlock.";
        Note(tx, Step::Doomed) => fact("dooms").flag("doomed", Tone::Warn),
            "Two transactions each missed another's write, so {tx} may not commit.";
        Note(tx, Step::Ended(End::Committed)) => fact("db-commit").flag("commit", Tone::Good),
            "It commits {tx}'s transaction.";
        Note(tx, Step::Ended(End::RolledBack)) => fact("db-rollback").flag("rollback", Tone::Plain),
            "It undoes {tx}'s transaction.";
        Note(tx, Step::Ended(End::Aborted(cause))) => fact("db-abort").flag("abort", Tone::Bad),
            "{tx}'s transaction is aborted, because {cause}.";
    }
}

/// The narrator's wording for the flagged notes.
pub(crate) const FACTS: &[Phrase] = &[
    phrase("sold-out", "Customers are turned away", ""),
    phrase("retries", "Another attempt", "Nothing of the aborted attempt is kept."),
    phrase("gave-up", "A transaction fails", ""),
    phrase("timed-out", "No reply comes", ""),
    phrase("reads", "A clerk counts", ""),
    phrase("writes", "A new version", "A write locks its row until its transaction ends."),
    phrase("clamps", "A row reaches its limit", "This model drops the rest of the Add."),
    phrase("waits", "A row is locked", ""),
    phrase("deadlocked", "The waits form a cycle", ""),
    phrase("dooms", "A cycle could form", ""),
    phrase("db-commit", "A commit", ""),
    phrase("db-rollback", "A rollback", ""),
    phrase("db-abort", "An abort", ""),
];
