//! Sweeps for two-phase commit claim 11: cost grows linearly with the number of participants, but
//! latency does not.

use testing::sweeps::{measured, nonlinearity, rises};

const PARTICIPANTS: [f64; 5] = [2.0, 3.0, 4.0, 5.0, 6.0];

#[test]
fn claim_11_costs_grow_linearly_with_the_participants() {
    let costs = measured(crate::tests::lesson(), "cost");
    for (line, messages, forced) in
        [("no protocol", 2.0, 1.0), ("basic", 4.0, 2.0), ("three-phase", 6.0, 3.0)]
    {
        for (metric, each) in [("messages", messages), ("forced_writes", forced)] {
            let means = costs.means(line, metric);
            assert!(nonlinearity(&PARTICIPANTS, &means) < 1e-9, "{line}: {means:?}");
            assert!((means[4] - means[0] - 4.0 * each).abs() < 1e-9, "{line}: {means:?}");
        }
    }
    assert_eq!(costs.assert_matches_theory("messages", 0.0), 15);
    assert_eq!(costs.assert_matches_theory("forced_writes", 0.0), 15);
}

/// Participants are asked in parallel, so tripling their number adds less than 15% to the latency.
#[test]
fn claim_11_time_grows_slowly() {
    let costs = measured(crate::tests::lesson(), "time");
    assert_eq!(costs.assert_matches_theory("commit_ms", 0.0), 10);
    for line in ["two-phase", "three-phase"] {
        let latency = costs.means(line, "commit_ms");
        assert!(rises(&latency) && latency[4] < 1.15 * latency[0], "{line}: {latency:?}");
    }
}
