//! Model checks of vector clocks. Merging per slot converges in every order, with loss and
//! duplication, and the other merge strategies have short counterexamples.
//!
//! Gossip is off so that runs are finite: states are sent only on a sync command. Messages may
//! arrive in any order, which also covers every order of syncs.

use crate::VectorClocks;
use crate::checks::guarantees;
use crate::engine::message::Command;
use lesson::Lesson;
use lesson::link::Link;
use sim::checker::Move;
use sim::{Checker, NodeId, Protocol, Random, Time, World};
use testing::checker::coded_moves;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

fn like(at: NodeId, user: &str) -> (NodeId, Command) {
    (at, Command::Like(user.to_string()))
}

fn unlike(at: NodeId, user: &str) -> (NodeId, Command) {
    (at, Command::Unlike(user.to_string()))
}

fn sync(at: NodeId) -> (NodeId, Command) {
    (at, Command::Sync)
}

fn lesson(query: &str) -> VectorClocks {
    let link = Link::parse(&format!("vector-clock?gossip=off&{query}"));
    let (values, complaints) = VectorClocks::params().resolve(&link.params);
    assert_eq!(complaints, []);
    VectorClocks::new(&values)
}

fn checker(query: &str, commands: Vec<(NodeId, Command)>) -> Checker<VectorClocks> {
    Checker::new(lesson(query), commands)
}

/// Proves all guarantees of these parameters, and returns the number of states.
#[track_caller]
fn proves(checker: &Checker<VectorClocks>) -> u32 {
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
fn breaks(checker: &Checker<VectorClocks>, guarantee: &str) -> Vec<String> {
    let explored = checker.explore(&[guarantee]);
    let violation = explored.violation.as_ref().expect("a violation");
    let lesson = &checker.protocol;
    let declared = lesson.guarantee_checks().into_iter().find(|one| one.name == guarantee);
    let holds = declared.expect("a property of this name").holds;
    let mut world = World::new(lesson);
    let mut random = Random::Recorded(Vec::new().into_iter());
    let start = sim::Event::Start;
    world.apply(lesson, &start, Time(0), &mut random);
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
fn permutations(commands: &[(NodeId, Command)]) -> Vec<Vec<(NodeId, Command)>> {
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

/// Bounds on lost and duplicated messages: neither, one loss, one duplicate, and both.
const BOUNDS: [(u8, u8); 4] = [(0, 0), (1, 0), (0, 1), (1, 1)];

#[test]
fn two_servers_keep_every_guarantee_in_every_order() {
    let orders = permutations(&[like(S1, "B"), like(S2, "C"), sync(S1), sync(S2), sync(S1)]);
    assert_eq!(orders.len(), 120);
    for (merge, states) in [
        ("per-slot-max", [4_910, 8_932, 24_964, 44_054]),
        ("set-of-users", [4_910, 8_932, 24_964, 44_054]),
    ] {
        let found = BOUNDS.map(|(max_drops, max_duplicates)| {
            let one = |order: &Vec<_>| {
                let checker = checker(&format!("merge={merge}"), order.clone());
                proves(&Checker { max_drops, max_duplicates, ..checker })
            };
            orders.iter().map(one).sum::<u32>()
        });
        assert_eq!(found, states, "{merge}");
    }
}

#[test]
fn three_servers_keep_every_guarantee_in_every_order() {
    let commands = vec![like(S1, "B"), like(S2, "C"), sync(S1), sync(S2), sync(S3), sync(S1)];
    for (merge, topology, states) in [
        ("per-slot-max", "full", &[2_422, 9_508, 29_411][..]),
        ("set-of-users", "full", &[2_422, 9_508, 29_411]),
        ("per-slot-max", "line", &[161, 412, 1_337, 3_206]),
    ] {
        for ((max_drops, max_duplicates), states) in BOUNDS.into_iter().zip(states) {
            let query = format!("servers=3&merge={merge}&topology={topology}");
            let checker =
                Checker { max_drops, max_duplicates, ..checker(&query, commands.clone()) };
            assert_eq!(
                proves(&checker),
                *states,
                "{merge}, {topology}, {max_drops}, {max_duplicates}"
            );
        }
    }
}

#[test]
fn unlikes_and_a_lost_disk_break_no_guarantee() {
    let commands =
        vec![like(S1, "B"), sync(S1), unlike(S2, "B"), sync(S2), like(S1, "B"), sync(S1)];
    for (merge, states) in [("per-slot-max", 5_974), ("set-of-users", 5_974)] {
        let checker = checker(&format!("disk=lost&merge={merge}"), commands.clone());
        let checker =
            Checker { max_crashes: 1, max_restarts: 1, max_drops: 1, max_duplicates: 1, ..checker };
        assert_eq!(proves(&checker), states, "{merge}");
    }
}

#[test]
fn when_everything_has_been_exchanged_all_servers_are_equal() {
    // Each server syncs after both likes and nothing is lost, so all servers converge.
    let commands = vec![like(S1, "B"), like(S2, "C"), sync(S1), sync(S2), sync(S1)];
    for merge in ["per-slot-max", "set-of-users"] {
        let checker = checker(&format!("merge={merge}"), commands.clone());
        let explored = checker.explore(&[guarantees::CONVERGED, guarantees::EXACT]);
        assert!(explored.complete && explored.violation.is_none(), "{:?}", explored.violation);
    }
}

#[test]
fn adding_counts_twice_after_six_moves() {
    let commands = vec![like(S1, "B"), like(S2, "C"), sync(S1), sync(S2)];
    let path = breaks(&checker("merge=add", commands), guarantees::NO_MORE);
    assert_eq!(
        path,
        [
            "S1 Like(\"B\")",
            "S2 Like(\"C\")",
            "S1 Sync",
            "S1-S2 STATE [1, 0] 1 like",
            "S2 Sync",
            "S2-S1 STATE [1, 1] 2 likes",
        ]
    );
}

#[test]
fn last_writer_wins_loses_a_like_after_four_moves() {
    let commands = vec![like(S1, "B"), like(S2, "C"), sync(S1), sync(S2)];
    let path = breaks(&checker("merge=last-writer-wins", commands), guarantees::COMPLETE);
    assert_eq!(path, ["S1 Like(\"B\")", "S2 Like(\"C\")", "S1 Sync", "S1-S2 STATE [1, 0] 1 like"]);
}

#[test]
fn a_slot_used_again_is_found_after_five_moves() {
    let commands = vec![like(S1, "B"), sync(S1)];
    let checker = checker("disk=lost&mistake=reuse-slot", commands);
    let checker = Checker { max_crashes: 1, max_restarts: 1, ..checker };
    let path = breaks(&checker, guarantees::OWNER);
    assert_eq!(path.len(), 5, "like, sync, arrival, crash, restart: {path:?}");
    let kept = Checker { protocol: lesson("disk=lost"), ..checker };
    proves(&kept);
}

#[test]
fn replies_wait_in_every_order() {
    let comment = |at, user: &str, text: &str| {
        (at, Command::Comment { user: user.to_string(), text: text.to_string() })
    };
    let commands =
        || vec![comment(S1, "B", "Where to?"), comment(S2, "C", "To the lake!"), sync(S2)];
    for topology in ["full", "line"] {
        let checker = checker(&format!("servers=3&topology={topology}"), commands());
        proves(&Checker { max_drops: 1, max_duplicates: 1, ..checker });
    }
    let early = checker("servers=3&causal=off", commands());
    let path = breaks(&early, guarantees::CAUSAL);
    assert_eq!(path.len(), 4, "two comments, and the second is first at Server 3: {path:?}");
}
