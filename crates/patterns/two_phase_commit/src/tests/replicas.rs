//! Tests of the replicated coordinator. They check claim 15 in the pattern's `text/about.rs`: if
//! the coordinator's decision is replicated, a backup can take over and finish the transfer.

use super::money::chaos_query;
use super::{N1, N2, T1, applied, link, run, time_of};
use crate::checks::guarantees::{AGREEMENT, TERMINATION};
use crate::engine::message::Why;
use crate::engine::record::Decision::{Abort, Commit};
use sim::NodeId;
use testing::{assert_holds, assert_no_violations, assert_violated, badges, metric};

const N3: NodeId = NodeId(3);

#[test]
fn claim_15_the_crash_that_blocks_with_one_coordinator_costs_a_timeout_with_three() {
    assert_violated(&run(link("blocked")), TERMINATION);
    let query = link("three-coordinators");
    let trace = run(query);
    assert_holds(&trace, TERMINATION);
    for who in [N1, N2] {
        assert!(applied(query).contains(&(who, T1, Abort, Why::Told(N3))));
    }
    assert_eq!(time_of(&trace, "takes-over"), 435_000);
    assert_eq!(badges(&trace)[1..3], ["$2,500", "$2,500"]);
    assert_no_violations(&trace);
    // The coordinator crashed after proposing COMMIT, before notifying any participant.
    let query = link("commit-is-found");
    let trace = run(query);
    for who in [N1, N2] {
        assert!(applied(query).contains(&(who, T1, Commit, Why::Told(N3))));
    }
    assert_eq!(badges(&trace)[1..3], ["$1,500", "$3,500"]);
    assert_no_violations(&trace);
}

#[test]
fn claim_15_cost_of_replication() {
    // Each backup coordinator adds two messages and one fsync.
    for (backups, protocol) in [(0, "basic"), (2, "basic"), (2, "presumed-abort"), (4, "basic")] {
        let coordinators = backups + 1;
        let query = format!("protocol={protocol}&coordinators={coordinators}&latency=constant");
        let trace = run(&query);
        let found = (trace.costs.messages, trace.costs.forced_writes);
        assert_eq!(found, (8 + 2 * backups, 5 + backups), "{query}");
        // Replication adds 20 ms: instead of one fsync, the decision takes an ACCEPT message, an
        // fsync at the backup, and an ACCEPTED message, at 10 ms each.
        let commit = if backups == 0 { 40.0 } else { 60.0 };
        assert_eq!(metric(&trace, "commit_ms"), Some(commit), "{query}");
    }
}

/// Whichever coordinator crashes, and at whatever moment, all nodes agree and none waits for a
/// restart.
#[test]
fn one_coordinator_crash_blocks_no_participant() {
    for protocol in ["basic", "presumed-abort"] {
        for at in (1..40).map(|step| step * 3) {
            for who in ["C", "N3", "N4"] {
                for crash in [format!("{at}ms.crash.{who}"), format!("{at}ms.crash.{who}.1")] {
                    let query = format!("protocol={protocol}&coordinators=3&latency=constant");
                    let trace = run(&format!("{query}&do={crash}"));
                    assert_holds(&trace, TERMINATION);
                    assert_no_violations(&trace);
                }
            }
        }
    }
}

#[test]
fn guarantees_hold_in_chaos_runs_with_backups() {
    let mut committed = 0.0;
    for number in 0..effort::cases(400) {
        let protocol = ["basic", "presumed-abort"][number as usize % 2];
        for coordinators in [3, 5] {
            let query = format!("coordinators={coordinators}&{}", chaos_query(protocol, number));
            let trace = run(&query);
            assert_no_violations(&trace);
            assert_eq!(metric(&trace, "undecided"), Some(0.0), "{query}");
            committed += metric(&trace, "committed").expect("a count");
        }
    }
    assert!(committed > effort::minimum(600), "{committed} committed");
}

#[test]
fn a_takeover_without_a_majority_can_break_agreement() {
    assert_violated(&run(link("ask-majority")), AGREEMENT);
}
