//! The meaning of the reader's faults for the warehouses.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::lesson::telling::Disturbance;
use crate::sim::MessageFault;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let text = match *fault {
        Disturbance::Crash(id) | Disturbance::Restart(id) if id.0 >= run.settings.warehouses => {
            "A clerk keeps no record, and forgets in a crash what it has read."
        }
        Disturbance::Crash(_) => {
            "A crashed warehouse misses orders, deliveries and syncs, but its record is safe on \
             its disk. The others do not wait for it."
        }
        Disturbance::Restart(_) => {
            "The warehouse works again with the record on its disk. Only a sync can tell it what \
             the others have written."
        }
        Disturbance::Split(_) => {
            "Each warehouse can take orders on its own. But no sync crosses the cut, so the \
             records on its two sides can drift apart."
        }
        Disturbance::Pause(id) if id.0 < run.settings.warehouses => {
            "A paused warehouse keeps its record, but its orders, deliveries and syncs wait until \
             it resumes. The others go on without it."
        }
        Disturbance::Message(index, fault) => of_message(run, index, fault, event)?,
        _ => return None,
    };
    Some(text.to_string())
}

fn of_message(run: &Run, index: usize, fault: MessageFault, event: u32) -> Option<&'static str> {
    let name = run.trace.letters[index].name;
    let message = &run.end.payloads[index];
    match fault {
        MessageFault::Deliver => None,
        _ if run.is_cut_off(name.from, name.to, event) => {
            Some("The partition already blocks this connection, so nothing crosses until it heals.")
        }
        MessageFault::Duplicate => of_duplicate(run, message),
        _ => Some(of_missing(run, message)),
    }
}

fn of_duplicate(run: &Run, message: &Message) -> Option<&'static str> {
    let compares_fully = run.settings.pruning().is_none() && run.settings.is_enabled(Line::ByEntry);
    match message {
        Message::Sync { .. } | Message::Back { .. } if compares_fully => Some(
            "A warehouse compares each copy with its own record and finds nothing new in the \
             second, so no change counts twice.",
        ),
        Message::Have { .. } => {
            Some("An ACK says only that a record has arrived, so a second one changes nothing.")
        }
        _ => None,
    }
}

fn of_missing(run: &Run, message: &Message) -> &'static str {
    match message {
        _ if !message.is_sync() => "A clerk waits for the reply, and never sends a request again.",
        Message::Have { .. } => {
            "An ACK carries no stock and only stops resends, so at worst a record that has \
             already arrived is sent again."
        }
        _ if run.settings.sync_period().is_some() => {
            "A warehouse resends its whole record from time to time until the others have it, so \
             a later sync can make up for this one."
        }
        _ => {
            "Warehouses do not resend here, so the receiver learns of this record only if this \
             message or another sync brings it."
        }
    }
}
