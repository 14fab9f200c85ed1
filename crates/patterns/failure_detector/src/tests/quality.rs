//! Tests that compare the detectors' false alarms and detection times over many seeds.
//!
//! Claim 4: a lower threshold detects a crash sooner, but raises more false alarms. Claim 5: if the
//! services' connections differ, an adaptive detector beats a fixed timeout.
//!
//! With `action=alert`, no service is restarted, so for a given seed every detector sees the same
//! heartbeats. The `detectors` benchmark prints the full comparison, and these tests check a few of
//! its rows.

use crate::FailureDetector;
use testing::{means, measure, metric_value};

/// Returns the false alarms per service and hour, and the detection time in ms, both averaged over
/// `seeds` runs. `network` returns the network settings for a seed.
fn quality(settings: &str, network: fn(u64) -> String) -> (f64, f64) {
    let seeds = effort::by_level(6, 24, 24);
    let (mut alarms, mut detection) = (0.0, 0.0);
    for seed in 0..seeds {
        let query = format!(
            "workload=probe&action=alert&after=200s&{}&{settings}&seed={seed}",
            network(seed)
        );
        let metrics = measure::<FailureDetector>(&query).metrics;
        alarms += metric_value(&metrics, "false_alarms_per_hour").expect("time goes by");
        detection += metric_value(&metrics, "detection_ms").expect("a death that was found");
    }
    (alarms / seeds as f64, detection / seeds as f64)
}

/// Hayashibara et al. (2004): a higher threshold gives fewer false alarms but later detection.
#[test]
fn claim_4_lower_thresholds_detect_faster_and_err_more() {
    let noisy = "services=2&workload=probe&action=alert&after=120s&latency=exponential&delay=250ms";
    let curve: Vec<(f64, f64)> = [0.5, 1.0, 2.0, 4.0, 8.0, 14.0]
        .iter()
        .map(|phi| {
            let query = format!("{noisy}&phi={phi}");
            let seeds = effort::by_level(20, 60, 600);
            means::<FailureDetector, 2>(&query, ["detection_ms", "false_alarms_per_hour"], seeds)
                .into()
        })
        .collect();
    assert!(curve.is_sorted_by(|a, b| a.0 < b.0 && a.1 > b.1), "{curve:?}");
    let (first, last) = (curve[0], curve[curve.len() - 1]);
    assert!(first.1 > 500.0 && last.1 < 2.0, "false alarms of a service in an hour: {curve:?}");
    assert!(last.0 > 3.0 * first.0, "detection in ms: {curve:?}");
}

/// Returns settings in which two of the four services have a jittery connection. The seed decides
/// whether the service that crashes is one of them.
fn mixed_links(seed: u64) -> String {
    match seed % 2 {
        0 => "jitter=400ms&do=0.jitter.S1~0.jitter.S2".to_string(),
        _ => "jitter=400ms&do=0.jitter.S3~0.jitter.S4".to_string(),
    }
}

/// Returns settings in which all connections are equally noisy all the time.
fn uniform_links(_: u64) -> String {
    "latency=exponential&delay=250ms".to_string()
}

/// Returns the result of `quality` for each of several fixed timeouts, shortest timeout first.
fn timeouts(network: fn(u64) -> String) -> Vec<(f64, f64)> {
    [1_400, 1_700, 2_000, 2_300, 2_600, 3_000]
        .iter()
        .map(|ms| quality(&format!("model=timeout&timeout={ms}ms"), network))
        .collect()
}

/// Linearly interpolates y at x = `at` between the (x, y) pairs in `points`.
#[track_caller]
fn interpolate(points: impl Iterator<Item = (f64, f64)>, at: f64) -> f64 {
    let points: Vec<(f64, f64)> = points.collect();
    let brackets = |pair: &&[(f64, f64)]| (pair[0].0 - at) * (pair[1].0 - at) <= 0.0;
    let pair = points.windows(2).find(brackets);
    let [a, b] = pair.unwrap_or_else(|| panic!("{at} is not in {points:?}")) else {
        unreachable!("windows of two");
    };
    let share = (at - a.0) / (b.0 - a.0);
    a.1 * (1.0 - share) + b.1 * share
}

/// Compares adaptive detectors with a fixed timeout. The claims under test are "up to 70% fewer
/// false alarms" and "30 to 40% faster". The test asserts:
///
/// - If the connections differ, φ has over 70% fewer false alarms at equal detection time. At equal
///   false alarms, its detection time is over 15% shorter.
/// - For `model=adaptive`, these limits are 40% and 5%.
/// - If all connections are alike, φ is worse than a fixed timeout on both measures.
#[test]
fn claim_5_learning_helps_where_links_differ() {
    let fixed = timeouts(mixed_links);
    for (model, max_alarm_ratio, max_time_ratio) in
        [("model=normal&phi=4", 0.3, 0.85), ("model=adaptive&margin=30", 0.6, 0.95)]
    {
        let (alarms, detection) = quality(model, mixed_links);
        let baseline = interpolate(fixed.iter().map(|(alarms, took)| (*took, *alarms)), detection);
        assert!(
            alarms < max_alarm_ratio * baseline,
            "{model}: {alarms} of {baseline} at {detection} ms"
        );
        let baseline = interpolate(fixed.iter().copied(), alarms);
        assert!(
            detection < max_time_ratio * baseline,
            "{model}: {detection} ms, not {baseline}, at {alarms}"
        );
    }
    let fixed = timeouts(uniform_links);
    let (alarms, detection) = quality("model=normal&phi=3", uniform_links);
    let baseline = interpolate(fixed.iter().map(|(alarms, took)| (*took, *alarms)), detection);
    assert!(alarms > baseline, "alike: {alarms}, and a timeout {baseline}, at {detection} ms");
    let baseline = interpolate(fixed.iter().copied(), alarms);
    assert!(detection > baseline, "alike: {detection} ms, and a timeout {baseline}, at {alarms}");
}
