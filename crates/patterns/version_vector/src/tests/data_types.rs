//! Tests the version vector data types without the simulator.
//!
//! `DvvSet` is a dotted version vector set. It must keep the same values as a reference model that
//! stores whole causal histories. `DvvSet::sync` must be commutative, associative and idempotent.
//! Conflict resolution must not depend on the order of the versions.

use crate::Resolve;
use crate::engine::dvvset::DvvSet;
use crate::engine::resolve::resolve;
use crate::engine::version::{Value, Version, Writer};
use effort::property_test::check;
use proptest::collection::vec;
use proptest::prelude::{Strategy, prop_oneof};
use sim::{Dot, NodeId, VectorClock};
use std::cell::Cell;
use std::collections::BTreeSet;

/// A replica's values in the reference model. Each pairs a write's id with the ids of all writes
/// that the writer had read.
type ModelValues = Vec<(Dot<char>, BTreeSet<Dot<char>>)>;

/// An operation at one replica. Clients and replicas are identified by index.
#[derive(Copy, Clone, Debug)]
enum Step {
    Read(usize),
    /// A write with the context of a client's last read, or a blind write.
    Write(Option<usize>),
    SyncFrom(usize),
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        (0..3_usize).prop_map(Step::Read),
        proptest::option::weighted(0.75, 0..3_usize).prop_map(Step::Write),
        (0..4_usize).prop_map(Step::SyncFrom),
    ]
}

/// Runs random reads, writes and syncs at four replicas. After each step, the replica's `DvvSet`
/// must hold exactly the values that the reference model (`ModelValues`) holds.
#[test]
fn dvvsets_agree_with_explicit_causal_histories() {
    let siblings = Cell::new(0);
    check(2_000, vec((0..4_usize, step()), 40), |steps| {
        let mut sets = vec![DvvSet::<char, Dot<char>>::default(); 4];
        let mut model: Vec<(ModelValues, BTreeSet<Dot<char>>)> = vec![Default::default(); 4];
        let mut clients = vec![(VectorClock::<char>::new(), BTreeSet::new()); 3];
        for (at, step) in steps {
            let id = char::from(b'a' + at as u8);
            match step {
                Step::Read(client) => {
                    clients[client] = (sets[at].join(), model[at].1.clone());
                }
                Step::Write(client) => {
                    let (context, read) = client.map(|it| clients[it].clone()).unwrap_or_default();
                    let dot = Dot { participant: id, sequence_number: sets[at].join().get(id) + 1 };
                    sets[at] = DvvSet::with_context(&context, dot).update_at(&sets[at], id);
                    let (values, seen) = &mut model[at];
                    values.retain(|(old, _)| !read.contains(old));
                    seen.extend(read.iter().copied().chain([dot]));
                    values.push((dot, read));
                }
                Step::SyncFrom(from) => {
                    let (one, incoming) = (sets[from].clone(), model[from].clone());
                    sets[at] = sets[at].sync(&one);
                    let (values, seen) = &mut model[at];
                    values.retain(|(dot, _)| {
                        !incoming.1.contains(dot)
                            || incoming.0.iter().any(|(other, _)| other == dot)
                    });
                    for value in incoming.0 {
                        if !seen.contains(&value.0) {
                            values.push(value);
                        }
                    }
                    seen.extend(incoming.1);
                }
            }
            let held: BTreeSet<Dot<char>> = sets[at].values().copied().collect();
            let expected: BTreeSet<Dot<char>> = model[at].0.iter().map(|(dot, _)| *dot).collect();
            assert_eq!(held, expected);
            assert_eq!(sets[at].values().count(), expected.len(), "no value twice");
            siblings.update(|count| count + u64::from(expected.len() > 1));
        }
        assert_sync_laws(&sets);
    });
    let siblings = siblings.get();
    assert!(siblings > effort::minimum(20_000), "{siblings}");
}

fn assert_sync_laws(sets: &[DvvSet<char, Dot<char>>]) {
    for a in sets {
        assert_eq!(a.sync(a), *a);
        for b in sets {
            let ab = a.sync(b);
            assert_eq!(ab, b.sync(a));
            assert_eq!(ab.sync(b), ab);
            assert!(ab.join().covers(&a.join()) && ab.join().covers(&b.join()), "contexts grow");
            for c in sets {
                assert_eq!(ab.sync(c), a.sync(&b.sync(c)));
            }
        }
    }
}

