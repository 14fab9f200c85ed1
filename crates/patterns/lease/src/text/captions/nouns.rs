//! The names of nodes and messages inside a sentence.

use crate::Lease;
use crate::engine::message::Message;
use crate::text::{actor, message_name, price, role};
use lesson::{Caption, caption};
use sim::NodeId;

/// Names any participant: "Node A", "the store".
pub(super) fn name(lease: &Lease, id: NodeId) -> Caption {
    if id.0 < lease.nodes {
        return actor(id);
    }
    match id.0.checked_sub(lease.store().0) {
        None if lease.coordinators() == 1 => Caption::node(id, "the coordinator"),
        None => Caption::node(id, role::coordinator(id.0 - lease.nodes + 1)),
        Some(0) => Caption::node(id, "the store"),
        Some(number) => Caption::node(id, role::trader(number)),
    }
}

/// Names a message, in words that resemble its capsule's label.
pub(super) fn noun(message: &Message) -> Caption {
    let noun = match *message {
        Message::Acquire { .. } => "a request for the lease",
        Message::Renew { .. } => "a request to renew",
        Message::Promise { .. } => "a promise",
        Message::Confirm { .. } => "a request to confirm",
        Message::Grant { .. } => "a grant",
        Message::Refuse { .. } => "a denial",
        Message::Release { .. } => "a release",
        Message::Load { .. } => "a request to load the price",
        Message::Reject { .. } => "a rejection",
        Message::Ask { .. } => "a request for the price",
        Message::Fetch { .. } => "a read",
        Message::Free | Message::Wrote { .. } => return message_name(message).into(),
        Message::Write { price: it, .. } => return caption!("a write of {}", price(it)),
        Message::Loaded { price: it, .. }
        | Message::Fetched { price: it, .. }
        | Message::Price { price: it, .. } => return caption!("the price {}", price(it)),
    };
    noun.into()
}
