//! The story parts about outcomes: a query's result, a violated guarantee, and the end of a
//! measured workload. Collects the facts for their captions, such as how long the sub-queries would
//! take one by one.
//!
//! A part's function returns its caption if the part occurs at the current event.

use super::wording::{self, Parallelism, PriceConsistency, ResultFacts};
use super::{Now, received_result};
use crate::checks::guarantees::{GUARANTEES, check_snapshot, current_violations};
use crate::engine::answer::{Answer, Consistency};
use crate::engine::cast::ENGINE;
use crate::engine::formats::Formats;
use crate::engine::query_engine::FinishedQuery;
use crate::{Execution, Workload, text};
use lesson::Switch;
use sim::Span;

/// Returns the caption for a result: its rows, latency and age, what it reports as missing or
/// stale, and whether its prices are really from one moment.
pub(super) fn result_caption(now: &Now, result: &Answer, parallelism: Parallelism) -> String {
    let it = now.protocol;
    let feed_reads = result.reads.iter().filter(|read| it.is_feed(read.source)).count();
    wording::result(&ResultFacts {
        rows: result.rows.rows().len() as u64,
        total: result.total,
        latency: last_latency(now),
        parallelism,
        age: (!result.reads.is_empty()).then(|| result.age()),
        age_verb: text::age_verb(it),
        prices: match result.consistency {
            _ if feed_reads < 2 || result.rows.rows().is_empty() => PriceConsistency::AtMostOneFeed,
            Consistency::Skewed(span) => PriceConsistency::Skewed(span),
            Consistency::Consistent if check_snapshot(it, now.world, result).is_ok() => {
                PriceConsistency::Consistent
            }
            Consistency::Consistent => PriceConsistency::FalselyConsistent,
        },
        missing: it.names(&result.missing),
        is_stale: !result.stale.is_empty(),
    })
}

/// Returns the latency of the query whose result has just arrived.
fn last_latency(now: &Now) -> Span {
    now.world.history().stats.latencies.last().copied().unwrap_or_default()
}

pub(super) fn result(now: &Now) -> Option<String> {
    received_result(now).map(|result| result_caption(now, result, parallelism(now, result)))
}

/// Returns the sum of a result's sub-query latencies, and the time that the engine actually waited.
pub(crate) fn wait_times(now: &Now, result: &Answer) -> Option<(Span, Span)> {
    let last: Option<&FinishedQuery> = now.world.node(ENGINE).engine()?.last.as_deref();
    let FinishedQuery { running, .. } = last.filter(|it| it.answer.number == result.number)?;
    // A sub-query whose rows never arrived counts as lasting until the result was computed.
    let latencies = running.sub_queries.iter().filter_map(|sub| match sub.reply() {
        Some(reply) => Some(reply.latency.0),
        None => sub.attempts.first().map(|attempt| result.finished_at.since(attempt.sent).0),
    });
    Some((Span(latencies.sum()), result.finished_at.since(running.started_at)))
}

/// Whether the story compares parallel with sequential sub-queries. If the sources differ in
/// format, it is about that instead.
pub(super) fn compares_orders(now: &Now) -> bool {
    let it = now.protocol;
    it.split.parts.len() > 2 && it.cache.is_none() && it.formats == Formats::Same
}

/// Returns the caption's remark on whether the sub-queries ran in parallel or sequentially.
///
/// The remark needs the rows of all sub-queries, at least three, with no cache or central
/// copy. It is omitted in a burst of queries, whose latencies include waiting for each other.
fn parallelism(now: &Now, result: &Answer) -> Parallelism {
    let it = now.protocol;
    let is_alone = it.centralised == Switch::Off && it.workload != Workload::Burst;
    let is_explained = is_alone && compares_orders(now) && result.absent.is_empty();
    match (wait_times(now, result).filter(|_| is_explained), it.execution) {
        (None, _) => Parallelism::NoRemark,
        (Some((sum, _)), Execution::Sequential) => Parallelism::Sequential(sum),
        (Some((sum, waited)), Execution::Parallel) => {
            Parallelism::Parallel(sum, Span(last_latency(now).0 + sum.0.saturating_sub(waited.0)))
        }
    }
}

/// Narrates the first violation of a guarantee that the settings promise. Whether a changed clock
/// excuses it is known only after the run, so the caption then names both possible causes.
pub(super) fn rule_off(now: &Now) -> Option<String> {
    let violations = current_violations(now.protocol, now.world);
    match violations.iter().find(|(id, _)| GUARANTEES.excuse(now.protocol, now.world, id).is_none())
    {
        Some((_, why)) => Some(wording::rule_off(why)),
        None => violations.first().map(|(_, why)| wording::rule_off_or_clock(why)),
    }
}

pub(super) fn all_results(now: &Now) -> Option<String> {
    received_result(now)?;
    let stats = &now.world.history().stats;
    let (first, last) = stats.first.zip(stats.last)?;
    let (duration, count) = (last.since(first), stats.latencies.len() as u64);
    let is_open = !stats.open.is_empty() || count < u64::from(now.protocol.asks);
    if is_open || duration == Span(0) {
        return None;
    }
    let sum: u64 = stats.latencies.iter().map(|latency| latency.0).sum();
    let is_burst = now.protocol.workload == Workload::Burst;
    Some(wording::all_results(&wording::LatencyStats {
        count,
        duration,
        rate: is_burst.then_some(count * 1_000_000 / duration.0),
        mean: Span(sum / count),
        longest: stats.latencies.iter().max().copied().unwrap_or_default(),
    }))
}
