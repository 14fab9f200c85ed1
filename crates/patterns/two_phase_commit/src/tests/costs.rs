//! Tests of the cost of a transfer (the pattern's claim 11). The tests measure the cost in
//! simulated runs, and compare the results with the published numbers.
//!
//! The expected costs are those of Mohan, Lindsay and Obermarck (1986). A commit with n writing
//! participants takes 4n messages. It takes one forced write (fsync) at the coordinator, and two at
//! each participant. These numbers hold for both basic and presumed-abort two-phase commit.
//!
//! The two protocols differ in the cost of an abort. In the basic protocol, every node makes an
//! fsync, even a node that votes no. The nodes that voted yes also acknowledge the abort. With
//! presumed abort, an abort needs neither an fsync nor an acknowledgment.
//!
//! This model deliberately differs from the paper in one point: a node fsyncs its no vote even
//! under presumed abort, which adds one forced write. The test `a_no_survives_a_crash` in
//! `rules.rs` shows why.

use super::{link, run};
use crate::checks::guarantees::TERMINATION;
use crate::checks::measures::expected_max_round_trip;
use lesson::Costs;
use lesson::run::Trace;
use sim::random::{Random, StreamPurpose, uniform_below};
use testing::{assert_holds, assert_not_judged, mean, metric};

fn costs(protocol: &str, participants: u64, more: &str) -> Costs {
    let query = format!("protocol={protocol}&participants={participants}&latency=constant{more}");
    let trace: Trace = run(&query);
    if protocol == "none" {
        assert_not_judged(&trace, TERMINATION);
    } else {
        assert_holds(&trace, TERMINATION);
    }
    trace.costs
}

#[test]
fn claim_11_a_commit_costs_what_the_literature_says() {
    for n in 2..=6_u64 {
        // The expected counts for n participants: messages, forced writes, and one-way message
        // delays until every node has acknowledged.
        for (protocol, messages, forced, delays) in [
            ("none", 2 * n, n, 4),
            ("basic", 4 * n, 1 + 2 * n, 4),
            ("presumed-abort", 4 * n, 1 + 2 * n, 4),
            ("cooperative", 4 * n, 1 + 2 * n, 4),
            ("three-phase", 6 * n, 2 + 3 * n, 6),
        ] {
            let costs = costs(protocol, n, "");
            let found = (costs.messages, costs.forced_writes, costs.message_delays);
            assert_eq!(found, (messages, forced, delays), "{protocol}, {n} participants");
            assert_eq!(costs.operations, 1);
        }
    }
    let six = run(link("six-nodes"));
    assert_eq!((six.costs.messages, six.costs.forced_writes), (24, 13));
    assert_eq!(metric(&six, "messages"), Some(24.0));
    assert_eq!(metric(&six, "forced_writes"), Some(13.0));
    assert_eq!(run(link("three-phase-cost")).costs.messages, 12);
}

/// Node 1 has insufficient funds and votes no. All n participants get PREPARE and vote. The n − 1
/// yes voters then get ABORT, which they acknowledge only in the basic protocol.
#[test]
fn claim_11_an_abort_is_cheap_with_presumed_abort() {
    for n in 2..=6_u64 {
        // Both protocols fsync n − 1 PREPARED records and one REFUSED. The basic protocol also
        // fsyncs ABORT at the coordinator and at the n − 1 participants that voted yes.
        for (protocol, messages, forced, delays) in [
            ("basic", 2 * n + 2 * (n - 1), n + 1 + (n - 1), 4),
            ("presumed-abort", 2 * n + (n - 1), n, 2),
        ] {
            let costs = costs(protocol, n, "&amount=3000");
            let found = (costs.messages, costs.forced_writes, costs.message_delays);
            assert_eq!(found, (messages, forced, delays), "{protocol}, {n} participants");
            assert_eq!(costs.operations, 1, "an abort is an operation, too");
        }
    }
    let cheap = run(link("presumed-abort"));
    assert_eq!((cheap.costs.messages, cheap.costs.forced_writes), (5, 2));
}

/// With `protocol=none`, a refusal ends the transfer after two messages: the debit and its reply.
#[test]
fn a_refused_debit_is_an_operation() {
    let costs = costs("none", 2, "&amount=3000");
    assert_eq!((costs.messages, costs.operations, costs.message_delays), (2, 1, 2));
}

