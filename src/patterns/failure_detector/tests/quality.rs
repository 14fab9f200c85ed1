//! Claims 4 and 5: quality of service over many seeds, on the same heartbeats for all detectors.
//!
//! With `action=alert` no service is restarted, so every detector sees the same heartbeats. The
//! `detectors` bench prints the full tables, of which these tests check a few rows.

use super::{mean, run};
use crate::patterns::testing::metric;

/// Returns the false alarms per service and hour, and the mean detection time in ms.
fn quality(settings: &str, network: fn(u64) -> String, seeds: u64) -> (f64, f64) {
    let (mut alarms, mut detection) = (0.0, 0.0);
    for seed in 0..seeds {
        let query = format!(
            "workload=probe&action=alert&after=200s&{}&{settings}&seed={seed}",
            network(seed)
        );
        let trace = run(&query);
        alarms += metric(&trace, "false_alarms_per_hour").expect("time goes by");
        detection += metric(&trace, "detection_ms").expect("a death that was found");
    }
    (alarms / seeds as f64, detection / seeds as f64)
}

/// Hayashibara et al. (2004): a higher threshold gives fewer mistakes but later detection.
#[test]
fn claim_4_lower_thresholds_detect_faster_and_err_more() {
    let noisy = "services=2&workload=probe&action=alert&after=120s&latency=exponential&delay=250ms";
    let curve: Vec<(f64, f64)> = [0.5, 1.0, 2.0, 4.0, 8.0, 14.0]
        .iter()
        .map(|phi| {
            let query = format!("{noisy}&phi={phi}");
            (mean(&query, "detection_ms", 60), mean(&query, "false_alarms_per_hour", 60))
        })
        .collect();
    assert!(curve.is_sorted_by(|a, b| a.0 < b.0 && a.1 > b.1), "{curve:?}");
    let (first, last) = (curve[0], curve[curve.len() - 1]);
    assert!(first.1 > 500.0 && last.1 < 2.0, "false alarms of a service in an hour: {curve:?}");
    assert!(last.0 > 3.0 * first.0, "detection in ms: {curve:?}");
}

/// Two of the four links are noisy. The seed decides whether the crashing service has a noisy link.
fn mixed_links(seed: u64) -> String {
    match seed % 2 {
        0 => "jitter=400ms&do=0.jitter.S1~0.jitter.S2".to_string(),
        _ => "jitter=400ms&do=0.jitter.S3~0.jitter.S4".to_string(),
    }
}

/// All links are equally noisy all the time.
fn uniform_links(_: u64) -> String {
    "latency=exponential&delay=250ms".to_string()
}

/// Returns the false alarm rate and detection time of several fixed timeouts, shortest first.
fn timeouts(network: fn(u64) -> String) -> Vec<(f64, f64)> {
    [1_400, 1_700, 2_000, 2_300, 2_600, 3_000]
        .iter()
        .map(|ms| quality(&format!("model=timeout&timeout={ms}ms"), network, 24))
        .collect()
}

/// Linearly interpolates y at x = `at` between the (x, y) points in `tried`.
#[track_caller]
fn interpolate(tried: impl Iterator<Item = (f64, f64)>, at: f64) -> f64 {
    let tried: Vec<(f64, f64)> = tried.collect();
    let holds = |pair: &&[(f64, f64)]| (pair[0].0 - at) * (pair[1].0 - at) <= 0.0;
    let pair = tried.windows(2).find(holds);
    let [a, b] = pair.unwrap_or_else(|| panic!("{at} is not in {tried:?}")) else {
        unreachable!("windows of two");
    };
    let share = (at - a.0) / (b.0 - a.0);
    a.1 * (1.0 - share) + b.1 * share
}

/// Tests the claims "up to 70% fewer false alarms" and "30 to 40% faster". If links differ, φ has
/// 80% fewer false alarms or is 20% faster. If one timeout fits all links, neither claim holds.
#[test]
fn claim_5_learning_helps_where_links_differ() {
    let fixed = timeouts(mixed_links);
    for (model, fewer, faster) in
        [("model=normal&phi=4", 0.3, 0.85), ("model=adaptive&margin=30", 0.6, 0.95)]
    {
        let (alarms, detection) = quality(model, mixed_links, 24);
        let theirs = interpolate(fixed.iter().map(|(alarms, took)| (*took, *alarms)), detection);
        assert!(alarms < fewer * theirs, "{model}: {alarms} of {theirs} at {detection} ms");
        let theirs = interpolate(fixed.iter().copied(), alarms);
        assert!(detection < faster * theirs, "{model}: {detection} ms, not {theirs}, at {alarms}");
    }
    let fixed = timeouts(uniform_links);
    let (alarms, detection) = quality("model=normal&phi=3", uniform_links, 24);
    let theirs = interpolate(fixed.iter().map(|(alarms, took)| (*took, *alarms)), detection);
    assert!(alarms > theirs, "alike: {alarms}, and a timeout {theirs}, at {detection} ms");
    let theirs = interpolate(fixed.iter().copied(), alarms);
    assert!(detection > theirs, "alike: {detection} ms, and a timeout {theirs}, at {alarms}");
}
