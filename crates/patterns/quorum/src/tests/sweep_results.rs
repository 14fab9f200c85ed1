//! Sweeps for quorum claims 4 and 7: the freshness of reads, and the latency of a quorum.

use testing::sweeps::{measured, rises};

#[test]
fn claim_7_larger_quorums_cost_latency() {
    let quorums = measured(crate::tests::lesson(), "latency");
    for line in ["exponential", "uniform", "LinkedIn, solid state"] {
        assert!(rises(&quorums.means(line, "write_latency_ms")), "{line}");
    }
    // The WARS figures are estimates too, from 5,000 samples each.
    assert_eq!(quorums.assert_matches_theory("write_latency_ms", 0.05), 15);
    assert_eq!(quorums.assert_matches_theory("fresh", 0.01), 15);
}

#[test]
fn claim_4_the_share_of_fresh_reads_meets_theory() {
    let reads = measured(crate::tests::lesson(), "fresh");
    assert_eq!(reads.assert_matches_theory("fresh", 0.0), 15);
    for (line, w) in [("W = 1", 1), ("W = 2", 2), ("W = 3", 3)] {
        let fresh = reads.means(line, "fresh");
        assert!(rises(&fresh[..6 - w]), "{line}: {fresh:?}");
        assert!(fresh[5 - w..].iter().all(|share| *share == 1.0), "{line}: R + W > 5: {fresh:?}");
        assert!(fresh[..5 - w].iter().all(|share| *share < 1.0), "{line}: {fresh:?}");
    }
}
