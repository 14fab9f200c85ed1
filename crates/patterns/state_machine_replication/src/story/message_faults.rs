//! Says how the protocol deals with a missing message, or with a second copy of one.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::machine::Action;
use crate::engine::message::Message;
use crate::{Raft, Replication};
use sim::fault::MessageFault;

/// Explains a fault of the message with this index in the trace.
pub(super) fn meaning(run: &Run, index: usize, fault: MessageFault) -> Option<&'static str> {
    let raft = run.settings;
    let message = run.end.payloads.get(index)?;
    let sent = run.trace.messages.get(index)?;
    let ends = [sent.name.from, sent.name.to];
    match fault {
        MessageFault::Deliver => None,
        MessageFault::Duplicate => duplicated(raft, message),
        _ if raft.replication == Replication::Raft => missing(raft, message),
        _ if ends.contains(&raft.operators()) => Some(
            "The operator asks each node only once, and has only the replies that arrive to go by.",
        ),
        _ => Some(
            "Here a sensor never repeats a request, and sends nothing new until that request is \
             answered.",
        ),
    }
}

/// Explains a message that is lost, held back or delayed.
fn missing(raft: &Raft, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Vote { .. } | Message::Voted { .. } => {
            "A candidate needs only a majority, not every reply, and if it gets too few, the next \
             timer to run out starts another attempt."
        }
        Message::Append { entries, .. } if entries.is_empty() => {
            "A heartbeat carries no entries, and a follower seeks an election only if it hears \
             from no current leader before its timer runs out."
        }
        Message::Append { .. } | Message::Rejected { .. } if raft.is_enabled(Line::EntryBefore) => {
            "A commit needs only a majority, and once a later message reveals that a follower \
             lacks entries, the leader sends them again."
        }
        Message::Accepted { .. } => {
            "The leader needs replies from only a majority, and the follower’s next reply says \
             again how much of the log it stores."
        }
        Message::Request { .. } | Message::Reply { .. } | Message::Redirect { .. } => {
            "A sensor or operator with no reply in time sends the same request to the next node, \
             and keeps trying until a leader answers."
        }
        Message::Publish { .. } | Message::Published { .. } => {
            "The leader repeats its news with every heartbeat until the event stream acknowledges \
             it."
        }
        Message::Event { .. } | Message::Taken { .. } => {
            "The event stream repeats each piece of news until the receiver acknowledges it."
        }
        _ => return None,
    })
}

fn duplicated(raft: &Raft, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Vote { .. } | Message::Voted { .. } => {
            "A candidate counts voters, not messages, so a second copy adds no vote."
        }
        Message::Append { entries, .. } if entries.is_empty() => {
            "A heartbeat carries no entry, so a second copy adds nothing to the follower’s log."
        }
        Message::Append { .. } | Message::Rejected { .. } if raft.is_enabled(Line::EntryBefore) => {
            "Each entry has a numbered place in the log, so a follower that is sent one twice \
             stores it only once."
        }
        Message::Accepted { .. } => {
            "The leader records how much of the log each follower stores, so a second reply does \
             not count as another node."
        }
        Message::Request { ask: Action::Read, .. } => {
            "A read changes no node’s state, so a second copy can only bring another reply."
        }
        Message::Reply { .. } => {
            "Each reply carries the ID of its request, so a second reply completes no other \
             request and changes no node’s state."
        }
        Message::Request { .. } | Message::Redirect { .. } if raft.is_enabled(Line::ApplyOnce) => {
            "Each request has an ID, so a node that gets it twice lets it take effect only once."
        }
        Message::Publish { .. }
        | Message::Published { .. }
        | Message::Event { .. }
        | Message::Taken { .. } => {
            "Each piece of news is numbered, so its receiver records it only once."
        }
        _ => return None,
    })
}
