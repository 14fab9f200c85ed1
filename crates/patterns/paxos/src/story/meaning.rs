//! The meaning of the reader's faults for the robots and the acceptors.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::cast::is_robot;
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, _event: u32) -> Option<String> {
    let settings = &run.settings.0;
    let has_disk = settings.is_on(Line::SavePromise) && settings.is_on(Line::SaveAccepted);
    let quorum = format!("A robot needs {} of {}.", settings.largest_quorum(), settings.n);
    Some(match *fault {
        Disturbance::Crash(id) if is_robot(id) => {
            "It forgets any unfinished proposal, but the acceptors keep their votes.".into()
        }
        Disturbance::Crash(_) => format!("Only acceptors that reply count for a quorum. {quorum}"),
        Disturbance::Restart(id) if is_robot(id) => {
            "It can take a new proposal, but does not continue an earlier one.".into()
        }
        Disturbance::Restart(_) if has_disk => {
            "Its disk has kept any promise and vote, so it can join a quorum again.".into()
        }
        Disturbance::Split(_) => {
            format!("Only the acceptors on a robot's own side can reply to it. {quorum}")
        }
        _ => return None,
    })
}
