//! The sentences that describe a guarantee or a metric in verdicts and exercise goals, such as "a
//! query returned a wrong result". Guarantees are ranked by how directly a user notices a
//! violation. The verdict above the scene is in `scene/status_line.rs`.

use crate::lesson::statement::Unit::{Count, Dollars, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The statements about guarantees, ordered by how directly a user would notice a violation.
const GUARANTEES: &[Statement] = &[
    statement("equal", "a query returned a wrong result", "no query has returned a wrong result"),
    statement(
        "said",
        "a result lacked a source and did not say so",
        "no result has lacked a source without saying so",
    ),
    statement(
        "bound",
        "a result was too old and did not say so",
        "no result has been too old without saying so",
    ),
    statement("once", "a source was counted twice", "no source has been counted twice"),
    statement("order", "an order was executed twice", "no order has been executed twice"),
    statement(
        "moment",
        "a result wrongly claimed that its prices were from the same moment",
        "no result has wrongly claimed prices from the same moment",
    ),
    statement(
        "traced",
        "a result gave a wrong or missing origin for its rows",
        "no result has given a wrong or missing origin for its rows",
    ),
    statement(
        "young",
        "a source read data that was older than the bound",
        "no source has read data that was older than the bound",
    ),
    statement(
        "forward",
        "a replica went back to older data",
        "no replica has gone back to older data",
    ),
    statement(
        "tried",
        "a source was given up before all its replicas were asked",
        "no source has been given up before all its replicas were asked",
    ),
    statement(
        "needed",
        "the engine queried a source that had none of the rows",
        "no source has been queried needlessly",
    ),
    statement("whole", "a query got a complete result", "no query has got a complete result"),
];

const METRICS: &[Quantity] = &[
    quantity("answered", Count("result", "results"), "the engine returned {}")
        .if_zero("no query has got a result yet"),
    quantity("partial", Count("result", "results"), "{} came with a part missing")
        .if_zero("no result has come with a part missing yet"),
    quantity("lost_dollars", Dollars, "sales brought {} less than the results promised")
        .if_zero("no money has been lost on a sale yet"),
    quantity(
        "failed_over",
        Count("sub-query", "sub-queries"),
        "the engine sent {} again to another replica",
    ),
    quantity("sub_queries", Count("sub-query", "sub-queries"), "the engine sent {}"),
    quantity("latency_p99_ms", Millis, "99 of 100 results came within {}")
        .if_unmeasured("no query has got a result yet"),
];
