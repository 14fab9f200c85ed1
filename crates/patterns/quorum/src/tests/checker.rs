//! Model checks of quorum reads and writes: proofs and shortest counterexamples.

use crate::checks::guarantees;
use crate::engine::chart::{ChartEntry, Value};
use crate::engine::message::Command;
use crate::{Mistake, Quorum};
use lesson::Lesson;
use lesson::link::Link;
use sim::{Checker, NodeId, SearchOutcome};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

fn write(at: NodeId, value: &str) -> (NodeId, Command) {
    (at, Command::Write(value.to_string()))
}

fn read(at: NodeId) -> (NodeId, Command) {
    (at, Command::Read)
}

fn checker(query: &str, commands: Vec<(NodeId, Command)>) -> Checker<Quorum> {
    let link = Link::parse(&format!("quorum?{query}"));
    let (values, complaints) = Quorum::params().resolve(&link.params);
    assert_eq!(complaints, []);
    let checker = Checker::new(Quorum::new(&values), commands);
    Checker { timers_enabled: false, ..checker }
}

/// Returns the moves of the shortest counterexample.
fn shortest(explored: &SearchOutcome<Quorum>, quorum: &Quorum) -> Vec<String> {
    let violation = explored.violation.as_ref().expect("a violation");
    violation.path.iter().map(|step| step.code(quorum)).collect()
}

#[track_caller]
fn proves(checker: &Checker<Quorum>, guarantee: &str) -> u32 {
    let explored = checker.explore(&[guarantee]);
    assert!(explored.complete, "gave up after {} states", explored.states);
    if let Some(violation) = &explored.violation {
        panic!("{violation}: {:?}", shortest(&explored, &checker.protocol));
    }
    explored.states
}

#[test]
fn the_read_inside_an_add_is_checked_in_every_order() {
    let entry = Value::Chart(vec![ChartEntry { kind: "lab", text: "iron" }]).encode();
    let commands = || vec![write(A, "latex"), write(B, &entry)];
    for guarantee in [guarantees::FRESH, guarantees::LINEARIZABLE] {
        let explored = checker("n=2&r=1&w=1", commands()).explore(&[guarantee]);
        assert!(explored.violation.is_some(), "{guarantee}");
        proves(&checker("n=2&r=1&w=2", commands()), guarantee);
    }
}

#[test]
fn no_fault_of_an_opening_counts_against_the_bounds() {
    for opening_moves in [
        &["command.A", "dup.A-B.WRITE"][..],
        &["command.A", "drop.A-B.WRITE"],
        &["command.A", "crash.B", "restart.B"],
    ] {
        let calm = checker("n=3&r=2&w=2", vec![write(A, "penicillin"), read(B)]);
        let checker = Checker { opening_moves, max_crashes_per_node: 0, ..calm };
        assert!(proves(&checker, guarantees::FRESH) > 1, "{opening_moves:?}");
    }
}

#[test]
fn overlapping_quorums_never_read_stale_with_loss_and_duplication() {
    let commands = vec![write(A, "penicillin"), read(B)];
    for query in ["n=3&r=2&w=2&read_repair=off", "n=2&r=1&w=2", "n=2&r=2&w=1"] {
        for (max_drops, max_duplicates) in [(0, 0), (1, 0), (0, 1)] {
            let checker = Checker { max_drops, max_duplicates, ..checker(query, commands.clone()) };
            let states = proves(&checker, guarantees::FRESH);
            assert!(states > 50, "{query}: only {states} states");
        }
    }
}

/// The coordinator of the second write may not have seen the first write. Its node ID sorts
/// earlier, so the second write would lose if only version numbers and node IDs were compared.
#[test]
fn the_later_of_two_writes_is_read_in_any_order() {
    let commands = || vec![write(B, "latex"), write(A, "iodine"), read(B)];
    for query in ["n=2&r=1&w=2&read_repair=off", "n=2&r=2&w=1&read_repair=off"] {
        let states = proves(&checker(query, commands()), guarantees::FRESH);
        assert!(states > 500, "{query}: only {states} states");
    }
}

#[test]
fn a_crash_and_a_restart_lose_no_confirmed_write() {
    let checker = checker("n=3&r=2&w=2&read_repair=off", vec![write(A, "penicillin")]);
    let checker = Checker { max_crashes: 1, max_restarts: 1, ..checker };
    proves(&checker, guarantees::DURABLE);
    let forgetful = Checker {
        protocol: Quorum { mistake: Mistake::Forgetful, ..checker.protocol.clone() },
        ..checker
    };
    let explored = forgetful.explore(&[guarantees::DURABLE]);
    let path = shortest(&explored, &forgetful.protocol);
    // The command, two writes and two ACKs confirm a write that is on no disk.
    assert_eq!(path.len(), 5, "{path:?}");
}

#[test]
fn disjoint_quorums_read_stale_after_six_moves() {
    let checker = checker("n=3&r=1&w=1", vec![write(A, "penicillin"), read(B)]);
    let explored = checker.explore(&[guarantees::FRESH]);
    // Six moves: the write, one clinic stores and acknowledges it, the read, and another clinic
    // answers.
    assert_eq!(shortest(&explored, &checker.protocol).len(), 6);
}

#[test]
fn without_write_back_a_second_read_can_miss_what_the_first_saw() {
    let commands = || vec![write(A, "penicillin"), read(B), read(C)];
    let plain = checker("n=3&r=2&w=2&read_repair=off", commands());
    let explored = plain.explore(&[guarantees::LINEARIZABLE]);
    let path = shortest(&explored, &plain.protocol);
    assert!(path.iter().any(|step| *step == "command.B"), "{path:?}");
    assert!(path.iter().any(|step| *step == "command.C"), "{path:?}");
    // The write reaches one replica and each read gets two answers: 3 commands and 9 deliveries.
    assert_eq!(path.len(), 12, "{path:?}");
}

#[test]
fn with_write_back_two_clinics_are_linearizable_in_every_order() {
    for query in ["n=2&r=1&w=2&write_back=on", "n=2&r=2&w=1&write_back=on"] {
        let checker = checker(query, vec![write(A, "penicillin"), read(B)]);
        let states = proves(&checker, guarantees::LINEARIZABLE);
        assert!(states > 500, "{query}: only {states} states");
    }
}

#[test]
fn reaching_the_state_limit_is_reported() {
    let checker = checker("n=3", vec![write(A, "penicillin"), read(B)]);
    let explored = Checker { states_max: 100, ..checker }.explore(&[guarantees::FRESH]);
    assert!(!explored.complete);
}
