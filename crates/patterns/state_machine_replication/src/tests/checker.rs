//! Model checks of Raft, with the same handlers that the page runs.
//!
//! ```text
//! three nodes   two elections, all interleavings                         no crash
//!               one election, a crash and a restart at any moment        with fsyncs
//!               one election and an alert, every order of messages
//!               one election, a log lost at any moment, and repair of that node
//!               starting at Figure 8(b): two more elections, all interleavings
//! ```
//!
//! Every guarantee is checked in every state. A message may be delayed forever, which models loss.
//! Timer firings are bounded, because each election starts a new term. PreVote and CheckQuorum are
//! off: they depend on time, which this model lacks, and they only ever suppress messages.

use crate::Raft;
use crate::checks::guarantees::{
    COMMITTED, COMPLETE, FORWARD, IN_ORDER, LED, MATCHING, ONE_LEADER, ONE_VOTE, SAME, STOPPED,
};
use crate::engine::machine::Action;
use crate::engine::message::Command;
use lesson::Lesson;
use lesson::link::Link;
use sim::{Checker, NodeId, SearchOutcome};
use testing::checker::coded_moves;

const B: NodeId = NodeId(1);

/// Returns a checker in which up to `max_timer_firings` timers may fire.
fn checker(query: &str, max_timer_firings: u8, commands: Vec<(NodeId, Command)>) -> Checker<Raft> {
    let base = "nodes=3&sensors=1&workload=idle&prevote=off&check_quorum=off&snapshot=off";
    let link = Link::parse(&format!("state-machine-replication?{base}&{query}"));
    let (values, complaints) = Raft::params().resolve(&link.params);
    assert_eq!(complaints, []);
    Checker { max_timer_firings, ..Checker::new(Raft::new(&values), commands) }
}

/// Asserts that every guarantee holds, in exactly `states` states.
#[track_caller]
fn proves(checker: &Checker<Raft>, states: u32) -> SearchOutcome<Raft> {
    proves_only(checker, &[], states)
}

/// Asserts that these guarantees hold in every state.
#[track_caller]
fn proves_only(checker: &Checker<Raft>, guarantees: &[&str], states: u32) -> SearchOutcome<Raft> {
    let states_max = effort::state_limit(checker.states_max);
    let explored = Checker { states_max, ..checker.clone() }.explore(guarantees);
    if let Some(violation) = &explored.violation {
        panic!("{}: {}: {:?}", violation.guarantee, violation.why, violation.path);
    }
    if states < states_max {
        assert_eq!((explored.complete, explored.states), (true, states));
    } else {
        assert!(explored.states >= states_max, "only {} states", explored.states);
    }
    explored
}

#[test]
fn two_elections_in_any_order() {
    let explored = proves(&checker("force=off", 2, Vec::new()), 255_463);
    assert_eq!(explored.reached_sometimes_guarantees, [LED, COMMITTED]);
}

#[test]
fn a_crash_and_a_restart_at_any_moment() {
    let base_checker = checker("force=5ms", 1, Vec::new());
    proves(&Checker { max_crashes: 1, max_restarts: 1, ..base_checker }, 20_035);
}

#[test]
fn an_alert_in_any_order_of_messages() {
    let sensor = NodeId(3);
    let alert = vec![(sensor, Command::Ask(Action::Alert))];
    let explored = proves(&checker("force=off", 1, alert), 59_666);
    assert!(
        !explored.reached_sometimes_guarantees.contains(&STOPPED),
        "without a heartbeat nobody is told"
    );
    assert_eq!(explored.reached_sometimes_guarantees, [LED, COMMITTED]);
}

#[test]
fn a_log_that_is_lost_and_a_node_that_is_repaired() {
    let commands = vec![(B, Command::Damage), (B, Command::Repair)];
    let base_checker = checker("force=off", 1, commands);
    // Once a disk is damaged, committed entries are no longer guaranteed to be on a majority of
    // disks.
    let all = [ONE_LEADER, ONE_VOTE, COMPLETE, FORWARD, MATCHING, SAME, IN_ORDER];
    proves_only(&Checker { max_crashes: 1, max_restarts: 1, ..base_checker }, &all, 45_625);
}

/// Starts at Figure 8(b) of the Raft paper, after two leaders have each appended an entry that
/// reached no other node. With the paper's commit rule, no committed entry is lost.
/// `tests/runs/checks.rs` has the counterexample without that rule.
#[test]
fn no_committed_entry_is_lost_from_figure_8b_on() {
    let check = Raft::TABLES.checks.iter().find(|check| check.params.contains("old-terms"));
    let opening_moves = check.expect("a check of the mistake").bounds.opening_moves;
    let base_checker = checker("force=off&batch=1", 2, Vec::new());
    proves_only(&Checker { opening_moves, ..base_checker }, &[COMPLETE, SAME], 711_802);
}

/// Guards against a vacuous model: the same search finds a counterexample when a rule is missing.
#[test]
fn without_comparing_logs_a_committed_entry_is_lost() {
    let checker = checker("force=off&mistake=no-check", 2, Vec::new());
    let explored = checker.explore(&[COMPLETE]);
    let violation = explored.violation.as_ref().expect("it breaks");
    assert_eq!(violation.why, "Node B leads term 2 without entry 1, committed in term 1");
    assert_eq!(
        coded_moves(&explored, &checker.protocol),
        [
            "A Election",
            "A-B VOTE? T1, log 0",
            "B-A VOTE T1 yes",
            "A-C APPEND T1: 1 after 0, commit 0",
            "C-A HAVE T1: 1",
            "B Election",
            "B-A VOTE? T2, log 0",
            "A-B VOTE T2 yes",
        ]
    );
}
