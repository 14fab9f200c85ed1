//! Judges the chapters' answers and remedies by the messages and notes of the untyped trace.

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use sim::NodeId;
use testing::stories::Asked;

/// Returns the event and the text of each note with this fact.
fn notes<'t>(trace: &'t Trace, fact: &str) -> Vec<(u32, &'t str)> {
    let records = (0..).zip(&trace.records);
    let all = records.flat_map(|(event, record)| record.notes.iter().map(move |it| (event, it)));
    all.filter(|(_, note)| note.fact_id == fact)
        .map(|(at, note)| (at, note.text.as_str()))
        .collect()
}

pub fn is_confirmed(trace: &Trace) -> bool {
    !notes(trace, "confirmed").is_empty()
}

/// Returns whether each answered read shows the allergy.
pub fn answers(trace: &Trace) -> Vec<bool> {
    notes(trace, "answered").iter().map(|(_, text)| text.contains("sees “penicillin”")).collect()
}

/// Returns the number of replies that the first request with this fact waits for.
fn needed(trace: &Trace, fact: &str) -> usize {
    let (_, text) = notes(trace, fact)[0];
    let (_, rest) = text.split_once("waits for ").expect("a number of replies");
    rest.split(' ').next().and_then(|number| number.parse().ok()).expect("a number")
}

fn clinics(trace: &Trace) -> impl Iterator<Item = NodeId> {
    let count = trace.cast.iter().filter(|info| info.kind == "clinic").count();
    (0..count as u16).map(NodeId)
}

/// Whether a message has brought v2 to `clinic` for storing, up to `event`.
fn has_write(trace: &Trace, clinic: NodeId, event: u32) -> bool {
    trace.messages.iter().any(|message| {
        let (kind, content) = message.label.split_once(' ').unwrap_or_default();
        let is_copy = ["WRITE", "REPAIR", "REPLAY", "SYNC"].contains(&kind);
        let has_arrived = matches!(message.outcome, MessageOutcome::Arrived(at) if at <= event);
        is_copy && content.contains("v2") && message.name.to == clinic && has_arrived
    })
}

fn is_down(trace: &Trace, clinic: NodeId, event: u32) -> bool {
    let mut outages =
        trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(clinic));
    outages.any(|it| it.start_event <= event && it.end_event.is_none_or(|to| event < to))
}

/// Whether enough running clinics lack the write to answer a read on their own.
fn can_miss(trace: &Trace, event: u32) -> bool {
    let is_old = |id: &NodeId| !has_write(trace, *id, event) && !is_down(trace, *id, event);
    clinics(trace).filter(is_old).count() >= needed(trace, "reads")
}

pub fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let can_miss = can_miss(trace, asked.event);
    let overlap = needed(trace, "reads") + needed(trace, "writes") > clinics(trace).count();
    match (asked.part, option) {
        ("another-clinic" | "finds-allergy", "No") => can_miss,
        ("another-clinic", _) => !can_miss,
        ("asks-every-clinic", "No") => !can_miss,
        ("asks-every-clinic", _) => can_miss,
        ("finds-allergy", "Yes, because quorums overlap") => {
            overlap && is_confirmed(trace) && answers(trace) == [true, true]
        }
        ("finds-allergy", "Yes, because she has seen it") => false,
        ("opens-again", _) => answers(trace).last() == Some(&(option == "The allergy")),
        _ => panic!("no oracle for “{}”", asked.question),
    }
}

pub fn has_problem(trace: &Trace, further_run: &str) -> bool {
    match further_run {
        "write-back-first" => !is_confirmed(trace) && answers(trace) == [true, false],
        // Its text calls the chapter's quorums the usual choice.
        "choose-quorums" => [needed(trace, "reads"), needed(trace, "writes")] == [3, 3],
        // It shows a problem of its own, which any two clinics can have.
        "two-writers" => clinics(trace).count() > 1,
        _ => panic!("no oracle for {further_run}"),
    }
}
