//! Model checks of two-phase commit, with the same handlers that the page runs.
//!
//! The proofs keep every message that was ever sent. It may arrive late, repeatedly or never, which
//! covers any loss and duplication. Timers fire at any moment. A bounded number of crashes and
//! recoveries happen at any moment, and in a crash any number of the pending writes reach the disk.
//! All eight guarantees are checked in every state:
//!
//! ```text
//!                    2 participants          3 participants
//! basic              3 crashes, any nodes    1 crash, any node
//! presumed abort     3 crashes, any nodes    1 crash of each node
//! cooperative        1 crash of each node    1 crash, incomplete search
//! ```
//!
//! With three participants and one crash per node, the basic protocol exceeds 1.5 million states
//! after two crashes, so that case is not proved here.

use crate::TwoPhaseCommit;
use crate::checks::guarantees::{
    AGREEMENT, ATOMIC, GROUNDED, LOCKED, LOGGED, MONEY, OVERDRAFT, STABILITY, TERMINATION,
    UNANIMITY,
};
use crate::engine::message::{Command, Timer};
use crate::engine::record::Tx;
use lesson::Lesson;
use lesson::link::Link;
use sim::{Checker, DeliveryMode, Event, Fault, Move, NodeId, SearchOutcome};

const C: NodeId = NodeId(0);

/// The unconditional guarantees.
const SAFE: [&str; 8] =
    [AGREEMENT, UNANIMITY, GROUNDED, STABILITY, MONEY, OVERDRAFT, LOGGED, LOCKED];

/// Returns a checker for one transfer among all participants, without faults.
fn checker(query: &str) -> Checker<TwoPhaseCommit> {
    let link = Link::parse(&format!("two-phase-commit?{query}"));
    let (values, complaints) = TwoPhaseCommit::params().resolve(&link.params);
    assert_eq!(complaints, []);
    let protocol = TwoPhaseCommit::new(&values);
    let (from, amount) = (NodeId(1), protocol.amount);
    Checker::new(protocol, vec![(C, Command::Share { from, amount })])
}

/// Allows `max_crashes` crashes and recoveries, and any loss, delay or duplication of messages.
fn with_faults(query: &str, max_crashes: u8) -> Checker<TwoPhaseCommit> {
    Checker {
        delivery_mode: DeliveryMode::Redeliverable,
        max_crashes,
        max_restarts: max_crashes,
        ..checker(query)
    }
}

/// Like `with_faults`, but no node crashes twice.
fn with_one_crash_each(query: &str, crashes: u8) -> Checker<TwoPhaseCommit> {
    Checker { max_crashes_per_node: 1, ..with_faults(query, crashes) }
}

fn counterexample(
    explored: &SearchOutcome<TwoPhaseCommit>,
    protocol: &TwoPhaseCommit,
) -> Vec<String> {
    let violation = explored.violation.as_ref().expect("a violation");
    violation.path.iter().map(|step| step.describe(protocol)).collect()
}

/// Whether the counterexample has an event that satisfies `predicate`.
fn has_event(
    explored: &SearchOutcome<TwoPhaseCommit>,
    predicate: fn(&Event<TwoPhaseCommit>) -> bool,
) -> bool {
    let path = &explored.violation.as_ref().expect("a violation").path;
    path.iter().any(|step| matches!(step, Move::Event(event) if predicate(event)))
}

/// Asserts that the guarantees hold within the bounds, in at least `least` states.
#[track_caller]
fn proves(checker: &Checker<TwoPhaseCommit>, least: u32) {
    let states_max = effort::state_limit(checker.states_max);
    let explored = Checker { states_max, ..checker.clone() }.explore(&SAFE);
    if let Some(violation) = &explored.violation {
        panic!("{violation}: {:#?}", counterexample(&explored, &checker.protocol));
    }
    let is_cut_short = states_max < checker.states_max;
    assert!(explored.complete || is_cut_short, "gave up after {} states", explored.states);
    assert!(explored.states >= least.min(states_max), "only {} states", explored.states);
}

/// Asserts that a search of `states_max` states finds no violation and reaches at least `depth`
/// moves. The quick level searches fewer states, to half of that depth.
#[track_caller]
fn finds_nothing(
    checker: Checker<TwoPhaseCommit>,
    guarantee_checks: &[&str],
    states_max: u32,
    depth: u32,
) {
    let (states_max, depth) =
        (effort::state_limit(states_max), effort::by_level(depth / 2, depth, depth));
    let explored = Checker { states_max, ..checker }.explore(guarantee_checks);
    assert!(explored.violation.is_none(), "{:?}", explored.violation);
    assert!(explored.depth >= depth, "only {} moves deep", explored.depth);
}

#[test]
fn basic_is_safe_with_two_participants_and_three_crashes() {
    proves(&with_faults("protocol=basic", 3), 100_000);
}

#[test]
fn basic_is_safe_with_three_participants_and_a_crash() {
    proves(&with_faults("protocol=basic&participants=3", 1), 200_000);
}

#[test]
fn presumed_abort_is_safe() {
    proves(&with_faults("protocol=presumed-abort", 3), 25_000);
}

#[test]
fn presumed_abort_is_safe_with_three_participants_when_everybody_crashes() {
    proves(&with_one_crash_each("protocol=presumed-abort&participants=3", 4), 793_273);
}

