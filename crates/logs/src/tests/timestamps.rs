//! Tests vector clocks and Lamport timestamps against their definitions, on random diagrams that
//! are typed as a table.

use super::helpers::open;
use crate::timestamps::{lamport_timestamp, vector_clock, with_vector_clocks};
use lesson::run::Trace;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;

const HOSTS: [&str; 4] = ["A", "B", "C", "D"];

/// An event of a diagram, with the clocks that the textbook's rules give it.
#[derive(Clone, Debug, Default)]
struct Event {
    host: usize,
    /// The table's cells for the text and the message ID.
    text: String,
    message: String,
    vector: [u64; HOSTS.len()],
    lamport: u32,
    /// The indexes of all events that happened before it.
    past: Vec<usize>,
}

/// Plays `steps`, each of which is a host, an action and a choice of message. A message may be
/// overtaken, received by several hosts, or never received.
fn diagram(steps: &[(usize, u8, Index)]) -> Vec<Event> {
    let mut events: Vec<Event> = Vec::new();
    for (number, (host, action, choice)) in steps.iter().enumerate() {
        let has_seen = |id: &str| events.iter().any(|it| it.host == *host && it.message == id);
        let is_receivable =
            |at: &usize| events[*at].text.starts_with("sends") && !has_seen(&events[*at].message);
        let receivable: Vec<usize> = (0..number).filter(is_receivable).collect();
        let send = (*action >= 3 && !receivable.is_empty()).then(|| *choice.get(&receivable));
        let (verb, message) = match send {
            Some(send) => ("receives", events[send].message.clone()),
            None if *action == 0 => ("works", String::new()),
            None => ("sends", format!("m{number}")),
        };
        let text = format!("{verb} e{number}");
        let mut event = Event { host: *host, text, message, ..Event::default() };
        for at in events.iter().rposition(|it| it.host == *host).into_iter().chain(send) {
            let earlier = &events[at];
            event.vector = std::array::from_fn(|it| event.vector[it].max(earlier.vector[it]));
            event.lamport = event.lamport.max(earlier.lamport);
            event.past.extend(earlier.past.iter().copied().chain([at]));
        }
        event.past.sort_unstable();
        event.past.dedup();
        event.vector[*host] += 1;
        event.lamport += 1;
        events.push(event);
    }
    events
}

fn table<'e>(events: impl Iterator<Item = &'e Event>) -> String {
    let rows = events.map(|it| format!("{},{},{}\n", HOSTS[it.host], it.text, it.message));
    format!("host,event,message_id\n{}", rows.collect::<String>())
}

fn number_of(trace: &Trace, event: &Event) -> u32 {
    (1..=trace.last()).find(|at| trace.record(*at).text == event.text).expect("every event")
}

/// Returns the vector clock of `event` in the order of `HOSTS`.
fn vector_of(trace: &Trace, event: &Event) -> [u64; HOSTS.len()] {
    let clock = vector_clock(trace, number_of(trace, event));
    HOSTS.map(|name| clock.iter().find(|it| trace.name(it.0) == name).map_or(0, |it| it.1))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: effort::cases(400) as u32,
        rng_seed: RngSeed::Fixed(1978),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn clocks_follow_the_textbook_rules_however_the_rows_are_ordered(
        steps in vec((0..HOSTS.len(), 0..6_u8, any::<Index>()), 2..30),
    ) {
        let events = diagram(&steps);
        let mut by_host: Vec<&Event> = events.iter().collect();
        by_host.sort_by_key(|event| event.host);
        for text in [table(events.iter()), table(by_host.into_iter())] {
            let trace = open(&text).trace;
            let stamped = with_vector_clocks(&trace).expect("a small log without clocks");
            for event in &events {
                prop_assert_eq!(vector_of(&trace, event), event.vector, "{}", &text);
                prop_assert_eq!(vector_of(&stamped, event), event.vector, "{}", &text);
                let number = number_of(&trace, event);
                prop_assert_eq!(lamport_timestamp(&trace, number), event.lamport, "{}", &text);
                prop_assert!(stamped.clock_entries(number).is_some());
            }
        }
    }

    #[test]
    fn vectors_are_ordered_exactly_as_their_events_and_timestamps_respect_that_order(
        steps in vec((0..HOSTS.len(), 0..6_u8, any::<Index>()), 2..20),
    ) {
        let events = diagram(&steps);
        let trace = open(table(events.iter())).trace;
        let timestamp = |event| lamport_timestamp(&trace, number_of(&trace, event));
        for (at, first) in events.iter().enumerate() {
            for second in &events {
                let (one, other) = (vector_of(&trace, first), vector_of(&trace, second));
                let is_smaller = one != other && one.iter().zip(&other).all(|(a, b)| a <= b);
                prop_assert_eq!(is_smaller, second.past.contains(&at));
                prop_assert!(!is_smaller || timestamp(first) < timestamp(second));
            }
        }
    }
}

#[test]
fn a_log_keeps_the_vector_clocks_that_it_states() {
    let log = "asks\na {\"a\":1}\nasks again\na {\"a\":5}\nanswers\nb {\"a\":5, \"b\":1}\n";
    let trace = open(log).trace;
    let counts: Vec<u64> = vector_clock(&trace, 3).into_iter().map(|(_, count)| count).collect();
    assert_eq!(counts, [5, 1]);
    assert_eq!(lamport_timestamp(&trace, 3), 3);
    assert!(with_vector_clocks(&trace).is_none());
}

#[test]
fn an_event_of_a_long_log_has_its_clocks_although_the_diagram_has_none() {
    let rows: String = (1..=600).map(|at| format!("h{},works on {at}\n", at % 2)).collect();
    let trace = open(format!("host,event\n{rows}")).trace;
    assert!(with_vector_clocks(&trace).is_none());
    let counts: Vec<u64> = vector_clock(&trace, 599).into_iter().map(|(_, count)| count).collect();
    assert_eq!((counts.iter().sum::<u64>(), lamport_timestamp(&trace, 599)), (300, 300));
}

/// Returns the vector of the last event, as in `P1=2 P2=1`.
fn last_vector(trace: &Trace) -> String {
    let entries = vector_clock(trace, trace.last()).into_iter();
    entries
        .map(|(node, count)| format!("{}={count}", trace.name(node)))
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn a_computed_vector_lists_the_hosts_by_name() {
    let trace = open("host,event\nP10,works\nP1,sends m1\nP3,works\nP2,receives m1\n").trace;
    assert_eq!(last_vector(&trace), "P1=1 P2=1 P3=0 P10=0");
    assert_eq!(last_vector(&with_vector_clocks(&trace).expect("clocks")), "P1=1 P2=1 P3=0 P10=0");
}

#[test]
fn a_stated_vector_keeps_its_order_and_a_named_one_is_sorted() {
    let lists = "host;event;clock\nP1;a;[1,0,0]\nP3;b;[0,0,1]\nP1;c;[2,0,0]\nP2;d;[2,1,0]\n";
    assert_eq!(last_vector(&open(lists).trace), "P1=2 P2=1 P3=0");
    assert_eq!(last_vector(&open(lists.replace("P1", "Z")).trace), "Z=2 P2=1 P3=0");
    let saved = crate::export::json(&open(lists)).expect("a document");
    assert_eq!(last_vector(&open(saved).trace), "P1=2 P2=1 P3=0");
    let named = "host;event;clock\nP3;a;P3:1\nP1;b;P1:1\nP2;c;P3:1 P2:1\n";
    assert_eq!(last_vector(&open(named).trace), "P1=0 P2=1 P3=1");
}
