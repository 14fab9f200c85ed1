//! Computes the logical time of a log's events from its arrows: vector clocks (Fidge 1988, Mattern
//! 1989) and Lamport timestamps (Lamport 1978). Both count every event of a host, starting at 1.
//!
//! A vector clock that the log itself states is kept, because it may count events that were not
//! logged.

use crate::CLOCK_HOSTS_MAX;
use crate::hosts::name_order;
use lesson::run::Trace;
use lesson::run::imported::ImportedRun;
use lesson::run::trace::NodeInfo;
use sim::sorted::sort_by;
use sim::time::NodeId;

/// Maximum number of events of a log whose diagram gets computed clocks. The work is quadratic.
const EVENTS_MAX: u32 = 500;

/// Returns the hosts in the order of a vector's entries: first the `stated` ones, and then the
/// others by name.
pub(super) fn vector_order(cast: &[NodeInfo], stated: &[String]) -> Vec<NodeId> {
    let key = |(info, node): (&NodeInfo, NodeId)| {
        let position = stated.iter().position(|name| *name == info.name);
        (position.unwrap_or(stated.len()), name_order(&info.name), node)
    };
    let mut keys: Vec<_> = cast.iter().zip((0..).map(NodeId)).map(key).collect();
    sort_by(&mut keys, Ord::cmp);
    keys.into_iter().map(|(.., node)| node).collect()
}

/// Returns the vector clock of `event`, with an entry for each host. An entry is the number of that
/// host's events in the causal past, including `event` itself.
pub fn vector_clock(trace: &Trace, event: u32) -> Vec<(NodeId, u64)> {
    if let Some(stated) = trace.clock_entries(event) {
        return trace.clock_nodes().iter().copied().zip(stated).collect();
    }
    let mut counts = vec![0; trace.cast.len()];
    for host in trace.causal_past(event).iter().filter_map(|at| trace.record(*at).node) {
        counts[host.index()] += 1;
    }
    vector_order(&trace.cast, &[]).into_iter().map(|node| (node, counts[node.index()])).collect()
}

/// Returns the Lamport timestamp of `event`: the number of events in the longest causal chain that
/// ends at it.
pub fn lamport_timestamp(trace: &Trace, event: u32) -> u32 {
    let mut timestamps: Vec<u32> = Vec::with_capacity(event as usize + 1);
    for at in 0..=event {
        let latest = trace.predecessors(at).map(|earlier| timestamps[earlier as usize]).max();
        // The start of the log, or a partition, is no event of a host.
        let tick = u32::from(trace.record(at).node.is_some());
        timestamps.push(latest.unwrap_or(0) + tick);
    }
    timestamps[event as usize]
}

/// Returns a copy of `trace` in which every event has its vector clock, so that the diagram can
/// show and compare them. Returns `None` if the log has its own clocks, or is too large.
pub fn with_vector_clocks(trace: &Trace) -> Option<Trace> {
    let is_small = trace.cast.len() <= CLOCK_HOSTS_MAX && trace.last() <= EVENTS_MAX;
    if !is_small || !trace.clock_nodes().is_empty() {
        return None;
    }
    let mut run = ImportedRun::from_trace(trace);
    for (at, record) in (0..).zip(&mut run.records).filter(|(_, record)| record.node.is_some()) {
        let known = vector_clock(trace, at).into_iter().filter(|(_, count)| *count > 0);
        record.clock = Some(known.collect());
    }
    run.clock_nodes = vector_order(&trace.cast, &[]);
    Some(run.into_trace())
}
