//! Tests that memoizing the steps of a model check does not change its result.

use lesson::Lesson;
use lesson::link::Link;
use patternscope::patterns::lease::Lease;
use patternscope::patterns::quorum::Quorum;
use patternscope::patterns::quorum::message::Command;
use sim::search::Search;
use sim::time::{NodeId, Span};
use sim::{Checker, TimedChecker};

fn lesson<L: Lesson>(query: &str) -> L {
    L::new(&L::params().resolve(&Link::parse(query).params).0)
}

/// Covers the untimed checker, with every kind of move enabled.
#[test]
fn memoized_search_matches_uncached_search() {
    let quorum = lesson::<Quorum>("quorum?n=2&r=1&w=2&anti_entropy=20ms");
    let write = Command::Write("latex".to_string());
    let plain = Checker::new(quorum, vec![(NodeId(0), write), (NodeId(1), Command::Read)]);
    let checker =
        Checker { max_crashes: 1, max_restarts: 1, max_drops: 1, max_duplicates: 1, ..plain };
    let checker = Checker { max_timer_firings: 1, states_max: 20_000, ..checker };
    let uncached = Search::new(checker.clone(), &[]).finish();
    let memoized = checker.explore(&[]);
    assert!(memoized.states > 1_000, "{} states", memoized.states);
    assert_eq!(format!("{memoized:?}"), format!("{uncached:?}"));
}

/// Covers the timed checker, with drifting clocks.
#[test]
fn memoized_timed_search_matches_uncached_search() {
    let lease = lesson::<Lease>("lease?lease=600ms&deadline=400ms&retry=300ms&work=0");
    let checker = TimedChecker {
        tick: Span::ms(100),
        max_delay_ticks: 1,
        clock_rates: vec![(NodeId(0), vec![900_000, 1_000_000])],
        max_crashes: 1,
        max_restarts: 1,
        max_drops: 1,
        max_pauses: 1,
        states_max: 20_000,
        ..TimedChecker::new(lease, Vec::new())
    };
    let uncached = Search::new(checker.clone(), &[]).finish();
    let memoized = checker.explore(&[]);
    assert!(memoized.states > 1_000, "{} states", memoized.states);
    assert_eq!(format!("{memoized:?}"), format!("{uncached:?}"));
}
