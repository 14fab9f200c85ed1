//! The meaning of the reader's faults for the bank, under each protocol.

use super::facts::Run;
use crate::Variant;
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::account;
use crate::lesson::telling::Disturbance;
use crate::sim::NodeId;

/// Returns the effect of a crash or a pause of the node `id`. Free play tells it too.
pub(crate) fn outage(id: NodeId, node: &Node) -> String {
    match node {
        Node::Desk(_) => "No new transfer can start until it is back.".to_string(),
        Node::Bank(_) => format!("Account {} cannot change until its bank is back.", account(id)),
        Node::Backup(_) => "Decisions still need a majority of the coordinators.".to_string(),
    }
}

pub(super) fn meaning(run: &Run, fault: &Disturbance, _event: u32) -> Option<String> {
    let has_log = run.settings.variant != Variant::None && run.settings.reads_log();
    let effect = |id| outage(id, run.end.world.node(id));
    Some(match *fault {
        Disturbance::Crash(id) => {
            format!("It loses everything that is not on its disk. {}", effect(id))
        }
        Disturbance::Restart(COORDINATOR) if !has_log => {
            "It takes requests again, but remembers nothing of earlier ones.".to_string()
        }
        Disturbance::Restart(_) => {
            "Its memory is gone, so it knows only what the log on its disk says.".to_string()
        }
        Disturbance::Split(_) => "Every message across the cut is lost. To the coordinator, a \
                                  node on the other side looks as if it had crashed."
            .to_string(),
        _ => return None,
    })
}
