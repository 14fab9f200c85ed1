//! Reads Ana's and Ben's operations from a leader-follower run.

mod scene;

use super::history::{History, Operation};
use super::people::Person;
use super::value::Value;
use leader_follower::LeaderFollower;
use leader_follower::guide::Note;
use lesson::Shot;
use lesson::draw::Color;
use lesson::draw::things::Outfit;
use lesson::run::Trace;
pub(super) use scene::scene;
use sim::NodeId;

const USERS: [NodeId; 2] = [NodeId(0), NodeId(1)];
const LEADER: NodeId = NodeId(2);
const FOLLOWER: NodeId = NodeId(3);

fn shopper(trace: &Trace, node: NodeId) -> Person {
    let color = Color::Id([3, 1][node.index()]);
    Person { node, name: trace.name(node).to_string(), appearance: (color, Outfit::Casual) }
}

pub(super) fn history(_: &LeaderFollower, shot: &Shot<'_, LeaderFollower>) -> Option<History> {
    if ["B", "C"].map(|code| shot.trace.node_by_code(code)) != [Some(FOLLOWER), None] {
        return None;
    }
    let mut history = History { stop: shot.event, ..History::default() };
    for &(event, node, ref note) in shot.notes() {
        let person = || shopper(shot.trace, node);
        match note {
            Note::Saving { address, .. } => {
                // The position comes with the confirmation.
                let value = Value::Address(address.clone(), 0);
                history.operations.push(Operation::write(person(), event, value));
            }
            Note::Reloading { .. } => history.operations.push(Operation::read(person(), event)),
            Note::Saved { address, position, .. } | Note::Shown { address, position, .. } => {
                history.end(node, event, Some(Value::Address(address.clone(), position.length)));
            }
            Note::SaveTimedOut { .. } | Note::ReloadTimedOut => history.end(node, event, None),
            // The scene has no failover manager.
            Note::StartedEpoch { .. } => return None,
            _ => {}
        }
    }
    Some(history)
}
