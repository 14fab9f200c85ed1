//! Tests the symmetry that patterns declare for the model checker. If a pattern says that some
//! nodes are interchangeable, its event handlers must treat them alike, whatever their ids.

use lesson::Lesson;
use lesson::link::Link;
use patternscope::patterns::quorum::{self, Quorum};
use patternscope::patterns::two_phase_commit::{self, TwoPhaseCommit};
use sim::search::assert_symmetric;
use sim::{Checker, DeliveryMode, NodeId};

fn checker<L: Lesson>(query: &str, commands: Vec<(NodeId, L::Command)>) -> Checker<L> {
    let (values, complaints) = L::params().resolve(&Link::parse(&format!("any?{query}")).params);
    assert_eq!(complaints, []);
    Checker {
        states_max: effort::by_level(3_000, 8_000, 200_000),
        ..Checker::new(L::new(&values), commands)
    }
}

#[test]
fn clinics_without_commands_are_interchangeable() {
    use quorum::message::Command::{Read, Write};
    let commands = || vec![(NodeId(0), Write("latex".to_string())), (NodeId(0), Read)];
    for query in [
        "n=3&r=2&w=2",
        "n=4&r=2&w=2&contact=quorum&write_back=on",
        "n=3&r=2&w=1&latency=wan&off=newest-copy",
        "n=3&handoff=hints&conflict=siblings",
    ] {
        assert_symmetric(checker::<Quorum>(query, commands()));
    }
    let faulty = checker::<Quorum>("n=4", commands());
    assert_symmetric(Checker {
        max_crashes: 2,
        max_crashes_per_node: 1,
        max_restarts: 1,
        max_drops: 1,
        ..faulty
    });
}

#[test]
fn participants_with_equal_shares_are_interchangeable() {
    use two_phase_commit::message::Command::{Audit, Share};
    let share = |amount| Share { from: NodeId(1), amount };
    for (query, command, max_crashes) in [
        ("protocol=basic", share(1_000), 0),
        ("protocol=presumed-abort", share(3_000), 1),
        ("protocol=cooperative", share(1_000), 0),
        ("mistake=decide-alone", share(1_000), 0),
        ("protocol=basic", Audit, 1),
    ] {
        let query = format!("participants=3&{query}");
        let fault_free = checker::<TwoPhaseCommit>(&query, vec![(NodeId(0), command)]);
        assert_symmetric(Checker {
            delivery_mode: DeliveryMode::Redeliverable,
            max_crashes,
            max_restarts: max_crashes,
            ..fault_free
        });
    }
}
