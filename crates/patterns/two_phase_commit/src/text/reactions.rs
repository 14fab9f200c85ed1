//! The second half of a caption: what a node sends or writes in a step and why, or why it does
//! neither. Actions are read from the step's effects, so a crash in mid-step cannot falsify them.

use super::captions::{Now, label, names};
use super::names::recipients;
use crate::engine::coordinator::Phase;
use crate::engine::message::Message;
use crate::engine::nodes::Node;
use crate::engine::record::{Decision, Tx};
use lesson::{Caption, caption};
use sim::{Effect, NodeId};

/// Returns a clause such as "sends COMMIT to both nodes" or "writes ABORT to its log".
pub(super) fn action(now: &Now) -> Option<Caption> {
    sending(now).or_else(|| writing(now))
}

fn sending(now: &Now) -> Option<Caption> {
    let message = label(now, &now.sent().next()?.message);
    let to: Vec<NodeId> =
        now.sent().filter(|it| label(now, &it.message) == message).map(|it| it.name.to).collect();
    if now.delivered_message().is_some_and(|(from, ..)| to == [from]) {
        return Some(caption!("sends {message} back"));
    }
    Some(caption!("sends {message} to {}", recipients(now.protocol, &to)))
}

fn writing(now: &Now) -> Option<Caption> {
    now.step.applied.effects.iter().find_map(|(who, effect)| {
        let Effect::Fsync(token) = effect else { return None };
        let mut lines = now.world.node(*who).wal().lines();
        let (_, line, _) = lines.rfind(|(number, ..)| u64::from(*number) == *token)?;
        Some(caption!("writes {} to its log", line.record.kind()))
    })
}

/// Returns the text that follows "`who` receives `message`" in a step without notes.
pub(super) fn reaction(now: &Now, who: NodeId, message: &Message) -> Caption {
    let state = now.world.node(who);
    let tx = names(now).message_label(message).0;
    let (action, reason) = match (sending(now), writing(now)) {
        (Some(sends), _) => (sends, reason_to_send(state, tx, message)),
        _ if now.crashed_mid_step() => return Caption::EMPTY,
        (None, Some(writes)) => (writes, reason_to_write(state, tx, message)),
        (None, None) => {
            return waiting(now, who, tx, message)
                .unwrap_or_else(|| inaction(state, tx, message).into());
        }
    };
    match reason {
        Some(reason) => caption!(". {reason}, so it {action}"),
        None => caption!(" and {action}"),
    }
}

fn reason_to_send(state: &Node, tx: Tx, message: &Message) -> Option<&'static str> {
    Some(match (state, message) {
        (Node::Coordinator(coordinator), Message::Ask { .. } | Message::Yes { .. })
            if !coordinator.transactions.contains_key(&tx)
                && coordinator.log.decided(tx).is_none() =>
        {
            "It finds no decision"
        }
        (Node::Bank(_), Message::Commit { .. }) => "It has already committed",
        (Node::Bank(_), Message::Abort { .. }) => "It has already aborted",
        (_, Message::Move { .. } | Message::Release { .. }) => "That step is already settled",
        (_, Message::Compensate { .. }) => "Nothing is left to undo",
        (_, Message::Promise { .. }) => "That makes a majority",
        _ => return None,
    })
}

fn reason_to_write(state: &Node, tx: Tx, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Yes { .. } if state.coordinator()?.transactions.get(&tx)?.all_yes() => {
            "It has every vote"
        }
        Message::Yes { .. } => "Half of the votes are enough here",
        Message::No { .. } => "One NO rules out a commit",
        Message::Prepare { .. } | Message::Move { .. } => "The account has too little to spend",
        Message::Ask { .. } => "It has not prepared",
        Message::Ready { .. } => "Every node is ready",
        Message::Moved { .. } => "Every step is done",
        Message::Ballot { .. } => "It agrees to follow this leader",
        _ => return None,
    })
}

/// Names the nodes whose replies the coordinator lacks, if `message` is one of those replies.
fn waiting(now: &Now, who: NodeId, tx: Tx, message: &Message) -> Option<Caption> {
    let transaction = now.world.node(who).coordinator()?.transactions.get(&tx)?;
    let is_missing = |id: &NodeId, change: i64| match (transaction.phase, message) {
        _ if transaction.no.contains(id) || transaction.answered.contains(id) => false,
        (Phase::Voting, Message::Yes { .. }) => !transaction.yes.contains_key(id),
        (Phase::Telling(_), Message::Ack { .. }) | (Phase::Readying, Message::Ready { .. }) => true,
        (Phase::Releasing, Message::Released { .. }) => change > 0,
        (phase, Message::Moved { .. }) => phase.sends_change(change),
        _ => false,
    };
    let missing = transaction.changes.iter().filter(|(id, change)| is_missing(id, **change));
    let missing: Vec<NodeId> = missing.map(|(id, _)| *id).collect();
    (!missing.is_empty())
        .then(|| caption!(". It still waits for {}", recipients(now.protocol, &missing)))
}

fn inaction(state: &Node, tx: Tx, message: &Message) -> &'static str {
    let is_closed =
        state.coordinator().is_some_and(|coordinator| !coordinator.transactions.contains_key(&tx));
    match (message, state.wal().decided(tx)) {
        (Message::Ask { .. }, _) => ", but has no answer to give yet",
        (Message::Compensated { .. }, _) if !is_closed => ". It still waits for another node",
        (Message::Ack { .. }, _) if is_closed => ". It was not waiting for one, so nothing changes",
        (Message::Move { .. } | Message::Compensate { .. } | Message::Release { .. }, _) => {
            ", but is still writing the outcome of that step to its disk"
        }
        (_, Some(Decision::Commit)) => ", but its log already has the decision to commit",
        (_, Some(Decision::Abort)) => ", but its log already has the decision to abort",
        _ => " and takes no action",
    }
}
