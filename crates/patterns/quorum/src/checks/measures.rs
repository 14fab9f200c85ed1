//! The metrics of a run, such as read latency, write latency and the number of stale reads. The
//! models that predict them are in `theory.rs`, and are re-exported here.

use super::history::{Outcome, Read};
use crate::engine::message::OpKind;
use crate::{Quorum, text};
use lesson::statement::Unit::Count;
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::sorted::sort_by_key;

/// The sentences with which exercises report a metric.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("writes", Count("write", "writes"), "the clinics confirmed {}")
        .if_zero("no write has been confirmed yet"),
    metric_statement("reads", Count("read", "reads"), "the clinics answered {}")
        .if_zero("no read has been answered yet"),
    metric_statement("stale_reads", Count("read", "reads"), "{} returned an outdated chart")
        .if_zero("no doctor has seen an outdated chart yet"),
    metric_statement("refused", Count("request", "requests"), "{} failed")
        .if_zero("no request has failed yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no write was confirmed", &["write_latency_ms"]),
    ("no read was answered", &["read_latency_ms", "fresh", "versions_behind"]),
];

/// Returns the metrics of a run. Latencies are those of the first successful write and read. The
/// read inside an add counts only among the stale reads, because it is no request of its own.
pub(crate) fn metrics(quorum: &Quorum, run: &Run<'_, Quorum>) -> Vec<Metric> {
    let history = run.world.history();
    let latency = |kind| {
        let mut ended: Vec<_> = history
            .entries()
            .filter(|(_, entry)| entry.ask == kind)
            .filter_map(|(_, entry)| Some((entry.began, entry.latency()?)))
            .collect();
        sort_by_key(&mut ended, |(began, _)| *began);
        ended.first().map(|(_, latency)| latency.as_ms())
    };
    let reads = history.reads();
    let first = reads.first().and_then(|(op, ..)| history.read_of(*op));
    let is_stale = |read: &&Read| history.is_outdated(read, quorum.conflict);
    let stale = history.all_reads().iter().filter(is_stale).count();
    let failed = history
        .entries()
        .filter(|(_, entry)| matches!(entry.ended, Some((_, _, Outcome::Refused))));
    let count = |number: usize| Some(number as f64);
    // The order must match `text::METRICS`.
    let values = [
        latency(OpKind::Write),
        latency(OpKind::Read),
        first.map(|read| if history.is_outdated(&read, quorum.conflict) { 0.0 } else { 1.0 }),
        first.map(|read| history.missed_by(&read, quorum.conflict).len() as f64),
        count(reads.len()),
        count(stale),
        count(history.saved().len()),
        count(failed.count()),
    ];
    let named = text::METRICS.iter().zip(values);
    named.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}
