//! Explains in words how two selected events are related: one happened before the other, or they
//! are concurrent. The text gives the causal chain, compares the vector clocks, and says why if the
//! clocks disagree with the run. `crates/lesson/src/run/causality.rs` computes the relation itself.
//!
//! The happened-before relation is due to Lamport (1978). A causal chain between two events proves
//! that one happened before the other. Vector clocks are due to Fidge (1988) and Mattern (1989).

use super::columns::{Column, describe_order, order};
use crate::InspectorView;
use lesson::run::Trace;
use lesson::run::trace::{Record, RecordKind, Relation};
use lesson::text::capitalize;
use sim::time::NodeId;
use std::cmp::Ordering;
use view::Target;

/// The causal relation between the selected event and the compared event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRelation {
    /// The relation of the selected event to the compared one.
    pub relation: Relation,
    /// The two event numbers, in ascending order.
    pub events: (u32, u32),
    /// The relation as a sentence.
    pub sentence: String,
    /// The causal chain between the two events, including both. Empty if there is none.
    pub chain: Vec<u32>,
    /// The comparison of their clocks, or `None` if the run has no clocks or the events are the
    /// same.
    pub clock_comparison: Option<ClockComparison>,
}

/// A comparison of two events' vector clocks, checked against the causality recorded in the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClockComparison {
    /// The two clocks, entry by entry. Empty if an event has no clock.
    pub columns: Vec<Column>,
    /// The conclusion from the clocks, as a sentence.
    pub verdict: String,
    /// A sentence that says whether the trace confirms that conclusion, and if not, why.
    pub trace_confirmation: String,
    /// Whether the clocks and the trace agree.
    pub trace_agreement: Agreement,
}

/// Agreement between the vector clocks and the causality recorded in the trace.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Agreement {
    /// They agree.
    Agrees,
    /// One event caused the other, but the clocks cannot show it: the influence passed through a
    /// person or through a node without a clock.
    HiddenFromClocks,
    /// An event has no clock.
    ClockMissing,
    /// They contradict each other, which means that the pattern maintains its clocks incorrectly.
    Differs,
}

impl InspectorView<'_> {
    /// Returns the relation between the selected event and the compared event.
    pub fn event_relation(self) -> Option<EventRelation> {
        match (self.selected(), self.selection().compared_event()) {
            (Some(Target::Event(a)), Some(b)) => Some(event_relation(self.trace(), a, b)),
            _ => None,
        }
    }
}

/// Returns the causal relation between events `a` and `b`.
pub fn event_relation(trace: &Trace, a: u32, b: u32) -> EventRelation {
    let relation = trace.causal_relation(a, b);
    let (first, second) = (a.min(b), a.max(b));
    let chain = trace.causal_chain(first, second).unwrap_or_default();
    let sentence = match relation {
        Relation::Same => format!("Both are event {a}."),
        Relation::Concurrent => format!(
            "Events {first} and {second} are concurrent: neither could have known of the other."
        ),
        Relation::Before | Relation::After => {
            format!(
                "Event {first} happened before event {second}, {}: it may have influenced it.",
                describe_chain(trace, &chain)
            )
        }
    };
    let clocks = (first != second && !trace.clock_nodes().is_empty())
        .then(|| clocks(trace, first, second, !chain.is_empty()));
    EventRelation { relation, events: (first, second), sentence, chain, clock_comparison: clocks }
}

/// Describes how the events in `chain` are connected: by messages, by a person's actions, or only
/// by their order at one node.
fn describe_chain(trace: &Trace, chain: &[u32]) -> String {
    let (mut messages, mut people) = (0, 0);
    for pair in chain.windows(2) {
        let after = trace.record(pair[1]);
        if is_via_person(trace, pair[0], pair[1]) {
            people += 1;
        } else if after.kind == RecordKind::Deliver && crosses(trace, pair[0], pair[1]) {
            messages += 1;
        }
    }
    match (messages, people) {
        (0, 0) => "at the same node".to_string(),
        (1, 0) => "through one message".to_string(),
        (0, _) => "through a person who saw one event and caused the other".to_string(),
        (many, 0) => format!("through a chain of {many} messages"),
        (1, _) => "through one message and a person".to_string(),
        (many, _) => format!("through {many} messages and a person"),
    }
}

/// Whether `before` directly causes `after` at a different node.
fn crosses(trace: &Trace, before: u32, after: u32) -> bool {
    let (earlier, later) = (trace.record(before), trace.record(after));
    let follows =
        later.cause == Some(before) || trace.extra_causal_edges(after).contains(&(after, before));
    follows && earlier.node != later.node
}

/// Whether `after` is an intervention that a person made after observing `before` at another node.
fn is_via_person(trace: &Trace, before: u32, after: u32) -> bool {
    let is_intervention = matches!(
        trace.record(after).kind,
        RecordKind::Command | RecordKind::Fault | RecordKind::MessageFault
    );
    is_intervention && crosses(trace, before, after)
}

