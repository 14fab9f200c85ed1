//! The first sentence of each event, in the scene's names. It says what happens, and gives any
//! effect that no note in `events.rs` reports.

use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Message, Note, Request, Timer};
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::engine::protocol::Node;
use crate::engine::shard::Shard;
use lesson::kit::words::pluralize;
use lesson::{Caption, Moment, caption};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome};

type Now<'m> = Moment<'m, Sharding>;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    if let Some((sent, predicate)) = disturbed_message(now) {
        let message = describe(sent.name.from, &sent.message);
        return Some(caption!("On its way to {}, {message} {predicate}.", actor(sent.name.to)));
    }
    let (node, predicate) = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Deliver { from, to, message }, Outcome::TookEffect) => {
            (to, caption!("receives {}{}", describe(*from, message), effect(now, *to, message)))
        }
        (Event::Timer { timer: Timer::Traffic, .. }, Outcome::TookEffect) => return visit(now),
        (Event::Timer { node, timer }, Outcome::TookEffect) => (node, timeout(now, *node, *timer)),
        (Event::Command { node: APP, command }, Outcome::TookEffect) => {
            // The Traffic of free play also gives commands, which are not Ana's.
            let shopper = if now.step.intervention.is_some() { "Ana" } else { "A shopper" };
            return Some(caption!("{shopper} wants to {command}."));
        }
        (Event::Command { node, command: Command::Change(change) }, Outcome::TookEffect) => {
            (node, caption!("is asked to {change}"))
        }
        (Event::Command { node, command }, Outcome::Lost(_)) => {
            (node, caption!("is not running, so it misses the request to {command}"))
        }
        (Event::Command { node, command }, Outcome::NoEffect(why)) => {
            (node, caption!("is asked to {command}. It has no effect: {why}"))
        }
        _ => return None,
    };
    Some(caption!("{} {predicate}", actor(*node)).sentence())
}

pub(super) fn actor(id: NodeId) -> Caption {
    match id {
        APP => Caption::node(id, "the app server"),
        COORDINATOR => Caption::node(id, "the coordinator"),
        _ => Caption::node(id, name(id)),
    }
}

/// Returns the caption of a request that the `traffic` setting generates.
fn visit(now: &Now<'_>) -> Option<Caption> {
    let key = now.notes().find_map(|(_, note)| match note {
        Note::Asked { request: Request { key, .. }, .. } | Note::Cached { key, .. } => Some(*key),
        _ => None,
    })?;
    let is_hot = now.protocol.settings.hot > 0 && key == now.protocol.hashing.hot_cart;
    let opens = if is_hot { "A fan opens Mia’s cart," } else { "A shopper opens cart" };
    Some(caption!("{opens} {key}."))
}

fn timeout(now: &Now<'_>, node: NodeId, timer: Timer) -> Caption {
    let first = now.sent().next();
    let receivers = match (first, now.sent().count()) {
        (Some(only), 1) => actor(only.name.to),
        (_, count) => pluralize(count as u64, "node").into(),
    };
    match (timer, first.map(|sent| &sent.message)) {
        (Timer::Serve, Some(Message::Cart { request, .. })) => {
            let next = match now.world.node(node) {
                Node::Shard(shard) if !shard.queue.is_empty() && !now.crashed_mid_step() => {
                    ". It starts on the next request, so its queue shrinks"
                }
                _ => "",
            };
            caption!("finishes {} and sends its reply{next}", describe_request(request))
        }
        (Timer::Serve, _) => caption!("takes the next request from its queue"),
        (Timer::Resend, Some(Message::NewMap(_))) => {
            caption!("still lacks Done from {receivers}, so it resends the new map")
        }
        (Timer::Resend, Some(_)) => caption!("resends every handoff that has no ACK yet"),
        (Timer::GiveUp(_), _) => caption!("gives up on a request after the timeout"),
        _ => caption!("checks for overdue replies"),
    }
}

fn describe_request(Request { key, item, .. }: &Request) -> Caption {
    match item {
        Some(item) => caption!("the request to add “{item}”"),
        None => caption!("the request for cart {key}"),
    }
}

/// Returns a noun phrase for a message.
fn describe(from: NodeId, message: &Message) -> Caption {
    let noun = match message {
        Message::Ask { request, .. } => return describe_request(request),
        Message::NewMap(_) => return caption!("the new map"),
        Message::Cart { request, .. } => {
            return caption!("{}'s reply for cart {}", actor(from), request.key);
        }
        Message::Moved { .. } => "Moved reply",
        Message::GetMap => "request for the map",
        Message::Done { .. } => "Done report",
        Message::Handoff { carts, .. } if carts.is_empty() => "empty handoff",
        Message::Handoff { .. } => "handoff",
        Message::Ack { .. } => "ACK of the handoff",
    };
    caption!("{}'s {noun}", actor(from))
}

/// Continues the caption of a delivery.
fn effect(now: &Now<'_>, to: NodeId, message: &Message) -> Caption {
    if now.crashed_mid_step() {
        return Caption::EMPTY;
    }
    match (now.world.node(to), message) {
        (Node::Shard(shard), _) => effect_on_shard(now, shard, message),
        (Node::App(app), Message::Moved { request, .. }) if app.open.contains_key(&request.id) => {
            let owner = now.protocol.hashing.owner(app.map.nodes, request.key);
            caption!(" and resends the request to {}", actor(owner))
        }
        _ if now.notes().next().is_some() => Caption::EMPTY,
        (Node::App(_), Message::NewMap(_)) => caption!(", but its own is at least as new"),
        (Node::App(_), _) => caption!(", but that request has already ended"),
        (_, Message::GetMap) => caption!(" and replies with the latest one"),
        (Node::Coordinator(coordinator), _) => match coordinator.pending.len() {
            0 => caption!(", but the change is already complete"),
            count => caption!(". It still waits for {}", pluralize(count, "node")),
        },
    }
}

fn effect_on_shard(now: &Now<'_>, shard: &Shard, message: &Message) -> Caption {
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
            return caption!(", which lets it answer {}", pluralize(served as u64, "held request"));
        }
        (Message::NewMap(map), _) if map.version < shard.map.version => ", but has a later one",
        (Message::NewMap(map), _) if !now.protocol.is_on(Line::HandOff) => {
            let nodes = pluralize(map.nodes.len(), "node");
            return caption!(", which lists {nodes}, but it moves no carts");
        }
        (Message::NewMap(_), _) if reports_done => ". With no handoff left, it reports Done",
        _ if reports_done => " and reports Done to the coordinator",
        _ if now.notes().next().is_some() => "",
        (Message::NewMap(_), _) if shard.expected.is_empty() => {
            ", but cannot report Done until its handoff has an ACK"
        }
        (Message::NewMap(_), _) => {
            return match shard.expected.len() {
                1 => caption!(" and waits for 1 handoff"),
                count => caption!(
                    " and waits for {count} handoffs: one from each old owner, even if that has \
                     no cart to move"
                ),
            };
        }
        (Message::Handoff { .. }, _) => ". It stores nothing, and only sends an ACK",
        _ => "",
    };
    words.into()
}
