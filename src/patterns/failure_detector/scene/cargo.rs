//! Chooses the labels that messages carry in the scene of the services and their monitor.

use super::layout::Layout;
use crate::draw::Cargo;
use crate::patterns::failure_detector::message::Message;
use crate::patterns::failure_detector::text::{message_name, message_title};

/// The minimum distance between two services' rows at which a heartbeat gets its "♥" label. Closer
/// rows have no room for it.
const CAPSULE_PITCH: f64 = 30.0;

pub(super) fn cargo(layout: &Layout, message: &Message) -> Cargo {
    match message {
        Message::Heartbeat { .. } if layout.pitch >= CAPSULE_PITCH => Cargo::new("♥", "♥"),
        Message::Heartbeat { .. } | Message::Routed { .. } | Message::Started { .. } => {
            Cargo::default()
        }
        Message::Route { .. } | Message::Replace { .. } if !layout.is_narrow() => {
            Cargo::new(message_title(message), message_name(message))
        }
        _ => Cargo::new(message_name(message), message_name(message)),
    }
}
