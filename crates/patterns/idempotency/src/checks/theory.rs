//! The values that theory predicts for the metrics.

use crate::engine::service::WORKERS;
use crate::settings::{Backoff, Workload};
use crate::{DELAY, Idempotency};
use lesson::TheoreticalMean;
use sim::Span;

/// Returns the closed-form predictions that apply to these settings. All assume that a reply can
/// arrive before the timeout.
pub(crate) fn theory(settings: &Idempotency) -> Vec<TheoreticalMean> {
    let round_trip = Span(settings.work.0 + 2 * DELAY.0);
    let is_plain = settings.workload == Workload::Probe
        && settings.off.is_empty()
        && settings.duplication == 0
        && round_trip < settings.timeout;
    if is_plain && !settings.has_crowd() {
        under_loss(settings)
    } else if is_plain && settings.loss == 0 && settings.backoff != Backoff::Jitter {
        in_waves(settings, round_trip)
    } else {
        Vec::new()
    }
}

/// Returns the predictions for one customer who makes up to A attempts. Each message is lost with
/// probability p. An attempt needs its request and its reply, so it succeeds with probability
/// `q = (1 − p)²`.
fn under_loss(settings: &Idempotency) -> Vec<TheoreticalMean> {
    let every_attempt = |chance: f64| libm::pow(chance, settings.attempts.into());
    let p = f64::from(settings.loss) / 1_000.0;
    let q = (1.0 - p) * (1.0 - p);
    let paid = 1.0 - every_attempt(1.0 - q);
    let mut all = vec![
        TheoreticalMean {
            metric: "paid",
            mean: paid,
            derivation: "1 − (1 − q)^A, with q = (1 − loss)²",
        },
        TheoreticalMean {
            metric: "requests",
            mean: paid / q,
            derivation: "(1 − (1 − q)^A) / q, q = (1 − loss)²",
        },
    ];
    if !settings.keys {
        let mean = (1.0 - p) * paid / q;
        all.push(TheoreticalMean {
            metric: "charges", mean, derivation: "(1 − loss) × requests"
        });
    } else if settings.short_ttl().is_none() {
        all.push(TheoreticalMean {
            metric: "charges",
            mean: 1.0 - every_attempt(p),
            derivation: "1 − loss^A",
        });
    }
    all
}

/// Returns the closed forms for M customers without jitter. All unserved customers retry together,
/// and each such wave serves `WORKERS` of them.
fn in_waves(settings: &Idempotency, round_trip: Span) -> Vec<TheoreticalMean> {
    let waves = settings.customers.div_ceil(WORKERS);
    let sizes = (0..waves.min(settings.attempts)).map(|wave| settings.customers - wave * WORKERS);
    let derivation = "M + (M − 4) + (M − 8) + …";
    let mut all =
        vec![TheoreticalMean { metric: "requests", mean: sizes.sum::<u32>().into(), derivation }];
    if waves <= settings.attempts {
        let last_wave = Idempotency { attempts: waves, ..settings.clone() }.retry_window();
        let mean = last_wave.as_ms() + round_trip.as_ms();
        all.push(TheoreticalMean { metric: "finish_ms", mean, derivation: "⌈M / 4⌉ waves" });
    }
    all
}
