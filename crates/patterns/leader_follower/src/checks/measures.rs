//! The metrics of a run, such as the number of saved changes that were lost, with their labels and
//! the values that theory predicts.

use super::history::Reply;
use crate::engine::protocol::{Cluster, newest_leader};
use crate::settings::{Reads, Replication, Workload};
use crate::story::script::{THINK_TIME, WRITE_INTERVAL, WRITE_PERIOD};
use crate::{HOP, LeaderFollower};
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Latency, Metric, TheoreticalMean};

/// The sentences with which exercises report a metric.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("saved", Count("change", "changes"), "the leader confirmed {}")
        .if_zero("no change has been confirmed yet"),
    metric_statement("lost_writes", Count("saved change", "saved changes"), "the store lost {}")
        .if_zero("no saved change has been lost yet"),
    metric_statement("save_latency_ms", Millis, "the first confirmed save took {}")
        .if_unmeasured("no change has been confirmed yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no save was confirmed", &["save_latency_ms"]),
    ("no reload got a page", &["reload_latency_ms", "stale"]),
];

pub(crate) fn metrics(world: &Cluster) -> Vec<Metric> {
    let history = world.history();
    let (save, page) = (history.saves.first(), history.pages.first());
    let latency = |reply: &Reply| reply.latency.as_ms();
    let is_stale = page.map(|page| f64::from(u8::from(page.missed.is_some())));
    let lost = history.lost_by(newest_leader(world).1).count();
    vec![
        Metric::new("save_latency_ms", "time for the first confirmed save (ms)", save.map(latency)),
        Metric::new(
            "reload_latency_ms",
            "time for the first page shown (ms)",
            page.map(|page| latency(&page.reply)),
        ),
        Metric::new("stale", "first page shown is stale", is_stale),
        Metric::new("saved", "changes confirmed", Some(history.saves.len() as f64)),
        Metric::new("lost_writes", "saved changes lost", Some(lost as f64)),
        Metric::new("timeouts", "requests that timed out", Some(history.timeouts.into())),
    ]
}

/// Returns the closed-form predictions that apply to these settings.
pub(crate) fn theory(config: &LeaderFollower) -> Vec<TheoreticalMean> {
    // The formulas ignore resends and timeouts, which a long timeout makes negligible.
    let has_long_timeout = config.timeout >= config.lag.times(30);
    if !has_long_timeout || !config.is_reliable || !config.off.is_empty() {
        return Vec::new();
    }
    match (config.workload, config.latency) {
        (Workload::Reload, Latency::Exponential) => vec![save_latency(config), stale_share(config)],
        (Workload::Writes, Latency::Constant) if config.lag <= WRITE_PERIOD => {
            vec![lost_writes(config)]
        }
        _ => Vec::new(),
    }
}

/// Returns the predicted mean latency of a save.
///
/// Take F followers whose lags are exponential with mean L. On average, the first has the change
/// after `L/F`, the second `L/(F − 1)` later, and so on. The request, the reply and any awaited
/// acknowledgment add one network hop each.
fn save_latency(config: &LeaderFollower) -> TheoreticalMean {
    let (hop, lag, acks) = (HOP.as_ms(), config.lag.as_ms(), config.acks_needed());
    let wait: f64 = (0..acks).map(|done| lag / f64::from(config.followers() - done)).sum();
    let mean = if acks == 0 { 2.0 * hop } else { 3.0 * hop + wait };
    TheoreticalMean {
        metric: "save_latency_ms",
        mean,
        derivation: "order statistics of exponential lags",
    }
}

/// Returns the predicted share of stale reloads. A reload is stale if two things happen: it goes to
/// a follower that the leader did not wait for, and it reaches that follower before the saved
/// change does. An exponential lag is memoryless, so it does not matter how long the change was
/// already in flight when the leader confirmed the save.
fn stale_share(config: &LeaderFollower) -> TheoreticalMean {
    let (acks, followers) = (config.acks_needed(), config.followers());
    let unacknowledged = f64::from(followers - acks) / f64::from(followers);
    let hops = if acks == 0 { 2.0 } else { 3.0 };
    let head_start = THINK_TIME.as_ms() + hops * HOP.as_ms();
    let mean = match config.reads {
        Reads::Any => unacknowledged * libm::exp(-head_start / config.lag.as_ms()),
        Reads::Session | Reads::Leader => 0.0,
    };
    TheoreticalMean { metric: "stale", mean, derivation: "the tail of an exponential lag" }
}

fn lost_writes(config: &LeaderFollower) -> TheoreticalMean {
    let (mean, derivation) = match config.replication {
        Replication::Async => (config.lag.as_ms() / WRITE_INTERVAL.as_ms(), "write rate × lag"),
        Replication::Semi | Replication::Sync => (0.0, "every saved change is on two nodes"),
    };
    TheoreticalMean { metric: "lost_writes", mean, derivation }
}
