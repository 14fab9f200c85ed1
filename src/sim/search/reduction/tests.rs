//! Tests the symmetry that patterns declare for the model checker. If a pattern says that some
//! nodes are interchangeable, its event handlers must treat them alike, whatever their ids.

use crate::lesson::Lesson;
use crate::link::Link;
use crate::patterns::quorum::{self, Quorum};
use crate::patterns::two_phase_commit::{self, TwoPhaseCommit};
use crate::sim::search::{Search, Space, Successors};
use crate::sim::{Checker, DeliveryMode, NodeId};
use std::collections::{BTreeMap, BTreeSet};

fn checker<L: Lesson>(query: &str, commands: Vec<(NodeId, L::Command)>) -> Checker<L> {
    let (values, complaints) = L::params().resolve(&Link::parse(&format!("any?{query}")).params);
    assert_eq!(complaints, []);
    Checker { states_max: 8_000, ..Checker::new(L::new(&values), commands) }
}

/// Asserts that equivalent states have equivalent successors. Two states are equivalent if swapping
/// interchangeable nodes turns one into the other.
///
/// The assertion fails if a handler treats one of those nodes specially, or if the swap overlooks a
/// node id that is stored in the state.
#[track_caller]
fn assert_symmetric<L: Lesson>(checker: Checker<L>) {
    let mut search: Search<_> = checker.reduced_search(&["no property"]);
    let mut reduction = search.reduction.take().expect("a symmetry");
    search.go(u32::MAX);
    let (width, mut classes) = (search.parts.width(), BTreeMap::new());
    for key in search.keys.chunks(width) {
        let (parts, mut next) = (&mut search.parts, Successors::default());
        let is_quiescent = search.space.follow(parts, key, &mut next);
        let mut canonical = |key| reduction.canonical(parts, key).to_vec();
        let successors: BTreeSet<Vec<u32>> = next.keys.chunks(width).map(&mut canonical).collect();
        let behavior = (successors, is_quiescent);
        assert_eq!(*classes.entry(canonical(key)).or_insert(behavior.clone()), behavior);
    }
    let states = search.explored.states as usize;
    assert!(classes.len() < states / 3 * 2, "{} classes of {states} states", classes.len());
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
    assert_symmetric(Checker { crashes: 2, crashes_each: 1, restarts: 1, drops: 1, ..faulty });
}

#[test]
fn participants_with_equal_shares_are_interchangeable() {
    use two_phase_commit::message::Command::{Audit, Share};
    let share = |amount| Share { from: NodeId(1), amount };
    for (query, command, crashes) in [
        ("protocol=basic", share(1_000), 0),
        ("protocol=presumed-abort", share(3_000), 1),
        ("protocol=cooperative", share(1_000), 0),
        ("mistake=decide-alone", share(1_000), 0),
        ("protocol=basic", Audit, 1),
    ] {
        let query = format!("participants=3&{query}");
        let fault_free = checker::<TwoPhaseCommit>(&query, vec![(NodeId(0), command)]);
        assert_symmetric(Checker {
            mail: DeliveryMode::Kept,
            crashes,
            restarts: crashes,
            ..fault_free
        });
    }
}
