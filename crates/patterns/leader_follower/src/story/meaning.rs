//! The meaning of the reader's faults for the online store.

use super::Run;
use super::facts::leader_waits;
use crate::engine::cast::USERS;
use crate::engine::protocol::newest_leader;
use crate::lesson::telling::Disturbance;

const NO_MANAGER: &str = "Saves and reloads do not pass through the manager. But without it, a \
                          failed leader cannot be replaced.";

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let leader = run.at(event, |now| newest_leader(now.world).0);
    let manager = run.settings.manager();
    let text = match *fault {
        Disturbance::Crash(id) if USERS.contains(&id) => {
            "The app forgets its open requests, and sends no new ones while it is down."
        }
        Disturbance::Crash(id) | Disturbance::Pause(id) if id == manager => NO_MANAGER,
        Disturbance::Split(ref side) if *side == [manager] => NO_MANAGER,
        Disturbance::Crash(id) if id == leader => {
            "Only the leader takes changes, so saving needs its restart or a failover. Its log is \
             safe on its disk."
        }
        Disturbance::Crash(_) => {
            "This node keeps its log on disk. But while it is down, it answers no reads and \
             misses every copy from the leader."
        }
        Disturbance::Restart(id) if run.settings.replicas().any(|it| it == id) => {
            "The node comes back with the log and the role on its disk. It has forgotten any \
             request that was waiting there."
        }
        Disturbance::Split(_) if leader_waits(run) => {
            "Requests and copies across the cut are lost. The leader can confirm a save only with \
             enough followers on its side."
        }
        Disturbance::Split(_) => {
            "Every message across the cut is lost. A user reaches only the nodes on the same \
             side, and only followers on the leader’s side get its changes."
        }
        _ => return None,
    };
    Some(text.to_string())
}
