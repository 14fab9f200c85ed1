//! Sweeps for failure detector claims 4, 9 to 11 and 13: thresholds, monitoring cost by group size,
//! the benefit of indirect probes, and the cost of a crash.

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
