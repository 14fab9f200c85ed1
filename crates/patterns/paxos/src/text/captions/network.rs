//! The captions of messages that are lost, delayed, held or duplicated.

use super::events::{Now, name, noun};
use lesson::{Caption, caption};

pub(super) fn caption(now: &Now<'_>) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let message = noun(now, envelope.message).capitalized();
    let from = name(envelope.name.from);
    let to = name(envelope.name.to);
    Some(caption!("{message} from {from} to {to} {fate}."))
}
