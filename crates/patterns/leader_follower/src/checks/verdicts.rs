//! Holds the sentences that report a guarantee or a metric in verdicts and exercises.

use super::guarantees::{CONVERGED, DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use crate::lesson::statement::Unit::{Count, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The wording of each guarantee when it is broken and when it holds. The list is ordered by how
/// serious a violation is, the most serious first.
const GUARANTEES: &[Statement] = &[
    statement(DURABLE, "a saved change was lost", "no saved change has been lost"),
    statement(
        OWN_WRITES,
        "a user’s own change was missing after a reload",
        "no user has missed their own change",
    ),
    statement(MONOTONIC, "the address went back in time", "no address has gone back in time"),
    statement(FRESH, "a user saw an outdated address", "no user has seen an outdated address"),
    statement(
        CONVERGED,
        "a follower ended up without the leader’s log",
        "connected followers ended up with the leader’s log",
    ),
];

/// The sentences with which exercises report a metric.
const METRICS: &[Quantity] = &[
    quantity("saved", Count("change", "changes"), "the leader confirmed {}")
        .if_zero("no change has been confirmed yet"),
    quantity("lost_writes", Count("saved change", "saved changes"), "the store lost {}")
        .if_zero("no saved change has been lost yet"),
    quantity("save_latency_ms", Millis, "the first save took {}")
        .if_unmeasured("no change has been confirmed yet"),
];
