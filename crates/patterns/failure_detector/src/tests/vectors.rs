//! Checks the φ accrual detector against test vectors from Pekko's `AccrualFailureDetectorSpec` and
//! Cassandra's `ArrivalWindow`. The tests are newly written, but use the same numbers. The
//! quotations below identify the corresponding tests in Pekko.

use crate::engine::gaps::Gaps;
use crate::engine::message::Level;
use crate::engine::phi::level;
use crate::engine::watch::Watch;
use crate::{FailureDetector, Model};
use lesson::Lesson;
use sim::{LocalTime, Span};
use std::collections::VecDeque;

fn detector(query: &str) -> FailureDetector {
    let link = lesson::link::Link::parse(&format!("failure-detector?{query}"));
    let (values, complaints) = FailureDetector::params().resolve(&link.params);
    assert_eq!(complaints, [], "{query}");
    FailureDetector::new(&values)
}

/// A detector for one service with a fake clock, as in Pekko's tests. Each heartbeat and each call
/// of `phi` or `is_available` first advances the clock by the next of `intervals`, in ms.
struct Fixture {
    detector: FailureDetector,
    service: Watch,
    now: LocalTime,
    intervals: VecDeque<i64>,
}

impl Fixture {
    fn new(query: &str, intervals: &[i64]) -> Fixture {
        let (detector, service) = (detector(&format!("model=logistic&{query}")), Watch::default());
        let intervals = intervals.iter().copied().collect();
        Fixture { detector, service, now: LocalTime(0), intervals }
    }

    fn tick(&mut self) -> LocalTime {
        self.now.0 += 1_000 * self.intervals.pop_front().expect("another interval");
        self.now
    }

    fn heartbeats(&mut self, count: u32) {
        for _ in 0..count {
            let now = self.tick();
            self.detector.heartbeat(&mut self.service, now);
        }
    }

    fn phi(&mut self) -> f64 {
        let now = self.tick();
        self.detector.suspicion(&self.service, now)
    }

    fn is_available(&mut self) -> bool {
        let now = self.tick();
        self.detector.classify(&self.service, now) != Level::Suspected
    }
}

/// Pekko: "use good enough cumulative distribution function".
#[test]
fn the_logistic_tail_matches_the_normal_tail_to_three_digits() {
    for (silence, cdf) in [
        (0.0, 0.5),
        (6.0, 0.7257),
        (15.0, 0.9332),
        (20.0, 0.97725),
        (25.0, 0.99379),
        (35.0, 0.99977),
        (40.0, 0.99997),
    ] {
        let phi = level(Model::Logistic, silence, 0.0, 10.0).expect("a model with a φ");
        let found = 1.0 - 10.0_f64.powf(-phi);
        assert!((found - cdf).abs() < 0.001, "{silence}: {found}");
    }
}

/// Pekko: "use good enough cumulative distribution function". Checks that φ rises strictly with the
/// silence. Also checks one value for a nonzero mean gap.
#[test]
fn the_logistic_tail_rises() {
    let phi = |silence, mean, sigma| level(Model::Logistic, silence, mean, sigma).expect("a φ");
    assert!((0..40).all(|y| phi(f64::from(y), 0.0, 10.0) < phi(f64::from(y + 1), 0.0, 10.0)));
    let found = 1.0 - 10.0_f64.powf(-phi(22.0, 20.0, 3.0));
    assert!((found - 0.7475).abs() < 0.001, "{found}");
}

/// Pekko: "larger stdDeviation results => lower phi".
#[test]
fn a_larger_sigma_lowers_phi() {
    let phi = |sigma| level(Model::Logistic, 1_100.0, 1_000.0, sigma);
    assert!(phi(500.0) < phi(100.0));
}

/// Pekko: "handle outliers without losing precision or hitting exceptions".
#[test]
fn outliers_keep_their_order() {
    for model in [Model::Normal, Model::Logistic, Model::Exponential] {
        let mut last = 0.0;
        for exponent in 0..60 {
            let phi = level(model, 2.0_f64.powi(exponent), 1.0, 1.0).expect("a φ");
            assert!(phi.is_finite() && phi > last, "{model:?} at 2^{exponent}: {phi} ≤ {last}");
            last = phi;
        }
    }
    assert_eq!(level(Model::Timeout, 1.0, 1.0, 1.0), None);
}

/// Pekko: "return phi value of 0.0 on startup for each address, when no heartbeats" and "return phi
/// based on guess when only one heartbeat".
#[test]
fn phi_uses_the_bootstrap_gaps_after_one_heartbeat() {
    let mut fixture = Fixture::new("", &[0, 0, 0, 1_000, 1_000, 1_000]);
    assert_eq!((fixture.phi(), fixture.phi()), (0.0, 0.0));
    fixture.heartbeats(1);
    assert!((fixture.phi() - 0.3).abs() < 0.2);
    assert!((fixture.phi() - 4.5).abs() < 0.3);
    assert!(fixture.phi() > 15.0);
}

