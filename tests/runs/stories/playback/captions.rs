//! Checks that every pattern's captions have the structure that **Step** and the subtitles rely on,
//! with the finished text as an independent witness.

use super::*;
use lesson::run::Trace;
use lesson::run::trace::Record;
use view::narration::{
    are_alike, describe_event, first_caption_sentence, first_sentence, have_same_values,
};

/// Number of events that are checked in a run, and of earlier ones with which each is compared.
const EVENTS_MAX: u32 = 300;
const NEIGHBORS: u32 = 8;

fn check_events(check: fn(&Trace, u32) -> Option<String>) {
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        for link in [chapters(lesson), other_runs(lesson)].concat() {
            let trace = lesson.run(&link);
            let found = (0..=trace.last().min(EVENTS_MAX)).find_map(|event| check(&trace, event));
            faults.extend(found.map(|fault| format!("{link}: {fault}")));
        }
        faults
    });
}

fn full_text(record: &Record) -> String {
    record.notes.iter().fold(record.text.clone(), |all, note| format!("{all} {}", note.text))
}

fn alike_before(trace: &Trace, event: u32) -> impl Iterator<Item = u32> {
    (event.saturating_sub(NEIGHBORS)..event).filter(move |other| are_alike(trace, *other, event))
}

/// Whether `word` is the last of a node's name, as "B" is in "Clinic B".
fn ends_a_name(trace: &Trace, word: &str) -> bool {
    trace.cast.iter().any(|node| node.name.rsplit(' ').next() == Some(word))
}

#[test]
fn no_sentence_ends_inside_a_value() {
    check_events(|trace, event| {
        let record = trace.record(event);
        let first = first_caption_sentence(record);
        (record.caption.is_none() || first != first_sentence(&record.text)).then_some(first)
    });
}

#[test]
fn events_whose_numbers_differ_are_never_joined() {
    check_events(|trace, event| {
        let numbers = |event: u32| -> Vec<String> {
            let text = full_text(trace.record(event));
            let words = text.split([' ', ',', '.', ':', '\'', '’']);
            let is_number = |word: &&str| word.contains(|it: char| it.is_ascii_digit());
            words.filter(is_number).filter(|it| !ends_a_name(trace, it)).map(String::from).collect()
        };
        let mut joined =
            alike_before(trace, event).filter(|it| have_same_values(trace, *it, event));
        let other = joined.find(|other| numbers(*other) != numbers(event))?;
        Some(format!("events {other} and {event} are joined"))
    });
}

/// A name that a caption has as an ordinary value, and not as a node, would keep the two apart.
#[test]
fn events_that_differ_only_in_their_own_node_are_joined() {
    check_events(|trace, event| {
        let own = trace.record(event).node?;
        let is_same_elsewhere = |other: &u32| {
            let record = trace.record(*other);
            let is_peer = |node: &sim::NodeId| {
                *node != own && trace.cast[node.index()].kind == trace.cast[own.index()].kind
            };
            record.node.filter(is_peer).is_some_and(|peer| {
                full_text(record).replace(trace.name(peer), trace.name(own))
                    == full_text(trace.record(event))
            })
        };
        let mut peers = alike_before(trace, event).filter(is_same_elsewhere);
        let other = peers.find(|other| !have_same_values(trace, *other, event))?;
        Some(format!("events {other} and {event} are not joined"))
    });
}

#[test]
fn a_step_leaves_a_long_list_to_its_caption() {
    let trace = at("federated-query?centralised=on").trace.clone();
    let start = trace.record(0);
    assert!(start.notes.len() > 3, "{}", start.text);
    assert_eq!(describe_event(start), start.text);
}
