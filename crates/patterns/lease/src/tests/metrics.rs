//! Tests of the pattern's claim 7: shorter leases fail over sooner, but need more renewals. The
//! tests average over many random seeds.

use super::{observe_experiment, run};
use crate::Lease;
use lesson::Lesson;
use lesson::link::Link;
use testing::{mean, metric};

const SEEDS: u64 = 60;

#[test]
fn claim_7_shorter_leases_fail_over_faster_and_cost_more() {
    let short = observe_experiment("short");
    assert!(metric(&short, "unavailable_ms").expect("a crash") <= 1_100.0);
    let long = observe_experiment("long");
    assert!(metric(&long, "unavailable_ms").expect("a crash") >= 12_000.0);
    let mut before: Option<(f64, f64)> = None;
    for lease in ["1s", "2.5s", "5s", "10s", "20s"] {
        let query = format!("workload=crash&lease={lease}");
        let gap = mean::<Lease>(&query, "unavailable_ms", SEEDS);
        let rate = mean::<Lease>(&query, "renewals_per_min", SEEDS);
        if let Some((shorter, more)) = before {
            assert!(shorter < gap && more > rate, "{lease}: {gap} ms, {rate} a minute");
        }
        before = Some((gap, rate));
    }
}

#[test]
fn measurements_match_the_theory() {
    for query in [
        "workload=crash",
        "workload=crash&lease=2s",
        "workload=crash&lease=20s&renew=4s",
        "workload=crash&latency=exponential",
        "workload=crash&coordinator=durable&force=100ms",
    ] {
        let link = Link::parse(&format!("lease?{query}"));
        let lesson = Lease::new(&Lease::params().resolve(&link.params).0);
        let theory = (Lease::CHECKS.theory)(&lesson);
        assert_eq!(theory.len(), 2, "{query}");
        for expected in theory {
            let measured = mean::<Lease>(query, expected.metric, 4 * SEEDS);
            // The standard error of the mean time without a holder, in ms. The moment of the crash
            // is uniform over one renewal interval, so its standard deviation is that interval
            // divided by √12.
            let std_error = lesson.renew.as_ms() / 12.0_f64.sqrt() / (4.0 * SEEDS as f64).sqrt();
            let tolerance = match expected.metric {
                "unavailable_ms" => 4.0 * std_error,
                _ => 0.02 * expected.mean,
            };
            let error = (measured - expected.mean).abs();
            assert!(
                error < tolerance,
                "{query} {}: {measured} ≠ {}",
                expected.metric,
                expected.mean
            );
        }
    }
}

#[test]
fn no_run_is_without_a_holder_for_longer_than_a_lease() {
    for seed in 0..effort::cases(SEEDS) {
        let trace = run(&format!("workload=crash&seed={seed}"));
        let gap = metric(&trace, "unavailable_ms").expect("a crash of the holder");
        assert!(gap <= 5_000.0 + 4.0 * 30.0, "seed {seed}: {gap}");
    }
}
