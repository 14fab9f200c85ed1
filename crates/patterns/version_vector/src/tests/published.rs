//! Tests version vectors against published data. The data comes from the unit tests of the
//! databases Voldemort and Riak, and from examples in two papers. The engine replays the papers'
//! examples.

use super::{A, C, dot, events, link, run, stored_writes, versions};
use crate::engine::vectors::{CausalOrder, Pruning, causal_order, newest, prune};
use lesson::run::Trace;
use sim::{LocalTime, NodeId, SortedMap, Span, VectorClock};
use testing::{assert_no_violations, badges};

/// Builds a vector by incrementing the entry of each key: `1, 1, 2` give `{1: 2, 2: 1}`.
fn from_increments<K: Ord + Copy>(increments: impl IntoIterator<Item = K>) -> sim::VectorClock<K> {
    let mut vector = sim::VectorClock::new();
    for who in increments {
        vector.tick(who);
    }
    vector
}

/// The comparisons from Voldemort's `VectorClockTest`. A clock is written as the list of nodes that
/// incremented it, so `[1, 1, 2]` is `{1: 2, 2: 1}`.
#[test]
fn vectors_compare_as_voldemort_says() {
    use CausalOrder::{After, Before, Concurrent, Same};
    for (one, other, expected) in [
        (&[][..], &[][..], Same),
        (&[1, 1, 2], &[1, 1, 2], Same),
        (&[1, 2, 1], &[2, 1, 1], Same),
        (&[], &[1], Before),
        (&[1, 1, 2], &[1, 1, 2, 3], Before),
        (&[2, 2], &[1, 2, 2, 3], Before),
        (&[1], &[2], Concurrent),
        (&[1, 1, 2], &[1, 1, 3], Concurrent),
        (&[1, 2, 3, 3], &[1, 1, 2, 3], Concurrent),
        (&[1, 2, 2, 3], &[1, 2, 3], After),
    ] {
        let (a, b) = (from_increments(one.iter().copied()), from_increments(other.iter().copied()));
        assert_eq!(causal_order::<u16>(&a, &b), expected, "{one:?} {other:?}");
        let back = match expected {
            Before => After,
            After => Before,
            same => same,
        };
        assert_eq!(causal_order(&b, &a), back, "{other:?} {one:?}");
    }
}

/// Voldemort's `VectorClockTest`: `testMerge`.
#[test]
fn vectors_merge_as_voldemort_says() {
    for (one, other, both) in [
        (&[][..], &[][..], &[][..]),
        (&[1], &[1], &[1]),
        (&[1], &[2], &[1, 2]),
        (&[1], &[1, 2], &[1, 2]),
        (&[1, 1, 1, 2, 3, 5], &[1, 2, 2, 4], &[1, 1, 1, 2, 2, 3, 4, 5]),
        (&[2, 3, 5], &[1, 2, 2, 4, 7], &[1, 2, 2, 3, 4, 5, 7]),
    ] {
        let of = |all: &[u16]| from_increments(all.iter().copied());
        for (mut merged, other) in [(of(one), of(other)), (of(other), of(one))] {
            merged.merge(&other);
            assert_eq!(merged, of(both), "{one:?} {other:?}");
        }
    }
}

/// Voldemort's `VectorClockInconsistencyResolverTest`.
#[test]
fn newest_keeps_the_versions_from_which_no_other_descends() {
    let current = &[1, 1, 2, 3][..];
    let (prior, concurrent, later) = (&[1, 2, 3][..], &[1, 2, 3, 3][..], &[1, 1, 2, 2, 3][..]);
    for (all, expected) in [
        (&[][..], &[][..]),
        (&[concurrent, current, current, concurrent, current], &[concurrent, current]),
        (&[current, prior, later], &[later]),
        (&[prior, current, later], &[later]),
        (&[current, concurrent, prior], &[current, concurrent]),
        (&[concurrent, current, prior, later], &[concurrent, later]),
        (&[&[1][..], &[2], &[1, 1], &[2, 2]], &[&[1, 1][..], &[2, 2]]),
    ] {
        let all: Vec<(VectorClock<u16>, &[u16])> =
            all.iter().map(|one| (from_increments(one.iter().copied()), *one)).collect();
        let kept = newest(&all, |one| &one.0, causal_order);
        assert_eq!(kept.into_iter().map(|one| one.1).collect::<Vec<_>>(), expected);
    }
}

