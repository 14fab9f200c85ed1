//! The monitor's metrics, such as detection time (measured and theoretical), false alarms and
//! availability. Failed requests are derived from the downtime and a fixed request rate. The labels
//! are in `text/metrics.rs`.
//!
//! The metrics cover the detector's quality of service (Chen, Toueg, Aguilera 2002) and the
//! detector's effect on clients.

use super::history::{Failure, ServiceHistory, Suspicion, Truth};
use crate::engine::gaps::Gaps;
use crate::engine::message::Message;
use crate::{FailureDetector, Latency, Mistake, Workload, text};
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run, TheoreticalMean};
use sim::{Span, Time};

/// Client requests per second to each service. Requests are not simulated individually: the number
/// of failed requests is derived from the downtime.
pub(crate) const REQUESTS_PER_S: f64 = 100.0;

/// Computes the metrics of a run.
pub(crate) fn metrics(detector: &FailureDetector, run: &Run<'_, FailureDetector>) -> Vec<Metric> {
    let end = run.event_times.last().copied().unwrap_or(Time(0));
    let histories: Vec<&ServiceHistory> = run.world.history().accounts.values().collect();
    let suspicions = || histories.iter().flat_map(|service_history| &service_history.suspicions);
    let false_alarms: Vec<&Suspicion> =
        suspicions().filter(|one| one.truth == Truth::Wrong).collect();
    let failures: Vec<&Failure> =
        histories.iter().flat_map(|service_history| &service_history.failures).collect();
    let detection_times: Vec<f64> = failures
        .iter()
        .filter_map(|failure| Some(failure.found?.since(failure.at).as_ms()))
        .collect();
    let until = |one: Option<Time>| one.unwrap_or(end);
    let alarm_durations: Vec<f64> =
        false_alarms.iter().map(|one| until(one.ended).since(one.at).as_ms()).collect();
    let undetected_times = failures.iter().map(|failure| {
        let first = failure.found.into_iter().chain(failure.ended).min();
        until(first).since(failure.at).as_ms()
    });
    let down_us: u64 =
        histories.iter().map(|service_history| service_history.unserved(end).0).sum();
    let total_service_us = end.0 as f64 * f64::from(detector.services);
    let heartbeat = |message: &Message| matches!(message, Message::Heartbeat { .. });
    let heartbeats =
        run.envelopes.iter().filter(|one| one.copy_of.is_none() && heartbeat(&one.message));
    let periods = total_service_us / detector.heartbeat.0 as f64;
    let sum = |count: fn(&ServiceHistory) -> u32| {
        f64::from(histories.iter().map(|service_history| count(service_history)).sum::<u32>())
    };
    let per = |amount: f64, total: f64| (total > 0.0).then(|| amount / total);
    let count = |count: usize| Some(count as f64);
    // These values must be in the same order as `text::METRICS`, which names them.
    let values = [
        count(failures.len()),
        count(detection_times.len()),
        mean(&detection_times),
        Some(undetected_times.fold(0.0, |a, b| a + b)),
        Some(sum(|service_history| service_history.alerts)),
        count(false_alarms.len()),
        per(false_alarms.len() as f64 * 3.6e9, total_service_us),
        mean(&alarm_durations),
        Some(sum(|one| one.needless)),
        Some(down_us as f64 / 1e3),
        Some(down_us as f64 / 1e6 * REQUESTS_PER_S),
        per(100.0 * (total_service_us - down_us as f64), total_service_us),
        per(heartbeats.count() as f64, periods),
    ];
    let figures = text::METRICS.iter().zip(values);
    figures.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

fn mean(values: &[f64]) -> Option<f64> {
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

/// Converts availability to nines: 99.9% is three nines.
#[cfg(test)]
pub(crate) fn nines(availability: f64) -> f64 {
    -libm::log10((1.0 - availability).max(1e-12))
}

/// Returns the theoretical mean detection time. The result is empty unless the run uses the `probe`
/// workload (one crash at a random moment), constant latency and no broken rule.
///
/// On average, the crash occurs half a heartbeat interval after the last heartbeat was sent. The
/// monitor starts to measure the silence one network delay after that heartbeat was sent. So the
/// detection time is: silence needed for a suspicion + network delay − half an interval.
pub(crate) fn expected(detector: &FailureDetector) -> Vec<TheoreticalMean> {
    let probe = detector.workload == Workload::Probe && detector.latency == Latency::Constant;
    if !probe || detector.mistake != Mistake::None || !detector.off.is_empty() {
        return Vec::new();
    }
    // Rebuild the sampling window at the time of the crash. There is one gap fewer than there are
    // heartbeats, because the first heartbeat yields none.
    let mut gaps = Gaps::around(detector.heartbeat);
    let heartbeats = detector.after.0 / detector.heartbeat.0;
    for _ in 1..heartbeats.min(2_000) {
        gaps.push(detector.heartbeat, detector.window);
    }
    let needed = detector.crossing(&gaps, detector.threshold());
    let mean = needed.0 as f64 + detector.delay.0 as f64 - detector.heartbeat.0 as f64 / 2.0;
    let mean = Span(mean.max(0.0) as u64).as_ms();
    vec![TheoreticalMean { metric: "detection_ms", mean, derivation: text::DETECTION_FORMULA }]
}

/// The sentences that state the values of metrics in verdicts and exercise goals.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("false_alarms", Count("false alarm", "false alarms"), "the monitor raised {}")
        .if_zero("no live service has been suspected yet"),
    metric_statement("detected", Count("crash", "crashes"), "the monitor detected {}")
        .if_zero("no crash has been detected yet"),
    metric_statement("detection_ms", Millis, "the monitor took {} on average to detect a crash")
        .if_unmeasured("no crash has been detected yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no crash was detected", &["detection_ms", "suspected"]),
    ("there was no false alarm", &["mistake_ms"]),
    (
        "the run ended before anything was watched",
        &["false_alarms_per_hour", "availability", "messages"],
    ),
    ("no crashed member was pinged", &["first_probe"]),
    ("no crashed member was declared dead", &["declared"]),
    ("no crash became known to all members", &["known"]),
    ("no member finished a probe", &["unanswered", "longest_wait"]),
];
