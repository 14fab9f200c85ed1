//! Labels the messages in the monitor's scene, and decides whether a heartbeat has room for its ♥.
//! The message names are in `text/events.rs`.

use super::layout::Layout;
use crate::engine::message::Message;
use crate::text::{message_name, message_title};
use lesson::draw::CapsuleContent;

/// Minimum row spacing that leaves room for a heartbeat's "♥" label.
const MIN_PITCH_FOR_HEART: f64 = 30.0;

pub(super) fn capsule_content(layout: &Layout, message: &Message) -> CapsuleContent {
    match message {
        Message::Heartbeat { .. } if layout.pitch >= MIN_PITCH_FOR_HEART => {
            CapsuleContent::new("♥", "♥")
        }
        Message::Heartbeat { .. } | Message::Routed { .. } | Message::Started { .. } => {
            CapsuleContent::default()
        }
        Message::Route { .. } | Message::Replace { .. } if !layout.is_narrow() => {
            CapsuleContent::new(message_title(message), message_name(message))
        }
        _ => CapsuleContent::new(message_name(message), message_name(message)),
    }
}
