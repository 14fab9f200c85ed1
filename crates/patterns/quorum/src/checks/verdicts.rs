//! The short sentences about guarantees and metrics, such as "a doctor saw an outdated chart". They
//! appear in a run's verdict and in exercises. Their order decides which broken guarantee is
//! reported first.

use crate::lesson::statement::Unit::Count;
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The sentences for each guarantee, starting with the violation that a user would notice most
/// directly.
const GUARANTEES: &[Statement] = &[
    statement("fresh", "a doctor saw an outdated chart", "no doctor has seen an outdated chart"),
    statement(
        "complete",
        "a confirmed entry was missing from the chart",
        "no read has lacked an added entry",
    ),
    statement(
        "durable",
        "a confirmed write had too few copies",
        "no confirmed write has had too few copies",
    ),
    statement("newest", "a read ignored a newer answer", "no read has ignored a newer answer"),
    statement(
        "linearizable",
        "doctors got answers that a single chart could not give",
        "no answer has differed from what a single chart could give",
    ),
    statement(
        "answered",
        "a doctor was left waiting for an answer",
        "no running clinic left a doctor waiting",
    ),
    statement(
        "converged",
        "the clinics ended up with different charts",
        "connected clinics ended up with the same chart",
    ),
    statement("progress", "a write was confirmed", "no write has been confirmed"),
];

const METRICS: &[Quantity] = &[
    quantity("writes", Count("write", "writes"), "the clinics confirmed {}")
        .if_zero("no write has been confirmed yet"),
    quantity("reads", Count("read", "reads"), "the clinics answered {}")
        .if_zero("no read has been answered yet"),
    quantity("stale_reads", Count("read", "reads"), "{} returned an outdated chart")
        .if_zero("no doctor has seen an outdated chart yet"),
    quantity("refused", Count("request", "requests"), "{} failed")
        .if_zero("no request has failed yet"),
];
