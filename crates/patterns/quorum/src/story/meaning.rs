//! The meaning of the reader's faults for the clinics.

use super::Run;
use super::facts::{Clinics, Order, Request, largest_group};
use super::phrases::{counted, no_quorum, replies, spelled};
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::{Contact, Handoff, Quorum};
use lesson::telling::FaultOrRepair;
use sim::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let is_clinic = |id| Clinics::all(run).has(id);
    let is_durable = run.settings.is_enabled(Line::SaveFirst);
    let mut text = match *fault {
        FaultOrRepair::Message(index, kind) => {
            let message = run.end.payloads.get(index)?;
            return match kind {
                MessageFault::Deliver => None,
                MessageFault::Duplicate => second_copy(run.settings, message).map(String::from),
                _ if is_over(run, message, event) && run.settings.handoff == Handoff::Off => Some(
                    "The request is already over, so no doctor waits for this message, and no \
                     clinic resends it."
                        .to_string(),
                ),
                _ => missing(run.settings, message),
            };
        }
        FaultOrRepair::Crash(id) | FaultOrRepair::Restart(id) if !is_clinic(id) => return None,
        FaultOrRepair::Crash(_) if is_durable => {
            "A crashed clinic answers nothing more, but its chart is safe on its disk. Any \
             message that it has already sent can still arrive."
                .to_string()
        }
        FaultOrRepair::Crash(_) => {
            "A crashed clinic answers nothing. With a rule off, it also loses its chart.".into()
        }
        FaultOrRepair::Restart(_) if is_durable => {
            "After its crash, the clinic answers again with the chart on its disk, which lacks any \
             write that it has missed."
                .to_string()
        }
        FaultOrRepair::Split(_) if run.settings.handoff == Handoff::Sloppy => format!(
            "A doctor now reaches only her side of the cut. A write needs {} from clinics or \
             stand-ins, and a read needs {}.",
            counted(run.settings.w, "ACK"),
            counted(run.settings.r, "clinic")
        ),
        FaultOrRepair::Split(_) => format!(
            "A doctor now reaches only the clinics on her side of the cut. A write \
             needs {}, and a read needs {}.",
            counted(run.settings.w, "clinic"),
            spelled(run.settings.r)
        ),
        _ => return None,
    };
    if let FaultOrRepair::Crash(id) = *fault
        && Order::all(run, &Request::all(run)).iter().any(|order| order.clinic == id)
    {
        text += " The coordinator that handles a doctor’s requests there stops too.";
    }
    if let Some(harm) = no_quorum(run, largest_group(run, event)) {
        text = format!("{text} {harm}");
    }
    Some(text)
}

/// Whether the request that `message` belongs to has ended before `event`.
fn is_over(run: &Run, message: &Message, event: u32) -> bool {
    Request::all(run).iter().any(|request| request.owns(message) && request.end < event)
}

fn second_copy(quorum: &Quorum, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Repair { .. } if quorum.is_enabled(Line::KeepNewest) => {
            "A clinic stores only a version that is newer than its own, so it ignores the second \
             copy."
        }
        _ if !quorum.is_enabled(Line::CountOnce) => return None,
        Message::Write { .. } | Message::Read { .. } => {
            "A running clinic answers both copies, but the coordinator counts each clinic only \
             once."
        }
        Message::Ack { .. } | Message::Has { .. } => {
            "The coordinator counts each clinic only once, so a second copy fills no place in the \
             quorum."
        }
        _ => return None,
    })
}

/// Says how the clinics do without a message that is lost, held or delayed.
fn missing(quorum: &Quorum, message: &Message) -> Option<String> {
    let acks = counted(quorum.w, "ACK");
    Some(match message {
        Message::Repair { .. } => {
            "A repair is neither acknowledged nor repeated, so a clinic that misses it depends on \
             another message to bring the write."
                .to_string()
        }
        _ if quorum.contact != Contact::All => return None,
        Message::Read { .. } | Message::Has { .. } => format!(
            "The coordinator does not ask again: it has asked every clinic, its own too, and \
             needs {} from whichever can answer first.",
            replies(quorum.replies_needed())
        ),
        _ if quorum.handoff != Handoff::Off || !quorum.is_enabled(Line::WaitForW) => return None,
        Message::Write { .. } => format!(
            "The coordinator does not resend it: it has written to every clinic, its own too, \
             and needs {acks} from whichever can answer first."
        ),
        Message::Ack { .. } => format!(
            "That clinic keeps the write, but the coordinator counts only ACKs that arrive, and \
             needs {acks} from whichever can answer first."
        ),
        _ => return None,
    })
}
