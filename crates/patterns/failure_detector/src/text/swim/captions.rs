//! The caption of a SWIM member's step. The sentences of the step's notes (`events.rs`) follow it.

use super::{actor, message_name};
use crate::FailureDetector;
use crate::engine::algorithm::Line;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member::Phase;
use crate::engine::swim::message::{Message, Timer};
use crate::text::captions::Now;
use lesson::{Caption, caption};
use sim::{Event, NodeId};

/// Returns the caption of a delivery, a timer or an fsync, without the full stop.
pub(crate) fn caption(now: &Now, event: &Event<FailureDetector>) -> Option<Caption> {
    Some(match event {
        Event::Deliver { from, to, message: message::Message::Swim(message) } => {
            actor(*to) + delivery(now, *from, *to, message)
        }
        Event::Timer { node, timer: message::Timer::Swim(timer) } => {
            actor(*node) + timeout(now, *timer)
        }
        Event::Fsynced { node, .. } => {
            actor(*node) + " has saved a new instance number on its disk"
        }
        _ => return None,
    })
}

/// Returns a message's name inside a sentence.
pub(crate) fn label(message: &Message) -> &'static str {
    match message {
        Message::Ping { .. } => "a ping",
        Message::Ack { .. } => "an ack",
        Message::PingReq { .. } => "a Ping-req",
        Message::Heartbeat { .. } => "a heartbeat",
        _ => message_name(message),
    }
}

fn timeout(now: &Now, timer: Timer) -> &'static str {
    match timer {
        Timer::Period if now.sent().next().is_none() => "'s regular check is due",
        Timer::Period => " starts its regular check",
        Timer::Answer => " has no ack for its ping yet",
        Timer::Suspicion(_) => "'s countdown ends",
        Timer::Join => " has had no answer to its Join",
    }
}

/// Returns the text that follows the receiver's name.
fn delivery(now: &Now, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let sender = actor(from);
    let next = now.sent().next().map(|it| actor(it.name.to));
    let is_in = matches!(now.world.node(to), Node::Member(it) if it.phase == Phase::In);
    let rest = match message {
        _ if now.notes().next().is_some() => "",
        _ if !is_in => ", but ignores it while outside the group",
        Message::Ack { .. } if now.step.applied.reached_lines.intersects(Line::SendAck.into()) => {
            ", so its ping has succeeded"
        }
        Message::Ack { .. } if !now.crashed_mid_step() => ", but is not waiting for it",
        _ => "",
    };
    match (message, next) {
        (Message::Ping { .. }, Some(_)) => caption!(" answers {sender}'s ping with an ack"),
        (Message::PingReq { .. }, Some(target)) => {
            caption!(" pings {target} at the request of {sender}")
        }
        (Message::Ack { .. }, Some(asker)) => caption!(" forwards {sender}'s ack to {asker}"),
        (Message::Join { .. }, Some(_)) => caption!(" answers {sender}'s Join with Welcome"),
        (Message::Ack { by, .. }, _) if *by != from => {
            caption!(" receives {}'s ack through {sender}{rest}", actor(*by))
        }
        _ => caption!(" receives {} from {sender}{rest}", label(message)),
    }
}
