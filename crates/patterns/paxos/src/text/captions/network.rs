//! The captions of messages that are lost, delayed, held or duplicated.

use super::events::{Now, name, noun};
use lesson::kit::words::capitalize;

pub(super) fn caption(now: &Now<'_>) -> Option<String> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let message = capitalize(&noun(now, envelope.message));
    let from = name(envelope.name.from);
    let to = name(envelope.name.to);
    Some(format!("{message} from {from} to {to} {fate}."))
}
