//! Names the nodes, such as "Node A" and "Store", and the messages, such as "Renew (token 33)".
//! Exports use uppercase message names, which are in `text/events.rs`. Prices are formatted by
//! `lesson/src/kit/words.rs`.

use crate::Keeping;
use crate::engine::message::Message;
use lesson::Caption;
use lesson::kit::names::named;
use lesson::kit::words::dollars;
use sim::NodeId;

/// Returns a node's name: "Node A".
pub(crate) fn node(id: NodeId) -> String {
    named("Node", id)
}

/// Returns the name of a [node] in a caption.
pub(crate) fn actor(id: NodeId) -> Caption {
    Caption::node(id, node(id))
}

/// Formats a price: "$1,250".
pub(crate) fn price(amount: i64) -> String {
    dollars(amount)
}

/// The names of nodes, by role.
pub(crate) mod role {
    use super::NodeId;

    pub(crate) const COORDINATOR: &str = "Coordinator";
    pub(crate) const STORE: &str = "Store";

    pub(crate) fn node(id: NodeId) -> String {
        super::node(id)
    }

    pub(crate) fn coordinator(number: u16) -> String {
        format!("{COORDINATOR} {number}")
    }

    pub(crate) fn trader(number: u16) -> String {
        format!("Trader {number}")
    }
}

/// Returns the name of a message, with the price that it carries.
pub(crate) fn message_name(message: &Message) -> String {
    let name = match message {
        Message::Acquire { .. } => "Acquire",
        Message::Renew { .. } => "Renew",
        Message::Promise { .. } => "Promise",
        Message::Confirm { .. } => "Confirm",
        Message::Grant { .. } => "Grant",
        Message::Refuse { .. } => "Denied",
        Message::Release { .. } => "Release",
        Message::Free => "LeaseFree",
        Message::Load { .. } => "Load",
        Message::Wrote { .. } => "OK",
        Message::Reject { .. } => "Rejected",
        Message::Ask { .. } => "GetPrice",
        Message::Fetch { .. } => "Read",
        Message::Write { price: to, .. } => return format!("Write {}", price(*to)),
        Message::Loaded { price: is, .. }
        | Message::Fetched { price: is, .. }
        | Message::Price { price: is, .. } => return format!("Price {}", price(*is)),
    };
    name.to_string()
}

/// Returns the fencing token that a message presents or grants. Token 0 stands for "no token" and
/// yields `None`.
pub(crate) fn message_token(message: &Message) -> Option<u32> {
    match message {
        Message::Renew { token, .. }
        | Message::Confirm { token, .. }
        | Message::Grant { token, .. }
        | Message::Load { token }
        | Message::Write { token, .. } => Some(*token).filter(|token| *token > 0),
        _ => None,
    }
}

/// Returns the name of a message followed by details in parentheses, usually its token: "Renew
/// (token 33)".
pub(crate) fn message_title(message: &Message) -> String {
    let detail = match (message, message_token(message)) {
        (Message::Reject { token, highest, .. }, _) => comparison(*token, *highest),
        (Message::Promise { highest, .. }, _) => format!("highest token {highest}"),
        (Message::Grant { token, until: Some(until), .. }, _) => {
            format!("token {token}, until {until}")
        }
        (_, Some(token)) => format!("token {token}"),
        (_, None) => return message_name(message),
    };
    format!("{} ({detail})", message_name(message))
}

/// Returns the reason for a rejected write: "33 < 34", or "no token" if `token` is 0.
pub(crate) fn comparison(token: u32, highest: u32) -> String {
    if token == 0 { "no token".to_string() } else { format!("{token} < {highest}") }
}

/// A node with its token.
pub(crate) type Holder = (NodeId, u32);

pub(crate) fn grantor(keeping: Keeping) -> &'static str {
    match keeping {
        Keeping::Single | Keeping::Durable => "the coordinator",
        Keeping::Replicated => "a majority of the coordinators",
    }
}
