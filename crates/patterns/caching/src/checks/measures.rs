//! The metrics of a run, and the sentences with which exercises and trade-offs state them.

use crate::Caching;
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::Span;

pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("db_queries", Count("query", "queries"), "the database received {}"),
    metric_statement("stale_reads", Count("stale read", "stale reads"), "the shoppers had {}"),
    metric_statement("slowest_ms", Millis, "the slowest read took {}"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] =
    &[("no read was answered", &["slowest_ms", "last_price"])];

pub(crate) fn metrics(run: &Run<'_, Caching>) -> Vec<Metric> {
    let history = run.world.history();
    let tally = history.tally.0;
    let count = |name, label, count: u32| Metric::new(name, label, Some(count.into()));
    let last_price = tally.last_price.map(|price| price.dollars.into());
    vec![
        count("reads", "reads", history.reads.len() as u32),
        count("hits", "hits", tally.hits),
        count("db_queries", "database queries", tally.queries),
        count("stale_reads", "stale reads", tally.stale_reads),
        count("failed_reads", "failed reads", tally.failed_reads),
        count("rejected_sets", "rejected Sets", tally.rejected_sets),
        Metric::new("slowest_ms", "slowest read (ms)", tally.slowest.map(Span::as_ms)),
        Metric::new("last_price", "last price shown ($)", last_price),
        count("unsaved_writes", "unsaved writes", tally.begun_writes - history.writes.len() as u32),
    ]
}
