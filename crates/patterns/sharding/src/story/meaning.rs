//! The meaning of the reader's faults for the store.

use super::Run;
use super::facts::shard_at;
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::engine::placement::{APP, COORDINATOR};
use crate::lesson::telling::Disturbance;
use crate::sim::fault::MessageFault;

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
        Disturbance::Message(_, MessageFault::Deliver) => return None,
        Disturbance::Message(index, MessageFault::Duplicate) => second_copy(run, index)?,
        Disturbance::Message(index, _) => missing_message(run, index)?,
        _ => return None,
    };
    Some(sentence.to_string())
}

/// Says how the store deals with a message that is lost or late.
fn missing_message(run: &Run, index: usize) -> Option<&'static str> {
    let receiver = run.trace.letters.get(index)?.name.to;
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
