//! Sweeps for failure detector claims 4, 5, 9 to 11 and 13: thresholds, unlike connections,
//! monitoring cost by group size, the benefit of indirect probes, and the cost of a crash.

use lesson::link::Link;
use testing::metric_value;
use testing::sweeps::{falls, measured, nonlinearity, rises, sampled};

/// Hayashibara et al. (2004): a higher threshold gives fewer false alarms and later detection.
#[test]
fn claim_4_lower_thresholds_detect_faster_and_err_more() {
    let found = sampled(crate::tests::lesson(), "threshold");
    for line in ["normal", "logistic", "exponential"] {
        let (detection, alarms) =
            (found.means(line, "detection_ms"), found.means(line, "false_alarms_per_hour"));
        assert!(rises(&detection), "{line}: {detection:?}");
        assert!(alarms.is_sorted_by(|a, b| a >= b), "{line}: {alarms:?}");
        assert!(alarms[0] > 500.0 && alarms[7] < 5.0, "{line}: {alarms:?}");
    }
}

#[test]
fn claims_9_and_10_the_load_per_member_does_not_grow_with_the_group() {
    let probed = measured(crate::tests::lesson(), "probing");
    let members = [3.0, 5.0, 8.0, 12.0, 16.0];
    let everybody = probed.means("everybody", "messages");
    assert!(rises(&everybody) && nonlinearity(&members, &everybody) < 0.05, "{everybody:?}");
    for line in ["round-robin", "random"] {
        let each = probed.means(line, "messages");
        assert!(each.iter().all(|each| *each < 4.0), "{line}: {each:?}");
        assert!(each[4] < 0.3 * everybody[4], "{line}: {each:?}");
    }
    assert_eq!(probed.assert_matches_theory("first_probe", 0.0), 10);
}

/// Das, Gupta and Motivala (2002): a probe fails with probability (1 − d²)(1 − d⁴)^k if a message
/// arrives with probability d.
#[test]
fn claim_11_indirect_probes_reduce_failed_probes() {
    let found = measured(crate::tests::lesson(), "relays");
    for line in ["10 % lost", "20 % lost", "30 % lost"] {
        let (failed, sent) = (found.means(line, "unanswered"), found.means(line, "messages"));
        assert!(falls(&failed), "{line}: {failed:?}");
        assert!(rises(&sent) && sent[5] < 12.0, "{line}: {sent:?}");
    }
    assert_eq!(found.assert_matches_theory("unanswered", 0.0), 18);
}

#[test]
fn claim_13_failover_to_a_standby_saves_the_startup_time() {
    let found = measured(crate::tests::lesson(), "downtime");
    let (failover, restart) =
        (found.means("failover", "downtime_ms"), found.means("restart", "downtime_ms"));
    for (failover, restart) in failover.iter().zip(&restart) {
        assert!((restart - failover - 30_000.0).abs() < 1_000.0, "{failover} {restart}");
    }
    // The exponential model needs 18 mean heartbeat intervals to reach its threshold.
    assert!(failover[2] > 3.0 * failover[3] && failover[3] > 2.0 * failover[0], "{failover:?}");
}

/// Returns the link of one point of the sweep `uneven`.
fn uneven(line: &str, jitter: &str) -> Link {
    let sweep = crate::tests::lesson().tables().sweeps.iter().find(|it| it.name == "uneven");
    let sweep = sweep.expect("a sweep");
    let line = sweep.declared_series.iter().find(|it| it.name == line).expect("a line");
    assert!(sweep.values.contains(&jitter));
    sweep.link("failure-detector", line).with_param(sweep.over, Some(jitter))
}

/// Returns the mean detection time in ms and the mean false alarms per service and hour.
fn quality(link: &Link, seeds: u32) -> (f64, f64) {
    let (mut detection, mut alarms) = (0.0, 0.0);
    for seed in 1..=seeds {
        let link = link.clone().with_param("seed", Some(&seed.to_string()));
        let metrics = crate::tests::lesson().measure(&link).metrics;
        detection += metric_value(&metrics, "detection_ms").expect("a detected crash");
        alarms += metric_value(&metrics, "false_alarms_per_hour").expect("a rate");
    }
    (detection / f64::from(seeds), alarms / f64::from(seeds))
}

/// The quick level checks which detector wins. The others also check the means of all 60 seeds.
#[test]
fn claim_5_phi_wins_twice_only_with_much_jitter_and_a_crash_on_a_calm_connection() {
    let seeds = effort::by_level(4, 60, 60);
    for (crashed, jitter, expected) in [
        ("calm", "400ms", [(890.0, 10.8), (1_518.0, 47.4)]),
        ("jittery", "400ms", [(2_574.0, 10.5), (1_748.0, 48.5)]),
        ("calm", "100ms", [(890.0, 6.9), (1_518.0, 0.1)]),
    ] {
        let found =
            ["φ", "timeout"].map(|it| quality(&uneven(&format!("{it}, {crashed}"), jitter), seeds));
        let lead = |[phi, timeout]: [(f64, f64); 2]| (timeout.0 - phi.0, timeout.1 - phi.1);
        let ((sooner, fewer), stated) = (lead(found), lead(expected));
        assert!((0.5..2.0).contains(&(sooner / stated.0)), "{crashed}, {jitter}: {found:?}");
        assert!((0.25..4.0).contains(&(fewer / stated.1)), "{crashed}, {jitter}: {found:?}");
        for (found, stated) in found.into_iter().zip(expected).filter(|_| seeds == 60) {
            let is_close = (found.0 - stated.0).abs() < 1.0 && (found.1 - stated.1).abs() < 0.1;
            assert!(is_close, "{crashed}, {jitter}: {found:?} instead of {stated:?}");
        }
    }
}

#[test]
fn claim_5_on_calm_connections_a_short_timeout_matches_phi() {
    let [phi, timeout] = ["phi=4", "model=timeout&timeout=1.4s"].map(|detector| {
        let query = format!("failure-detector?workload=probe&action=alert&after=120s&{detector}");
        quality(&Link::parse(&query), effort::by_level(2, 60, 60))
    });
    assert!((phi.0 - timeout.0).abs() < 40.0 && timeout.1 == 0.0, "{phi:?} {timeout:?}");
}