/// Pekko: "return phi value using first interval after second heartbeat".
#[test]
fn phi_rises_after_the_second_heartbeat() {
    let mut fixture = Fixture::new("", &[0, 100, 100, 100]);
    for _ in 0..2 {
        fixture.heartbeats(1);
        assert!(fixture.phi() > 0.0);
    }
}

/// Pekko: "mark node as monitored after a series of successful heartbeats" and "mark node as dead
/// if heartbeat are missed", threshold 3.
#[test]
fn a_long_silence_passes_a_low_threshold() {
    let mut fixture = Fixture::new("phi=3", &[0, 1_000, 100, 100, 7_000]);
    assert_eq!(fixture.service.last, None);
    fixture.heartbeats(3);
    assert!(fixture.service.last.is_some() && fixture.is_available());
    assert!(!fixture.is_available());
}

/// Pekko: "mark node as available if it starts heartbeat again after being marked dead due to
/// detection of failure". After an outage of five minutes, a pause of seven seconds is still
/// detected.
#[test]
fn a_long_outage_does_not_delay_the_next_detection() {
    let mut intervals = vec![1_000; 1_000];
    intervals.extend([300_000, 100, 900, 100, 7_000, 100, 900, 100, 900]);
    let mut fixture = Fixture::new("pause=3s&window=1000", &intervals);
    fixture.heartbeats(1_000);
    for available in [false, true, false, true, true] {
        assert_eq!(fixture.is_available(), available, "at {}", fixture.now);
        if !fixture.intervals.is_empty() {
            fixture.heartbeats(1);
        }
    }
}

/// Pekko: "accept some configured missing heartbeats" and "fail after configured acceptable missing
/// heartbeats", with an acceptable pause of 3 s.
#[test]
fn only_the_acceptable_pause_is_tolerated() {
    let mut fixture = Fixture::new("pause=3s", &[0, 1_000, 1_000, 1_000, 4_000, 1_000, 1_000]);
    fixture.heartbeats(4);
    assert!(fixture.is_available(), "three are missing");
    fixture.heartbeats(1);
    assert!(fixture.is_available());
    let intervals = [0, 1_000, 1_000, 1_000, 1_000, 1_000, 500, 500, 5_000];
    let mut fixture = Fixture::new("pause=3s", &intervals);
    fixture.heartbeats(6);
    assert!(fixture.is_available(), "none is missing");
    fixture.heartbeats(1);
    assert!(!fixture.is_available(), "more than three are missing");
}

/// Pekko: "use maxSampleSize heartbeats". Gaps outside the window are evicted, so equal recent gaps
/// give an equal φ. Pekko's test uses a window of three gaps, but the minimum here is five.
#[test]
fn only_the_window_counts() {
    let phi = |before: &[i64]| {
        let mut fixture = Fixture::new(
            "window=5&sigma_min=10ms",
            &[before, &[100, 100, 100, 100, 100, 120]].concat(),
        );
        fixture.heartbeats(before.len() as u32 + 5);
        fixture.phi()
    };
    assert_eq!(phi(&[0]), phi(&[0, 900, 70]));
}

/// Pekko's `HeartbeatHistory`: the mean and population variance of a window of three gaps.
#[test]
fn a_capped_history() {
    let mut gaps = Gaps::default();
    for (gap, mean, variance) in [
        (100, 100.0, 0.0),
        (110, 105.0, 25.0),
        (90, 100.0, 66.666_666_7),
        (140, 113.333_333_3, 422.222_222),
        (80, 103.333_333_3, 688.888_889),
    ] {
        gaps.push(Span(gap), 3);
        let found = (gaps.mean_us(), gaps.variance_us2());
        assert!((found.0 - mean).abs() < 1e-6 && (found.1 - variance).abs() < 1e-5, "{found:?}");
    }
}

/// Cassandra marks a node as down ("convicts" it) when (silence / mean gap) / ln 10 exceeds 8. That
/// happens after a silence of 18.42 mean gaps, regardless of σ.
#[test]
fn exponential_gaps_convict_after_eighteen_means() {
    let detector = detector("model=exponential");
    let mut gaps = Gaps::around(detector.heartbeat);
    [900, 1_100, 1_000].iter().for_each(|ms| gaps.push(Span::ms(*ms), detector.window));
    assert_eq!(detector.crossing(&gaps, 8.0), Span(18_420_681));
    assert!((level(Model::Exponential, 4.0, 2.0, 9.0).expect("a φ") - 0.868_588_96).abs() < 1e-8);
}
