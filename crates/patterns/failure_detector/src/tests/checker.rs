//! Model checks of the failure detector's monitor: guarantees that hold, and short counterexamples.
//!
//! Heartbeat numbers are unbounded, so no search is complete. Each explores a fixed number of
//! states, breadth first.

use std::assert_matches;

use crate::FailureDetector;
use crate::checks::guarantees::{FOUNDED, LATEST, LEARNT, NEWER, RESET};
use crate::engine::message::{Command, FIRST, Timer};
use lesson::Lesson;
use lesson::link::Link;
use sim::{Checker, Event, Move, NodeId};

const STATES: u32 = 40_000;

fn checker(query: &str, commands: Vec<(NodeId, Command)>) -> Checker<FailureDetector> {
    let link = Link::parse(&format!("failure-detector?workload=empty&{query}"));
    let (values, complaints) = FailureDetector::params().resolve(&link.params);
    assert_eq!(complaints, []);
    let checker = Checker::new(FailureDetector::new(&values), commands);
    Checker { timers_enabled: true, states_max: effort::state_limit(STATES), ..checker }
}

#[test]
fn no_order_of_events_causes_an_unjustified_failover() {
    let stop = vec![(NodeId(FIRST), Command::Stop), (NodeId(FIRST), Command::Restore)];
    for (query, max_crashes, max_duplicates) in [("services=1", 0, 1), ("services=1", 1, 0)] {
        let checker = Checker {
            max_crashes,
            max_restarts: max_crashes,
            max_duplicates,
            ..checker(query, stop.clone())
        };
        let explored = checker.explore(&[FOUNDED, LATEST, LEARNT, NEWER, RESET]);
        assert!(explored.violation.is_none(), "{}", explored.violation.expect("one"));
        assert!(explored.states >= checker.states_max, "{} states", explored.states);
        assert!(explored.depth > effort::by_level(6, 8, 8), "{} moves", explored.depth);
    }
}

#[test]
fn the_shortest_unjustified_failover() {
    let checker = checker("services=1&mistake=acts-on-alert", Vec::new());
    let explored = checker.explore(&[FOUNDED]);
    let violation = explored.violation.expect("a violation");
    let moves: Vec<String> =
        violation.path.iter().map(|step| step.describe(&checker.protocol)).collect();
    assert_eq!(moves.len(), 3, "{moves:?}");
    let last = &violation.path[2];
    assert_matches!(last, Move::Event(Event::Timer { timer: Timer::Alert(_), .. }), "{moves:?}");
}
