//! The short sentences that report guarantees and metrics, such as "money was lost or created".
//! They appear in a run's verdict and in the goals of exercises.

use crate::lesson::statement::Unit::{Count, Dollars, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The statements about guarantees, ordered by how directly a user would notice a violation.
const GUARANTEES: &[Statement] = &[
    statement(
        "agreement",
        "two nodes reached opposite decisions",
        "no two nodes have reached opposite decisions",
    ),
    statement("money", "money was lost or created", "no money has been lost or created"),
    statement("overdraft", "an account was overdrawn", "no account has been overdrawn"),
    statement(
        "atomic",
        "a transfer was closed while it was half done",
        "no transfer has been closed half done",
    ),
    statement(
        "isolated",
        "a half-done transfer was seen from outside",
        "no half-done transfer has been seen from outside",
    ),
    statement(
        "unanimity",
        "a node committed without a yes from every participant",
        "no node has committed without a yes from every participant",
    ),
    statement(
        "stability",
        "a node changed its vote or its decision",
        "no node has changed its vote or its decision",
    ),
    statement(
        "grounded",
        "a node aborted without a valid reason",
        "no node has aborted without a valid reason",
    ),
    statement(
        "termination",
        "a participant was left in doubt",
        "no participant that stayed up was left in doubt",
    ),
    statement("resolved", "a transfer was left unfinished", "no transfer was left half done"),
    statement(
        "logged",
        "a participant voted yes without PREPARED on its disk",
        "no participant has voted yes without PREPARED on its disk",
    ),
    statement(
        "locked",
        "an account was not locked correctly",
        "no account has been locked incorrectly",
    ),
    statement("progress", "a transfer was committed", "no transfer has been committed"),
];

const METRICS: &[Quantity] = &[
    quantity("committed", Count("transfer", "transfers"), "the bank committed {}")
        .if_zero("no transfer has been committed yet"),
    quantity("aborted", Count("transfer", "transfers"), "the bank aborted {}")
        .if_zero("no transfer has been aborted yet"),
    quantity(
        "undecided",
        Count("prepared change", "prepared changes"),
        "the run ends with {} still in doubt",
    )
    .if_zero("no participant is left in doubt at the end"),
    quantity("longest_doubt_ms", Millis, "the longest time that a participant was in doubt is {}")
        .if_zero("no participant has been in doubt yet"),
    quantity("in_no_account", Dollars, "{} is missing from the accounts at the end")
        .if_zero("no money is missing from the accounts at the end"),
];
