//! Compares the formulas in `checks/measures.rs` with published values and with simulated runs.

use crate::Raft;
use crate::checks::measures::{self, commit_ms, quorum_round_trip, split_vote};
use lesson::Latency;
use testing::mean;

#[test]
fn split_vote_probabilities_match_the_thesis() {
    // Ongaro 2014, chapter 9: five nodes, of which one has failed. The latency is a fraction of the
    // range of election timeouts.
    for (latency, expected) in [(0.01, 0.0006), (0.1, 0.0523), (0.2, 0.1808)] {
        let found = split_vote(5, 4, latency);
        assert!((found - expected).abs() < 0.00005, "{latency}: {found}");
    }
    assert_eq!(split_vote(5, 4, 0.0), 0.0);
    assert!((split_vote(5, 4, 1.0) - 1.0).abs() < 1e-12);
    assert_eq!(split_vote(5, 2, 0.1), 1.0, "no majority is alive");
    assert_eq!(split_vote(1, 1, 0.5), 0.0, "alone");
    assert!(split_vote(5, 5, 0.1) < split_vote(5, 4, 0.1), "a vote to spare helps");
}

#[test]
fn quorum_round_trips_match_known_means() {
    let close = |found: f64, expected: f64| {
        assert!((found - expected).abs() < 0.001, "{found}, not {expected}");
    };
    close(quorum_round_trip(1, Latency::Exponential), 0.0);
    close(quorum_round_trip(5, Latency::Constant), 2.0);
    // Two nodes: a round trip is the sum of two delays, each with mean 1.
    close(quorum_round_trip(2, Latency::Exponential), 2.0);
    close(quorum_round_trip(2, Latency::Uniform), 2.0);
    // Three nodes: the leader waits for the faster of two round trips. Each is the sum of two
    // exponential delays and exceeds t with probability e^−t (1 + t), so the mean of the minimum is
    // ∫ (e^−t (1 + t))² dt = 5/4.
    close(quorum_round_trip(3, Latency::Exponential), 1.25);
}

/// Measures the election that follows the crash of the first leader.
#[test]
fn the_measured_split_vote_rate_matches_theory() {
    for (nodes, delay, range) in [(5, 10, 150), (5, 25, 150), (3, 10, 50), (4, 10, 100)] {
        let query = format!(
            "workload=election&nodes={nodes}&latency=constant&delay={delay}ms&prevote=off\
             &election=150ms&election_most={}ms",
            150 + range
        );
        // A candidate's request is delayed by the network and by an fsync, 5 ms by default.
        let expected = split_vote(nodes, nodes - 1, f64::from(delay + 5) / f64::from(range));
        const RUNS: u64 = 300;
        let found = mean::<Raft>(&query, "split_share", effort::cases(RUNS));
        let sigma = (expected * (1.0 - expected) / RUNS as f64).sqrt();
        assert!(
            (found - expected).abs() < effort::tolerance(4.0 * sigma),
            "{query}: {found}, not {expected}"
        );
        let theory = measures::expected(&super::raft(&query));
        let Some(time) = theory.iter().find(|theory| theory.metric == "election_ms") else {
            assert!(expected > 0.1, "{query}");
            continue;
        };
        let measured = mean::<Raft>(&query, "election_ms", effort::cases(RUNS));
        assert!(
            (measured / time.mean - 1.0).abs() < effort::tolerance(0.04),
            "{query}: {measured}, {}",
            time.mean
        );
    }
}

/// Split votes are common here, because the election timeouts differ by at most 40 ms and a message
/// takes 8 ms. The test needs thousands of runs: with a few hundred, the measured share of split
/// votes varies by several percentage points.
#[test]
fn the_closed_form_holds_for_a_narrow_range() {
    const RUNS: u64 = 4_000;
    let query = "workload=election&latency=constant&delay=8ms&prevote=off&force=off\
                 &election_most=190ms";
    let expected = measures::expected(&super::raft(query))[0].mean;
    assert!((expected - 0.1808).abs() < 0.0001, "{expected}");
    let found = mean::<Raft>(query, "split_share", effort::cases(RUNS));
    let sigma = (expected * (1.0 - expected) / RUNS as f64).sqrt();
    assert!((found - expected).abs() < effort::tolerance(4.0 * sigma), "{found}, not {expected}");
}

/// With sequential requests, a commit takes one round trip and one fsync.
#[test]
fn a_commit_takes_a_round_trip_and_an_fsync() {
    for latency in ["constant", "uniform", "exponential"] {
        for nodes in [1, 2, 3, 5, 9] {
            let query = format!(
                "workload=steady&sensors=1&nodes={nodes}&latency={latency}&delay=5ms&prevote=on\
                 &election=1s"
            );
            let expected = commit_ms(&super::raft(&query));
            let found = mean::<Raft>(&query, "commit_ms", 8);
            assert!((found / expected - 1.0).abs() < 0.05, "{query}: {found}, not {expected}");
        }
    }
}
