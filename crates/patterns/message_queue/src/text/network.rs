//! The captions of messages that the network loses, delays or duplicates.

use super::captions::name;
use crate::MessageQueue;
use crate::engine::message::Message;
use lesson::{Caption, Moment, caption};

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, MessageQueue>) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let from = name(now, envelope.name.from);
    let to = name(now, envelope.name.to);
    let message = match (envelope.message, envelope.message.order()) {
        // With a queue, a lost message is not a lost order.
        (_, Some(order)) if now.protocol.queue => caption!("A copy of order {order}"),
        (_, Some(order)) => Caption::value(&Message::Order(order)),
        (Message::Heartbeat, _) => caption!("A heartbeat"),
        (Message::Poll { .. }, _) => caption!("A poll for work"),
        (other, _) => caption!("“{other}”"),
    };
    Some(caption!("{message} from {from} to {to} {fate}."))
}