/// A forced write counts toward the run's cost even if a crash loses its record.
#[test]
fn forced_writes_are_counted_when_requested() {
    let trace = run("latency=constant&concurrent=2&do=40ms.crash.C~41ms.crash.N2");
    let each = trace.costs.forced_writes as f64 / 2.0;
    assert_eq!(metric(&trace, "forced_writes"), Some(each));
    assert_eq!(metric(&trace, "messages"), Some(trace.costs.messages as f64 / 2.0));
    assert_eq!(trace.costs.forced_writes, 3, "two PREPARED, and a COMMIT that is lost or not");
}

/// The metrics are positive zero, not the negative zero that an empty float sum yields.
#[test]
fn wait_metrics_of_an_empty_run_are_positive_zero() {
    let trace = run("skip=all");
    for name in ["in_doubt_ms", "queued_ms", "longest_doubt_ms", "longest_queued_ms"] {
        let value = metric(&trace, name).expect("a figure");
        assert!(value == 0.0 && value.is_sign_positive(), "{name}: {value}");
    }
}

/// The commit point comes after one round trip and two forced writes, for any number of
/// participants. When delays vary, the slowest participant's round trip determines it.
#[test]
fn claim_11_time_is_two_forced_writes_and_the_slowest_round_trip() {
    for force in [0_u32, 10, 50] {
        for n in [2, 6] {
            let query = format!("latency=constant&force={force}ms&participants={n}");
            let query = query.replace("force=0ms", "force=0");
            let commit = metric(&run(&query), "commit_ms");
            assert_eq!(commit, Some(f64::from(20 + 2 * force)), "{query}");
        }
    }
    let commit = |n: u32| {
        let query = format!("latency=exponential&vote_timeout=10s&participants={n}");
        mean::<super::TwoPhaseCommit>(&query, "commit_ms", 300)
    };
    let all: Vec<f64> = [2, 3, 4, 6].into_iter().map(commit).collect();
    for pair in all.windows(2) {
        assert!(pair[0] < pair[1], "{all:?}");
    }
}

/// Compares five protocols on the same seed, when the coordinator crashes with all votes in flight.
#[test]
fn five_protocols_on_the_same_seed() {
    for (protocol, undecided, aborted) in [
        ("none", 0.0, 0.0),
        ("basic", 2.0, 0.0),
        ("presumed-abort", 2.0, 0.0),
        ("cooperative", 2.0, 0.0),
        ("three-phase", 0.0, 1.0),
    ] {
        let trace = run(&format!("protocol={protocol}&latency=constant&do=30ms.crash.C"));
        let figures = (metric(&trace, "undecided"), metric(&trace, "aborted"));
        assert_eq!(figures, (Some(undecided), Some(aborted)), "{protocol}");
        let money = metric(&trace, "money").expect("money");
        assert_eq!(money, if protocol == "none" { 4_000.0 } else { 5_000.0 }, "{protocol}");
    }
}

/// Checks `expected_max_round_trip`, the expected maximum of n round-trip times, against random
/// samples and against the closed form for n = 2.
#[test]
fn the_slowest_of_several_round_trips() {
    assert_eq!(expected_max_round_trip(1), 2.0);
    // Let X and Y be two round-trip times, each with a triangular distribution and a mean of 2.
    // Their expected maximum is 2 + E|X − Y| / 2, and E|X − Y| = 7/15.
    assert!((expected_max_round_trip(2) - (2.0 + 7.0 / 30.0)).abs() < 1e-12);
    let mut rng = Random::stream(0, StreamPurpose::Test, [0; 3]);
    let mut leg = || 0.5 + uniform_below(&mut rng, 1 << 30) as f64 / f64::from(1 << 30);
    for n in [3_u32, 6] {
        let runs = 40_000;
        let mut trip = || leg() + leg();
        let total: f64 = (0..runs).map(|_| (0..n).map(|_| trip()).fold(0.0, f64::max)).sum();
        let error = total / f64::from(runs) - expected_max_round_trip(n);
        assert!(error.abs() < 0.006, "{n}: {error}");
    }
}
