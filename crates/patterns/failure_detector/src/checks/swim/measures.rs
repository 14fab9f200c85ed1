//! Computes the metrics of a SWIM run: detection time, dissemination time, message load and false
//! positives. Also decides whether a metric is shown with its theoretical value. The formulas are
//! in `theory.rs`.

use super::history::Crash;
use super::theory::{first_probe_random, first_probe_round_robin, unanswered};
use crate::engine::swim::Order;
use crate::story::swim_script::CRASH_AFTER;
use crate::text::swim as text;
use crate::{FailureDetector, Latency, Mistake, Workload};
use lesson::{Metric, Run, TheoreticalMean};
use sim::{Span, Time};

/// Computes the metrics of a run.
pub(crate) fn metrics(protocol: &FailureDetector, run: &Run<'_, FailureDetector>) -> Vec<Metric> {
    let (config, history) = (&protocol.swim, &run.world.history().swim);
    let crash = history.crash.as_ref();
    let until = |time: fn(&Crash) -> Option<Time>| {
        let crash = crash?;
        Some(crash.periods_until(time(crash)?, config.period) as f64)
    };
    let known = crash.and_then(|crash| {
        let updates = history
            .disseminations
            .iter()
            .find(|it| (it.who, it.generation) == (crash.who, crash.generation))?;
        Some(crash.periods_until(updates.known_to_all_at(run.world)?, config.period) as f64)
    });
    let sent = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none()).count();
    let (completed, silent) = (history.judged as f64, history.unanswered as f64);
    let number = |value: u32| Some(f64::from(value));
    let values = [
        until(|crash| crash.probed),
        until(|crash| crash.suspected),
        until(|crash| crash.declared),
        known,
        (history.periods > 0).then(|| sent as f64 / history.periods as f64),
        (completed > 0.0).then(|| 100.0 * silent / completed),
        number(history.false_deaths),
        number(history.suspicions),
        number(history.refutations),
        history.longest.map(|(.., waited)| f64::from(waited)),
    ];
    let figures = text::METRICS.iter().zip(values);
    figures.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Returns these theoretical values, where their formulas apply:
///
/// - The mean number of periods until the crashed member is first probed.
/// - The percentage of probes that fail due to message loss.
pub(crate) fn expected(protocol: &FailureDetector) -> Vec<TheoreticalMean> {
    let members = u32::from(protocol.swim.members);
    let (mean, derivation) = match protocol.swim.probe {
        Order::Random => (first_probe_random(members), text::RANDOM_FORMULA),
        Order::RoundRobin => {
            (first_probe_round_robin(members, CRASH_AFTER as u32), text::ROUND_ROBIN_FORMULA)
        }
        Order::Everybody => return Vec::new(),
    };
    let mut all = Vec::new();
    if protocol.workload != Workload::Empty {
        all.push(TheoreticalMean { metric: "first_probe", mean, derivation });
    }
    all.extend(expected_probe_failures(protocol));
    all
}

/// Returns the percentage of probes that fail due to message loss alone. Returns `None` if the
/// formula does not apply, because acks can be late, messages can be duplicated, or a rule is
/// broken.
fn expected_probe_failures(protocol: &FailureDetector) -> Option<TheoreticalMean> {
    let config = &protocol.swim;
    let slowest = match protocol.latency {
        Latency::Constant => protocol.delay,
        Latency::Uniform => Span(protocol.delay.0 * 3 / 2),
        Latency::Exponential | Latency::Pareto => return None,
    };
    let acks_can_be_late = config.ping_timeout().0 + slowest.times(4).0 > config.period.0;
    let is_broken = protocol.mistake != Mistake::None || !protocol.off.is_empty();
    if acks_can_be_late || config.copies > 0 || is_broken {
        return None;
    }
    let delivered = 1.0 - f64::from(config.loss) / 1_000.0;
    let relays = config.k.min(u32::from(config.members) - 2);
    let mean = 100.0 * unanswered(delivered, 1.0, relays);
    Some(TheoreticalMean { metric: "unanswered", mean, derivation: text::LOSS_FORMULA })
}
