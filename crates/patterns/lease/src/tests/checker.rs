//! Model checks of leases in discrete time. They prove the guarantees for clocks within the drift
//! bound, and find shortest counterexamples just outside it.

use crate::Lease;
use crate::checks::guarantees;
use crate::engine::message::Command;
use lesson::Lesson;
use lesson::link::Link;
use sim::{Fault, NodeId, SearchOutcome, Span, TimedChecker};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const L: NodeId = NodeId(2);

/// A lease of six ticks and a deadline of four, which is a ratio of 1.5. A tick is 100 ms.
const SIX_TO_FOUR: &str = "lease=600ms&deadline=400ms&retry=300ms&work=0";
const NOT_RENEWED: &str = "renew=600ms";
const RENEWED: &str = "renew=200ms";

fn timed_checker(query: &str, commands: Vec<(NodeId, Command)>) -> TimedChecker<Lease> {
    let link = Link::parse(&format!("lease?{SIX_TO_FOUR}&{query}"));
    let (values, complaints) = Lease::params().resolve(&link.params);
    assert_eq!(complaints, []);
    let lease = Lease::new(&values);
    TimedChecker {
        tick: Span::ms(100),
        last_tick: 9,
        max_delay_ticks: 1,
        states_max: 300_000,
        ..TimedChecker::new(lease, commands)
    }
}

/// Returns the moves of the shortest counterexample.
#[track_caller]
fn path(explored: &SearchOutcome<Lease>, lease: &Lease) -> Vec<String> {
    let violation = explored.violation.as_ref().expect("a violation");
    violation.path.iter().map(|step| step.code(lease)).collect()
}

/// Proves `guarantee` and returns the number of distinct states.
#[track_caller]
fn proves(checker: &TimedChecker<Lease>, guarantee: &str) -> u32 {
    let explored = checker.explore(&[guarantee]);
    if let Some(violation) = &explored.violation {
        panic!("{violation}: {:#?}", path(&explored, &checker.protocol));
    }
    assert!(explored.complete, "gave up after {} states", explored.states);
    explored.states
}

#[track_caller]
fn shortest(checker: &TimedChecker<Lease>, guarantee: &str) -> Vec<String> {
    path(&checker.explore(&[guarantee]), &checker.protocol)
}

/// At the drift bound, slowing A's clock by one more part per million causes a violation.
#[test]
fn the_bound_is_exact() {
    let with = |rate: u32| TimedChecker {
        clock_rates: vec![(A, vec![rate, 1_000_000])],
        ..timed_checker(NOT_RENEWED, vec![])
    };
    let states =
        [proves(&with(666_667), guarantees::ONE), proves(&with(666_667), guarantees::COVERED)];
    assert_eq!(states, [3286, 3286]);
    let path = shortest(&with(666_666), guarantees::ONE);
    // Both grants arrive instantly, and B's arrives just as the lease expires, so the two holders
    // overlap for less than two microseconds.
    assert_eq!(path[0], format!("{:?}", Fault::Clock(A, 0, 666_666)));
    assert_eq!(path.iter().filter(|step| *step == "tick").count(), 6, "{path:#?}");
    assert_eq!(path.last().expect("a last"), "deliver.L-B.GRANT");
    assert_eq!(path.len(), 18, "{path:#?}");
}

#[test]
fn three_clocks_within_the_bound_never_make_two_holders() {
    let rates = || vec![820_000, 1_000_000, 1_220_000];
    let all = vec![(A, rates()), (B, rates()), (L, rates())];
    let slow = TimedChecker { clock_rates: all.clone(), ..timed_checker(NOT_RENEWED, vec![]) };
    let checker =
        TimedChecker { clock_rates: all, max_delay_ticks: 0, ..timed_checker(RENEWED, vec![]) };
    let lossy = TimedChecker { max_drops: 1, last_tick: 8, ..checker.clone() };
    let found = [
        proves(&slow, guarantees::ONE),
        proves(&checker, guarantees::ONE),
        proves(&lossy, guarantees::ONE),
        proves(&lossy, guarantees::COVERED),
    ];
    assert_eq!(found, [37_381, 1_152, 8_321, 8_321]);
    // The ratio of 122% to 75% is 1.63.
    let beyond =
        TimedChecker { clock_rates: vec![(A, vec![750_000]), (L, vec![1_220_000])], ..slow };
    let path = shortest(&beyond, guarantees::ONE);
    assert_eq!(path.len(), 18, "{path:#?}");
}

#[test]
fn a_pause_needs_fencing() {
    let commands = vec![(A, Command::Update(95)), (B, Command::Update(96))];
    let with = |fencing: &str| TimedChecker {
        max_pauses: 1,
        fallible_nodes: vec![A],
        max_delay_ticks: 0,
        last_tick: 8,
        ..timed_checker(&format!("{NOT_RENEWED}&fencing={fencing}"), commands.clone())
    };
    let states = [proves(&with("on"), guarantees::ORDER), proves(&with("on"), guarantees::HIGHEST)];
    assert_eq!(states, [35_137, 35_137]);
    let path = shortest(&with("off"), guarantees::ORDER);
    assert_eq!(path.last().expect("a last"), "deliver.A-S.WRITE", "{path:#?}");
    assert_eq!(path.len(), 24, "{path:#?}");
}

#[test]
fn a_coordinator_that_crashes_grants_nothing_twice() {
    for coordinator in ["single", "durable"] {
        let checker = TimedChecker {
            max_crashes: 2,
            max_restarts: 2,
            max_delay_ticks: 0,
            fallible_nodes: vec![B, L],
            ..timed_checker(&format!("{NOT_RENEWED}&coordinator={coordinator}"), vec![])
        };
        let states = proves(&checker, guarantees::ONE);
        assert!(states > 1_000, "{coordinator}: {states}");
        proves(&checker, guarantees::TOKENS);
    }
}

#[test]
fn a_majority_of_three_is_exclusive() {
    let checker = TimedChecker {
        last_tick: 7,
        max_delay_ticks: 0,
        max_crashes: 1,
        max_restarts: 1,
        fallible_nodes: vec![L],
        ..timed_checker(&format!("{NOT_RENEWED}&coordinator=replicated"), vec![])
    };
    let states = proves(&checker, guarantees::ONE);
    assert!(states > 1_000, "{states}");
    proves(&checker, guarantees::TOKENS);
}