#[test]
fn cooperative_is_safe_with_two_participants_when_everybody_crashes() {
    proves(&with_one_crash_each("protocol=cooperative", 3), 300_000);
}

/// Three cooperating participants give too many states for a complete search, so this only shows
/// that there is no violation up to some depth.
#[test]
fn cooperative_is_safe_with_three_participants_up_to_the_search_depth() {
    finds_nothing(with_faults("protocol=cooperative&participants=3", 1), &SAFE, 100_000, 12);
}

/// The unconditional guarantees of three-phase commit do not include agreement.
#[test]
fn three_phase_keeps_its_guarantees_up_to_the_search_depth() {
    let promised = [UNANIMITY, GROUNDED, OVERDRAFT, LOGGED, LOCKED];
    finds_nothing(with_faults("protocol=three-phase", 1), &promised, 60_000, 10);
}

/// Of two concurrent transfers, the second waits for the lock and then finds insufficient funds.
#[test]
fn two_transfers_at_once_cannot_overdraw() {
    let checker = with_faults("protocol=presumed-abort&amount=1500", 0);
    let commands = [checker.commands.clone(), checker.commands.clone()].concat();
    finds_nothing(Checker { commands, ..checker }, &SAFE, 60_000, 14);
}

/// A refusal is safe, too.
#[test]
fn a_transfer_that_is_refused_is_safe() {
    for protocol in ["basic", "presumed-abort", "cooperative"] {
        proves(&with_faults(&format!("protocol={protocol}&amount=3000"), 1), 500);
    }
}

/// A saga applies all steps or none and conserves money, under any messages and timers and two
/// crashes.
#[test]
fn a_saga_is_atomic_with_two_participants_and_two_crashes() {
    let checker = with_faults("protocol=saga", 2);
    let explored = checker.explore(&[ATOMIC, MONEY, OVERDRAFT]);
    assert!(explored.violation.is_none(), "{:#?}", counterexample(&explored, &checker.protocol));
    assert!(explored.complete && explored.states >= 10_000, "{} states", explored.states);
}

/// With three coordinators and one crash at any moment, the new coordinator respects any earlier
/// decision, up to the search depth. If it skips asking a majority, agreement is violated.
#[test]
fn another_coordinator_finds_out_what_was_decided() {
    let replicated = |query: &str| Checker { max_timer_firings: 2, ..checker(query) };
    let crash = Checker { max_crashes: 1, ..replicated("coordinators=3") };
    finds_nothing(crash, &SAFE, 200_000, 12);
    let checker = replicated("coordinators=3&off=ask-majority");
    let explored = checker.explore(&[AGREEMENT]);
    let path = counterexample(&explored, &checker.protocol);
    assert_eq!(path.len(), 18, "{path:#?}");
}

/// A coordinator crash blocks a node that has voted: all it can do is keep asking.
#[test]
fn the_shortest_blocked_run_of_basic() {
    for (protocol, moves) in [("basic", 8), ("presumed-abort", 8), ("cooperative", 8)] {
        let checker = checker(&format!("protocol={protocol}"));
        let checker = Checker { max_crashes: 1, ..checker };
        let explored = checker.explore(&[TERMINATION]);
        let path = counterexample(&explored, &checker.protocol);
        assert_eq!(path.len(), moves, "{protocol}: {path:#?}");
        let crashes = has_event(&explored, |event| matches!(event, Event::Fault(Fault::Crash(C))));
        assert!(crashes, "{path:#?}");
    }
}

/// Late messages model a partition. No node crashes.
#[test]
fn the_shortest_disagreement_of_three_phase() {
    let checker = checker("protocol=three-phase");
    let explored = checker.explore(&[AGREEMENT]);
    let path = counterexample(&explored, &checker.protocol);
    let takes_over = has_event(&explored, |event| {
        matches!(event, Event::Timer { timer: Timer::Silence(Tx(1)), .. })
    });
    let has_fault = has_event(&explored, |event| matches!(event, Event::Fault(_)));
    assert!(takes_over && !has_fault, "{path:#?}");
    assert_eq!(path.len(), 12, "{path:#?}");
}

/// Disabling any rule yields a shortest counterexample.
#[test]
fn every_mistake_is_found() {
    for (mistake, guarantee, moves) in [
        ("vote-early", LOGGED, 2),
        ("decide-alone", AGREEMENT, 9),
        ("decide-alone", GROUNDED, 4),
        ("send-early", AGREEMENT, 11),
        ("send-early", GROUNDED, 11),
        ("forget-prepared", LOCKED, 4),
    ] {
        let checker = with_faults(&format!("mistake={mistake}"), 1);
        let explored = checker.explore(&[guarantee]);
        let path = counterexample(&explored, &checker.protocol);
        assert_eq!(path.len(), moves, "{mistake}: {path:#?}");
    }
    let checker = Checker { timers_enabled: false, ..checker("mistake=no-locks&amount=1500") };
    let commands = [checker.commands.clone(), checker.commands.clone()].concat();
    let checker = Checker { commands, ..checker };
    let explored = checker.explore(&[OVERDRAFT]);
    let path = counterexample(&explored, &checker.protocol);
    assert_eq!(path.len(), 18, "two transfers overdraw without locks: {path:#?}");
}
