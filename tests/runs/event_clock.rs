//! Tests that a pattern's logical clocks agree with happened-before for every pair of steps.
//!
//! Happened-before is computed here from the records alone, by Lamport's two rules: program order
//! at a node, and a send before its receipt. `Trace::causal_relation` also has causal edges through
//! users. Those edges are omitted here, because no message carries them.

use lesson::AnyLesson;
use lesson::run::Trace;
use lesson::run::trace::{MessageOutcome, Record};
use sim::VectorClock;
use std::cmp::Ordering;
use test_catalog::catalog;
use testing::support::{Rules, random_link, seeded_rng, stories, with_random_interventions};

/// Runs per pattern.
const RUNS: u64 = 150;
/// Number of steps per run that are compared pairwise.
const STEPS: usize = 400;

/// Returns the event index, record and clock of the nodes' steps, in run order.
fn steps(trace: &Trace) -> Vec<(u32, &Record, &VectorClock)> {
    let all = (0..).zip(&trace.records);
    let steps = all.filter_map(|(at, record)| Some((at, record, record.clock.as_ref()?)));
    steps.take(STEPS).collect()
}

/// Returns a triangular matrix: for each step, whether each earlier step happened before it.
fn happened_before(trace: &Trace, steps: &[(u32, &Record, &VectorClock)]) -> Vec<Vec<bool>> {
    let index_of = |event: u32| steps.binary_search_by_key(&event, |(at, ..)| *at).ok();
    let mut known: Vec<Vec<bool>> = Vec::new();
    for (at, (_, record, _)) in steps.iter().enumerate() {
        let mut past = vec![false; at];
        let at_node = |other: &(u32, &Record, &VectorClock)| other.1.node == record.node;
        let before = steps[..at].iter().rposition(at_node);
        for cause in [before, send_event(trace, record).and_then(index_of)].into_iter().flatten() {
            past[cause] = true;
            for (earlier, was_known) in known[cause].iter().enumerate() {
                past[earlier] |= was_known;
            }
        }
        known.push(past);
    }
    known
}

/// Returns the send event of the delivered message. For a duplicate, that is the send of the
/// original.
fn send_event(trace: &Trace, record: &Record) -> Option<u32> {
    let message = &trace.messages[record.message? as usize];
    assert!(
        matches!(message.outcome, MessageOutcome::Arrived(_)),
        "a step is an arrival, not a loss"
    );
    let original = message.copy_of.map_or(message, |id| &trace.messages[id as usize]);
    Some(original.send_event)
}

/// Compares every pair, and returns the numbers of ordered and concurrent pairs.
fn compare(label: &str, trace: &Trace) -> (u64, u64) {
    let steps = steps(trace);
    let known = happened_before(trace, &steps);
    let (mut ordered, mut concurrent) = (0, 0);
    for (later, (event, _, clock)) in steps.iter().enumerate() {
        for (earlier, (other, _, before)) in steps[..later].iter().enumerate() {
            let expected = if known[later][earlier] { Some(Ordering::Less) } else { None };
            let found = before.partial_cmp(clock);
            assert_eq!(found, expected, "{label}\nevents {other} {before:?}, {event} {clock:?}");
            match expected {
                Some(_) => ordered += 1,
                None => concurrent += 1,
            }
        }
    }
    (ordered, concurrent)
}

/// Calls `check` for every pattern whose nodes carry a logical clock.
fn with_clocks(check: impl Fn(&dyn AnyLesson)) {
    let catalog = catalog();
    let has_clocks = |lesson: &&dyn AnyLesson| {
        let trace = lesson.run(&testing::support::link(*lesson, ""));
        trace.records.iter().any(|record| record.clock.is_some())
    };
    let all: Vec<&dyn AnyLesson> = catalog.iter().filter(has_clocks).collect();
    assert!(!all.is_empty(), "some pattern carries a clock");
    all.into_iter().for_each(check);
}

#[test]
fn clocks_agree_with_happened_before_over_random_runs() {
    with_clocks(|lesson| {
        let (mut ordered, mut concurrent, mut faulty) = (0, 0, 0);
        for number in 0..effort::cases(RUNS) {
            let mut rng = seeded_rng(0xec10, number);
            let base = random_link(lesson, Rules::MaybeOff, &mut rng);
            // Without these rules, a clock does not capture causality.
            let off = base.param("off").unwrap_or_default();
            if ["merge-clock", "count-events"].iter().any(|rule| off.contains(rule)) {
                continue;
            }
            let link = with_random_interventions(lesson, &base, &lesson.run(&base), 14, &mut rng);
            let trace = lesson.run(&link);
            let (more_ordered, more_concurrent) = compare(&link.to_string(), &trace);
            ordered += more_ordered;
            concurrent += more_concurrent;
            faulty += u64::from(!trace.fault_intervals.is_empty());
        }
        let name = lesson.about().name;
        assert!(
            ordered > effort::minimum(10_000) && concurrent > effort::minimum(10_000),
            "{name}: {ordered} and {concurrent}"
        );
        assert!(
            faulty > effort::minimum(50),
            "{name}: {faulty} runs with a crash, a pause or a cut"
        );
    });
}

#[test]
fn clocks_agree_with_happened_before_in_every_story() {
    with_clocks(|lesson| {
        for link in stories(lesson) {
            compare(&link.to_string(), &lesson.run(&link));
        }
    });
}

/// Only a node's own steps carry a clock. Message losses and interventions do not.
#[test]
fn every_step_has_a_clock_and_nothing_else_has() {
    with_clocks(|lesson| {
        for link in stories(lesson) {
            let trace = lesson.run(&link);
            for (at, record) in trace.records.iter().enumerate() {
                let intervention = record
                    .intervention
                    .map(|intervention| &trace.interventions[intervention as usize]);
                let has_no_effect =
                    intervention.is_some_and(|intervention| intervention.no_effect.is_some());
                let step = record.kind.runs_protocol_code() && !has_no_effect;
                assert_eq!(record.clock.is_some(), step, "{link}: event {at}, {}", record.text);
            }
        }
    });
}
