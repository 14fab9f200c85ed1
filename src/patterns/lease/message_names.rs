//! Holds the names of the messages, such as "Denied" and "Renew (token 33)". The scene, the diagram
//! and the captions show these names. Exports use uppercase names, which are in `text/events.rs`.

use super::message::Message;
use super::text::price;

/// Returns the name of a message, with the price that it carries.
pub(super) fn name(message: &Message) -> String {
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
pub(super) fn token(message: &Message) -> Option<u32> {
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
pub(super) fn title(message: &Message) -> String {
    let detail = match (message, token(message)) {
        (Message::Reject { token, highest, .. }, _) => comparison(*token, *highest),
        (Message::Promise { highest, .. }, _) => format!("highest token {highest}"),
        (Message::Grant { token, until: Some(until), .. }, _) => {
            format!("token {token}, until {until}")
        }
        (_, Some(token)) => format!("token {token}"),
        (_, None) => return name(message),
    };
    format!("{} ({detail})", name(message))
}

/// Returns the reason for a rejected write: "33 < 34", or "no token" if `token` is 0.
pub(super) fn comparison(token: u32, highest: u32) -> String {
    if token == 0 { "no token".to_string() } else { format!("{token} < {highest}") }
}
