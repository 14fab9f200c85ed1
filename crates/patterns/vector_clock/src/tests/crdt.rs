//! Tests the conflict-free replicated data types (CRDTs), such as counters and sets. The tests
//! check these types against published test cases, the laws that a merge must obey, and a reference
//! implementation.

use crate::engine::crdt::{Dot, GCounter, OrSet, PNCounter};
use crdts::{CmRDT, CvRDT, Orswot};
use effort::property_test::check;
use proptest::collection::vec;
use proptest::prelude::{Just, Strategy, prop_oneof};
use sim::{NodeId, SortedSet, VectorClock};
use std::cell::Cell;
use std::cmp::Ordering::{Equal, Greater, Less};

fn merged<T: Clone>(a: &T, b: &T, merge: fn(&mut T, &T)) -> T {
    let mut both = a.clone();
    merge(&mut both, b);
    both
}

fn counter(slots: &[u64]) -> GCounter<u32> {
    (1..).zip(slots.iter().copied()).collect()
}

/// Test vectors from Apache Pekko's `GCounterSpec`.
#[test]
fn g_counters_merge_as_pekko_says() {
    for (a, b, slots, value) in [
        (&[7, 10][..], &[4, 6][..], [7, 10], 17),
        (&[4, 10], &[7, 6], [7, 10], 17),
        (&[7], &[0, 6], [7, 6], 13),
    ] {
        let (a, b) = (counter(a), counter(b));
        for both in [merged(&a, &b, GCounter::merge), merged(&b, &a, GCounter::merge)] {
            assert_eq!((both.get(1), both.get(2), both.value()), (slots[0], slots[1], value));
        }
    }
    let mut stepwise = GCounter::new();
    for (who, amount) in [(1, 3), (1, 4), (2, 2), (2, 7)] {
        stepwise.add(who, amount);
    }
    stepwise.increment(2);
    assert_eq!(stepwise, counter(&[7, 10]));
}

/// Test vectors from Apache Pekko's `PNCounterSpec`.
#[test]
fn pn_counters_merge_as_pekko_says() {
    let count = |steps: [(u32, i64); 5]| {
        let mut counter = PNCounter::new();
        for (who, step) in steps {
            match step {
                1 => counter.increment(who),
                2.. => counter.add(who, step.unsigned_abs()),
                _ => counter.subtract(who, step.unsigned_abs()),
            }
        }
        counter
    };
    let a = count([(1, 3), (1, -2), (2, 5), (2, -2), (2, 1)]);
    let b = count([(1, 2), (1, -3), (2, 3), (2, -2), (2, 1)]);
    let parts = |c: &PNCounter<u32>| (c.up().value(), c.down().value(), c.value());
    assert_eq!((parts(&a), parts(&b)), ((9, 4, 5), (6, 5, 1)));
    assert_eq!(parts(&merged(&a, &b, PNCounter::merge)), (9, 5, 4));
    assert_eq!(parts(&merged(&b, &a, PNCounter::merge)), (9, 5, 4));
    let mut below_zero = PNCounter::new();
    below_zero.decrement(1);
    assert_eq!(below_zero.value(), -1);
}

/// Test vectors from riak_core's `vclock.erl`: `example_test`, `equals_or_dominates_test` and
/// `merge_test`.
#[test]
fn clocks_match_the_riak_test_vectors() {
    let tick = |clock: &VectorClock, who| {
        let mut next = clock.clone();
        next.tick(NodeId(who));
        next
    };
    let empty = VectorClock::new();
    let (a1, b1) = (tick(&empty, 0), tick(&empty, 1));
    assert!(a1.covers(&empty) && b1.covers(&empty) && !a1.covers(&b1));
    let c1 = tick(&merged(&tick(&a1, 0), &b1, VectorClock::merge), 2);
    assert!(c1.covers(&tick(&a1, 0)) && c1.covers(&b1) && !b1.covers(&c1) && !b1.covers(&a1));
    let a3 = tick(&tick(&a1, 1), 0);
    let (b4, b5) = (tick(&a3, 1), tick(&a3, 1));
    assert_eq!((b4.partial_cmp(&a3), a3.partial_cmp(&b4)), (Some(Greater), Some(Less)));
    assert_eq!((b4.partial_cmp(&b5), &b4), (Some(Equal), &b5));
    let (one, other) = (VectorClock::from(&[1, 2, 0, 4][..]), VectorClock::from(&[0, 0, 3, 3][..]));
    assert_eq!(merged(&one, &other, VectorClock::merge), VectorClock::from(&[1, 2, 3, 4][..]));
}

fn elements_of<T: Ord + Clone>(set: &OrSet<T, u8>) -> Vec<T> {
    set.elements().cloned().collect()
}

#[test]
fn an_add_wins_over_a_concurrent_remove() {
    let mut here = OrSet::new();
    assert_eq!(here.add(1, "B"), Dot { participant: 1, sequence_number: 1 });
    let mut there = here.clone();
    assert_eq!(there.remove(&"B"), SortedSet::from([Dot { participant: 1, sequence_number: 1 }]));
    here.add(1, "B");
    for both in [merged(&here, &there, OrSet::merge), merged(&there, &here, OrSet::merge)] {
        assert_eq!(elements_of(&both), ["B"]);
    }
    let mut knows = merged(&here, &there, OrSet::merge);
    knows.remove(&"B");
    assert_eq!(elements_of(&merged(&knows, &here, OrSet::merge)), Vec::<&str>::new());
    assert!(knows.remove(&"B").is_empty(), "there is nothing left to remove");
    let mut all = OrSet::new();
    for user in ["B", "C"] {
        all.add(2, user);
    }
    let before = all.clone();
    all.clear();
    assert!(all.is_empty() && merged(&before, &all, OrSet::merge).is_empty());
    assert_eq!((before.len(), before.contains(&"C"), all.seen().get(2)), (2, true, 2));
}

