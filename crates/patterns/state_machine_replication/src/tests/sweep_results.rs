//! Sweeps for Raft claims 9 and 12: narrow election timeout ranges split votes as often as theory
//! predicts, and a commit costs one round trip and one fsync at any cluster size.

use testing::sweeps::{falls, measured, rises};

#[test]
fn claim_9_a_narrow_range_splits_the_vote() {
    let elections = measured(crate::tests::lesson(), "election");
    for line in ["3 nodes", "5 nodes", "9 nodes"] {
        let shares = elections.means(line, "split_share");
        assert!(shares[0] > 0.1 && shares[shares.len() - 1] < 0.1, "{line}: {shares:?}");
    }
    assert!(elections.assert_matches_theory("split_share", 0.0) >= 20);
    assert!(elections.assert_matches_theory("election_ms", 0.02) >= 10);
}

#[test]
fn claim_12_consensus_costs_a_round_trip_and_an_fsync() {
    let commits = measured(crate::tests::lesson(), "commit");
    for line in ["constant", "uniform", "exponential"] {
        assert!(rises(&commits.means(line, "messages")), "{line}");
    }
    assert!(commits.assert_matches_theory("commit_ms", 0.005) == 18);
    // A single node only writes to disk. A leader with one follower waits for that follower, and a
    // leader with two waits for the faster one.
    let exponential = commits.means("exponential", "commit_ms");
    assert!(exponential[0] < exponential[2] && falls(&exponential[1..3]));
}
