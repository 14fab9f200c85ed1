//! Tests the manager's answer to an app that asks who leads, during a failover and after a crash
//! has interrupted one.

use std::assert_matches;

use super::{replies, run};
use crate::LeaderFollower;
use crate::engine::message::Message;
use crate::engine::protocol::Node;
use lesson::run::digest::{DigestMatch, compare};
use sim::RunEndReason;
use testing::{assert_no_violations, moments, times_of};

const INTERRUPTED: &str = "latency=constant&skip=all&\
    do=100ms.failover.M~105ms.crash.M~200ms.restart.M~1s.save.Ana.elm";

/// Checks that the manager names or promotes a leader only for its latest epoch.
fn assert_names_only_the_latest_leader(query: &str) {
    moments::<LeaderFollower>(query, |now| {
        let Node::Manager(manager) = now.world.node(now.protocol.manager()) else { unreachable!() };
        for sent in now.sent() {
            if let Message::NewLeader { epoch, .. } | Message::Promote { epoch } = sent.message {
                assert_eq!(epoch, manager.epoch, "{query}");
            }
        }
    });
}

#[test]
fn the_manager_names_no_leader_after_an_interrupted_failover() {
    assert_names_only_the_latest_leader(INTERRUPTED);
    let trace = run(INTERRUPTED);
    assert_eq!(times_of(&trace, "names-no-leader").len(), 1);
    assert_eq!(times_of(&trace, "leads"), [], "the failover is not resumed");
    // The digest of release 0.5.0.
    assert_matches!(
        compare("f16-SnSIGdQQanespRfr22GH", &trace),
        DigestMatch::FromEarlierRelease(_)
    );
}

#[test]
fn no_crash_of_the_manager_makes_it_name_an_earlier_leader() {
    let timed = [101, 111, 119, 121, 131].map(|ms| format!("{}ms.crash.M", 400 + ms));
    let mid_step = (0..=3).flat_map(|sent| [499, 505].map(|ms| format!("{ms}ms.crash.M.{sent}")));
    let mut unanswered = 0;
    for crash in timed.into_iter().chain(mid_step) {
        for earlier in ["", "100ms.failover.M~"] {
            let query = format!(
                "latency=constant&skip=all&do={earlier}500ms.failover.M~{crash}~700ms.restart.M~\
                 800ms.crash.M~900ms.restart.M~950ms.cut.Ana-A,B,C~1s.save.Ana.elm"
            );
            assert_names_only_the_latest_leader(&query);
            let trace = run(&query);
            assert!(
                matches!(trace.end_reason, RunEndReason::NothingPending | RunEndReason::Settled),
                "{query}"
            );
            assert_no_violations(&trace);
            let refusals = times_of(&trace, "names-no-leader").len();
            assert_eq!(refusals, times_of(&trace, "failover-interrupted").len(), "{query}");
            unanswered += refusals;
        }
    }
    assert!(unanswered >= 14, "{unanswered}");
}

#[test]
fn a_question_during_a_failover_gets_no_earlier_leader() {
    let query = "latency=constant&skip=all&do=90ms.cut.B,C-M~100ms.failover.M~1s.save.Ana.elm";
    assert_names_only_the_latest_leader(query);
    assert_eq!(times_of(&run(query), "names-no-leader"), []);
}

#[test]
fn a_new_failover_restores_the_service() {
    let query = format!("{INTERRUPTED}~5s.failover.M~6s.save.Ana.pine");
    assert_eq!(replies(&query), ["Ana gave up", "Ana saved Pine"]);
}
