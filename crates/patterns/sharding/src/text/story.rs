//! The titles and sentences of the story parts. `../story.rs` decides when each one is shown.

use crate::lesson::{Phrase, phrase, pluralize};
use crate::message::{Origin, Request, describe_carts};
use crate::placement::{Key, Map, name};
use crate::shard::CAPACITY;
use crate::sim::{NodeId, Span};
use std::fmt::Display;

/// The titles of the story parts. They have no hints, so a part is listed only if it occurs.
pub(crate) const PARTS: &[Phrase] = &[
    phrase("routed", "The map picks a node", ""),
    phrase("new-map", "The map changes", ""),
    phrase("handoff", "A handoff begins", ""),
    phrase("redirect", "A request follows an old map", ""),
    phrase("held", "A request arrives before its cart", ""),
    phrase("move-done", "The move ends", ""),
    phrase("queue", "Requests queue up", ""),
    phrase("no-answer", "A request times out", ""),
];

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["routed", "handoff", "redirect"];

/// The cause of a resend, for a step that crashes before it sends.
pub(crate) const OVERDUE: &str = "a reply is overdue";

/// Continues the caption `arrival` for a request that is ahead of its node's map.
pub(crate) fn waits_for_map(arrival: &str, version: impl Display) -> String {
    format!("{arrival} The request waits, because the node lacks version {version} of the map.")
}

pub(crate) fn routed(request: &Request, to: NodeId) -> String {
    let who = if request.origin == Origin::Traffic { "The first shopper" } else { "A shopper" };
    format!(
        "{who} needs cart {}. The app server looks up the cart's hash in its copy of the map, so \
         it has to ask only {}.",
        request.key,
        name(to)
    )
}

/// Returns `None` if `map` neither adds nor removes a node.
pub(crate) fn new_map(map: Map, moving: impl Display, all: impl Display) -> Option<String> {
    let change = map.joined().map(|node| format!("adds {}", name(node)));
    let change = change.or(map.left().map(|node| format!("removes {}", name(node))))?;
    Some(format!("The coordinator {change}, which changes the owner of {moving} of {all}."))
}

pub(crate) fn handoff(from: NodeId, keys: &[Key], to: NodeId) -> String {
    let (from, carts, to) = (name(from), describe_carts(keys), name(to));
    format!("{from} learns the new map, so it sends {carts} to the new owner, {to}.")
}

pub(crate) fn redirect(node: NodeId, key: Key, owner: NodeId) -> String {
    format!(
        "{} is asked for cart {key}, but its newer map names {}. It replies Moved with that map, \
         so that the app server can ask again.",
        name(node),
        name(owner)
    )
}

pub(crate) fn held(node: NodeId, key: Key, from: NodeId) -> String {
    format!(
        "{} is the new owner of cart {key}, but the handoff from {} has not arrived. It holds the \
         request until then.",
        name(node),
        name(from)
    )
}

pub(crate) fn move_done(carts: u32) -> String {
    let moved = pluralize(carts, "cart");
    format!("Every node has reported Done, so the change is over. It moved {moved}.")
}

pub(crate) fn queue(node: NodeId, length: usize) -> String {
    format!(
        "{} serves only {CAPACITY} requests a second, and {length} are in its queue. Every cart on \
         this node is slow now.",
        name(node)
    )
}

/// `asked` is the cart's owner in the app server's map, and `owner` in the coordinator's.
pub(crate) fn no_answer(key: Key, timeout: Span, asked: NodeId, owner: NodeId) -> String {
    let reason = if asked == owner {
        "It cannot ask another node, because each cart has only one owner.".to_string()
    } else {
        format!("Its stale map names {}, but the new owner is {}.", name(asked), name(owner))
    };
    format!("The app server has waited {timeout} for cart {key}, so it gives up. {reason}")
}
