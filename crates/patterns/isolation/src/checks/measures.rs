//! The metrics of a run, and the sentences with which exercises and trade-offs state them.

use crate::Isolation;
use crate::engine::protocol::database;
use crate::engine::rows::Row;
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::Time;

pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("commits", Count("commit", "commits"), "the run had {}"),
    metric_statement("aborts", Count("abort", "aborts"), "the run had {}"),
    metric_statement("deadlocks", Count("deadlock", "deadlocks"), "the run had {}"),
    metric_statement("wait_ms", Millis, "the clerks waited {} for locks"),
    metric_statement("read_sum", Count("ticket", "tickets"), "the reads found {}"),
    metric_statement("overbooked", Count("ticket", "tickets"), "{} had no seat")
        .if_zero("every ticket had a seat"),
    metric_statement(
        "turned_away",
        Count("customer", "customers"),
        "committed transactions turned {} away",
    ),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no transaction was aborted", &["first_abort_ms"]),
    ("the row did not exist", &["adults", "kids", "dogs", "cats"]),
];

pub(crate) fn metrics(run: &Run<'_, Isolation>) -> Vec<Metric> {
    let history = run.world.history();
    let tally = history.tally;
    let end = run.event_times.last().copied().unwrap_or(Time(0));
    let count = |name, label, count: u32| Metric::new(name, label, Some(count.into()));
    let first_abort = tally.first_abort.map(|time| time.since(Time(0)).as_ms());
    let mut all = vec![
        count("commits", "commits", tally.commits),
        count("aborts", "aborts", tally.aborts),
        count("deadlocks", "deadlocks", tally.deadlocks),
        Metric::new("first_abort_ms", "first abort (ms)", first_abort),
        count("waits", "statements that waited", tally.waits),
        Metric::new("wait_ms", "wait for locks (ms)", Some(history.waited(end).as_ms())),
        count("read_sum", "sum of all values read", tally.read_sum),
        count("overbooked", "tickets without a seat", history.boat.overbooked()),
        count("turned_away", "customers turned away (committed)", tally.turned_away),
    ];
    for row in Row::ALL {
        let value = database(run.world).table.newest_committed(row).value;
        all.push(Metric::new(row.name(), row.name(), value.map(f64::from)));
    }
    all
}
