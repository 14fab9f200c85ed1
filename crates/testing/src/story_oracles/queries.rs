//! Trace queries for the oracles of all patterns: notes, messages, intervals and metrics.

use lesson::run::Trace;
use lesson::run::trace::{
    FaultIntervalKind, Message, MessageOutcome, StateInterval, VerdictStatus,
};
use lesson::select::{Evidence, Selector};
use sim::NodeId;

/// Returns the events that match a [selector](lesson::select), such as `gets=ACK at=C`.
#[track_caller]
pub fn select(trace: &Trace, selector: &str) -> impl DoubleEndedIterator<Item = u32> + use<> {
    let selector = Selector::parse(selector.split(' '), &trace.algorithm).expect("a known key");
    let evidence = Evidence::of(trace);
    let all = (0..=trace.last()).filter(|event| evidence.holds(&selector.conditions, *event));
    all.collect::<Vec<_>>().into_iter()
}

/// Returns the events at which `fact` was announced.
pub fn announced(trace: &Trace, fact: &str) -> impl Iterator<Item = u32> {
    let all = (0..).zip(&trace.records);
    all.filter(move |(_, it)| it.notes.iter().any(|note| note.fact_id == fact)).map(|(at, _)| at)
}

/// Whether event `at` announced any of `facts`.
pub fn announces(trace: &Trace, at: u32, facts: &[&str]) -> bool {
    trace.record(at).notes.iter().any(|note| facts.contains(&note.fact_id))
}

/// Parses the number that follows `prefix` in `text`.
pub fn number_after(text: &str, prefix: &str) -> Option<u32> {
    let rest = text.split_once(prefix)?.1;
    let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
    rest[..end].parse().ok()
}

/// Returns the exported name of a message, which is the first word of its label that is not a
/// count. Unlike the titles on the page, exported labels are never reworded.
pub fn name_of(message: &Message) -> &str {
    let name = message.label.split(' ').find(|word| word.parse::<u64>().is_err());
    name.unwrap_or(&message.label)
}

/// Returns the send event of the first message that satisfies `predicate`.
pub fn first_sent(trace: &Trace, predicate: impl Fn(&Message) -> bool) -> Option<u32> {
    trace.messages.iter().find(|message| predicate(message)).map(|message| message.send_event)
}

/// Returns every delivered message with its delivery event, in order of arrival.
pub fn arrivals(trace: &Trace) -> impl Iterator<Item = (u32, &Message)> {
    let all = (0..).zip(&trace.records);
    let all = all.filter_map(|(at, it)| Some((at, &trace.messages[it.message? as usize])));
    all.filter(|(at, message)| message.outcome == MessageOutcome::Arrived(*at))
}

/// Returns the start of the first fault interval whose kind satisfies `predicate`.
pub fn first_fault_interval(
    trace: &Trace,
    predicate: impl Fn(&FaultIntervalKind) -> bool,
) -> Option<u32> {
    trace
        .fault_intervals
        .iter()
        .find(|interval| predicate(&interval.kind))
        .map(|interval| interval.start_event)
}

/// Returns the start of the first bar that satisfies `predicate`.
pub fn first_bar(trace: &Trace, predicate: impl Fn(&StateInterval) -> bool) -> Option<u32> {
    trace
        .state_intervals
        .iter()
        .find(|interval| predicate(interval))
        .map(|interval| interval.start_event)
}

/// Returns the nodes of the given kind.
pub fn of_kind(trace: &Trace, kind: &str) -> Vec<NodeId> {
    let ids = (0..).map(NodeId).zip(&trace.cast);
    ids.filter(|(_, info)| info.kind == kind).map(|(id, _)| id).collect()
}

/// Returns the downtimes of `nodes`, each with its start and end events.
pub fn downtimes(trace: &Trace, nodes: &[NodeId]) -> Vec<(NodeId, u32, Option<u32>)> {
    let all = trace.fault_intervals.iter().filter_map(|interval| match interval.kind {
        FaultIntervalKind::Down(node) if nodes.contains(&node) => {
            Some((node, interval.start_event, interval.end_event))
        }
        _ => None,
    });
    all.collect()
}

/// Returns the event at which a guarantee was violated, if the reason satisfies `predicate`.
pub fn violation(trace: &Trace, name: &str, predicate: impl Fn(&str) -> bool) -> Option<u32> {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.name == name).expect("a property");
    match &verdict.status {
        VerdictStatus::Broken(event, why) if predicate(why) => Some(*event),
        _ => None,
    }
}

/// Returns the first violation of a promised guarantee whose kind satisfies `predicate`.
pub fn first_violation(trace: &Trace, predicate: impl Fn(&str) -> bool) -> Option<u32> {
    let promised = trace.verdicts.iter().filter(|it| it.promised.is_ok() && predicate(it.when));
    let broken = promised.filter_map(|verdict| match verdict.status {
        VerdictStatus::Broken(event, _) => Some(event),
        _ => None,
    });
    broken.min()
}

/// Returns a metric of the run, or 0 if it has no value.
pub fn metric_value(trace: &Trace, name: &str) -> f64 {
    let metric = trace.metrics.iter().find(|metric| metric.name == name);
    metric.unwrap_or_else(|| panic!("no metric is called {name}")).value.unwrap_or_default()
}

/// Returns the last event if a metric is positive, because metrics are known only at the end.
pub fn end_if_positive(trace: &Trace, name: &str) -> Option<u32> {
    (metric_value(trace, name) > 0.0).then_some(trace.last())
}
