//! Tests dotted version vector sets with stock records, and against a model that keeps each causal
//! history as an explicit set of writes.

use crate::engine::dvvset::DvvSet;
use sim::random::uniform_below;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use testing::support::seeded_rng;

/// A stock record. Its replicas are the warehouses north, south and west.
type Stock = DvvSet<char, i64>;

/// The `n`-th write at a replica.
type Dot = (char, u64);

/// A record without any compression: every write that it has seen, and those that survive.
#[derive(Clone, Debug, Default)]
struct Model {
    history: BTreeSet<Dot>,
    siblings: BTreeMap<Dot, i64>,
}

impl Model {
    fn write(&mut self, replica: char, context: &BTreeSet<Dot>, value: i64) {
        self.siblings.retain(|dot, _| !context.contains(dot));
        self.history.extend(context);
        let dot = (replica, self.history.iter().filter(|dot| dot.0 == replica).count() as u64 + 1);
        self.history.insert(dot);
        self.siblings.insert(dot, value);
    }

    fn merged(&self, other: &Model) -> Model {
        let survives = |dot: &Dot| {
            [self, other]
                .iter()
                .all(|it| it.siblings.contains_key(dot) || !it.history.contains(dot))
        };
        let mut siblings = self.siblings.clone();
        siblings.extend(&other.siblings);
        siblings.retain(|dot, _| survives(dot));
        Model { history: &self.history | &other.history, siblings }
    }

    fn ordering(&self, other: &Model) -> Option<Ordering> {
        match (self.history.is_subset(&other.history), other.history.is_subset(&self.history)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => None,
        }
    }
}

#[track_caller]
fn assert_represents(set: &Stock, model: &Model) {
    let vector = set.join();
    let history = vector.entries().flat_map(|(id, count)| (1..=count).map(move |n| (id, n)));
    assert_eq!(history.collect::<BTreeSet<_>>(), model.history, "{set:?}");
    let siblings = set.entries().iter().flat_map(|entry| {
        let dots = (1..=entry.count).rev().map(|n| (entry.id, n));
        dots.zip(entry.values.iter().copied())
    });
    assert_eq!(siblings.collect::<BTreeMap<_, _>>(), model.siblings, "{set:?}");
    let writers: BTreeSet<char> = model.history.iter().map(|dot| dot.0).collect();
    assert!(set.entries().iter().map(|entry| entry.id).eq(writers), "{set:?}");
    assert_eq!(set.values().count(), model.siblings.len());
}

#[test]
fn random_writes_and_syncs_agree_with_explicit_causal_histories() {
    const REPLICAS: [char; 3] = ['n', 's', 'w'];
    let (mut most_siblings, mut concurrent) = (0, 0);
    for number in 0..effort::cases(500) {
        let rng = &mut seeded_rng(0xd07, number);
        let mut replicas: [(Stock, Model); 3] = Default::default();
        // Every state so far. A client may have read any of them, and a sync may deliver any.
        let mut past = vec![(Stock::default(), Model::default())];
        for value in 0..30 {
            let (seen, seen_model) = &past[uniform_below(rng, past.len() as u64) as usize];
            let at = uniform_below(rng, 3) as usize;
            let (set, model) = &mut replicas[at];
            let order = model.ordering(seen_model);
            assert_eq!(set.ordering(seen), order);
            concurrent += u32::from(order.is_none());
            if uniform_below(rng, 2) == 0 {
                *set = Stock::with_context(&seen.join(), value).update_at(set, REPLICAS[at]);
                model.write(REPLICAS[at], &seen_model.history, value);
            } else {
                let merged = set.sync(seen);
                assert_eq!(seen.sync(set), merged);
                assert_eq!(seen.sync(&merged).sync(set), merged);
                (*set, *model) = (merged, model.merged(seen_model));
            }
            assert_represents(set, model);
            most_siblings = most_siblings.max(set.values().count());
            past.push(replicas[at].clone());
        }
    }
    assert!(most_siblings >= 5 && concurrent >= 100, "{most_siblings}, {concurrent}");
}

#[test]
fn a_first_write_gets_the_next_dot_of_its_context() {
    let unsent = Stock::with_context(&Default::default(), 100);
    assert_eq!(unsent, Stock::of([], vec![100]));
    let north = unsent.update_at(&Stock::default(), 'n');
    assert_eq!(north, Stock::of([('n', 1, vec![100])], vec![]));
    let at = |replica| Stock::with_context(&north.join(), 80).update_at(&Stock::default(), replica);
    assert_eq!(at('n'), Stock::of([('n', 2, vec![80])], vec![]));
    assert_eq!(at('w'), Stock::of([('n', 1, vec![]), ('w', 1, vec![80])], vec![]));
}

#[test]
fn two_clerks_who_read_the_same_stock_leave_siblings_until_one_has_read_both() {
    let opening = Stock::of([('s', 1, vec![100])], vec![]);
    let book = |read: &Stock, stock, record: &Stock| {
        Stock::with_context(&read.join(), stock).update_at(record, 's')
    };
    let both = book(&opening, 60, &book(&opening, 120, &opening));
    assert_eq!(both, Stock::of([('s', 3, vec![60, 120])], vec![]));
    assert_eq!(book(&both, 80, &both), Stock::of([('s', 4, vec![80])], vec![]));
}

#[test]
fn an_event_adds_a_sibling_and_replaces_nothing() {
    let mut record = Stock::default();
    for (replica, stock) in [('w', 70), ('n', 90), ('w', 65)] {
        record.event(replica, stock);
    }
    assert_eq!(record, Stock::of([('n', 1, vec![90]), ('w', 2, vec![65, 70])], vec![]));
}

/// A record with three siblings that have dots, and the given anonymous values.
fn conflict(anonymous: &[i64]) -> Stock {
    Stock::of([('n', 2, vec![45]), ('s', 6, vec![]), ('w', 3, vec![30, 95])], anonymous.to_vec())
}

/// A record with the history of `conflict` and the given values.
fn resolved(north: &[i64], west: &[i64], anonymous: &[i64]) -> Stock {
    let entries = [('n', 2, north.to_vec()), ('s', 6, vec![]), ('w', 3, west.to_vec())];
    Stock::of(entries, anonymous.to_vec())
}

#[test]
fn anonymous_values_are_listed_first() {
    assert!(conflict(&[12, 8]).values().eq(&[12, 8, 45, 30, 95]));
}

#[test]
fn a_sync_does_not_revive_discarded_values() {
    let kept = resolved(&[], &[30], &[]);
    assert_eq!(conflict(&[]).sync(&kept), kept);
}

#[test]
fn an_anonymous_value_is_replaced_only_by_a_larger_history() {
    let record = |north, west, anonymous: &[i64]| {
        Stock::of([('n', north, vec![]), ('w', west, vec![])], anonymous.to_vec())
    };
    let own = record(3, 1, &[50, 20]);
    for (other, merged) in [
        (record(3, 2, &[70]), record(3, 2, &[70])),
        (record(2, 1, &[70]), own.clone()),
        (record(3, 1, &[70]), record(3, 1, &[20, 50, 70])),
        (record(1, 4, &[70, 50]), record(3, 4, &[20, 50, 70])),
    ] {
        assert_eq!([own.sync(&other), other.sync(&own)], [merged.clone(), merged]);
    }
    let write = |read: &Stock| Stock::with_context(&read.join(), 9).update_at(&own, 'n');
    assert_eq!((write(&own).values().count(), write(&record(3, 2, &[])).values().count()), (3, 1));
}