/// Enumerates every sequence of up to five reads, writes and syncs at two replicas. In every state
/// reached, `sync` must be commutative, associative and idempotent.
#[test]
fn the_sync_laws_hold_in_every_short_execution() {
    type State = (DvvSet<char, Dot<char>>, DvvSet<char, Dot<char>>, VectorClock<char>);
    let mut states: BTreeSet<Vec<u8>> = BTreeSet::new();
    let mut queue: Vec<(Vec<u8>, State)> = vec![(Vec::new(), Default::default())];
    while let Some((steps, (a, b, read))) = queue.pop() {
        assert_sync_laws(&[a.clone(), b.clone(), a.sync(&b)]);
        states.insert(steps.clone());
        if steps.len() == 5 {
            continue;
        }
        for step in 0..7_u8 {
            let (mut a, mut b, mut read) = (a.clone(), b.clone(), read.clone());
            let write = |set: &DvvSet<char, Dot<char>>, id: char, context: &VectorClock<char>| {
                let dot = Dot { participant: id, sequence_number: set.join().get(id) + 1 };
                DvvSet::with_context(context, dot).update_at(set, id)
            };
            match step {
                0 => read = a.join(),
                1 => read = b.join(),
                2 => a = write(&a, 'a', &read),
                3 => b = write(&b, 'b', &read),
                4 => a = write(&a, 'a', &VectorClock::new()),
                5 => a = a.sync(&b),
                _ => b = b.sync(&a),
            }
            let steps = [steps.clone(), vec![step]].concat();
            queue.push((steps, (a, b, read)));
        }
    }
    assert_eq!(states.len(), (7_usize.pow(6) - 1) / 6);
}

fn version(who: u16, sequence_number: u64, stock: i64, movements: &[(u16, u64, i64)]) -> Version {
    let dot = |who: u16, sequence_number| Dot { participant: NodeId(who), sequence_number };
    let movements =
        movements.iter().map(|(who, sequence_number, delta)| (dot(*who, *sequence_number), *delta));
    let value = Value { stock, movements: movements.collect() };
    Version { dot: dot(who, sequence_number), by: Writer::Warehouse(NodeId(who)), value }
}

#[test]
fn rules_are_the_same_in_every_order() {
    use Resolve::{KeepHighest, KeepSiblings, MergeMovements, Priority};
    let a2 = version(0, 2, 130, &[(0, 1, 20), (0, 2, 10)]);
    let b1 = version(1, 1, 60, &[(1, 1, -40)]);
    let c1 = version(2, 1, 145, &[(0, 1, 20), (2, 1, 25)]);
    let a3 = version(0, 3, 130, &[(0, 3, 30)]);
    let stock = |rule, all: &[&Version]| resolve(rule, 100, all).map(|value| value.stock);
    for all in [[&a2, &b1, &c1], [&c1, &b1, &a2], [&b1, &a2, &c1]] {
        assert_eq!(stock(MergeMovements, &all), Some(115), "A.1 counts once");
        assert_eq!(stock(Priority, &all), Some(130));
        assert_eq!(stock(KeepHighest, &all), Some(145));
        assert_eq!(stock(KeepSiblings, &all), None);
    }
    for rule in [MergeMovements, Priority, KeepHighest, KeepSiblings] {
        assert_eq!(stock(rule, &[]), Some(100), "nothing moved");
        assert_eq!(stock(rule, &[&b1]), Some(60), "one version is what it says");
    }
    // Of two versions from the same warehouse, the newer one has priority. `KeepHighest` also picks
    // it here, because it falls back to priority if the stocks are equal.
    for all in [[&a2, &a3], [&a3, &a2]] {
        assert_eq!(resolve(Priority, 100, &all).as_ref(), Some(&a3.value));
        assert_eq!(resolve(KeepHighest, 100, &all).as_ref(), Some(&a3.value));
        assert_eq!(stock(MergeMovements, &all), Some(160));
    }
}
