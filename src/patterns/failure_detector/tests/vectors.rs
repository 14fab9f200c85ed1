//! What the tests of other implementations expect, by the same inputs: Pekko's
//! `AccrualFailureDetectorSpec` and Cassandra's `ArrivalWindow`, written anew from their figures.

use crate::lesson::Lesson;
use crate::patterns::failure_detector::gaps::Gaps;
use crate::patterns::failure_detector::message::Level;
use crate::patterns::failure_detector::phi::level;
use crate::patterns::failure_detector::watch::Watch;
use crate::patterns::failure_detector::{FailureDetector, Model};
use crate::sim::{LocalTime, Span};
use std::collections::VecDeque;

fn detector(query: &str) -> FailureDetector {
    let link = crate::link::Link::parse(&format!("failure-detector?{query}"));
    let (values, complaints) = FailureDetector::params().resolve(&link.params);
    assert_eq!(complaints, [], "{query}");
    FailureDetector::new(&values)
}

/// A detector, the service that it hears, and a clock that goes on by the next of these intervals,
/// in ms, with every question and every heartbeat: so Pekko's tests tell time.
struct Told {
    detector: FailureDetector,
    service: Watch,
    now: LocalTime,
    intervals: VecDeque<i64>,
}

impl Told {
    fn new(query: &str, intervals: &[i64]) -> Told {
        let (detector, service) = (detector(&format!("model=logistic&{query}")), Watch::default());
        let intervals = intervals.iter().copied().collect();
        Told { detector, service, now: LocalTime(0), intervals }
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
        self.detector.judge(&self.service, now) != Level::Suspected
    }
}

/// Pekko: "use good enough cumulative distribution function".
#[test]
fn the_logistic_tail_is_that_of_a_normal_one_to_three_digits() {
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

/// The same test: in a row of silences each is more suspicious than the one before, and one at some
/// distance from the mean.
#[test]
fn the_logistic_tail_rises() {
    let phi = |silence, mean, sigma| level(Model::Logistic, silence, mean, sigma).expect("a φ");
    assert!((0..40).all(|y| phi(f64::from(y), 0.0, 10.0) < phi(f64::from(y + 1), 0.0, 10.0)));
    let found = 1.0 - 10.0_f64.powf(-phi(22.0, 20.0, 3.0));
    assert!((found - 0.7475).abs() < 0.001, "{found}");
}

/// Pekko: "larger stdDeviation results => lower phi".
#[test]
fn who_is_irregular_is_suspected_later() {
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
fn one_heartbeat_is_judged_by_the_guess() {
    let mut told = Told::new("", &[0, 0, 0, 1_000, 1_000, 1_000]);
    assert_eq!((told.phi(), told.phi()), (0.0, 0.0));
    told.heartbeats(1);
    assert!((told.phi() - 0.3).abs() < 0.2);
    assert!((told.phi() - 4.5).abs() < 0.3);
    assert!(told.phi() > 15.0);
}

/// Pekko: "return phi value using first interval after second heartbeat".
#[test]
fn phi_rises_after_the_second_heartbeat() {
    let mut told = Told::new("", &[0, 100, 100, 100]);
    for _ in 0..2 {
        told.heartbeats(1);
        assert!(told.phi() > 0.0);
    }
}

/// Pekko: "mark node as monitored after a series of successful heartbeats" and "mark node as dead
/// if heartbeat are missed", threshold 3.
#[test]
fn a_long_silence_passes_a_low_threshold() {
    let mut told = Told::new("phi=3", &[0, 1_000, 100, 100, 7_000]);
    assert_eq!(told.service.last, None);
    told.heartbeats(3);
    assert!(told.service.last.is_some() && told.is_available());
    assert!(!told.is_available());
}

/// Pekko: "mark node as available if it starts heartbeat again after being marked dead due to
/// detection of failure": after a pause of five minutes, one of seven seconds is still noticed.
#[test]
fn a_long_outage_does_not_make_it_patient() {
    let mut intervals = vec![1_000; 1_000];
    intervals.extend([300_000, 100, 900, 100, 7_000, 100, 900, 100, 900]);
    let mut told = Told::new("pause=3s&window=1000", &intervals);
    told.heartbeats(1_000);
    for available in [false, true, false, true, true] {
        assert_eq!(told.is_available(), available, "at {}", told.now);
        if !told.intervals.is_empty() {
            told.heartbeats(1);
        }
    }
}

/// Pekko: "accept some configured missing heartbeats" and "fail after configured acceptable missing
/// heartbeats", with an acceptable pause of 3 s.
#[test]
fn a_pause_is_accepted_and_no_more() {
    let mut told = Told::new("pause=3s", &[0, 1_000, 1_000, 1_000, 4_000, 1_000, 1_000]);
    told.heartbeats(4);
    assert!(told.is_available(), "three are missing");
    told.heartbeats(1);
    assert!(told.is_available());
    let intervals = [0, 1_000, 1_000, 1_000, 1_000, 1_000, 500, 500, 5_000];
    let mut told = Told::new("pause=3s", &intervals);
    told.heartbeats(6);
    assert!(told.is_available(), "none is missing");
    told.heartbeats(1);
    assert!(!told.is_available(), "more than three are missing");
}

/// Pekko: "use maxSampleSize heartbeats": what is beyond the window is forgotten, so the same last
/// gaps give the same φ. Pekko's windows may be of three gaps, here the least is five.
#[test]
fn only_the_window_counts() {
    let phi = |before: &[i64]| {
        let mut told = Told::new(
            "window=5&sigma_min=10ms",
            &[before, &[100, 100, 100, 100, 100, 120]].concat(),
        );
        told.heartbeats(before.len() as u32 + 5);
        told.phi()
    };
    assert_eq!(phi(&[0]), phi(&[0, 900, 70]));
}

/// Pekko's `HeartbeatHistory`: capped at three, with the mean and the population variance of those.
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

/// Cassandra convicts when (silence / mean) / ln 10 exceeds 8: after 18.42 means, whatever σ is.
#[test]
fn exponential_gaps_convict_after_eighteen_means() {
    let detector = detector("model=exponential");
    let mut gaps = Gaps::around(detector.heartbeat);
    [900, 1_100, 1_000].iter().for_each(|ms| gaps.push(Span::ms(*ms), detector.window));
    assert_eq!(detector.crossing(&gaps, 8.0), Span(18_420_681));
    assert!((level(Model::Exponential, 4.0, 2.0, 9.0).expect("a φ") - 0.868_588_96).abs() < 1e-8);
}
