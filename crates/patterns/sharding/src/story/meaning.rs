//! The meaning of the reader's faults for the store.

use super::Run;
use super::facts::join::Join;
use super::facts::shard_at;
use super::obstacles::{cut_off_from, named};
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::engine::placement::{APP, COORDINATOR};
use crate::engine::protocol::coordinator;
use lesson::telling::FaultOrRepair;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let sentence = match *fault {
        FaultOrRepair::Crash(APP) => {
            "The app server routes every request, so no shopper gets an answer while it is down. \
             The carts stay on their nodes."
        }
        FaultOrRepair::Crash(COORDINATOR) => {
            "The coordinator keeps the list of nodes, so no join can start or finish while it is \
             down. The other servers keep using their own copies of that list."
        }
        FaultOrRepair::Crash(node) if shard_at(run, node, event)?.stored().next().is_none() => {
            "This node stores no cart. But a cart that is assigned to it cannot be used while it \
             is down."
        }
        FaultOrRepair::Crash(_) => {
            "Its carts are safe on its disk. But sharding gives each cart only one owner, so no \
             other node steps in for it."
        }
        FaultOrRepair::Restart(APP) => "It routes requests again, but repeats no earlier one.",
        FaultOrRepair::Restart(COORDINATOR) => {
            "It still has its list of nodes, and knows which of them have yet to report back."
        }
        FaultOrRepair::Restart(_) => {
            "It answers again with what is on its disk, but has lost any waiting requests."
        }
        FaultOrRepair::Split(_) => return Some(split(run, event)),
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, MessageFault::Duplicate) => second_copy(run, index)?,
        FaultOrRepair::Message(index, _) => missing_message(run, index)?,
        _ => return None,
    };
    Some(sentence.to_string())
}

/// Says what a cut means for the shoppers, and for a change of nodes that is under way.
fn split(run: &Run, event: u32) -> String {
    let unreachable = cut_off_from(run, APP, event);
    let shoppers = if unreachable.is_empty() {
        "The coordinator keeps the list of nodes, but no shopper’s request passes through it."
            .to_string()
    } else if unreachable.len() == run.settings.all_nodes().len() as usize {
        "The app server routes every request, and now reaches no node.".to_string()
    } else {
        format!(
            "The app server cannot reach {}. No other node steps in for a cart that belongs there.",
            named(&unreachable)
        )
    };
    let pending = run.at(event, |shot| coordinator(shot.world).pending);
    let silent = cut_off_from(run, COORDINATOR, event);
    if silent.is_empty() {
        format!("{shoppers} The nodes still reach each other and the coordinator.")
    } else if Join::find(run).is_some_and(|join| join.at > event) {
        format!("{shoppers} To finish adding a node, the coordinator must reach every node.")
    } else if pending.is_empty() {
        shoppers
    } else if silent.iter().any(|node| pending.contains(*node)) {
        format!(
            "{shoppers} The coordinator still needs a report from across the cut to finish the \
             change of nodes."
        )
    } else {
        format!("{shoppers} The change of nodes needs nothing more from {}.", named(&silent))
    }
}

/// Says how the store deals with a message that is lost or late.
fn missing_message(run: &Run, index: usize) -> Option<&'static str> {
    let receiver = run.trace.messages.get(index)?.name.to;
    Some(match run.end.payloads.get(index)? {
        Message::Cart { request, .. } if request.item.is_some() => {
            "The node has already added the item. But unless this reply arrives before the app \
             server’s timeout, the shopper gets no confirmation."
        }
        Message::Ask { .. } | Message::Cart { .. } | Message::Moved { .. } => {
            "The app server does not ask that node again. If no reply comes before its timeout, \
             this one request gets no answer."
        }
        Message::NewMap(_) if receiver == APP && run.settings.is_on(Line::CheckOwner) => {
            "Without it, the app server follows its old list of nodes, until a node redirects a \
             request and sends the new list along."
        }
        Message::NewMap(_) if receiver == APP => return None,
        Message::GetMap => return None,
        _ if !run.settings.is_on(Line::Resend) => return None,
        Message::NewMap(_) => {
            "The coordinator resends its list of nodes until that node reports back, and the \
             change cannot finish before then."
        }
        Message::Done { .. } => {
            "The coordinator needs this report from every node. While one is missing, it resends \
             its list of nodes, and that node reports again."
        }
        _ if !run.settings.is_on(Line::KeepUntilAck) => return None,
        Message::Handoff { .. } | Message::Ack { .. } => {
            "The old owner keeps its copy of the carts, and resends the handoff until the new \
             owner’s confirmation arrives."
        }
    })
}

/// Says how the store deals with a duplicate.
fn second_copy(run: &Run, index: usize) -> Option<&'static str> {
    Some(match run.end.payloads.get(index)? {
        Message::Ask { .. } | Message::Moved { .. } => {
            "The request may be served twice, which costs a node time. A cart holds each item only \
             once, and the shopper gets only the first answer."
        }
        Message::Cart { .. } => {
            "The first reply closes the request, so the app server ignores the second."
        }
        Message::NewMap(_) | Message::GetMap => {
            "Each list of nodes has a version number, so a server does not apply the same list \
             twice."
        }
        Message::Handoff { .. } if !run.settings.is_on(Line::ImportOnce) => return None,
        Message::Handoff { .. } => {
            "The new owner stores the carts only once, so the second copy cannot overwrite newer \
             items."
        }
        Message::Done { .. } | Message::Ack { .. } => {
            "The receiver ticks off the sender on the first copy, and ignores the second."
        }
    })
}
