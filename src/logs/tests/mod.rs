//! Logs as people have them, and what is made of them.

mod columns;
mod find;
mod lab;
mod objects;
mod odd;
mod shiviz;
mod tables;

use crate::logs::Execution;
use crate::run::trace::Ending;

/// The arrows of an execution: `alice 1 → bob 2`, by the place of an event at its host.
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
    let arrow = |letter: &crate::run::trace::Message| match letter.ending {
        Ending::Arrived(event) => {
            format!("{} → {}", names[letter.sent_by as usize], names[event as usize])
        }
        _ => panic!("{letter:?}"),
    };
    let mut all: Vec<String> = trace.letters.iter().map(arrow).collect();
    all.sort();
    all
}

/// What is said of an execution: `12: …`, contradictions with a `!`.
fn notes(execution: &Execution) -> Vec<String> {
    let notes = execution.notes.iter();
    let sign = |is_wrong: bool| if is_wrong { "! " } else { "" };
    notes.map(|note| format!("{}{}: {}", sign(note.is_wrong), note.line, note.text)).collect()
}

/// Every reason of an event is an earlier one, and times never go back.
fn sound(execution: &Execution) {
    let trace = &execution.trace;
    assert_eq!(execution.told.len(), trace.records.len());
    assert!(trace.records.is_sorted_by_key(|record| record.time));
    assert!(trace.letters.is_sorted_by_key(|letter| letter.sent_by));
    for at in 0..=trace.last() {
        assert!(trace.reasons(at).all(|reason| reason < at), "event {at}");
    }
}
