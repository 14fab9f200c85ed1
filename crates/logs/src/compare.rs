//! Compares two executions (runs of a logged system). An event is flagged as "only here" if the
//! other execution has no counterpart with the same host and text.

use super::Execution;
use lesson::inspect::Tone;
use lesson::run::Trace;
use lesson::run::imported::ImportedRun;
use lesson::run::trace::EventNote;
use sim::sorted::sort_by;
use std::cmp::Ordering;
use std::rc::Rc;

/// The flag on an event that the other execution lacks.
const FLAG: &str = "only here";

/// The difference between two executions, as sorted event numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExecutionDiff {
    /// Events that only the first execution has.
    pub only_in_first: Vec<u32>,
    /// Events that only the second execution has.
    pub only_in_second: Vec<u32>,
    /// Number of events that both executions have.
    pub shared_count: usize,
}

/// Returns the events that only one of two executions has. Two events are equal if they have the
/// same host and text. Repetitions count: if an event occurs three times in one execution and once
/// in the other, its two extra occurrences are returned.
pub fn compare(first: &Execution, second: &Execution) -> ExecutionDiff {
    let (one, other) = (SortedEvents::of(first), SortedEvents::of(second));
    let mut difference = ExecutionDiff::default();
    let (mut a, mut b) = (one.order.as_slice(), other.order.as_slice());
    while let (Some(left), Some(right)) = (a.first(), b.first()) {
        match one.key(*left).cmp(&other.key(*right)) {
            Ordering::Less => {
                difference.only_in_first.push(*left);
                a = &a[1..];
            }
            Ordering::Greater => {
                difference.only_in_second.push(*right);
                b = &b[1..];
            }
            Ordering::Equal => {
                difference.shared_count += 1;
                (a, b) = (&a[1..], &b[1..]);
            }
        }
    }
    difference.only_in_first.extend(a);
    difference.only_in_second.extend(b);
    for only in [&mut difference.only_in_first, &mut difference.only_in_second] {
        sort_by(only, Ord::cmp);
    }
    difference
}

/// An execution's events, sorted by host and text.
struct SortedEvents<'e> {
    trace: &'e Trace,
    order: Vec<u32>,
}

impl<'e> SortedEvents<'e> {
    fn of(execution: &'e Execution) -> SortedEvents<'e> {
        let trace = &execution.trace;
        let mut events = SortedEvents { trace, order: Vec::new() };
        let mut order: Vec<u32> = (1..=trace.last()).collect();
        sort_by(&mut order, |a, b| events.key(*a).cmp(&events.key(*b)));
        events.order = order;
        events
    }

    fn key(&self, at: u32) -> (&'e str, &'e str) {
        let record = self.trace.record(at);
        (record.node.map_or("", |node| self.trace.name(node)), &record.text)
    }
}

/// Returns the execution's trace with a flag on each event in `only`.
pub fn trace_with_flagged_events(execution: &Execution, only: &[u32]) -> Rc<Trace> {
    let mut imported = ImportedRun::from_trace(&execution.trace);
    for at in only {
        let record = &mut imported.records[*at as usize];
        let Some(node) = record.node else { continue };
        let flag_label = Some(FLAG.to_string());
        let text = String::new();
        record.notes.push(EventNote {
            node,
            fact_id: "",
            caption: None,
            text,
            flag_label,
            tone: Tone::Warn,
        });
    }
    Rc::new(imported.into_trace())
}
