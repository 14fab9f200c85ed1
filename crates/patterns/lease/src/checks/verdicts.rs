//! The sentences that tell the learner how a run or an exercise turned out, such as "a trader
//! bought at an outdated price". They cover every guarantee and some metrics.

use crate::lesson::statement::Unit::{Count, Dollars, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// Each row has a guarantee's id, the sentence if it is violated, and the sentence if it holds. The
/// most noticeable violations come first.
///
/// `takeover` is a goal, so its sentences mean "reached" and "not reached".
const GUARANTEES: &[Statement] = &[
    statement(
        "fresh",
        "a trader bought at an outdated price",
        "no trader has bought at an outdated price",
    ),
    statement(
        "one",
        "two nodes held the lease at the same time",
        "no two nodes have held the lease at the same time",
    ),
    statement(
        "order",
        "an outdated write overwrote a newer price",
        "no outdated write has overwritten a newer price",
    ),
    statement(
        "highest",
        "the store accepted a write without a current token",
        "no write has passed a higher token at the store",
    ),
    statement(
        "holder",
        "a node started a write without the lease",
        "no node has started a write without the lease",
    ),
    statement(
        "covered",
        "a node used a lease that was no longer reserved for it",
        "no node has used a lease that was no longer reserved for it",
    ),
    statement(
        "tokens",
        "a new lease holder did not get a higher token",
        "no new lease holder has received an old token",
    ),
    statement(
        "takeover",
        "another node took over from a failed lease holder",
        "no node has taken over from a failed lease holder",
    ),
];

const METRICS: &[Quantity] = &[
    quantity("unavailable_ms", Millis, "the longest wait for the next lease holder was {}")
        .if_unmeasured("no node has acquired the lease after a crash yet"),
    quantity("price", Dollars, "the store ends with a price of {}"),
    quantity("accepted", Count("write", "writes"), "the store accepted {}")
        .if_zero("the store has not accepted a write yet"),
];
