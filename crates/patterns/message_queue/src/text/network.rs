//! The captions of messages that the network loses, delays or duplicates.

use super::captions::name;
use crate::MessageQueue;
use crate::engine::message::Message;
use crate::lesson::Moment;
use crate::sim::{DeliveryStatus, Loss, MessageFault};

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, MessageQueue>) -> Option<String> {
    let envelope = &now.flights[now.step.flight? as usize];
    let fate = match (now.step.fate.map(|(_, fault)| fault), envelope.journey) {
        (None, DeliveryStatus::Lost(_, Loss::Down)) => "is lost, because the receiver is down",
        (None, DeliveryStatus::Lost(_, Loss::Cut)) => "is lost, because the connection was cut",
        (None | Some(MessageFault::Drop), _) => "is lost in the network",
        (Some(MessageFault::Duplicate), _) => "is duplicated by the network",
        (Some(MessageFault::Hold), _) => "is held up in the network",
        (Some(MessageFault::Deliver), _) => "is delivered at once",
        (Some(MessageFault::Delay(span)), _) => &format!("will take another {span}"),
    };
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
