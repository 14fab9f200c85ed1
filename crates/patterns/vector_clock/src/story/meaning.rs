//! The meaning of a fault that the reader adds to a chapter.

use super::facts::{Facts, Run};
use super::phrases::owned;
use crate::Disk;
use crate::engine::algorithm::Line;
use crate::engine::message::Body;
use lesson::run::trace::MessageOutcome;
use lesson::telling::FaultOrRepair;
use sim::NodeId;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let loses_disk = run.settings.disk == Disk::Lost;
    let text = match fault {
        FaultOrRepair::Crash(_) if loses_disk => {
            "Its users have no connection, and its copy is lost with its disk."
        }
        FaultOrRepair::Crash(id) if is_still_heard(run, *id, event) => {
            "Its users have no connection, but its copy is safe on its disk. The copy that it has \
             already sent travels on."
        }
        FaultOrRepair::Crash(id) if let Some(text) = stranded(run, *id, event) => {
            return Some(text);
        }
        FaultOrRepair::Crash(_) => {
            "Its users have no connection, but its copy is safe on its disk."
        }
        FaultOrRepair::Restart(_) if loses_disk => {
            "It starts with an empty disk, so only another server’s copy can bring likes back."
        }
        FaultOrRepair::Restart(_) => {
            "It reads its copy from its disk, but has missed whatever was sent while it was down."
        }
        FaultOrRepair::Pause(_) => {
            "It keeps its copy, but new likes and copies from other servers wait until it resumes."
        }
        FaultOrRepair::Split(_) => {
            "Running servers still accept likes, but no copy crosses the cut."
        }
        FaultOrRepair::Message(index, fault) => {
            message_meaning(run, &run.end.payloads.get(*index)?.body, *fault)?
        }
        _ => return None,
    };
    Some(text.to_string())
}

/// Names the likes that no server but `id` has when it crashes at `event`, if there are any.
fn stranded(run: &Run, id: NodeId, event: u32) -> Option<String> {
    let facts = Facts::find(run);
    let others = run.settings.ids().filter(|other| *other != id);
    let known = |id| facts.version(id, event).known;
    let own = others.fold(known(id), |own, other| own.without(known(other)));
    let likes = if own.len() == 1 { "like, which is" } else { "likes, which are" };
    (!own.is_empty() && facts.is_complete()).then(|| {
        format!(
            "Its users have no connection. Only its disk holds {} {likes} safe there but cannot \
             spread.",
            owned(own)
        )
    })
}

/// Whether a copy from `sender` is on its way at `event`, and arrives later.
fn is_still_heard(run: &Run, sender: NodeId, event: u32) -> bool {
    run.trace.messages.iter().zip(run.end.payloads).any(|(message, payload)| {
        let is_sent = message.name.from == sender && message.send_event < event;
        let arrives_later = matches!(message.outcome, MessageOutcome::Arrived(at) if at > event);
        is_sent && arrives_later && matches!(payload.body, Body::State { .. })
    })
}

fn message_meaning(run: &Run, body: &Body, fault: MessageFault) -> Option<&'static str> {
    use MessageFault::{Deliver, Drop, Duplicate};
    let is_on = |rule| run.settings.is_enabled(rule);
    Some(match (body, fault) {
        (_, Deliver) | (Body::Comment(_), _) => return None,
        _ if !is_on(Line::AckThisState) => return None,
        (Body::State { .. }, Duplicate) if !is_on(Line::KeepLarger) => return None,
        (Body::State { .. }, Duplicate) => {
            "A server ignores a copy that brings nothing new, so the second one adds no like."
        }
        (Body::State { .. }, _) if run.settings.gossip_period().is_some() => {
            "A server resends its copy from time to time until it knows that its neighbor is up to \
             date, so a later copy can replace this one."
        }
        (Body::State { .. }, Drop) => {
            "Servers do not retry in this run, so the receiver hears of these likes only if \
             another copy brings them."
        }
        (Body::State { .. }, _) => {
            "No server waits for a copy or resends it in this run, so the receiver goes on with \
             its own count until one arrives."
        }
        (Body::Have { .. }, Duplicate) => {
            "An acknowledgment (ACK) only confirms that a copy has arrived, so a second one \
             changes no count."
        }
        (Body::Have { .. }, _) => {
            "An acknowledgment (ACK) carries no likes, so without it a server at worst resends a \
             copy that has already arrived."
        }
    })
}