/// Compares the clocks of two events. `happened_before` says whether `first` really happened before
/// `second`, according to the trace.
fn clocks(trace: &Trace, first: u32, second: u32, happened_before: bool) -> ClockComparison {
    let (Some(one), Some(other)) = (trace.clock_entries(first), trace.clock_entries(second)) else {
        return missing_clocks(trace, first, second);
    };
    let entries = trace.clock_nodes().iter().zip(one.into_iter().zip(other));
    let column = |(node, (first, second)): (&NodeId, (u64, u64))| Column {
        label: trace.cast[node.index()].code.clone(),
        first,
        second,
    };
    let columns: Vec<Column> = entries.map(column).collect();
    let order = order(&columns);
    let (trace_agreement, trace_confirmation) = match (order, happened_before) {
        (Some(Ordering::Less), true) | (None, false) => {
            (Agreement::Agrees, "The clocks say the same as the run's own record.".to_string())
        }
        (Some(Ordering::Less), false) => {
            (Agreement::Differs, format!("But nothing led from event {first} to event {second}."))
        }
        (_, true) => match hidden_channel(trace, first, second) {
            Some(explanation) => (Agreement::HiddenFromClocks, explanation),
            None => (
                Agreement::Differs,
                format!(
                    "But event {first} happened before event {second}: a step was not counted, or \
                     a clock was not merged."
                ),
            ),
        },
        (Some(Ordering::Equal), false) => (
            Agreement::Differs,
            "But these are two events, and neither led to the other: a step was not counted."
                .to_string(),
        ),
        (Some(Ordering::Greater), false) => {
            (Agreement::Differs, format!("But event {second} came later, so it cannot be a cause."))
        }
    };
    let conclusion = match order {
        Some(Ordering::Less) => format!(": event {first} happened before event {second}."),
        Some(Ordering::Greater) => format!(": event {second} happened before event {first}."),
        Some(Ordering::Equal) => ": equal, as if they were one event.".to_string(),
        None => ": concurrent.".to_string(),
    };
    let verdict = capitalize(&(describe_order(&columns) + &conclusion));
    ClockComparison { columns, verdict, trace_confirmation, trace_agreement }
}

/// Explains why the clocks cannot show that `first` happened before `second`: every causal path
/// passes through a person or a node without a clock. Returns `None` if some path carries clocks
/// all the way.
fn hidden_channel(trace: &Trace, first: u32, second: u32) -> Option<String> {
    let has_clock =
        |at: u32| trace.record(at).node.is_some_and(|node| trace.keeps_vector_clock(node));
    if has_path(trace, first, second, |a, b| {
        !is_via_person(trace, a, b) && has_clock(a) && has_clock(b)
    }) {
        return None;
    }
    if !has_path(trace, first, second, |a, b| !is_via_person(trace, a, b)) {
        return Some(
            "But a person saw one event and caused the other, and no clock in the system \
             records that."
                .to_string(),
        );
    }
    let chain = trace.causal_chain(first, second)?;
    let clockless =
        |at: &u32| trace.record(*at).node.filter(|node| !trace.keeps_vector_clock(*node));
    let through = chain.iter().find_map(clockless);
    let through = through.map_or("another node", |node| trace.name(node));
    Some(format!("But the path goes through {through}, which keeps no clock."))
}

/// Whether there is a causal path from `first` to `second` whose edges all satisfy `carries`.
fn has_path(trace: &Trace, first: u32, second: u32, carries: impl Fn(u32, u32) -> bool) -> bool {
    let mut reached = vec![false; (second - first) as usize + 1];
    reached[(second - first) as usize] = true;
    for at in (first + 1..=second).rev() {
        if reached[(at - first) as usize] {
            let causes = trace.predecessors(at).filter(|cause| (first..at).contains(cause));
            for cause in causes.filter(|cause| carries(*cause, at)) {
                reached[(cause - first) as usize] = true;
            }
        }
    }
    reached[0]
}

fn missing_clocks(trace: &Trace, first: u32, second: u32) -> ClockComparison {
    let lacks = [first, second].into_iter().filter(|at| trace.record(*at).clock.is_none());
    let why = |at: u32| match trace.record(at) {
        Record { node: Some(node), kind, .. } if kind.runs_protocol_code() => {
            format!("event {at} has no clock: {} keeps none", trace.name(*node))
        }
        _ => format!("event {at} has no clock: it is not a step of a node"),
    };
    let verdict = capitalize(&lacks.map(why).collect::<Vec<String>>().join("; ")) + ".";
    let trace_confirmation = "Only the run's own record can tell.".to_string();
    ClockComparison {
        columns: Vec::new(),
        verdict,
        trace_confirmation,
        trace_agreement: Agreement::ClockMissing,
    }
}
