//! The metrics of a Raft run, and theoretical predictions for split votes, election time and commit
//! latency. Each prediction applies only under certain settings.
//!
//! `activities/experiments.rs` has the sweeps, which compare measured and predicted values over
//! many seeds.

use super::timings::ElectionOutcome;
use crate::{Mistake, Raft, Replication, Workload, text};
use lesson::statement::Unit::Count;
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Latency, Metric, Run, Switch, TheoreticalMean};
use sim::Span;

/// The sentences that state the value of a metric in a verdict.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("leaders", Count("election", "elections"), "the cluster completed {}")
        .if_zero("no leader has been elected yet"),
    metric_statement("answered", Count("request", "requests"), "the cluster answered {}")
        .if_zero("no request has been answered yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no entry was committed", &["commit_ms"]),
    ("no request was answered", &["answer_ms"]),
    ("no election was completed", &["election_ms", "split_share"]),
];

/// Returns the mean in milliseconds, or `None` without samples.
fn mean(total: Span, count: u32) -> Option<f64> {
    (count > 0).then(|| total.as_ms() / f64::from(count))
}

/// Returns the metrics of a run. Election time is the mean duration of the completed leaderless
/// periods. The period at the start of the run is left out, unless there is no other.
pub(crate) fn metrics(run: &Run<'_, Raft>) -> Vec<Metric> {
    let history = run.world.history();
    let timings = &history.figures;
    let all = &timings.vacancies;
    let later = if all.len() > 1 { &all[1..] } else { &all[..] };
    let leaderless_us: u64 = later.iter().map(|(span, _)| span.0).sum();
    let end = run.event_times.last().copied().unwrap_or_default();
    let open = timings.leaderless_since().map_or(Span(0), |since| end.since(since));
    let down = Span(all.iter().map(|(span, _)| span.0).sum::<u64>() + open.0);
    let sent = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none()).count();
    let latencies: Vec<Span> = history.calls.latencies().collect();
    let waited = Span(latencies.iter().map(|span| span.0).sum());
    let (commits, committed) = timings.commits;
    let terms = run.world.nodes().filter_map(|(_, node)| Some(node.server()?.term));
    let split = timings.first_election(terms.max().unwrap_or_default());
    let count = |count: usize| Some(count as f64);
    let values = [
        mean(commits, committed),
        mean(waited, latencies.len() as u32),
        mean(Span(leaderless_us), later.len() as u32),
        split.map(|first| f64::from(u8::from(first == ElectionOutcome::Split))),
        count(timings.abandoned_candidacies() as usize),
        count(timings.wins.0 as usize),
        Some(down.as_ms()),
        count(history.committed().len()),
        count(latencies.len()),
        count(sent),
        Some(run.costs.forced_writes as f64),
        count(history.deliveries.items().len()),
    ];
    let named = text::METRICS.iter().zip(values);
    named.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Returns the binomial coefficient C(n, k).
fn choose(n: u32, k: u32) -> f64 {
    (0..k).map(|i| f64::from(n - i) / f64::from(i + 1)).product()
}

/// Returns P(X ≥ `least`), where X counts the successes in `n` independent trials that each succeed
/// with probability `p`.
pub(crate) fn at_least(least: u32, n: u32, p: f64) -> f64 {
    let one = |k: u32| {
        let (yes, no) = (libm::pow(p, f64::from(k)), libm::pow(1.0 - p, f64::from(n - k)));
        choose(n, k) * yes * no
    };
    (least..=n).map(one).sum()
}

/// Returns the probability of a split vote in the first election after a leader fails (Ongaro 2014,
/// chapter 9). Of the `nodes` in the cluster, `alive` are running, and each draws its timeout
/// uniformly from the same range. `latency` is the time for a candidate's request to reach the
/// others, as a fraction of that range.
///
/// Let c = alive − ⌊nodes/2⌋ + 1. The vote splits when c nodes time out before they hear from the
/// first candidate, because too few nodes are then left to vote for that candidate.
///
/// That happens if the first and the c-th timeout are less than l = `latency` apart. The
/// probability of this is Σ_{k ≥ c−1} C(alive, k) l^k (1 − l)^{alive − k}. The result is 1 if no
/// majority is alive.
pub(crate) fn split_vote(nodes: u32, alive: u32, latency: f64) -> f64 {
    if alive <= nodes / 2 {
        return 1.0;
    }
    let c = alive - nodes / 2 + 1;
    if c > alive {
        return 0.0;
    }
    at_least(c - 1, alive, latency.clamp(0.0, 1.0))
}

