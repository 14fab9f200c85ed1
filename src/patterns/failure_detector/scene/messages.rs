//! Chooses the labels on the messages in the scene that shows the services and their monitor. Also
//! decides whether a heartbeat has room for its ♥. The names of the messages are in
//! `text/events.rs`.

use super::layout::Layout;
use crate::draw::CapsuleContent;
use crate::patterns::failure_detector::message::Message;
use crate::patterns::failure_detector::text::{message_name, message_title};

/// The minimum distance between two services' rows at which a heartbeat gets its "♥" label. Closer
/// rows have no room for it.
const CAPSULE_PITCH: f64 = 30.0;

pub(super) fn capsule_content(layout: &Layout, message: &Message) -> CapsuleContent {
    match message {
        Message::Heartbeat { .. } if layout.pitch >= CAPSULE_PITCH => CapsuleContent::new("♥", "♥"),
        Message::Heartbeat { .. } | Message::Routed { .. } | Message::Started { .. } => {
            CapsuleContent::default()
        }
        Message::Route { .. } | Message::Replace { .. } if !layout.is_narrow() => {
            CapsuleContent::new(message_title(message), message_name(message))
        }
        _ => CapsuleContent::new(message_name(message), message_name(message)),
    }
}
