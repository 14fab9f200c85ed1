//! The captions of messages that the network loses, delays or duplicates.

use super::captions::name;
use crate::MessageQueue;
use crate::engine::message::Message;
use lesson::Moment;

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, MessageQueue>) -> Option<String> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let from = name(now, envelope.name.from);
    let to = name(now, envelope.name.to);
    let message = match (envelope.message, envelope.message.order()) {
        // With a queue, a lost message is not a lost order.
        (_, Some(order)) if now.protocol.queue => format!("A copy of order {order}"),
        (_, Some(order)) => Message::Order(order).to_string(),
        (Message::Heartbeat, _) => "A heartbeat".to_string(),
        (Message::Poll { .. }, _) => "A poll for work".to_string(),
        (other, _) => format!("“{other}”"),
    };
    Some(format!("{message} from {from} to {to} {fate}."))
}
