//! The caption of an event of the monitor and its services, and of any lost or delayed message.
//! The sentences of the event's notes (`notes.rs`) follow the caption.

use super::{message_name, service_name, silent, swim};
use crate::engine::message::{
    Command, GATEWAY, LinkQuality, MONITOR, Message, Note, ORCHESTRATOR, STANDBY, Site, Timer,
};
use crate::{Detector, FailureDetector};
use lesson::{Caption, Moment, caption};
use sim::{Event, NodeId, Outcome};

pub(super) type Now<'m> = Moment<'m, FailureDetector>;

/// Returns the caption, or `None` if the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<Caption> {
    let text = match (&now.step.event, now.step.applied.outcome) {
        (Some(Event::Command { node, command }), _) => request(now, *node, command),
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            mishap(now)?
        }
        (_, Outcome::Lost(_) | Outcome::NoEffect(_)) => return None,
        (Some(event), _) if now.protocol.detector == Detector::Swim => swim::caption(now, event)?,
        (Some(Event::Deliver { from, to, message }), _) => delivery(now, *from, *to, message),
        (Some(Event::Timer { node, timer }), _) => timeout(now, *node, *timer)?,
        _ => return None,
    };
    Some(text.sentence())
}

/// Returns a node's name inside a sentence.
fn actor(now: &Now, id: NodeId) -> Caption {
    let role = match id {
        _ if now.protocol.detector == Detector::Swim => return swim::actor(id),
        MONITOR => "the monitor",
        GATEWAY => "the gateway",
        ORCHESTRATOR => "the orchestrator",
        STANDBY => "the standby",
        service => return service_name(service),
    };
    Caption::node(id, role)
}

/// Returns a message's name inside a sentence.
fn label(message: &Message) -> &'static str {
    match message {
        Message::Heartbeat { .. } => "a heartbeat",
        Message::Route { to: Site::Standby, .. } => "the order to fail over",
        Message::Route { to: Site::Own, .. } => "the order to fail back",
        Message::Routed { .. } | Message::Started { .. } => "a confirmation",
        Message::Replace { .. } => "the order Replace",
        Message::Swim(message) => swim::label(message),
        _ => message_name(message),
    }
}

/// Returns `clause` if the step has sent a message to `to`.
fn if_sent(now: &Now, to: NodeId, clause: &'static str) -> &'static str {
    if now.sent().any(|it| it.name.to == to) { clause } else { "" }
}

fn is_collecting(now: &Now, who: NodeId) -> bool {
    now.world.node(who).monitor().is_some_and(|monitor| monitor.inbox.is_some())
}

fn request(now: &Now, who: NodeId, command: &Command) -> Caption {
    let who = actor(now, who);
    if now.step.applied.outcome != Outcome::TookEffect {
        return caption!("{who} is not running, so it misses the request to {command}");
    }
    let is_idle =
        |note: &Note| matches!(note, Note::Idle | Note::Swim(crate::engine::swim::Note::Idle));
    if now.notes().any(|(_, note)| is_idle(note)) {
        return caption!("{who} is asked to {command}");
    }
    who + match command {
        Command::Stop => " crashes",
        Command::Restore => " is started again",
        Command::Link(LinkQuality::Slow) => "'s network becomes slow",
        Command::Link(LinkQuality::Jittery) => "'s network becomes jittery",
        Command::Link(LinkQuality::Calm) => "'s network is back to normal",
        Command::Collect(_) => " pauses to free unused memory (garbage collection)",
        Command::Leave => " leaves the group",
        Command::Join => " starts to join the group again",
    }
}

fn delivery(now: &Now, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let has_notes = now.notes().next().is_some();
    let is_heard = now.notes().any(|(_, note)| matches!(note, Note::Heard { .. }));
    let is_ignored = !has_notes && now.sent().next().is_none() && !now.crashed_mid_step();
    let receives = || caption!(" receives {} from ", label(message));
    let (verb, object, rest) = match *message {
        _ if is_collecting(now, to) => (receives(), from, ", but is paused and leaves it unread"),
        Message::Heartbeat { .. } if !is_heard => {
            (receives(), from, ". It is a repeat or out of date, so it does not count")
        }
        Message::Heartbeat { number: 1, generation: 2.., .. } => {
            (caption!(" hears a new instance of "), from, "")
        }
        Message::Route { .. } | Message::Ready { .. } if is_ignored => {
            (receives(), from, ", but has already carried out that order or a later one")
        }
        Message::Route { service, to: Site::Standby, .. } if !has_notes => {
            let asks = if_sent(now, STANDBY, ", and asks the standby to serve its clients");
            (caption!(" receives the order to fail over "), service, asks)
        }
        Message::Routed { service, .. } => (
            caption!(" receives the gateway's confirmation of its order for the clients of "),
            service,
            "",
        ),
        Message::Replace { service, .. } => {
            let sends = if_sent(now, service, ", and sends it Start");
            (caption!(" receives the order to replace "), service, sends)
        }
        Message::Start { .. } if !has_notes => {
            (receives(), from, ", but already has the instance that was asked for")
        }
        Message::Started { .. } => {
            (caption!(" hears from "), from, " that its instance has started")
        }
        _ => (receives(), from, ""),
    };
    caption!("{}{verb}{}{rest}", actor(now, to), actor(now, object))
}

fn timeout(now: &Now, who: NodeId, timer: Timer) -> Option<Caption> {
    let beats = if_sent(now, MONITOR, " and sends a heartbeat");
    let rest = match timer {
        _ if is_collecting(now, who) => {
            caption!(" is paused, so it does not notice that a timer expires")
        }
        Timer::Beat if beats.is_empty() => caption!(" is due to send a heartbeat"),
        Timer::Beat => caption!(" sends a heartbeat to the monitor, to show that it is alive"),
        Timer::Started => caption!(" has finished starting{beats}"),
        Timer::Awake => caption!(" ends its pause{beats}"),
        Timer::Fail => caption!(" crashes"),
        Timer::Alert(service) | Timer::Convict(service) => return Some(silence(now, service)),
        Timer::Retell(service) => caption!(
            " has not seen {} return to normal, so it is time to repeat the orders",
            service_name(service)
        ),
        Timer::Reconcile(service) => {
            let sends = if_sent(now, service, " and sends it Start again");
            caption!(" checks on {}{sends}", service_name(service))
        }
        Timer::Swim(_) => return None,
    };
    Some(actor(now, who) + rest)
}

fn silence(now: &Now, watched: NodeId) -> Caption {
    match now.notes().next().map(|(_, note)| note) {
        Some(
            Note::Alerted { service, silence, since }
            | Note::Suspected { service, silence, since, .. },
        ) => silent(*service, *silence, *since),
        _ => caption!("the monitor checks on {}", service_name(watched)),
    }
}

/// Describes the loss of a message, or a fault of one that has been sent.
fn mishap(now: &Now) -> Option<Caption> {
    let (flight, fate) = pieces::disturbed_message(now)?;
    let from = actor(now, flight.name.from);
    let to = actor(now, flight.name.to);
    Some(caption!("{} from {from} to {to} {fate}", label(&flight.message)))
}
