//! Defines the transfers that start every run, and the time at which they are requested.

use crate::TwoPhaseCommit;
use crate::engine::message::Command;
use crate::engine::nodes::COORDINATOR;
use lesson::Cue;
use sim::{Intervention, NodeId, Time};

/// The time at which the scripted transfers are requested.
const REQUEST_TIME: Time = Time(5_000);

/// Returns the default script: identical transfers that start together, as many as the setting
/// `concurrent` says. With two accounts they go from A to B. With more, A pays all others in equal
/// parts, so that every node participates.
pub(crate) fn script(lesson: &TwoPhaseCommit) -> Vec<Cue<TwoPhaseCommit>> {
    let (from, amount) = (NodeId(1), lesson.amount);
    let command = match lesson.participants {
        2 => Command::Transfer { from, to: NodeId(2), amount },
        _ => Command::Share { from, amount },
    };
    let cue = |_| Cue::at(REQUEST_TIME, Intervention::Command(COORDINATOR, command.clone()));
    (0..lesson.concurrent).map(cue).collect()
}