/// Riak's `vclock.erl`: `example_test` and the tests of `merge`.
#[test]
fn vectors_descend_and_merge_as_riak_says() {
    let (mut a, mut b) = (VectorClock::new(), VectorClock::new());
    assert!(a.covers(&b) && b.covers(&a));
    a.tick('a');
    b.tick('b');
    let a1 = a.clone();
    assert!(a.covers(&VectorClock::new()) && !a.covers(&b) && !b.covers(&a));
    a.tick('a');
    let mut c = a.clone();
    c.merge(&b);
    c.tick('c');
    assert!(c.covers(&a) && c.covers(&b) && !b.covers(&c) && !b.covers(&a1));
    let of = |all: &[(u16, u64)]| all.iter().copied().collect::<VectorClock<u16>>();
    for (one, other, both) in [
        (
            &[(1, 1), (2, 2), (4, 4)][..],
            &[(3, 3), (4, 3)][..],
            &[(1, 1), (2, 2), (3, 3), (4, 4)][..],
        ),
        (&[(5, 5)], &[(6, 6), (7, 7)], &[(5, 5), (6, 6), (7, 7)]),
        (&[(6, 6), (7, 7)], &[(5, 5)], &[(5, 5), (6, 6), (7, 7)]),
        (&[(1, 1), (2, 1)], &[(1, 1), (3, 1)], &[(1, 1), (2, 1), (3, 1)]),
    ] {
        let mut merged = of(one);
        merged.merge(&of(other));
        assert_eq!(merged, of(both));
    }
}

/// The tests of `prune` in Riak's `vclock.erl`, with its thresholds `small`, `young`, `big` and
/// `old`. Each case has a name, the ages of the entries 1, 2, …, the thresholds, and the entries
/// that remain. An age is the time since the entry was last incremented.
#[test]
fn vectors_are_pruned_as_riak_says() {
    let rule = |small, young, big, old| Pruning { small, young: Span(young), big, old: Span(old) };
    let never = u64::MAX;
    for (name, ages, rule, left) in [
        ("small", &[32_000_000, 32_000_000, 32_000_000][..], rule(4, 0, 0, 0), &[1, 2, 3][..]),
        ("young", &[1, 1, 1], rule(1, 1_000, 0, 0), &[1, 2, 3]),
        ("big", &[1_000, 1_000, 1_000], rule(1, 1, 2, 100_000), &[2, 3]),
        ("old", &[1_000, 100_000, 100_000], rule(1, 1, 2, 10_000), &[1]),
        ("old, but small", &[100_000, 100_000, 100_000], rule(2, 1, 2, 10_000), &[2, 3]),
        ("order", &[100_000, 100_000], rule(1, 1, 2, 10_000), &[2]),
        ("neither", &[5_000, 5_000], rule(1, 1, 2, 10_000), &[1, 2]),
        // Dynamo's policy has a single threshold: the maximum number of entries.
        ("most", &[never, 1, 2], Pruning::to(2), &[2, 3]),
    ] {
        let now = LocalTime(1 << 40);
        let at = |age: &u64| LocalTime(now.0.saturating_sub_unsigned(*age));
        let ages: SortedMap<u16, LocalTime> = (1..).zip(ages.iter().map(at)).collect();
        let mut vector = from_increments(ages.keys().copied());
        let pruned = prune(&mut vector, (&ages, now), rule, |_| false);
        let kept: Vec<u16> = vector.entries().map(|(who, _)| who).collect();
        assert_eq!((kept.as_slice(), pruned.len()), (left, ages.len() - left.len()), "{name}");
    }
}

