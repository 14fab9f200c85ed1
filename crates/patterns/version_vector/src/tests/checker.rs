//! Model checks of version vectors.
//!
//! Dotted version vectors must keep the same versions as explicit causal histories do. This is
//! checked for every order of writes, syncs and arrivals, with loss and duplication. The other
//! schemes have short counterexamples.
//!
//! Periodic syncs are off so that runs are finite. Messages may arrive in any order, which also
//! covers every order of syncs.

use crate::VersionVectors;
use crate::checks::guarantees;
use crate::engine::message::Command;
use lesson::Lesson;
use lesson::link::Link;
use sim::checker::Move;
use sim::{Checker, Dot, Event, NodeId, Protocol, Random, Time, World};
use testing::checker::coded_moves;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

type NodeCommand = (NodeId, Command);

fn receive(at: NodeId, items: i64) -> NodeCommand {
    (at, Command::Receive(items))
}

fn ship(at: NodeId, items: i64) -> NodeCommand {
    (at, Command::Ship(items))
}

fn sync(at: NodeId) -> NodeCommand {
    (at, Command::Sync)
}

fn checker(query: &str, commands: Vec<NodeCommand>) -> Checker<VersionVectors> {
    let link = Link::parse(&format!("version-vector?sync=off&{query}"));
    let (values, complaints) = VersionVectors::params().resolve(&link.params);
    assert_eq!(complaints, []);
    Checker::new(VersionVectors::new(&values), commands)
}

/// Proves all guarantees of these parameters, and returns the number of states.
#[track_caller]
fn proves(checker: &Checker<VersionVectors>) -> u32 {
    let explored = checker.explore(&[]);
    assert!(explored.complete, "gave up after {} states", explored.states);
    if let Some(violation) = &explored.violation {
        panic!("{violation}: {:?}", coded_moves(&explored, &checker.protocol));
    }
    explored.states
}

/// Finds a shortest counterexample to `guarantee` and replays it in a fresh world. The guarantee
/// must hold until the last move and fail after it.
#[track_caller]
fn breaks(checker: &Checker<VersionVectors>, guarantee: &str) -> Vec<String> {
    let explored = checker.explore(&[guarantee]);
    let violation = explored.violation.as_ref().expect("a violation");
    let lesson = &checker.protocol;
    let declared = lesson.guarantee_checks().into_iter().find(|one| one.name == guarantee);
    let holds = declared.expect("a property of this name").holds;
    let mut world = World::new(lesson);
    let mut random = Random::Recorded(Vec::new().into_iter());
    world.apply(lesson, &Event::Start, Time(0), &mut random);
    for step in &violation.path {
        assert_eq!(holds(lesson, &world), Ok(()), "not before {}", step.describe(lesson));
        if let Move::Event(event) = step {
            world.apply(lesson, event, Time(0), &mut random);
        }
    }
    assert_eq!(holds(lesson, &world), Err(violation.why.clone()));
    coded_moves(&explored, lesson)
}

/// Returns every permutation of `commands`.
fn permutations(commands: &[NodeCommand]) -> Vec<Vec<NodeCommand>> {
    let Some((first, rest)) = commands.split_first() else { return vec![Vec::new()] };
    let mut all = Vec::new();
    for order in permutations(rest) {
        for at in 0..=order.len() {
            let mut one = order.clone();
            one.insert(at, first.clone());
            all.push(one);
        }
    }
    all
}

/// Proves all guarantees for every order of these commands, and returns the total number of states.
fn proves_in_every_order(
    query: &str,
    commands: &[NodeCommand],
    (max_drops, max_duplicates): (u8, u8),
) -> u32 {
    let one = |order: Vec<NodeCommand>| {
        proves(&Checker { max_drops, max_duplicates, ..checker(query, order) })
    };
    permutations(commands).into_iter().map(one).sum()
}

#[test]
fn two_warehouses_keep_every_guarantee_in_every_order() {
    let commands = [receive(A, 20), receive(A, 10), ship(B, 40), sync(A), sync(B)];
    for scheme in ["version-vector", "dotted"] {
        let states = [(0, 0), (1, 0), (0, 1)].map(|bounds| {
            proves_in_every_order(&format!("warehouses=2&scheme={scheme}"), &commands, bounds)
        });
        assert_eq!(states, [5_620, 8_362, 29_694], "{scheme}");
    }
}

