//! The first sentence of each event, in the scene's names. It says what happens, and gives any
//! effect that no note in `events.rs` reports.

use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Message, Note, Request, Timer};
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::engine::protocol::Node;
use crate::engine::shard::Shard;
use lesson::Moment;
use lesson::kit::words::{capitalize, pluralize};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome};

type Now<'m> = Moment<'m, Sharding>;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    if let Some((sent, predicate)) = disturbed_message(now) {
        let message = describe(sent.name.from, &sent.message);
        return Some(format!("On its way to {}, {message} {predicate}.", actor(sent.name.to)));
    }
    let (node, predicate) = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Deliver { from, to, message }, Outcome::TookEffect) => {
            (to, format!("receives {}{}", describe(*from, message), effect(now, *to, message)))
        }
        (Event::Timer { timer: Timer::Traffic, .. }, Outcome::TookEffect) => return visit(now),
        (Event::Timer { node, timer }, Outcome::TookEffect) => (node, timeout(now, *node, *timer)),
        (Event::Command { node: APP, command }, Outcome::TookEffect) => {
            // The Traffic of free play also gives commands, which are not Ana's.
            let shopper = if now.step.intervention.is_some() { "Ana" } else { "A shopper" };
            return Some(format!("{shopper} wants to {command}."));
        }
        (Event::Command { node, command: Command::Change(change) }, Outcome::TookEffect) => {
            (node, format!("is asked to {change}"))
        }
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            (node, format!("is asked to {command}. It has no effect: {why}"))
        }
        _ => return None,
    };
    Some(format!("{} {predicate}.", capitalize(&actor(*node))))
}

fn actor(id: NodeId) -> String {
    match id {
        APP => "the app server".to_string(),
        COORDINATOR => "the coordinator".to_string(),
        _ => name(id),
    }
}

/// Returns the caption of a request that the `traffic` setting generates.
fn visit(now: &Now<'_>) -> Option<String> {
    let key = now.notes().find_map(|(_, note)| match note {
        Note::Asked { request: Request { key, .. }, .. } | Note::Cached { key, .. } => Some(*key),
        _ => None,
    })?;
    let is_hot = now.protocol.settings.hot > 0 && key == now.protocol.hashing.hot_cart;
    let opens = if is_hot { "A fan opens Mia’s cart," } else { "A shopper opens cart" };
    Some(format!("{opens} {key}."))
}

fn timeout(now: &Now<'_>, node: NodeId, timer: Timer) -> String {
    let first = now.sent().next();
    let receivers = match (first, now.sent().count()) {
        (Some(only), 1) => actor(only.name.to),
        (_, count) => pluralize(count as u64, "node"),
    };
    match (timer, first.map(|sent| &sent.message)) {
        (Timer::Serve, Some(Message::Cart { request, .. })) => {
            let next = match now.world.node(node) {
                Node::Shard(shard) if !shard.queue.is_empty() && !now.crashed_mid_step() => {
                    ". It starts on the next request, so its queue shrinks"
                }
                _ => "",
            };
            format!("finishes {} and sends its reply{next}", describe_request(request))
        }
        (Timer::Serve, _) => "takes the next request from its queue".to_string(),
        (Timer::Resend, Some(Message::NewMap(_))) => {
            format!("still lacks Done from {receivers}, so it resends the new map")
        }
        (Timer::Resend, Some(_)) => "resends every handoff that has no ACK yet".to_string(),
        (Timer::GiveUp(_), _) => "gives up on a request after the timeout".to_string(),
        _ => "checks for overdue replies".to_string(),
    }
}

fn describe_request(Request { key, item, .. }: &Request) -> String {
    match item {
        Some(item) => format!("the request to add “{item}”"),
        None => format!("the request for cart {key}"),
    }
}

