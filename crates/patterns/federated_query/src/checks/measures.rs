//! The metrics of a run, such as mean and tail latency, bytes per result and results per second.
//! Also computes the theoretical latency, if a formula applies under the current settings. The
//! labels are in `text/metrics.rs`.

use super::guarantees::check_snapshot;
use crate::engine::answer::{Answer, Consistency};
use crate::engine::formats::Formats;
use crate::engine::message::Message;
use crate::{Execution, Federation, Hedge, Join, Mistake, Service, Workload, text};
use lesson::statement::Unit::{Count, Dollars, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Latency, Metric, Run, Switch, TheoreticalMean, sort_by_key};
use sim::Span;

/// Returns the metrics of a run.
pub(crate) fn metrics(it: &Federation, run: &Run<'_, Federation>) -> Vec<Metric> {
    let stats = &run.world.history().stats;
    let mean = |all: &[Span]| {
        let sum: f64 = all.iter().map(|span| span.as_ms()).sum();
        (!all.is_empty()).then(|| sum / all.len() as f64)
    };
    let mut sorted = stats.latencies.clone();
    sort_by_key(&mut sorted, |span| *span);
    let rank = (sorted.len() * 99).div_ceil(100).checked_sub(1);
    let p99 = rank.map(|rank| sorted[rank].as_ms());
    let duration_ms = stats.first.zip(stats.last).map(|(first, last)| last.since(first).as_ms());
    let count = |count: u32| Some(f64::from(count));
    let originals = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none());
    let reply_sizes = originals.filter_map(|envelope| match &envelope.message {
        Message::Rows { id, rows, .. } if id.query > 0 => Some(rows.bytes()),
        _ => None,
    });
    let (reply_bytes, replies) =
        reply_sizes.fold((0, 0), |(bytes, count), more| (bytes + more, count + 1));
    let finished = stats.latencies.len() as f64;
    let results = &stats.results.0;
    let ages: Vec<Span> = results.iter().map(|result| result.true_age()).collect();
    let count_results = |counts: &dyn Fn(&Answer) -> bool| {
        Some(results.iter().filter(|result| counts(result)).count() as f64)
    };
    let is_of_one_moment = |result: &Answer| {
        result.consistency == Consistency::Consistent
            && check_snapshot(it, run.world, result).is_ok()
    };
    // The order must match `text::METRICS`.
    let values = [
        mean(&stats.latencies),
        p99,
        (finished > 0.0).then(|| reply_bytes as f64 / finished),
        mean(&ages),
        duration_ms
            .filter(|duration_ms| *duration_ms > 0.0)
            .map(|duration_ms| finished * 1_000.0 / duration_ms),
        Some(finished),
        count_results(&|result| it.is_partial(result, run.world.history())),
        count_results(&|result| !result.stale.is_empty()),
        count_results(&is_of_one_moment),
        count(stats.sent),
        count(replies),
        count(stats.hedged),
        count(stats.failed_over),
        count(stats.cache_hits),
        Some(stats.copied as f64),
        Some(stats.lost as f64 / 100.0),
    ];
    let labeled = text::METRICS.iter().zip(values);
    labeled.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Returns the theoretical mean latency, or nothing if the settings do not match the following
/// model.
///
/// With a hash join, each of the n needed sources is queried once. A source's service time is
/// exponential with mean m. With parallel sub-queries, the query waits for the slowest source,
/// which takes m · (1 + 1/2 + … + 1/n) on average. With sequential sub-queries, it waits for the
/// sum, m · n. The network delays are added in both cases.
pub(crate) fn theory(it: &Federation) -> Vec<TheoreticalMean> {
    let fits_model = it.service == Service::Exponential
        && it.latency == Latency::Constant
        && it.workload == Workload::Probe
        && it.join == Join::Hash
        && it.pushdown == Switch::On
        && it.formats == Formats::Same
        && it.hedge == Hedge::Off
        && it.centralised == Switch::Off
        && it.cache.is_none()
        && it.freshness.is_none()
        && it.mistake == Mistake::None
        && it.off.is_empty()
        && it.split.parts.len() == it.relevant_sources().len()
        // The model also needs scan and transfer times to be negligible, and no request to time
        // out.
        && it.rows <= 100
        && it.work.0 >= 5_000
        && it.timeout.0 > 20 * it.work.0;
    if !fits_model {
        return Vec::new();
    }
    let (n, m) = (it.relevant_sources().len() as u32, it.work.as_ms());
    // `legs` is the number of one-way network delays that add to the latency. The query and its
    // result take two. Parallel sub-queries add two in total. Sequential sub-queries add two each.
    let (mean, legs, derivation) = match it.execution {
        Execution::Parallel => {
            let harmonic: f64 = (1..=n).map(|k| 1.0 / f64::from(k)).sum();
            (m * harmonic, 4.0, text::LONGEST)
        }
        Execution::Sequential => (m * f64::from(n), 2.0 + 2.0 * f64::from(n), text::SUM),
    };
    let mean = mean + legs * it.delay.as_ms();
    vec![TheoreticalMean { metric: "latency_ms", mean, derivation }]
}

/// The sentences that state the values of metrics in verdicts and exercise goals.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("answered", Count("result", "results"), "the engine returned {}")
        .if_zero("no query has got a result yet"),
    metric_statement("partial", Count("result", "results"), "{} came with a part missing")
        .if_zero("no result has come with a part missing yet"),
    metric_statement("lost_dollars", Dollars, "sales brought {} less than the results promised")
        .if_zero("no money has been lost on a sale yet"),
    metric_statement(
        "failed_over",
        Count("sub-query", "sub-queries"),
        "the engine sent {} again to another replica",
    ),
    metric_statement("sub_queries", Count("sub-query", "sub-queries"), "the engine sent {}"),
    metric_statement("latency_p99_ms", Millis, "99 of 100 results came within {}")
        .if_unmeasured("no query has got a result yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[(
    "no query got a result",
    &["latency_ms", "latency_p99_ms", "bytes", "age_ms", "per_second"],
)];
