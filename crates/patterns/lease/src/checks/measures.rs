//! The metrics of a run, and the values that theory predicts for two of them: the renewal rate and
//! the time without a holder. The labels are in `text/metrics.rs`.

use super::guarantees::worst_rates;
use crate::engine::algorithm::Line;
use crate::engine::roles::Node;
use crate::engine::safety_margin::margin_us;
use crate::{Keeping, Lease, Mistake, Workload, text};
use lesson::statement::Unit::{Count, Dollars, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run, TheoreticalMean};
use sim::{Span, World};

/// The sentences that state the value of a metric in a verdict.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("unavailable_ms", Millis, "the longest wait for the next lease holder was {}")
        .if_unmeasured("no node has acquired the lease after a crash yet"),
    metric_statement("price", Dollars, "the store ends with a price of {}"),
    metric_statement("accepted", Count("write", "writes"), "the store accepted {}")
        .if_zero("the store has not accepted a write yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no node took over after a crash", &["unavailable_ms"]),
    ("no lease was renewed", &["renewals_per_min"]),
    ("there was no lease, or a rule about its deadline was off", &["margin_ms"]),
];

/// Returns the metrics of a run.
pub(crate) fn metrics(lease: &Lease, run: &Run<'_, Lease>) -> Vec<Metric> {
    let history = run.world.history();
    let (between, renewals) = history.holders.renewals;
    let rate = 60_000.0 * f64::from(renewals) / between.as_ms().max(0.001);
    let sent = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none()).count();
    let price = run.world.nodes().find_map(|(_, node)| match node {
        Node::Store(store) => Some(store.price),
        _ => None,
    });
    let count = |count: u32| Some(f64::from(count));
    // These must be in the order of `text::METRICS`.
    let values = [
        longest_vacancy(run).map(Span::as_ms),
        (renewals > 0).then_some(rate),
        margin_ms(lease, run.world),
        Some(sent as f64),
        count(history.writes.accepted),
        count(history.writes.rejected),
        count(history.trades.made),
        count(history.trades.stale),
        Some(history.trades.off as f64),
        price.map(|price| price as f64),
        count(history.ledger().out_of_order),
    ];
    let labeled = text::METRICS.iter().zip(values);
    labeled.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Returns the longest time without a holder after a crash, including one that lasts to the end of
/// the run. Returns `None` if no crashed holder has had a successor.
fn longest_vacancy(run: &Run<'_, Lease>) -> Option<Span> {
    let holders = &run.world.history().holders;
    let longest = *holders.gaps.iter().max()?;
    let end = run.event_times.last()?;
    Some(holders.vacant_since.map_or(longest, |since| longest.max(end.since(since))))
}

/// Returns the safety margin at the run's worst clock rates. Returns `None` if a rule is off
/// without which the holder does not stop at a fixed time after its request.
fn margin_ms(lease: &Lease, world: &World<Lease>) -> Option<f64> {
    let rules = [Line::CountFromRequest, Line::OwnClock, Line::StepDown];
    if !lease.is_leased() || rules.iter().any(|rule| !lease.is_enabled(*rule)) {
        return None;
    }
    let (fastest, slowest) = worst_rates(lease, world);
    Some(margin_us(lease.lease, lease.term(), fastest, slowest) as f64 / 1_000.0)
}

/// Returns the expected time without a holder, and the expected renewal rate, when the holder
/// crashes at a uniformly random moment between two renewals.
///
/// The time without a holder adds up as follows:
///
/// - One network delay, for the last renewal to reach the coordinator.
/// - The lease duration.
/// - Three more delays, for `Free`, `Acquire` and `Grant`.
/// - One fsync, if the coordinator is durable.
/// - Minus half a renewal interval, the mean time from the last renewal to the crash.
pub(crate) fn theory(lease: &Lease) -> Vec<TheoreticalMean> {
    let is_modeled = lease.is_leased()
        && lease.workload == Workload::Crash
        && lease.mistake == Mistake::None
        && lease.off.is_empty()
        && lease.nodes == 2
        && lease.skew_ppm == 0
        && lease.keeping != Keeping::Replicated
        // The formulas assume that the holder renews before its deadline, and that each reply
        // arrives well before the request would be retried.
        && lease.renew < lease.deadline
        && lease.delay.times(8) < lease.retry;
    if !is_modeled {
        return Vec::new();
    }
    let fsync = match lease.keeping {
        Keeping::Durable => lease.force.as_ms(),
        Keeping::Single | Keeping::Replicated => 0.0,
    };
    let gap = lease.lease.as_ms() - lease.renew.as_ms() / 2.0;
    let gap = gap + 4.0 * lease.delay.as_ms() + fsync;
    let rate = 60_000.0 / lease.renew.as_ms();
    vec![
        TheoreticalMean { metric: "unavailable_ms", mean: gap, derivation: text::GAP_EXPECTED },
        TheoreticalMean { metric: "renewals_per_min", mean: rate, derivation: text::RATE_EXPECTED },
    ]
}
