//! The captions of messages that the network loses, delays or duplicates.

use super::captions::name;
use crate::Caching;
use lesson::{Caption, Moment, caption};

/// Returns the caption of a loss or a message fault, unless its message has yet to be sent.
pub(super) fn caption(now: &Moment<'_, Caching>) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let from = name(envelope.name.from);
    let to = name(envelope.name.to);
    Some(caption!("“{}” from {from} to {to} {fate}.", envelope.message))
}
