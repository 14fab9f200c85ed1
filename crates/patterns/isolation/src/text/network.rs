//! The captions of messages that the network loses, delays or duplicates.

use super::captions::statement_name;
use crate::Isolation;
use crate::engine::message::Message;
use lesson::{Caption, Moment, caption};

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, Isolation>) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    Some(match envelope.message {
        Message::Statement(id, statement) => {
            caption!("{}'s {} to the database {fate}.", id.tx, statement_name(statement))
        }
        Message::Reply(id, _) => caption!("The database's reply to {} {fate}.", id.tx),
    })
}
