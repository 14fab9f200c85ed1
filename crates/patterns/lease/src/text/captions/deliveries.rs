//! The captions of messages that arrive.

use super::nouns::{name, noun};
use super::{Now, first_sent, requests_lease};
use crate::engine::client::Client;
use crate::engine::coordinator::Coordinator;
use crate::engine::message::Message;
use crate::text::price;
use lesson::{Caption, caption};
use sim::NodeId;

/// Returns the words after the receiver's name.
pub(super) fn predicate(now: &Now<'_>, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let sender = name(now.protocol, from);
    if *message == Message::Free {
        let effect = if requests_lease(now) { ", so it asks for it" } else { "" };
        return caption!(" hears from {sender} that the lease is free{effect}");
    }
    let receipt = caption!(" receives {}", noun(message));
    let effect = match now.notes().count() {
        0 => effect(now, to, message),
        1 if was_fetched(now, from, to, message) => caption!(", which read it from the store"),
        1 => Caption::EMPTY,
        // Several notes leave no room for more.
        _ => return receipt,
    };
    caption!("{receipt} from {sender}{effect}")
}

/// Whether `message` has a price that node `from` has read from the store for trader `to`.
fn was_fetched(now: &Now<'_>, from: NodeId, to: NodeId, message: &Message) -> bool {
    let Message::Price { number, .. } = *message else { return false };
    let fetch = Message::Fetch { trader: to, number };
    now.envelopes.iter().rev().any(|it| it.name.from == from && it.message == fetch)
}

/// Describes the effect of a message that causes no note.
fn effect(now: &Now<'_>, to: NodeId, message: &Message) -> Caption {
    let receiver = now.world.node(to);
    let effect = match (message, first_sent(now)) {
        (_, Some(Message::Loaded { price: it, .. } | Message::Fetched { price: it, .. })) => {
            return caption!(" and replies with {}", price(*it));
        }
        (Message::Fetched { trader, .. }, Some(_)) => {
            return caption!(" and passes it on to {}", name(now.protocol, *trader));
        }
        (_, Some(Message::Confirm { token, .. })) => {
            return caption!(". A majority has promised, so it asks to confirm token {token}");
        }
        (_, Some(Message::Fetch { .. })) => ". It has no usable copy, so it asks the store",
        (Message::Acquire { request }, _)
            if receiver.coordinator().is_some_and(|it| is_saving(now, it, *request)) =>
        {
            ". It must write the lease to disk before granting it"
        }
        (Message::Acquire { .. } | Message::Renew { .. }, _) => ", but ignores it as outdated",
        (Message::Release { .. }, _) => ", which frees no lease",
        (Message::Write { .. }, _) => ", but already has that write or a later one",
        (Message::Wrote { .. }, _) if !now.protocol.is_leased() => ", which acknowledges its write",
        (Message::Wrote { .. } | Message::Reject { .. } | Message::Price { .. }, _) => {
            ", but is no longer waiting for it"
        }
        _ => receiver.client().map_or("", |client| effect_on_node(client, message)),
    };
    effect.into()
}

/// Whether the lease for this request of the message's sender still waits for the disk.
fn is_saving(now: &Now<'_>, coordinator: &Coordinator, request: u32) -> bool {
    let awaited = now.delivered_message().map(|(from, ..)| (from, request));
    coordinator.forcing.values().any(|lease| Some(*lease) == awaited)
}

fn effect_on_node(client: &Client, message: &Message) -> &'static str {
    match *message {
        Message::Loaded { price, .. } if client.copied.is_some_and(|it| it.price == price) => {
            ", and has that price as its own copy"
        }
        Message::Loaded { .. } => ", but does not keep it",
        Message::Promise { request, .. }
        | Message::Grant { request, .. }
        | Message::Refuse { request, .. }
            if !client.asking.contains_key(&request) =>
        {
            ", which changes nothing"
        }
        Message::Promise { .. } | Message::Grant { .. } => ". It needs one from a majority",
        Message::Refuse { .. } => ", but the other two coordinators would be a majority",
        _ => "",
    }
}
