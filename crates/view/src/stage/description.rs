//! The part of a picture's description that all patterns share: cut connections and stopped nodes.
//! It comes first, before the pattern's own summary. Long lists end with a count.

use super::partition_text::{CutGroup, cut_groups, names};
use lesson::draw::Scene;
use lesson::run::Trace;
use sim::{NodeId, Status};

/// Maximum number of names in a list.
const NAMES_MAX: usize = 9;
/// Maximum number of groups of cut connections that are named.
const GROUPS_MAX: usize = 4;

/// Returns `scene`, which shows `event`, with the faults at the start of its summary.
pub fn with_fault_summary(mut scene: Scene, trace: &Trace, event: u32) -> Scene {
    scene.summary.insert_str(0, &faults(trace, event));
    scene
}

/// Returns sentences about the faults after `event`, each followed by a space. None starts with a
/// node's name, because such a sentence would become that node's label.
pub(crate) fn faults(trace: &Trace, event: u32) -> String {
    let mut text = network(trace, &cut_groups(trace, event));
    let statuses = trace.state_queries().statuses(event);
    for (status, word) in [(Status::Down, "Crashed"), (Status::Paused, "Paused")] {
        let all = (0..).map(NodeId).take(statuses.len());
        let stopped: Vec<NodeId> = all.filter(|it| statuses[it.index()] == status).collect();
        if !stopped.is_empty() {
            text += &format!("{word}: {}. ", names(trace, &stopped, NAMES_MAX));
        }
    }
    text
}

fn network(trace: &Trace, groups: &[CutGroup]) -> String {
    let mut text = String::new();
    for group in groups.iter().take(GROUPS_MAX) {
        let senders = names(trace, &group.senders, NAMES_MAX);
        let receivers = names(trace, &group.receivers, NAMES_MAX);
        text += &if !group.is_mutual {
            format!("Messages from {senders} to {receivers} are lost. ")
        } else if group.isolates_senders(trace) {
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
