//! The reason for each rule of the algorithm.

/// The id of each line that can be switched off, and why the line is needed.
pub(crate) const RULES: &[(&str, &str)] = &[
    ("one-at-a-time", "A node cannot pass on a cart that has not reached it yet"),
    ("check-owner", "The app server's map may be stale, so the node has the last word"),
    ("wait-for-cart", "The old owner may still be answering, and the items are not here yet"),
    ("hand-off", "A new map changes where requests go, so the carts have to follow"),
    ("import-once", "A repeated handoff would replace the cart with its older contents"),
    ("keep-until-ack", "A message can be lost, so it must never hold the only copy"),
    ("resend", "One lost message would otherwise stall the move forever"),
];
