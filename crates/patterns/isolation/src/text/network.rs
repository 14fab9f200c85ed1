//! The captions of messages that the network loses, delays or duplicates.

use super::captions::statement_name;
use crate::Isolation;
use crate::engine::message::Message;
use crate::lesson::Moment;
use crate::sim::{DeliveryStatus, Loss, MessageFault};

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, Isolation>) -> Option<String> {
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
    Some(match envelope.message {
        Message::Statement(id, statement) => {
            format!("{}'s {} to the database {fate}.", id.tx, statement_name(statement))
        }
        Message::Reply(id, _) => format!("The database's reply to {} {fate}.", id.tx),
    })
}
