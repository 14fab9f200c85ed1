//! Declares the tests of the log readers, and the helpers that the tests share.

mod clock_hosts;
mod clock_tables;
mod columns;
mod counters_and_labels;
mod directions;
mod exporters;
mod labeled_times;
mod lanes;
mod loggers;
mod long_logs;
mod maelstrom;
mod helpers;
mod formats;
mod round_trip;
mod message_names;
mod misreads;
mod noise;
mod json_events;
mod malformed;
mod properties;
mod public_logs;
mod shiviz;
mod spans;
mod tables;
mod times;
mod timestamps;
mod wide;

use crate::Execution;
use lesson::run::trace::MessageOutcome;

/// Returns the events in order, as `host: text`.
fn events(execution: &Execution) -> Vec<String> {
    let trace = &execution.trace;
    let records = trace.records.iter().filter_map(|it| Some((trace.name(it.node?), &it.text)));
    records.map(|(host, text)| format!("{host}: {text}")).collect()
}

fn hosts(execution: &Execution) -> Vec<&str> {
    execution.trace.cast.iter().map(|info| info.name.as_str()).collect()
}

fn has_note(execution: &Execution, words: &str) -> bool {
    execution.notes.iter().any(|note| note.text.contains(words))
}

/// Returns the line number of each of the importer's notes. 0 stands for the whole log.
fn noted_lines(execution: &Execution) -> Vec<u32> {
    execution.notes.iter().map(|note| note.line).collect()
}

/// Returns the arrows as `alice 1 → bob 2`, where a number is an event's position at its host.
fn arrows(execution: &Execution) -> Vec<String> {
    let trace = &execution.trace;
    let mut counts = vec![0; trace.cast.len()];
    let mut names = Vec::new();
    for record in &trace.records {
        names.push(record.node.map_or(String::new(), |node| {
            counts[node.index()] += 1;
            format!("{} {}", trace.name(node), counts[node.index()])
        }));
    }
    let arrow = |message: &lesson::run::trace::Message| match message.outcome {
        MessageOutcome::Arrived(event) => {
            format!("{} → {}", names[message.send_event as usize], names[event as usize])
        }
        _ => panic!("{message:?}"),
    };
    let mut all: Vec<String> = trace.messages.iter().map(arrow).collect();
    all.sort();
    all
}

/// Returns the importer's notes as `<line number>: <text>`, with a `!` before contradictions.
fn notes(execution: &Execution) -> Vec<String> {
    let notes = execution.notes.iter();
    let prefix = |is_wrong: bool| if is_wrong { "! " } else { "" };
    notes
        .map(|note| format!("{}{}: {}", prefix(note.is_contradiction), note.line, note.text))
        .collect()
}

/// Asserts that causes precede their effects and that times never decrease.
fn assert_consistent(execution: &Execution) {
    let trace = &execution.trace;
    assert_eq!(execution.event_details.len(), trace.records.len());
    assert!(trace.records.is_sorted_by_key(|record| record.time));
    assert!(trace.messages.is_sorted_by_key(|message| message.send_event));
    for at in 0..=trace.last() {
        assert!(trace.predecessors(at).all(|reason| reason < at), "event {at}");
    }
}
