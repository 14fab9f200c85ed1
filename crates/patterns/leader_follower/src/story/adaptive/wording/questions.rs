//! The story's questions, their answers, and the reasons for the right one.

use crate::engine::address::Address;
use crate::engine::cast::name;
use crate::settings::Reads;
use sim::NodeId;

pub(crate) fn own_reload(user: NodeId, address: &Address) -> String {
    format!("If no node fails, is {}’s next reload sure to show {address}?", name(user))
}

pub(crate) const OWN_RELOAD_ANSWERS: [&str; 3] =
    ["Yes, every node shows it already", "Yes, although a node does not show it yet", "No"];

pub(crate) const EVERYWHERE: &str =
    "Every node had the change when it was confirmed, so it does not matter which one answers.";

/// Explains what a read mode means for a change that a node does not show yet.
pub(crate) fn by_read_mode(reads: Reads) -> &'static str {
    match reads {
        Reads::Any => {
            "A node was still behind, and without a session, any node may answer at once."
        }
        Reads::Session => {
            "A reload carries the position of the save, and a node that is behind waits."
        }
        Reads::Leader => {
            "A reload goes to the leader, which has every change that it has confirmed."
        }
    }
}

pub(crate) fn old_leader(node: NodeId) -> String {
    format!(
        "{} has not heard that it was replaced. Which log counts when the leaders meet?",
        name(node)
    )
}

pub(crate) const OLD_LEADER_ANSWERS: [&str; 3] =
    ["The one of the newer epoch", "The one of the old leader", "Both, because they are merged"];

pub(crate) const EPOCH_DECIDES: &str =
    "A log carries the epoch of its leader, and the newer epoch wins even against a longer log.";
