//! The titles and sentences of the story parts. `adaptive/mod.rs` decides when each one is shown.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::engine::message::{Items, Origin, Request, describe_carts};
use crate::engine::placement::{Key, Map, name};
use crate::engine::shard::CAPACITY;
use crate::settings::Placement;
use lesson::kit::words::english_list;
use lesson::{Phrase, phrase, pluralize};
use sim::{NodeId, Span};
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
    phrase("placement", "How the carts are placed", ""),
    phrase("view", "What the shopper sees", ""),
];

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["routed", "handoff", "redirect"];

/// Returns the lowest and the highest of `values`.
fn bounds(values: &[usize]) -> (usize, usize) {
    values.iter().fold((usize::MAX, 0), |(least, most), it| (least.min(*it), most.max(*it)))
}

/// Returns "4 carts" if all `sizes` are equal, and otherwise a range such as "1 to 9 carts".
pub(crate) fn cart_range(sizes: &[usize]) -> String {
    let (least, most) = bounds(sizes);
    let carts = pluralize(most as u64, "cart");
    if least == most { carts } else { format!("{least} to {carts}") }
}

/// `sizes` has the number of carts on each node.
pub(crate) fn placed_by_mod(sizes: &[usize]) -> String {
    format!(
        "Each cart's ID becomes a number, its hash. The hash mod {0}, the remainder after \
         division, picks one of the {0} nodes. They own {1} each.",
        sizes.len(),
        cart_range(sizes)
    )
}

/// `shares` has each node's percentage of the ring, and `sizes` its number of carts.
pub(crate) fn placed_on_ring(vnodes: u16, shares: &[usize], sizes: &[usize]) -> String {
    let (least, most) = bounds(shares);
    let share = if least == most { format!("{most}%") } else { format!("{least}% to {most}%") };
    format!(
        "A cart belongs to the next node clockwise on a ring of hashes. Each of {} nodes has {}, \
         covers {share} of the ring, and owns {}.",
        sizes.len(),
        pluralize(vnodes, "point"),
        cart_range(sizes)
    )
}

pub(crate) fn complete_view(node: NodeId, key: Key, items: &Items) -> String {
    let quoted: Vec<String> = items.iter().map(|item| format!("“{item}”")).collect();
    format!(
        "{} has returned cart {key}, and the shopper sees {} in it. No confirmed item is missing.",
        name(node),
        english_list(&quoted)
    )
}

/// `holder` is a node that has `item` in its copy of the cart, if there is one.
pub(crate) fn incomplete_view(
    node: NodeId,
    key: Key,
    item: &str,
    holder: Option<NodeId>,
) -> String {
    let place = match holder {
        Some(holder) if holder == node => "It has reached that node only since then".to_string(),
        Some(holder) => format!("It is stored on {} instead", name(holder)),
        None => "It is on no node's disk now".to_string(),
    };
    format!(
        "{} has returned cart {key} without “{item}”, so the shopper misses that item. {place}.",
        name(node)
    )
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
pub(crate) fn new_map(
    map: Map,
    moving: impl Display,
    all: impl Display,
    placement: Placement,
) -> Option<String> {
    let change = map.joined().map(|node| format!("adds {}", name(node)));
    let change = change.or(map.left().map(|node| format!("removes {}", name(node))))?;
    let why = match placement {
        Placement::Ring => {
            "On a ring, only the arcs that end at this node's points change hands.".to_string()
        }
        Placement::Mod => format!(
            "Hash mod {} becomes hash mod {}, which can change the owner of any cart.",
            map.previous.len(),
            map.nodes.len()
        ),
    };
    Some(format!("The coordinator {change}, which changes the owner of {moving} of {all}. {why}"))
}

pub(crate) fn handoff(from: NodeId, keys: &[Key], to: NodeId) -> String {
    let (from, carts, to) = (name(from), describe_carts(keys), name(to));
    format!("{from} learns the new map, so it sends {carts} to the new owner, {to}.")
}

/// Continues [`handoff`] for a node that keeps no copy.
pub(crate) const DELETES_AT_ONCE: &str = " It deletes its own copy without waiting for an ACK.";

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

/// `misplaced` counts the carts that are not at their owners. `hot` is the hot cart with its owner.
pub(crate) fn move_done(carts: u32, misplaced: usize, hot: Option<(Key, NodeId)>) -> String {
    let rest = match hot {
        _ if misplaced > 0 => format!(", and left {misplaced} at the wrong node."),
        Some((key, owner)) => format!(
            ". The hot cart, number {key}, still has a single owner, so its load all falls on {}.",
            name(owner)
        ),
        None => ".".to_string(),
    };
    let moved = pluralize(carts, "cart");
    format!("Every node has reported Done, so the change is over. It moved {moved}{rest}")
}

/// `hot` is the hot cart, if `node` owns it.
pub(crate) fn queue(node: NodeId, length: usize, hot: Option<Key>) -> String {
    let hot = hot.map_or(String::new(), |key| format!(" It owns the hot cart, number {key}."));
    format!(
        "{} serves only {CAPACITY} requests a second, and {length} are in its queue.{hot} Every \
         cart on this node is slow now.",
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
