//! The part of a picture's description that all patterns share: cut connections and stopped nodes.
//! It comes first, before the pattern's own summary. Long lists end with a count.

use super::partition_text::{CutGroup, cut_groups};
use crate::draw::Scene;
use crate::kit::words::listed;
use crate::run::Trace;
use crate::sim::{NodeId, Status};

/// Maximum number of names in a list.
const NAMES_MAX: usize = 9;
/// Maximum number of groups of cut connections that are named.
const GROUPS_MAX: usize = 4;

/// Returns `scene`, which shows `event`, with the faults at the start of its summary.
#[doc(hidden)]
pub fn with_faults(mut scene: Scene, trace: &Trace, event: u32) -> Scene {
    scene.summary.insert_str(0, &faults(trace, event));
    scene
}

/// Returns sentences about the faults after `event`, each followed by a space. None starts with a
/// node's name, because such a sentence would become that node's label.
pub(crate) fn faults(trace: &Trace, event: u32) -> String {
    let mut text = network(trace, &cut_groups(trace, event));
    let statuses = trace.stage().statuses(event);
    for (status, word) in [(Status::Down, "Crashed"), (Status::Paused, "Paused")] {
        let all = (0..).map(NodeId).take(statuses.len());
        let stopped: Vec<NodeId> = all.filter(|it| statuses[it.index()] == status).collect();
        if !stopped.is_empty() {
            text += &format!("{word}: {}. ", names(trace, &stopped));
        }
    }
    text
}

fn network(trace: &Trace, groups: &[CutGroup]) -> String {
    let mut text = String::new();
    for group in groups.iter().take(GROUPS_MAX) {
        let senders = names(trace, &group.senders);
        let receivers = names(trace, &group.receivers);
        text += &if !group.is_mutual {
            format!("Messages from {senders} to {receivers} are lost. ")
        } else if group.senders.len() + group.receivers.len() == trace.cast.len() {
            format!("The network is split: {senders} cannot reach {receivers}. ")
        } else {
            format!("The network is cut: {senders} cannot reach {receivers}. ")
        };
    }
    if groups.len() > GROUPS_MAX {
        text += "More connections are cut. ";
    }
    text
}

fn names(trace: &Trace, nodes: &[NodeId]) -> String {
    let mut names: Vec<String> =
        nodes.iter().take(NAMES_MAX).map(|it| trace.machine(*it)).collect();
    let rest = format!("{} more", nodes.len() - names.len());
    if nodes.len() > NAMES_MAX {
        names.push(rest);
    }
    listed(&names)
}