#[test]
fn three_warehouses_keep_every_guarantee() {
    let commands = vec![receive(A, 20), ship(B, 40), sync(A), ship(C, 25), sync(C)];
    let states = [
        "scheme=version-vector",
        "scheme=version-vector&resolve=priority",
        "scheme=dotted&resolve=keep-siblings",
        "scheme=dotted&resolve=keep-highest",
    ]
    .map(|query| proves(&Checker { max_drops: 1, ..checker(query, commands.clone()) }));
    assert_eq!(states, [1_010; 4]);
}

#[test]
fn dotted_vectors_keep_their_guarantees_with_clerks_and_manual_merges() {
    let (k1, k2) = (NodeId(2), NodeId(3));
    let clerks = vec![
        (k1, Command::Look(A)),
        (k2, Command::Book(A, -5)),
        (k1, Command::Book(A, 20)),
        sync(A),
        (B, Command::Merge),
        sync(B),
    ];
    let query = "warehouses=2&clerks=2&scheme=dotted&resolve=keep-siblings";
    assert_eq!(proves(&Checker { max_duplicates: 1, ..checker(query, clerks) }), 37_864);
    let decided = vec![
        receive(A, 20),
        ship(B, 40),
        sync(A),
        (B, Command::Pick(Dot { participant: A, sequence_number: 1 })),
        sync(B),
    ];
    let query = "warehouses=2&scheme=dotted&resolve=keep-siblings";
    let crashes =
        Checker { max_crashes: 1, max_restarts: 1, max_drops: 1, ..checker(query, decided) };
    assert_eq!(proves(&crashes), 520);
}

#[test]
fn clerks_with_one_context_lose_a_write_unless_vectors_are_dotted() {
    let (k1, k2) = (NodeId(2), NodeId(3));
    let commands = vec![
        (k1, Command::Look(A)),
        (k2, Command::Look(A)),
        (k1, Command::Book(A, 20)),
        (k2, Command::Book(A, -40)),
    ];
    let path = breaks(&checker("warehouses=2&clerks=2", commands.clone()), guarantees::KEEPS);
    assert_eq!(path.len(), 6);
    assert_eq!(path[5], "K2-A BOOK −40, no vector");
    let query = "warehouses=2&clerks=2&scheme=dotted";
    assert_eq!(
        proves(&Checker { max_drops: 1, max_duplicates: 1, ..checker(query, commands) }),
        14_015
    );
}

#[test]
fn last_writer_wins_loses_a_write_after_four_moves() {
    let commands = vec![receive(A, 20), ship(B, 40), sync(A), sync(B)];
    let lww = "warehouses=2&scheme=last-writer-wins";
    let path = breaks(&checker(lww, commands.clone()), guarantees::KEEPS);
    assert_eq!(path, ["A Receive(20)", "B Ship(40)", "A Sync", "A-B RECORD 120 at A.1"]);
    // The scheme's own guarantees still hold.
    assert_eq!(proves_in_every_order(lww, &commands, (1, 1)), 3_842);
}

#[test]
fn a_pruned_vector_finds_a_false_conflict_and_loses_nothing() {
    let commands = vec![receive(A, 20), sync(A), receive(B, 10), sync(B), ship(C, 30)];
    let path = breaks(&checker("prune=2", commands.clone()), guarantees::TRUE_CONFLICTS);
    assert_eq!(path.len(), 8);
    for scheme in ["version-vector", "dotted"] {
        let checker = checker(&format!("prune=2&scheme={scheme}"), commands.clone());
        let explored = checker.explore(&[guarantees::KEEPS, guarantees::COUNTED]);
        assert!(explored.complete && explored.violation.is_none(), "{:?}", explored.violation);
    }
}

#[test]
fn when_everything_has_been_exchanged_all_warehouses_hold_the_same() {
    let commands = vec![receive(A, 20), ship(B, 40), sync(A), sync(B), sync(C)];
    for scheme in ["last-writer-wins", "version-vector", "dotted"] {
        for prune in ["off", "2"] {
            let query = format!("scheme={scheme}&prune={prune}");
            let explored = checker(&query, commands.clone()).explore(&[guarantees::CONVERGED]);
            assert!(explored.complete && explored.violation.is_none(), "{:?}", explored.violation);
        }
    }
}
