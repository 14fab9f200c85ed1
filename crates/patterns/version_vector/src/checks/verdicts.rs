//! Defines the plain-language sentences that report the outcome of each guarantee and the values of
//! some metrics. The learner sees these sentences in a run's summary (its verdict) and in
//! exercises.

use crate::lesson::statement::Unit::Count;
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// For each guarantee: its id, the sentence if it is violated, and the sentence if it is not. The
/// most noticeable violations come first.
///
/// `met` is a goal instead. Its first sentence says that the goal was reached.
const GUARANTEES: &[Statement] = &[
    statement(
        "not_oversold",
        "a warehouse showed a stock below zero",
        "no warehouse has shown a stock below zero",
    ),
    statement(
        "keeps",
        "a write was replaced by an author who had not read it",
        "no write has been replaced unread",
    ),
    statement(
        "stock",
        "a warehouse ended up with the wrong stock",
        "every warehouse ended up with the right stock",
    ),
    statement(
        "counted",
        "a warehouse knew every movement and still showed the wrong stock",
        "no warehouse that knew every movement has shown the wrong stock",
    ),
    statement(
        "true_conflicts",
        "a warehouse reported a false conflict",
        "no warehouse has reported a false conflict",
    ),
    statement(
        "converged",
        "the warehouses ended up with different records",
        "connected warehouses ended up with the same record",
    ),
    statement(
        "same",
        "two warehouses had the same versions but showed different stock",
        "no two warehouses with the same versions have shown different stock",
    ),
    statement(
        "grows",
        "a record forgot a write that it had heard of",
        "no record has forgotten a write that it had heard of",
    ),
    statement(
        "laws",
        "a check found that another order, or a repeat, would change a sync",
        "no sync has depended on order or repetition",
    ),
    statement(
        "met",
        "all warehouses held the same record",
        "no write has led to equal records at all warehouses",
    ),
];

const METRICS: &[Quantity] = &[
    quantity("stock_least", Count("item", "items"), "the lowest stock shown at the end is {}")
        .if_unmeasured("no warehouse shows a stock at the end"),
    quantity("conflicts", Count("conflict", "conflicts"), "the syncs found {}")
        .if_zero("no sync has found a conflict yet"),
];
