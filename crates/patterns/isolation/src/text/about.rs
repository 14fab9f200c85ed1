//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, where it differs from PostgreSQL, and its sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "isolation",
    title: "Transaction isolation",
    scenario: "Boat tickets",
    idea: "The isolation level decides what overlapping transactions see of each other. Stricter \
           levels trade wrong results for aborts.",
    omitted: "Deletes, WHERE conditions, dirty writes, shared locks, mixed levels, constraints, \
              vacuum and backoff are left out. A row holds 0 to 9 tickets, and Add stops at \
              those limits. The model follows PostgreSQL 15, which calls \
              snapshot “repeatable read” and has no true read uncommitted. By default, PostgreSQL \
              looks for a deadlock only after 1\u{a0}s, and has no idle timeout. Its read marks \
              can cover whole pages, so it aborts more often at serializable. It also lets two \
              woken waiters race, lets a doomed transaction read absent rows, waits before it \
              rejects an insert over a newer, locked row, and may doom the other of two \
              candidates.",
    trade_offs: &[
        advantage(1, "A snapshot gives all reads one moment, without making them wait."),
        disadvantage(2, "Neither snapshots nor row locks protect a count from a new row."),
        advantage(3, "An atomic update loses nothing, even at read committed."),
        disadvantage(4, "Transactions that lock rows in different orders can deadlock."),
        disadvantage(5, "The locks of a crashed client block other writers until a timeout."),
        disadvantage(6, "Serializable also aborts some transactions that would have done no harm."),
    ],
    sources: &[
        citation("Ports and Grittner", "Serializable Snapshot Isolation in PostgreSQL", 2012),
        citation("Kleppmann", "Hermitage", 2014),
    ],
};
