//! The meaning of the reader's faults for the shop, the broker, the packers and the dock.

use super::Run;
use crate::engine::protocol::{BROKER, Node};
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let is_unheard = |packer| run.is_cut_off(run.settings.node_of(packer), BROKER, event);
    let text = match *fault {
        Disturbance::Crash(id) => match run.end.world.node(id) {
            Node::Shop(_) => "It takes no new orders, but those that it has sent travel on.",
            Node::Broker(_) => {
                "Its log and its flags are safe on disk, but no packer can get an order or commit."
            }
            Node::Packer(_) if run.settings.queue => {
                "It forgets any order in its hands. The broker can notice the crash only by the \
                 missing heartbeats."
            }
            Node::Packer(_) => "It forgets its orders, and the shop never sends one again.",
            Node::Dock(_) => {
                "No parcel can ship, so a packer has to hold a packed order and retry."
            }
        },
        Disturbance::Restart(BROKER) if run.settings.queue => {
            "It goes on from the log on its disk. Every packer’s session timeout starts over."
        }
        Disturbance::Split(_)
            if run.settings.queue && run.settings.packer_ids().any(is_unheard) =>
        {
            "Requests across the cut are lost, and are repeated every second. To the broker, a \
             packer on the other side looks as if it had crashed."
        }
        Disturbance::Split(_) if run.settings.queue => {
            "No order can cross the cut. Its sender keeps it, and tries again every second."
        }
        Disturbance::Split(_) => "Messages across the cut are lost, and the shop calls only once.",
        _ => return None,
    };
    Some(text.to_string())
}