/// Returns a noun phrase for a message.
fn describe(from: NodeId, message: &Message) -> String {
    let noun = match message {
        Message::Ask { request, .. } => return describe_request(request),
        Message::NewMap(_) => return "the new map".to_string(),
        Message::Cart { request, .. } => &format!("reply for cart {}", request.key),
        Message::Moved { .. } => "Moved reply",
        Message::GetMap => "request for the map",
        Message::Done { .. } => "Done report",
        Message::Handoff { carts, .. } if carts.is_empty() => "empty handoff",
        Message::Handoff { .. } => "handoff",
        Message::Ack { .. } => "ACK of the handoff",
    };
    format!("{}'s {noun}", actor(from))
}

/// Continues the caption of a delivery.
fn effect(now: &Now<'_>, to: NodeId, message: &Message) -> String {
    if now.crashed_mid_step() {
        return String::new();
    }
    match (now.world.node(to), message) {
        (Node::Shard(shard), _) => effect_on_shard(now, shard, message),
        (Node::App(app), Message::Moved { request, .. }) if app.open.contains_key(&request.id) => {
            let owner = now.protocol.hashing.owner(app.map.nodes, request.key);
            format!(" and resends the request to {}", name(owner))
        }
        _ if now.notes().next().is_some() => String::new(),
        (Node::App(_), Message::NewMap(_)) => ", but its own is at least as new".to_string(),
        (Node::App(_), _) => ", but that request has already ended".to_string(),
        (_, Message::GetMap) => " and replies with the latest one".to_string(),
        (Node::Coordinator(coordinator), _) => match coordinator.pending.len() {
            0 => ", but the change is already complete".to_string(),
            count => format!(". It still waits for {}", pluralize(count, "node")),
        },
    }
}

fn effect_on_shard(now: &Now<'_>, shard: &Shard, message: &Message) -> String {
    let replies = || now.sent().map(|sent| &sent.message);
    let served = replies().filter(|reply| matches!(reply, Message::Cart { .. })).count();
    let reports_done = replies().any(|reply| matches!(reply, Message::Done { .. }));
    let words = match (message, replies().next()) {
        (Message::Ask { .. }, _) if shard.queue.len() == 1 => " and starts to work on it",
        (Message::Ask { .. }, _) if shard.queue.len() > 1 => {
            ". It is busy, so the request joins its queue"
        }
        (Message::Ask { version, .. } | Message::Handoff { version, .. }, _)
            if *version > shard.map.version =>
        {
            ". It lacks the new map, so it holds that message"
        }
        (Message::Ask { .. }, Some(Message::Cart { items, .. })) if items.is_empty() => {
            " and replies that it has no such cart"
        }
        (Message::Ask { request, .. }, Some(Message::Cart { .. })) => match request.item {
            Some(_) => ". It stores the item and replies with the cart",
            None => " and replies with the cart's contents",
        },
        _ if served > 0 => {
            return format!(", which lets it answer {}", pluralize(served as u64, "held request"));
        }
        (Message::NewMap(map), _) if map.version < shard.map.version => ", but has a later one",
        (Message::NewMap(map), _) if !now.protocol.is_on(Line::HandOff) => {
            let nodes = pluralize(map.nodes.len(), "node");
            return format!(", which lists {nodes}, but it moves no carts");
        }
        (Message::NewMap(_), _) if reports_done => ". With no handoff left, it reports Done",
        _ if reports_done => " and reports Done to the coordinator",
        _ if now.notes().next().is_some() => "",
        (Message::NewMap(_), _) if shard.expected.is_empty() => {
            ", but cannot report Done until its handoff has an ACK"
        }
        (Message::NewMap(_), _) => {
            return match shard.expected.len() {
                1 => " and waits for 1 handoff".to_string(),
                count => format!(
                    " and waits for {count} handoffs: one from each old owner, even if that has \
                     no cart to move"
                ),
            };
        }
        (Message::Handoff { .. }, _) => ". It stores nothing, and only sends an ACK",
        _ => "",
    };
    words.to_string()
}
