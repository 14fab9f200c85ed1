//! The meaning of the reader's faults for the cluster and the factory.

use super::facts::cluster::leaders;
use super::{Run, message_faults};
use crate::Replication;
use crate::text::names;
use lesson::telling::FaultOrRepair;
use sim::NodeId;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let raft = run.settings;
    let is_replicated = raft.replication == Replication::Raft;
    let text = match *fault {
        FaultOrRepair::Message(index, fault) => {
            return message_faults::meaning(run, index, fault).map(String::from);
        }
        FaultOrRepair::Pause(id) if id >= raft.stream() => {
            return Some(other_crash(run, id).into());
        }
        FaultOrRepair::Crash(id) if id.0 >= raft.nodes => return Some(other_crash(run, id).into()),
        FaultOrRepair::Restart(id) => return restart(run, id, event),
        FaultOrRepair::Crash(_) if !is_replicated => {
            "The node misses every input while it is down, and no other node keeps them for it."
        }
        FaultOrRepair::Split(_) if !is_replicated => {
            "Messages across the cut are lost for good. Here the only messages run between a node \
             and its sensor or the operator."
        }
        _ if !is_replicated => return None,
        FaultOrRepair::Split(ref side) if side.iter().all(|id| id.0 >= raft.nodes) => {
            let text = "Requests and news across this cut are lost. The nodes still reach each \
                        other, so no vote and no copy of an entry is lost.";
            return Some(text.to_string());
        }
        FaultOrRepair::Crash(id) | FaultOrRepair::Pause(id)
            if leaders(run, event.saturating_sub(1)).has(id) =>
        {
            "This leader’s heartbeats stop, and only an election can replace it."
        }
        FaultOrRepair::Crash(id)
            if run.with_world_before(event, |world| !world.slot(id).pending_fsyncs.is_empty()) =>
        {
            "The node neither votes nor stores entries while it is down. Its unfinished disk \
             write may survive or be lost."
        }
        FaultOrRepair::Crash(_) => {
            "The node neither votes nor stores entries while it is down, and keeps only what is \
             already on its disk."
        }
        FaultOrRepair::Split(_) => "Requests, votes and entries across the cut are lost.",
        _ => return None,
    };
    if !is_replicated {
        return Some(text.to_string());
    }
    let (needed, left) = run
        .at(event, |now| (raft.latest_voters(now.world).majority(), raft.largest_group(now.world)));
    Some(format!(
        "{text} A majority is {needed}, and the largest group of connected nodes now has {left}."
    ))
}

/// Says what a restarted node finds on its disk.
fn restart(run: &Run, id: NodeId, event: u32) -> Option<String> {
    let (term, last, status) = run.at(event, |now| {
        let server = now.world.node(id).server()?;
        Some((server.term, server.log.last().index, server.machine.view.status))
    })?;
    let log = match last {
        0 => "an empty log".to_string(),
        _ => format!("a log that ends at entry {last}"),
    };
    Some(if run.settings.replication == Replication::None {
        format!(
            "It finds {log} on its disk, and says that the machine is {}.",
            names::status(status)
        )
    } else {
        let term = if term > 0 { format!("term {term} and ") } else { String::new() };
        format!(
            "It starts as a follower, and finds {term}{log} on its disk. It does not know what the \
             other nodes have committed."
        )
    })
}

fn other_crash(run: &Run, id: NodeId) -> &'static str {
    let raft = run.settings;
    if id == raft.operators() {
        "The operator cannot check the machine, but the nodes control it without the operator."
    } else if id == raft.database() {
        "The database only records the machine’s state, so the nodes do not depend on it."
    } else if id == raft.stream() {
        "The event stream only passes news on to the database and the operator, so the nodes do \
         not depend on it."
    } else {
        "The sensor forgets any open request, and reports nothing while it is down. A message \
         that it has already sent can still arrive."
    }
}
