//! Tells which events are of one kind. It compares facts, ids and the types of messages, which the
//! JSON export fixes, so rewording a sentence changes no step.

use lesson::run::Trace;
use lesson::run::trace::{Record, RecordKind};

/// The most events between two turns of a periodic timer.
const PERIOD_MAX: usize = 100;

/// Whether two events have the same kind, pseudocode lines, facts and types of messages.
pub fn are_alike(trace: &Trace, one: u32, other: u32) -> bool {
    let (first, second) = (trace.record(one), trace.record(other));
    let types = |record: &Record| {
        [record.message, record.sent.first().copied()]
            .map(|id| Some(trace.messages[id? as usize].type_name()))
    };
    first.kind == second.kind
        && first.pseudocode_lines == second.pseudocode_lines
        && first
            .notes
            .iter()
            .map(|note| note.fact_id)
            .eq(second.notes.iter().map(|note| note.fact_id))
        && types(first) == types(second)
        && trace.fault_kind(one) == trace.fault_kind(other)
}

/// Whether `event` is a timer that does again what its node did last, as when it sends heartbeats.
pub fn is_periodic(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    let mut earlier = (0..event).rev().take(PERIOD_MAX);
    let previous = earlier.find(|it| trace.record(*it).node == record.node);
    record.kind == RecordKind::Timer && previous.is_some_and(|it| are_alike(trace, it, event))
}

/// Whether `record` is a request or a fault, which no earlier picture announces.
pub fn is_intervention(record: &Record) -> bool {
    matches!(record.kind, RecordKind::Command | RecordKind::Fault | RecordKind::MessageFault)
}
