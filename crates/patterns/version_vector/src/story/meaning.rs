//! The meaning of the reader's faults for the warehouses.

use super::Run;
use crate::checks::guarantees::shown_at;
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use lesson::run::trace::MessageOutcome;
use lesson::telling::FaultOrRepair;
use sim::{MessageFault, NodeId};

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let text = match *fault {
        FaultOrRepair::Crash(id) | FaultOrRepair::Restart(id)
            if id.0 >= run.settings.warehouses =>
        {
            "A clerk keeps no record, and forgets in a crash what it has read."
        }
        FaultOrRepair::Crash(id) if is_still_heard(run, id, event) => {
            "A crashed warehouse misses orders, deliveries and syncs, but its record is safe on \
             its disk. A record that it has already sent travels on."
        }
        FaultOrRepair::Crash(id) if has_unshared_write(run, id, event) => {
            "A crashed warehouse misses orders, deliveries and syncs. Only its disk has its latest \
             change, which is safe there, but cannot spread."
        }
        FaultOrRepair::Crash(_) => {
            "A crashed warehouse misses orders, deliveries and syncs, but its record is safe on \
             its disk. The others do not wait for it."
        }
        FaultOrRepair::Restart(id) => {
            let stock = run.at(event, |shot| shown_at(run.settings, shot.world, id));
            return Some(format!(
                "The record on its disk says {stock}, and it can take orders at once. Only a sync \
                 can tell it what the others have written."
            ));
        }
        FaultOrRepair::Split(_) if !changes_cuts(run, event) => {
            "The partition already separates these warehouses, so this cut blocks no further sync."
        }
        FaultOrRepair::Split(_) => {
            "Each warehouse can take orders on its own. But no sync crosses the cut, so the \
             records on its two sides can drift apart."
        }
        FaultOrRepair::Pause(id) if id.0 < run.settings.warehouses => {
            "A paused warehouse keeps its record, but its orders, deliveries and syncs wait until \
             it resumes. The others go on without it."
        }
        FaultOrRepair::Message(index, fault) => of_message(run, index, fault, event)?,
        _ => return None,
    };
    Some(text.to_string())
}

/// Whether a record from `sender` is on its way at `event`, and arrives later.
fn is_still_heard(run: &Run, sender: NodeId, event: u32) -> bool {
    run.trace.messages.iter().zip(run.end.payloads).any(|(message, payload)| {
        let is_sent = message.name.from == sender && message.send_event < event;
        let arrives_later = matches!(message.outcome, MessageOutcome::Arrived(at) if at > event);
        is_sent && arrives_later && matches!(payload, Message::Sync { .. } | Message::Back { .. })
    })
}

/// Whether warehouse `id` has made a write by `event` that no other has seen.
fn has_unshared_write(run: &Run, id: NodeId, event: u32) -> bool {
    run.at(event, |shot| {
        let history = shot.world.history();
        let mut own = history.acknowledged().filter(|write| write.participant == id);
        own.any(|write| run.settings.others(id).all(|other| !history.has_seen(other, write)))
    })
}

/// Whether `event` cuts or restores any connection.
fn changes_cuts(run: &Run, event: u32) -> bool {
    let nodes = || (0..run.settings.warehouses + run.settings.clerks).map(NodeId);
    let before = event.saturating_sub(1);
    let differs = |from, to| run.is_cut_off(from, to, before) != run.is_cut_off(from, to, event);
    nodes().any(|from| nodes().any(|to| differs(from, to)))
}

/// Whether `message` carries the record that `receiver` has after `event`.
fn is_known(run: &Run, message: &Message, receiver: NodeId, event: u32) -> bool {
    let (Message::Sync { record, .. } | Message::Back { record, .. }) = message else {
        return false;
    };
    run.at(event, |shot| {
        shot.world.node(receiver).as_warehouse().is_some_and(|it| it.record == *record)
    })
}

fn of_message(run: &Run, index: usize, fault: MessageFault, event: u32) -> Option<&'static str> {
    let name = run.trace.messages[index].name;
    let message = &run.end.payloads[index];
    match fault {
        MessageFault::Deliver => None,
        _ if run.is_cut_off(name.from, name.to, event) => {
            Some("The partition already blocks this connection, so nothing crosses until it heals.")
        }
        MessageFault::Duplicate => of_duplicate(run, message),
        _ if is_known(run, message, name.to, event) => {
            Some("The receiver already has this very record, so it misses nothing.")
        }
        _ => Some(of_missing(run, message, fault)),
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
            Some("An acknowledgment (ACK) only confirms a sync, so a second one changes nothing.")
        }
        _ => None,
    }
}

fn of_missing(run: &Run, message: &Message, fault: MessageFault) -> &'static str {
    match message {
        _ if !message.is_sync() => "A clerk waits for the reply, and never sends a request again.",
        Message::Have { .. } => {
            "An acknowledgment (ACK) carries no stock and only stops resends, so at worst a \
             record that has already arrived is sent again."
        }
        _ if matches!(fault, MessageFault::Delay { .. }) => {
            "The receiver goes on with its own record, and compares this one with it whenever it \
             arrives."
        }
        _ if run.settings.sync_period().is_some() => {
            "A warehouse resends its whole record from time to time until the others have it, so \
             a later sync can make up for this one."
        }
        _ => {
            "Warehouses do not resend here, so without this message, only another sync can bring \
             its changes to the receiver."
        }
    }
}
