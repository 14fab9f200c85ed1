//! The meaning of the reader's faults for a purchase.

use super::Run;
use super::facts::Payment;
use crate::engine::algorithm::Line;
use crate::engine::message::{Answer, Message};
use crate::engine::protocol::{ANA, SERVICE, WAREHOUSE};
use lesson::telling::FaultOrRepair;
use sim::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let has_outbox = run.settings.is_on(Line::Outbox);
    let has_shipped = Payment::of_ana(run, 1).parcels.iter().any(|shipped| *shipped < event);
    let blocks_orders = run.is_cut_off(SERVICE, WAREHOUSE, event);
    let sentence = match fault {
        FaultOrRepair::Crash(SERVICE) if has_outbox => {
            "The service loses any request that it is working on, and answers no new one. \
             Everything in its database is safe, and what it has already sent can still arrive."
        }
        FaultOrRepair::Crash(SERVICE)
            if run.crash_or_pause(SERVICE, run.trace.last()).is_none() =>
        {
            "The service is down until its restart later in this run. Saved charges are safe, but \
             it loses any running request, and any OrderPaid that waits in its memory."
        }
        FaultOrRepair::Crash(SERVICE) => {
            "Saved charges are safe in the database. But the service loses any running request, \
             and any OrderPaid that waits in its memory."
        }
        FaultOrRepair::Crash(WAREHOUSE) if has_shipped => {
            "Ana's parcel has already left, but a crashed warehouse ships nothing more. That does \
             not stop payments, because the service does not wait for it."
        }
        FaultOrRepair::Crash(WAREHOUSE) => {
            "A crashed warehouse ships nothing. That does not stop payments, because the service \
             does not wait for it."
        }
        FaultOrRepair::Crash(_) => {
            "A crashed phone sends nothing and misses any reply. That does not cancel a request \
             that it has already sent."
        }
        FaultOrRepair::Pause(SERVICE) => {
            "Requests wait for the paused service, so it can still charge the card once it \
             resumes. To the phone, the pause looks like a crash."
        }
        FaultOrRepair::Restart(SERVICE) if has_outbox => {
            "The service answers again, and resends each OrderPaid that the warehouse has not \
             acknowledged."
        }
        FaultOrRepair::Restart(ANA) => {
            "The phone finds any open purchase on its disk, and treats it as timed out."
        }
        FaultOrRepair::Split(_) if blocks_orders && run.is_cut_off(ANA, SERVICE, event) => {
            "Requests, replies and orders for the warehouse are all lost at the cut. The phone \
             cannot tell that from a slow or crashed service."
        }
        FaultOrRepair::Split(_) if run.is_cut_off(ANA, SERVICE, event) => {
            "Requests and replies across the cut are lost. The phone cannot tell that from a slow \
             or crashed service."
        }
        FaultOrRepair::Split(_) if blocks_orders && has_shipped => {
            "Ana's parcel has already left, and the cut does not affect payments. But no further \
             OrderPaid reaches the warehouse while it lasts."
        }
        FaultOrRepair::Split(_) if blocks_orders => {
            "The cut does not affect payments, but no OrderPaid reaches the warehouse while it \
             lasts."
        }
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, MessageFault::Duplicate) => {
            of_duplicate(run, run.end.payloads[*index])?
        }
        FaultOrRepair::Message(index, _) => of_missing(run, run.end.payloads[*index])?,
        _ => return None,
    };
    Some(sentence.to_string())
}

fn of_duplicate(run: &Run, message: Message) -> Option<&'static str> {
    let is_on = |line| run.settings.is_on(line);
    Some(match message {
        Message::Charge(_) if !run.settings.keys => {
            "Nothing marks the second copy as a repeat, so to the service it looks like another \
             purchase."
        }
        Message::Charge(_) if is_on(Line::Replay) && is_on(Line::InProgress) => {
            "Both carry the same key, and the service answers a key that it knows with “Still \
             running” or the stored reply, without charging again."
        }
        Message::Reply(..) => "The phone acts only on the first “Paid”, and ignores a repeat.",
        Message::OrderPaid(_) if is_on(Line::ShipOnce) => {
            "Both name the same charge, and the warehouse ships only one parcel for each charge."
        }
        Message::Ack(_) => {
            "The first ACK stops the service from resending that order, so a second changes \
             nothing."
        }
        Message::Charge(_) | Message::OrderPaid(_) => return None,
    })
}

fn of_missing(run: &Run, message: Message) -> Option<&'static str> {
    Some(match message {
        Message::Reply(_, Answer::Busy | Answer::InProgress) => return None,
        Message::Charge(_) | Message::Reply(..) if run.settings.has_retries() => {
            "If no “Paid” comes before its timeout, the phone sends the request again, as long as \
             it has attempts left."
        }
        Message::Charge(_) | Message::Reply(..) => {
            "This phone never retries, so it gives up if no “Paid” comes before its timeout."
        }
        Message::OrderPaid(_) => {
            "While it runs, the service resends OrderPaid every second until the warehouse \
             acknowledges it."
        }
        Message::Ack(_) if run.settings.is_on(Line::ShipOnce) => {
            "Until it gets an ACK, a running service resends OrderPaid every second, but the \
             warehouse ships nothing for a repeat."
        }
        Message::Ack(_) => return None,
    })
}