#[test]
fn pruning_keeps_the_most_recently_updated_entries() {
    let ages: SortedMap<u16, LocalTime> = [(1, 30), (2, 10), (3, 20), (4, 10)]
        .map(|(who, at)| (who, LocalTime(at)))
        .into_iter()
        .collect();
    let whole = from_increments([1, 2, 2, 3, 4]);
    for (most, keep, pruned) in [
        (4, None, &[][..]),
        (3, None, &[2]),
        (2, None, &[2, 4]),
        (1, None, &[2, 4, 3]),
        (2, Some(2), &[4, 3]),
        (0, Some(1), &[2, 4, 3]),
    ] {
        let mut vector = whole.clone();
        // `now` is earlier than two of the entries' timestamps, which must not affect the result.
        let now = LocalTime(15);
        let removed = prune(&mut vector, (&ages, now), Pruning::to(most), |who| Some(who) == keep);
        assert_eq!(removed, pruned, "{most} {keep:?}");
        assert!(whole.covers(&vector) && removed.iter().all(|who| vector.get(*who) == 0));
        assert_eq!(vector.len(), 4 - removed.len());
    }
    // Node 9 is missing from `ages`, so its entry counts as the oldest and is pruned first.
    let mut vector = from_increments([1, 9]);
    assert_eq!(prune(&mut vector, (&ages, LocalTime(40)), Pruning::to(1), |_| false), [9]);
}

/// Returns the vectors of the versions that warehouse `who` holds after event `at`.
fn vectors(trace: &Trace, who: NodeId, at: u32) -> Vec<String> {
    let rows = trace.state_queries().cards(at).swap_remove(who.index()).rows;
    let versions = rows.into_iter().filter(|row| row.name.starts_with("version "));
    versions.filter_map(|row| Some(row.value.split_once(", at ")?.1.to_string())).collect()
}

/// DeCandia and others 2007, Figure 3: versions D1 to D5 at the nodes Sx, Sy and Sz.
#[test]
fn reproduces_the_figure_in_the_dynamo_paper() {
    let query = link("dynamo");
    let trace = run(query);
    let (d3, d4, d5) = ("[2, 1, 0]", "[2, 0, 1]", "[3, 1, 1]");
    let last = stored_writes(query).pop().expect("a write");
    assert_eq!((last.dot, last.gone), (dot("A.3"), vec![dot("B.1"), dot("C.1")]));
    assert_eq!(last.tag.expect("it stays").to_string(), d5);
    let written = *events(&trace, "records").last().expect("a write");
    assert_eq!(vectors(&trace, A, written - 1), [d3, d4]);
    assert_eq!(versions(&trace, A, written), ["A.3"]);
    assert_eq!(badges(&trace), [d5; 3]);
    assert_no_violations(&trace);
}

/// Parker and others 1983: a file replicated at A, B, C and D under a series of partitions.
#[test]
fn reproduces_the_figure_in_parker_1983() {
    let query = link("parker");
    let trace = run(query);
    let conflict_at = events(&trace, "finds-concurrent")[0];
    assert_eq!(vectors(&trace, C, conflict_at), ["[3, 0, 0, 0]", "[2, 0, 1, 0]"]);
    let [_, _, at_c, _] = stored_writes(query).try_into().expect("four writes");
    assert_eq!((at_c.dot, at_c.gone), (dot("C.1"), vec![dot("A.2")]));
    assert_eq!(at_c.tag.expect("it stays").to_string(), "[2, 0, 1, 0]");
    let written = events(&trace, "records")[2];
    assert!(written < conflict_at, "B and C had met without a conflict");
    assert_no_violations(&trace);
}
