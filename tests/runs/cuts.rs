//! Tests cuts on random runs of every pattern: a cut is consistent exactly when it is closed under
//! happened-before, and the causal order of events matches the records.

use lesson::run::trace::{MessageOutcome, RecordKind, Relation};
use lesson::run::{Cut, Trace};
use rand_pcg::Pcg32;
use sim::NodeId;
use sim::random::uniform_below;
use test_catalog::catalog;
use testing::support::{Rules, pick, random_link, seeded_rng, with_random_interventions};

const SEED: u64 = 0x0c07;

/// Maximum run length. Longer runs are skipped, because every event is compared with every other.
const EVENTS: u32 = 400;

/// Returns short random runs of every pattern, some with node and message faults. `full` is
/// the number of runs per pattern at full effort.
fn runs(full: u64) -> Vec<(String, Trace)> {
    let mut runs = Vec::new();
    for (number, lesson) in (0..).zip(catalog().iter()) {
        for round in 0..effort::cases(full) {
            let rng = &mut seeded_rng(SEED, number * 1_000 + round);
            let base = random_link(lesson, Rules::MaybeOff, rng);
            let trace = lesson.run_within(&base, EVENTS + 1);
            let link = with_random_interventions(lesson, &base, &trace, 8, rng);
            let trace = lesson.run_within(&link, EVENTS + 1);
            if trace.records.len() <= EVENTS as usize {
                runs.push((link.to_string(), trace));
            }
        }
    }
    assert!(!runs.is_empty());
    runs
}

/// Returns a vertical cut, one that is vertical except at one node, or an arbitrary one.
fn random_cut(trace: &Trace, rng: &mut Pcg32) -> Cut {
    let events = u64::from(trace.last()) + 1;
    let around = uniform_below(rng, events);
    let mut cut = Cut::at(trace, around as u32);
    for node in (0..trace.cast.len() as u16).map(NodeId) {
        let near = (around + uniform_below(rng, 13)).saturating_sub(6).min(events - 1);
        match uniform_below(rng, 4) {
            0 => cut = cut.with_frontier(node, near as u32),
            1 if around.is_multiple_of(2) => {
                cut = cut.with_frontier(node, uniform_below(rng, events) as u32)
            }
            _ => {}
        }
    }
    // Include the arrival of a message whose send may be outside the cut.
    if let (0, false) = (uniform_below(rng, 3), trace.messages.is_empty()) {
        let message = pick(rng, &trace.messages);
        if let MessageOutcome::Arrived(event) = message.outcome {
            let before = message.send_event.saturating_sub(1);
            cut =
                cut.with_frontier(message.name.from, before).with_frontier(message.name.to, event);
        }
    }
    cut
}

/// Whether the cut is consistent by the textbook definition: it contains every node event in the
/// causal past of its events.
fn is_causally_closed(trace: &Trace, cut: &Cut) -> bool {
    let at_a_node = |at: &u32| {
        let record = trace.record(*at);
        record.node.is_some() && record.kind != RecordKind::Lost
    };
    (0..=trace.last()).filter(|at| at_a_node(at) && cut.contains(trace, *at)).all(|at| {
        trace.causal_past(at).iter().filter(|p| at_a_node(p)).all(|p| cut.contains(trace, *p))
    })
}

#[test]
fn a_cut_is_consistent_when_it_is_closed_under_happened_before() {
    let (mut yes, mut no) = (0_u32, 0);
    for (number, (link, trace)) in (0..).zip(&runs(60)) {
        let rng = &mut seeded_rng(SEED + 1, number);
        for _ in 0..12 {
            let cut = random_cut(trace, rng);
            let judged = cut.check_consistency(trace);
            assert_eq!(
                judged.consistent,
                is_causally_closed(trace, &cut),
                "{link} cut at {}",
                cut.text()
            );
            let sentence = judged.sentence(trace);
            assert_eq!(sentence.starts_with("Consistent: "), judged.consistent, "{sentence}");
            assert_eq!(Cut::read(trace, &cut.text()), Some(cut));
            if judged.consistent { yes += 1 } else { no += 1 }
        }
    }
    assert!(
        yes.min(no) > effort::minimum(100),
        "{yes} consistent and {no} not: too few of one kind"
    );
}

#[test]
fn a_vertical_cut_is_consistent_and_its_channels_hold_what_is_in_flight() {
    for (link, trace) in &runs(20) {
        for at in 0..=trace.last() {
            let judged = Cut::at(trace, at).check_consistency(trace);
            assert!(judged.consistent, "{link} at {at}");
            let in_flight: Vec<u32> = trace.in_flight(at).map(|(id, _)| id).collect();
            assert_eq!(judged.in_flight_messages, in_flight, "{link} at {at}");
        }
    }
}

#[test]
fn every_event_is_sorted_into_past_future_and_concurrent() {
    for (link, trace) in &runs(10) {
        let rng = &mut seeded_rng(SEED + 2, 0);
        let chosen = uniform_below(rng, u64::from(trace.last()) + 1) as u32;
        let (past, future) = (trace.causal_past(chosen), trace.causal_future(chosen));
        for (at, relation) in (0..).zip(trace.causal_relations(chosen)) {
            assert_eq!(relation, trace.causal_relation(at, chosen), "{link}: {at} and {chosen}");
            let expected = match (past.contains(&at), future.contains(&at)) {
                (true, true) => Relation::Same,
                (true, false) => Relation::Before,
                (false, true) => Relation::After,
                (false, false) => Relation::Concurrent,
            };
            assert_eq!(relation, expected, "{link}: {at} and {chosen}");
            let chain = trace.causal_chain(at, chosen);
            assert_eq!(chain.is_some(), relation == Relation::Before, "{link}: {at}, {chosen}");
            let Some(chain) = chain else { continue };
            assert_eq!((chain.first(), chain.last()), (Some(&at), Some(&chosen)));
            let linked = |pair: &[u32]| trace.predecessors(pair[1]).any(|reason| reason == pair[0]);
            assert!(chain.windows(2).all(linked), "{link}: {chain:?}");
        }
    }
}

#[test]
fn messages_are_sorted_by_send_event() {
    for (link, trace) in &runs(40) {
        let sorted = trace.messages.windows(2).all(|pair| pair[0].send_event <= pair[1].send_event);
        assert!(sorted, "{link}");
        for at in 0..=trace.last() {
            let in_flight = (0..).zip(&trace.messages).filter(|(_, message)| {
                let open = match message.outcome {
                    MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => event > at,
                    MessageOutcome::InFlight(_) => true,
                };
                message.send_event <= at && open
            });
            let in_flight: Vec<u32> = in_flight.map(|(id, _)| id).collect();
            let found: Vec<u32> = trace.in_flight(at).map(|(id, _)| id).collect();
            assert_eq!(found, in_flight, "{link} at {at}");
        }
    }
}