/// One replica of each of our CRDTs, alongside its counterpart from the `crdts` crate.
#[derive(Clone, Default)]
struct Replica {
    g_counter: GCounter<u8>,
    pn_counter: PNCounter<u8>,
    set: OrSet<u8, u8>,
    reference_g_counter: crdts::GCounter<u8>,
    reference_pn_counter: crdts::PNCounter<u8>,
    reference_set: Orswot<u8, u8>,
}

/// A local update of one of a replica's CRDTs.
#[derive(Copy, Clone, Debug)]
enum Change {
    // `Grow` updates the G-counter, the next two the PN-counter, and the last two the set.
    Grow,
    Increment,
    Decrement,
    Add(u8),
    Remove(u8),
}

#[derive(Copy, Clone, Debug)]
enum Step {
    Change(Change),
    MergeFrom(usize),
}

fn step() -> impl Strategy<Value = Step> {
    let change = prop_oneof![
        Just(Change::Grow),
        Just(Change::Increment),
        Just(Change::Decrement),
        (0..5_u8).prop_map(Change::Add),
        (0..5_u8).prop_map(Change::Remove),
    ];
    prop_oneof![2 => change.prop_map(Step::Change), 1 => (0..4_usize).prop_map(Step::MergeFrom)]
}

impl Replica {
    fn change(&mut self, me: u8, change: Change) {
        match change {
            Change::Grow => {
                self.g_counter.increment(me);
                self.reference_g_counter.apply(self.reference_g_counter.inc(me));
            }
            Change::Increment => {
                self.pn_counter.increment(me);
                self.reference_pn_counter.apply(self.reference_pn_counter.inc(me));
            }
            Change::Decrement => {
                self.pn_counter.decrement(me);
                self.reference_pn_counter.apply(self.reference_pn_counter.dec(me));
            }
            Change::Add(element) => {
                self.set.add(me, element);
                let context = self.reference_set.read_ctx().derive_add_ctx(me);
                self.reference_set.apply(self.reference_set.add(element, context));
            }
            Change::Remove(element) => {
                self.set.remove(&element);
                let context = self.reference_set.contains(&element).derive_rm_ctx();
                self.reference_set.apply(self.reference_set.rm(element, context));
            }
        }
    }

    fn merge(&mut self, other: &Replica) {
        self.g_counter.merge(&other.g_counter);
        self.pn_counter.merge(&other.pn_counter);
        self.set.merge(&other.set);
        self.reference_g_counter.merge(other.reference_g_counter.clone());
        self.reference_pn_counter.merge(other.reference_pn_counter.clone());
        self.reference_set.merge(other.reference_set.clone());
    }

    fn ours(&self) -> (GCounter<u8>, PNCounter<u8>, OrSet<u8, u8>) {
        (self.g_counter.clone(), self.pn_counter.clone(), self.set.clone())
    }

    #[track_caller]
    fn assert_agrees(&self) {
        assert_eq!(self.g_counter.value().to_string(), self.reference_g_counter.read().to_string());
        assert_eq!(
            self.pn_counter.value().to_string(),
            self.reference_pn_counter.read().to_string()
        );
        let theirs: SortedSet<u8> = self.reference_set.read().val.into_iter().collect();
        let ours: SortedSet<u8> = self.set.elements().copied().collect();
        assert_eq!(ours, theirs);
    }
}

#[test]
fn random_operations_agree_with_the_crdts_crate() {
    let (removed, merges) = (Cell::new(0), Cell::new(0));
    check(2_000, vec((0..4_usize, step()), 60), |steps| {
        let mut replicas = vec![Replica::default(); 4];
        for (at, step) in steps {
            match step {
                Step::MergeFrom(other) => {
                    let other = replicas[other].clone();
                    replicas[at].merge(&other);
                    merges.update(|count| count + 1);
                }
                Step::Change(change) => {
                    let before = replicas[at].set.len();
                    replicas[at].change(at as u8, change);
                    removed.update(|count| count + usize::from(replicas[at].set.len() < before));
                }
            }
            replicas[at].assert_agrees();
        }
        assert_merge_laws(&replicas);
    });
    let (removed, merges) = (removed.get(), merges.get());
    assert!(
        removed > effort::minimum(1_000) && merges > effort::minimum(10_000),
        "{removed} removals, {merges} merges"
    );
}

/// Asserts that merging the given replicas is commutative, associative and idempotent.
fn assert_merge_laws(replicas: &[Replica]) {
    let both = |a: &Replica, b: &Replica| merged(a, b, Replica::merge);
    let [a, b, c, ..] = replicas else { panic!("three at least") };
    assert_eq!(both(a, b).ours(), both(b, a).ours());
    assert_eq!(both(&both(a, b), c).ours(), both(a, &both(b, c)).ours());
    assert_eq!(both(a, a).ours(), a.ours());
    assert_eq!(both(&both(a, b), b).ours(), both(a, b).ours());
}
