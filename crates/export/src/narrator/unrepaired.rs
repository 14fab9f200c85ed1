//! Tells what is still down, paused, cut off or held back when the run ends.

use super::part;
use lesson::kit::words::{english_list, pluralize};
use lesson::run::trace::{FaultIntervalKind, MessageOutcome, StoryPart, Trace};
use sim::SortedSet;
use sim::time::NodeId;

pub(super) const UNREPAIRED: &str = "fault-unrepaired";

/// A connection, as its sender and receiver.
type Connection = (NodeId, NodeId);

/// Returns the part about the faults that last to the end of the run, if there are any.
pub(super) fn unrepaired(trace: &Trace) -> Option<StoryPart> {
    let (mut down, mut paused, mut cut) = (Vec::new(), Vec::new(), Vec::new());
    for interval in trace.fault_intervals.iter().filter(|interval| interval.end_event.is_none()) {
        match &interval.kind {
            FaultIntervalKind::Down(node) => down.push(*node),
            FaultIntervalKind::Paused(node) => paused.push(*node),
            FaultIntervalKind::Cut(pairs) => cut.extend(pairs),
            FaultIntervalKind::ClockSkewed(_) | FaultIntervalKind::SlowDisk(_) => {}
        }
    }
    let isolated = isolated_nodes(trace, &cut);
    cut.retain(|(from, to)| from != to && !isolated.contains(from) && !isolated.contains(to));
    let sentences = [
        still(trace, &down, "down"),
        still(trace, &paused, "paused"),
        still(trace, &isolated, "cut off"),
        cut_connections(trace, &cut),
        held_messages(trace),
    ];
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();
    let text = (!sentences.is_empty()).then(|| sentences.join(" "))?;
    Some(part(UNREPAIRED, "What is not repaired", text, trace.last()))
}

/// Returns the nodes that `cut` separates from all others, in both directions. Of two nodes,
/// neither counts as the one that is cut off.
pub(super) fn isolated_nodes(trace: &Trace, cut: &[Connection]) -> Vec<NodeId> {
    let cut: SortedSet<Connection> = cut.iter().copied().collect();
    let nodes = (0..).map(NodeId).take(trace.cast.len());
    let are_separated = |one, other| cut.contains(&(one, other)) && cut.contains(&(other, one));
    let is_isolated =
        |node: &NodeId| nodes.clone().all(|other| other == *node || are_separated(*node, other));
    nodes.clone().filter(|node| trace.cast.len() > 2 && is_isolated(node)).collect()
}

fn still(trace: &Trace, nodes: &[NodeId], state: &str) -> Option<String> {
    let verb = if nodes.len() == 1 { "is" } else { "are" };
    (!nodes.is_empty()).then(|| format!("{} {verb} still {state}.", names(trace, nodes)))
}

/// Names the receivers that the first sender cannot reach, with the senders that share them. Of a
/// partition, that describes both sides. Other cuts are only counted.
fn cut_connections(trace: &Trace, cut: &[Connection]) -> Option<String> {
    let all: SortedSet<Connection> = cut.iter().copied().collect();
    let (first, _) = *all.iter().next()?;
    let receivers: Vec<NodeId> = all.iter().filter(|it| it.0 == first).map(|it| it.1).collect();
    let reaches_none = |from: &NodeId| receivers.iter().all(|to| all.contains(&(*from, *to)));
    let senders: Vec<NodeId> =
        (0..).map(NodeId).take(trace.cast.len()).filter(reaches_none).collect();
    let is_named = |from, to| senders.contains(from) && receivers.contains(to);
    if !all.iter().all(|(from, to)| is_named(from, to) || is_named(to, from)) {
        return Some(format!("{} connections are still cut.", all.len()));
    }
    Some(format!("{} still cannot reach {}.", names(trace, &senders), names(trace, &receivers)))
}

fn held_messages(trace: &Trace) -> Option<String> {
    let held = trace
        .messages
        .iter()
        .filter(|it| it.held_at.is_some() && it.outcome == MessageOutcome::InFlight(None));
    let count = held.count() as u64;
    let verb = if count == 1 { "is" } else { "are" };
    (count > 0).then(|| format!("{} {verb} still held back.", pluralize(count, "message")))
}

fn names(trace: &Trace, nodes: &[NodeId]) -> String {
    let nodes: SortedSet<NodeId> = nodes.iter().copied().collect();
    english_list(&nodes.iter().map(|node| trace.name_in_fault_text(*node)).collect::<Vec<_>>())
}
