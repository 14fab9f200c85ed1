//! The sentences of the story's last part. `adaptive/ending.rs` picks them.

use super::cart_range;
use crate::engine::message::Request;
use crate::engine::placement::{Key, NodeSet, letter, name};
use lesson::kit::words::{english_list, pluralize};
use sim::{NodeId, Span};

/// Names up to two requests, and counts more. Returns `None` if there are none.
pub(crate) fn unanswered(requests: &[&Request]) -> Option<String> {
    let requests = match requests {
        [] => return None,
        [one] => format!("The request {}", purpose(one)),
        [one, other] if purpose(one) != purpose(other) => {
            format!("The requests {} and {}", purpose(one), purpose(other))
        }
        _ => pluralize(requests.len() as u64, "request"),
    };
    Some(format!("{requests} got no answer."))
}

fn purpose(request: &Request) -> String {
    match &request.item {
        Some(item) => format!("to add “{item}” to cart {}", request.key),
        None => format!("to view cart {}", request.key),
    }
}

/// `item` is an item that is still missing at the end, with its cart.
pub(crate) fn lost(item: Option<(Key, &str)>) -> String {
    match item {
        Some((key, item)) => format!("Cart {key} has lost “{item}”, which is on no disk."),
        None => "For a while, a confirmed item was on no disk.".to_string(),
    }
}

pub(crate) fn incomplete_view(key: Key, item: &str) -> String {
    format!("A shopper saw cart {key} without “{item}”.")
}

pub(crate) fn needless_move(key: Key, from: NodeId, to: NodeId) -> String {
    format!(
        "Cart {key} moved from {} to {}, although neither node joined or left.",
        name(from),
        name(to)
    )
}

pub(crate) fn unfinished(pending: NodeSet) -> String {
    let letters: Vec<String> = pending.iter().map(|node| letter(node).to_string()).collect();
    let nodes = if letters.len() == 1 { "Node" } else { "Nodes" };
    format!(
        "The move is unfinished, because the coordinator lacks Done from {nodes} {}.",
        english_list(&letters)
    )
}

pub(crate) fn misplaced(carts: usize) -> String {
    match carts {
        1 => "1 cart is left on a node that does not own it.".to_string(),
        _ => format!("{carts} carts are left on nodes that do not own them."),
    }
}

/// `sizes` has the number of carts on each node of the map.
pub(crate) fn sizes(sizes: &[usize]) -> String {
    match sizes {
        [one] => format!("The only node ends with {}.", pluralize(*one as u64, "cart")),
        _ => format!("The {} nodes end with {} each.", sizes.len(), cart_range(sizes)),
    }
}

pub(crate) fn slowest(answer: Span) -> String {
    format!("The slowest answer took {}.", Span::ms(answer.0.div_ceil(1_000)))
}

pub(crate) const CARTS_UNAVAILABLE: &str =
    "Some carts belong to a node that is down, and no other node serves them.";
