//! The meaning of the reader's faults for the store.

use super::Run;
use super::facts::shard_at;
use crate::engine::placement::{APP, COORDINATOR};
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let sentence = match *fault {
        Disturbance::Crash(APP) => {
            "The app server routes every request, so no shopper gets an answer while it is down. \
             The carts stay on their nodes."
        }
        Disturbance::Crash(COORDINATOR) => {
            "The coordinator keeps the list of nodes, so no join can start or finish while it is \
             down. The other servers keep using their own copies of that list."
        }
        Disturbance::Crash(node) if shard_at(run, node, event)?.stored().next().is_none() => {
            "This node stores no cart. But a cart that is assigned to it cannot be used while it \
             is down."
        }
        Disturbance::Crash(_) => {
            "Its carts are safe on its disk. But sharding gives each cart only one owner, so no \
             other node steps in for it."
        }
        Disturbance::Restart(APP) => "It routes requests again, but repeats no earlier one.",
        Disturbance::Restart(COORDINATOR) => {
            "It still has its list of nodes, and knows which of them have yet to report back."
        }
        Disturbance::Restart(_) => {
            "It answers again with what is on its disk, but has lost any waiting requests."
        }
        Disturbance::Split(_) => {
            "Shoppers reach only the nodes on the app server’s side of the cut. A join needs the \
             coordinator and every node."
        }
        _ => return None,
    };
    Some(sentence.to_string())
}
