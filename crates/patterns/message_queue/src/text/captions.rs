//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::broker::Broker;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Order, PackerId, Timer};
use crate::engine::packer::Stage;
use crate::engine::protocol::{Cluster, Node, SHOP};
use lesson::{Caption, Moment, caption, pluralize};
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, MessageQueue>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            caption!("{} is not running, so it cannot {command}", name(now, *node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(clause.sentence())
}

fn clause(now: &Now<'_>, event: &Event<MessageQueue>) -> Option<Caption> {
    Some(match *event {
        Event::Start => caption!("the shop waits for its first order"),
        Event::Command { command, .. } => request(command),
        Event::Deliver { from, to, message } => {
            caption!("{} receives {}", name(now, to), arrival(now, from, to, message))
        }
        Event::Timer { node, timer } => timer_fires(now, node, timer),
        Event::Fault(Fault::Restart(node)) => name(now, node) + restart(now.world.node(node)),
        _ => return None,
    })
}

/// Returns the name of a node inside a sentence.
pub(super) fn name(now: &Now<'_>, node: NodeId) -> Caption {
    match now.world.node(node) {
        Node::Shop(_) => Caption::node(node, "the shop"),
        Node::Broker(_) => Caption::node(node, "the broker"),
        Node::Packer(_) => Caption::node(node, now.protocol.packer_at(node).to_string()),
        Node::Dock(_) => Caption::node(node, "the dock"),
    }
}

fn has_notes(now: &Now<'_>) -> bool {
    now.notes().next().is_some()
}

fn request(command: Command) -> Caption {
    match command {
        Command::Order(customer) => caption!("{} places an order", customer.name()),
        Command::Poison(customer) => {
            caption!("{} places an order with a bad address", customer.name())
        }
        Command::Rush(count) => caption!("the shop takes these {count} orders at once"),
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
fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: Message) -> Caption {
    let effect = match (now.world.node(to), message) {
        (Node::Broker(broker), Message::Order(order)) => {
            return order_at_broker(now, broker, order);
        }
        (Node::Broker(broker), _) => {
            return request_at_broker(now, broker, now.protocol.packer_at(from), message);
        }
        _ if has_notes(now) => Caption::EMPTY,
        (_, Message::Stored(count)) => {
            caption!(", which confirms {} so far", pluralize(count, "order"))
        }
        (_, Message::Ship { .. }) => {
            caption!(", but that request is repeated or old, so nothing ships")
        }
        _ => effect_at_packer(now, to, message),
    };
    let title =
        message.order().map_or_else(|| caption!("“{message}”"), |it| caption!("order {it}"));
    caption!("{title} from {}{effect}", name(now, from))
}

fn order_at_broker(now: &Now<'_>, broker: &Broker, order: Order) -> Caption {
    let effect = if order.number > broker.appended() {
        caption!(", but does not store it, because an earlier order is missing")
    } else if !has_notes(now) {
        caption!(" again, and does not store it a second time")
    } else if let Some(record) = now.sent().find(|it| it.message.order() == Some(order)) {
        caption!(" and sends {} a copy", name(now, record.name.to))
    } else {
        caption!(" from the shop")
    };
    caption!("order {order}{effect}")
}

fn request_at_broker(
    now: &Now<'_>,
    broker: &Broker,
    packer: PackerId,
    message: Message,
) -> Caption {
    let noun = match message {
        Message::Heartbeat => "heartbeat",
        Message::Poll { .. } => "poll for work",
        Message::Commit { is_dead: true, .. } => "“Dead letter”",
        _ => "commit",
    };
    let request = caption!("{}'s {noun}", name(now, now.protocol.node_of(packer)));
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
        _ => return request + and_sends(now),
    };
    request + effect
}

fn effect_at_packer(now: &Now<'_>, node: NodeId, message: Message) -> Caption {
    let is_ignored = now.step.applied.effects.is_empty() && !now.crashed_mid_step();
    match (message, now.world.job(node)) {
        (Message::Order(_), _) => caption!(", but is busy, so the order waits in its memory"),
        _ if is_ignored => {
            caption!(", but ignores it, because it is no longer waiting for that reply")
        }
        (_, Some(job)) if job.stage == Stage::Packing => {
            caption!(" and starts packing {}", job.order)
        }
        (Message::Result { is_accepted: false, .. }, None) => {
            caption!(", so it gives up its order{}", and_sends(now))
        }
        _ if !now.protocol.queue => caption!(" and is free for another order"),
        _ => and_sends(now),
    }
}

/// Returns " and sends Ana 1 to the dock" or the like, or nothing if no message has left.
fn and_sends(now: &Now<'_>) -> Caption {
    match now.sent().next().map(|it| it.message) {
        Some(Message::Order(_)) => caption!(" and sends unconfirmed orders to the broker"),
        Some(Message::Poll { .. }) => caption!(" and polls for work"),
        Some(Message::Record { order, .. }) => caption!(" and replies with order {order}"),
        Some(Message::Ship { order, .. }) => caption!(" and sends {order} to the dock"),
        Some(Message::Commit { is_dead: true, .. }) => {
            caption!(" and sends “Dead letter” to the broker")
        }
        Some(Message::Commit { .. }) => {
            caption!(" and sends the broker a commit to mark the order as done")
        }
        _ => Caption::EMPTY,
    }
}

fn timer_fires(now: &Now<'_>, node: NodeId, timer: Timer) -> Caption {
    let sending = and_sends(now);
    let has_job = now.world.job(node).is_some();
    let action = match timer {
        Timer::Session(packer) => return silence(now, packer),
        Timer::Heartbeat if now.crashed_mid_step() => caption!(" prepares a heartbeat"),
        Timer::Heartbeat => caption!(" sends a heartbeat to the broker, to show that it is alive"),
        Timer::Resend if now.crashed_mid_step() => caption!(" prepares to repeat a request"),
        Timer::Resend if node == SHOP => caption!(" still lacks a confirmation{sending} again"),
        Timer::Resend if has_job => caption!(" has had no reply, so it tries again{sending}"),
        Timer::Resend => caption!(" still has no order, so it polls the broker for work again"),
        _ if !has_notes(now) => caption!(" finishes packing{sending}"),
        _ if has_job => caption!(" finds a bad address{sending}"),
        _ => caption!(" finds a bad address"),
    };
    name(now, node) + action
}

fn silence(now: &Now<'_>, packer: PackerId) -> Caption {
    let effect = if now.protocol.is_on(Line::Rebalance) {
        ""
    } else {
        ". Rebalancing is switched off, so no partition moves"
    };
    let packer = name(now, now.protocol.node_of(packer));
    caption!("the broker has heard nothing from {packer} for too long{effect}")
}