/// Returns the probability that a round trip takes at most `t`, where `t` is in units of the mean
/// one-way delay.
fn round_trip_cdf(distribution: Latency, t: f64) -> f64 {
    match distribution {
        Latency::Constant => f64::from(u8::from(t >= 2.0)),
        // The sum of two uniform draws from 0.5 to 1.5.
        Latency::Uniform => match t {
            _ if t <= 1.0 => 0.0,
            _ if t <= 2.0 => (t - 1.0) * (t - 1.0) / 2.0,
            _ if t <= 3.0 => 1.0 - (3.0 - t) * (3.0 - t) / 2.0,
            _ => 1.0,
        },
        Latency::Exponential => 1.0 - libm::exp(-t) * (1.0 + t),
    }
}

/// Returns the mean time until ⌊nodes/2⌋ followers have responded, in units of the mean delay. This
/// is the mean of an order statistic, computed by integrating its survival function with Simpson's
/// rule.
pub(crate) fn quorum_round_trip(nodes: u32, latency: Latency) -> f64 {
    let needed = nodes / 2;
    if needed == 0 {
        return 0.0;
    }
    const END: f64 = 40.0;
    const STEPS: u32 = 4_000;
    let survival = |t: f64| 1.0 - at_least(needed, nodes - 1, round_trip_cdf(latency, t));
    if latency == Latency::Constant {
        return 2.0;
    }
    let width = END / f64::from(STEPS);
    let weight = |k: u32| match k {
        0 | STEPS => 1.0,
        _ if k % 2 == 1 => 4.0,
        _ => 2.0,
    };
    let sum: f64 = (0..=STEPS).map(|k| weight(k) * survival(f64::from(k) * width)).sum();
    sum * width / 3.0
}

/// Returns the theoretical expectations for these settings.
pub(crate) fn expected(raft: &Raft) -> Vec<TheoreticalMean> {
    let is_modeled = raft.replication == Replication::Raft
        && raft.mistake == Mistake::None
        && raft.off.is_empty();
    match raft.workload {
        Workload::Steady if is_modeled && raft.sensors == 1 => {
            let (mean, derivation) = (commit_ms(raft), text::COMMIT_TIME);
            vec![TheoreticalMean { metric: "commit_ms", mean, derivation }]
        }
        Workload::Election
            if is_modeled && raft.latency == Latency::Constant && raft.prevote == Switch::Off =>
        {
            elections(raft)
        }
        _ => Vec::new(),
    }
}

/// Returns the expected commit latency: a quorum round trip plus an fsync, or only the fsync for a
/// single node.
pub(crate) fn commit_ms(raft: &Raft) -> f64 {
    let force = raft.force.unwrap_or_default().as_ms();
    quorum_round_trip(raft.initial_voters().count() as u32, raft.latency) * raft.delay.as_ms()
        + force
}

/// Predicts the share of split votes and the election time after the leader crashes. The model
/// assumes that a follower's election timer starts when the leader's last message arrives. It also
/// assumes that a vote request takes one fsync plus one message delay.
fn elections(raft: &Raft) -> Vec<TheoreticalMean> {
    let nodes = raft.initial_voters().count() as u32;
    let alive = nodes - 1;
    let range = raft.election_most.as_ms() - raft.election.as_ms();
    let force = raft.force.unwrap_or_default().as_ms();
    let request_latency = force + raft.delay.as_ms();
    if alive <= nodes / 2 || range <= 0.0 {
        return Vec::new();
    }
    let split = split_vote(nodes, alive, request_latency / range);
    // The mean election time has four parts. `timer_offset` runs from the crash until the election
    // timers start. It can be negative, because the last heartbeat left before the crash.
    // `first_timeout` runs until the first timer expires. `win_time` is two delays and two fsyncs.
    // `split_time` is the time lost to split votes.
    //
    // After a split vote, the model restarts the timers roughly when the candidates campaigned.
    // That is too coarse if split votes are frequent, so no election time is predicted then.
    let first_timeout = raft.election.as_ms() + range / f64::from(alive + 1);
    let win_time = 2.0 * request_latency;
    let timer_offset = raft.delay.as_ms() - raft.heartbeat.as_ms() / 2.0;
    let split_time = split / (1.0 - split) * (first_timeout + request_latency / 2.0);
    let theory = |metric, mean, derivation| TheoreticalMean { metric, mean, derivation };
    let shares = theory("split_share", split, text::SPLIT_SHARE);
    let time = theory(
        "election_ms",
        timer_offset + first_timeout + win_time + split_time,
        text::ELECTION_TIME,
    );
    [shares].into_iter().chain((split < 0.1).then_some(time)).collect()
}
