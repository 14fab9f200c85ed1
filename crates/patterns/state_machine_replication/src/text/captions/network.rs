//! The captions of messages that are lost, delayed, held or duplicated.

use super::Now;
use super::nouns::{name, noun};
use lesson::{Caption, caption};

pub(super) fn caption(now: &Now<'_>) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let message = noun(&envelope.message).capitalized();
    let from = name(now.protocol, envelope.name.from);
    let to = name(now.protocol, envelope.name.to);
    Some(caption!("{message} from {from} to {to} {fate}."))
}
