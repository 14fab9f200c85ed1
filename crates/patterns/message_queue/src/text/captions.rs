//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::broker::Broker;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Order, PackerId, Timer};
use crate::engine::packer::Stage;
use crate::engine::protocol::{Cluster, Node, SHOP};
use lesson::text::capitalize;
use lesson::{Moment, pluralize};
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, MessageQueue>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            format!("{} is not running, so it cannot {command}", name(now, *node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(capitalize(&clause) + ".")
}

fn clause(now: &Now<'_>, event: &Event<MessageQueue>) -> Option<String> {
    Some(match *event {
        Event::Start => "the shop waits for its first order".into(),
        Event::Command { command, .. } => request(command),
        Event::Deliver { from, to, message } => {
            format!("{} receives {}", name(now, to), arrival(now, from, to, message))
        }
        Event::Timer { node, timer } => timer_fires(now, node, timer),
        Event::Fault(Fault::Restart(node)) => name(now, node) + restart(now.world.node(node)),
        _ => return None,
    })
}

/// Returns the name of a node inside a sentence.
pub(super) fn name(now: &Now<'_>, node: NodeId) -> String {
    match now.world.node(node) {
        Node::Shop(_) => "the shop".into(),
        Node::Broker(_) => "the broker".into(),
        Node::Packer(_) => now.protocol.packer_at(node).to_string(),
        Node::Dock(_) => "the dock".into(),
    }
}

fn has_notes(now: &Now<'_>) -> bool {
    now.notes().next().is_some()
}

fn request(command: Command) -> String {
    match command {
        Command::Order(customer) => [customer.name(), " places an order"].concat(),
        Command::Poison(customer) => {
            [customer.name(), " places an order with a bad address"].concat()
        }
        Command::Rush(count) => format!("the shop takes these {count} orders at once"),
    }
}

fn restart(node: &Node) -> &'static str {
    match node {
        Node::Shop(_) => " restarts with the orders on its disk",
        Node::Broker(_) => " restarts with the orders and flags on its disk",
        Node::Packer(_) => " restarts with no order in hand",
        Node::Dock(_) => " restarts and can ship parcels again",
    }
}

/// Returns the message that has arrived, followed by its effect unless a note tells that.
fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: Message) -> String {
    let effect = match (now.world.node(to), message) {
        (Node::Broker(broker), Message::Order(order)) => {
            return order_at_broker(now, broker, order);
        }
        (Node::Broker(broker), _) => {
            return request_at_broker(now, broker, now.protocol.packer_at(from), message);
        }
        _ if has_notes(now) => String::new(),
        (_, Message::Stored(count)) => {
            format!(", which confirms {} so far", pluralize(count, "order"))
        }
        (_, Message::Ship { .. }) => {
            ", but that request is repeated or old, so nothing ships".into()
        }
        _ => effect_at_packer(now, to, message),
    };
    let title = message.order().map_or_else(|| format!("“{message}”"), |it| format!("order {it}"));
    format!("{title} from {}{effect}", name(now, from))
}

fn order_at_broker(now: &Now<'_>, broker: &Broker, order: Order) -> String {
    let effect = if order.number > broker.appended() {
        ", but does not store it, because an earlier order is missing"
    } else if !has_notes(now) {
        " again, and does not store it a second time"
    } else if let Some(record) = now.sent().find(|it| it.message.order() == Some(order)) {
        &format!(" and sends {} a copy", name(now, record.name.to))
    } else {
        " from the shop"
    };
    format!("order {order}{effect}")
}

fn request_at_broker(now: &Now<'_>, broker: &Broker, packer: PackerId, message: Message) -> String {
    let noun = match message {
        Message::Heartbeat => "heartbeat",
        Message::Poll { .. } => "poll for work",
        Message::Commit { is_dead: true, .. } => "“Dead letter”",
        _ => "commit",
    };
    let effect = match message {
        _ if has_notes(now) || now.crashed_mid_step() => "",
        Message::Heartbeat if broker.members.contains(&packer) => {
            ", so it keeps that packer in the group"
        }
        Message::Heartbeat => ", but has removed that packer, which must poll to rejoin",
        _ if now.step.applied.reached_lines.is_empty() => {
            ", but ignores it, because it is out of date"
        }
        Message::Commit { .. } => ", but the flag is already at that offset",
        _ if broker.polls.contains_key(&packer) => ", but has no order for that packer",
        _ => &and_sends(now),
    };
    format!("{packer}'s {noun}{effect}")
}

fn effect_at_packer(now: &Now<'_>, node: NodeId, message: Message) -> String {
    let is_ignored = now.step.applied.effects.is_empty() && !now.crashed_mid_step();
    match (message, now.world.job(node)) {
        (Message::Order(_), _) => ", but is busy, so the order waits in its memory".into(),
        _ if is_ignored => {
            ", but ignores it, because it is no longer waiting for that reply".into()
        }
        (_, Some(job)) if job.stage == Stage::Packing => {
            format!(" and starts packing {}", job.order)
        }
        (Message::Result { is_accepted: false, .. }, None) => {
            [", so it gives up its order", &and_sends(now)].concat()
        }
        _ if !now.protocol.queue => " and is free for another order".into(),
        _ => and_sends(now),
    }
}

/// Returns " and sends Ana 1 to the dock" or the like, or nothing if no message has left.
fn and_sends(now: &Now<'_>) -> String {
    match now.sent().next().map(|it| it.message) {
        Some(Message::Order(_)) => " and sends unconfirmed orders to the broker".into(),
        Some(Message::Poll { .. }) => " and polls for work".into(),
        Some(Message::Record { order, .. }) => format!(" and replies with order {order}"),
        Some(Message::Ship { order, .. }) => format!(" and sends {order} to the dock"),
        Some(Message::Commit { is_dead: true, .. }) => {
            " and sends “Dead letter” to the broker".into()
        }
        Some(Message::Commit { .. }) => {
            " and sends the broker a commit to mark the order as done".into()
        }
        _ => String::new(),
    }
}

fn timer_fires(now: &Now<'_>, node: NodeId, timer: Timer) -> String {
    let sending = and_sends(now);
    let has_job = now.world.job(node).is_some();
    let action: &[&str] = match timer {
        Timer::Session(packer) => return silence(now, packer),
        Timer::Heartbeat if now.crashed_mid_step() => &[" prepares a heartbeat"],
        Timer::Heartbeat => &[" sends a heartbeat to the broker, to show that it is alive"],
        Timer::Resend if now.crashed_mid_step() => &[" prepares to repeat a request"],
        Timer::Resend if node == SHOP => &[" still lacks a confirmation", &sending, " again"],
        Timer::Resend if has_job => &[" has had no reply, so it tries again", &sending],
        Timer::Resend => &[" still has no order, so it polls the broker for work again"],
        _ if !has_notes(now) => &[" finishes packing", &sending],
        _ if has_job => &[" finds a bad address", &sending],
        _ => &[" finds a bad address"],
    };
    name(now, node) + &action.concat()
}

fn silence(now: &Now<'_>, packer: PackerId) -> String {
    let effect = if now.protocol.is_on(Line::Rebalance) {
        ""
    } else {
        ". Rebalancing is switched off, so no partition moves"
    };
    format!("the broker has heard nothing from {packer} for too long{effect}")
}
