//! Says how the protocol deals with a missing message, or with a second copy of one.

use crate::Lease;
use crate::engine::message::Message;

/// Explains a message that is lost, held back or delayed.
pub(super) fn missing(lease: &Lease, message: &Message) -> Option<String> {
    let retry = lease.retry;
    let timeout = lease.reply_timeout();
    Some(match message {
        Message::Ask { .. }
        | Message::Fetch { .. }
        | Message::Fetched { .. }
        | Message::Price { .. } => format!(
            "No step of a price request is repeated, so the trader gives up unless the price \
             arrives within {timeout}."
        ),
        _ if !lease.is_leased() => String::from(
            "The node has already changed its own copy, and it neither waits for the store’s \
             reply nor repeats the write.",
        ),
        Message::Write { .. } | Message::Wrote { .. } | Message::Reject { .. } => format!(
            "Without a reply, a node repeats its write after {timeout}, but only if it still \
             holds the same lease."
        ),
        Message::Load { .. } | Message::Loaded { .. } => String::from(
            "Until a holder has its own copy of the price, it asks the store for each trade, and \
             loads again after each renewal.",
        ),
        Message::Free => String::from(
            "This hint only speeds up the takeover, because a waiting node also asks for the \
             lease again on its own timer.",
        ),
        Message::Release { .. } => return None,
        _ if lease.coordinators() > 1 => String::from(
            "A node needs only two of the three coordinators, and asks again if too few reply.",
        ),
        Message::Renew { .. } => format!(
            "The holder keeps using the time that it has left, and asks again if it has no reply \
             after {retry}."
        ),
        Message::Grant { .. } => format!(
            "The coordinator has reserved the lease, but the node does not know that, and asks \
             again if it has no reply after {retry}."
        ),
        _ => format!(
            "A node never takes silence for a grant, and asks for the lease again if it has no \
             reply after {retry}."
        ),
    })
}

pub(super) fn duplicated(message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Ask { .. }
        | Message::Fetch { .. }
        | Message::Fetched { .. }
        | Message::Price { .. } => {
            "Reading the price changes nothing, and the trader buys only on the first answer to \
             each request."
        }
        Message::Write { .. } | Message::Wrote { .. } | Message::Reject { .. } => {
            "Writes are numbered, so the store applies each at most once, and the node ignores a \
             second reply."
        }
        Message::Load { .. } | Message::Loaded { .. } => {
            "Loading changes no price, and a holder that already has its copy ignores a second \
             reply."
        }
        Message::Acquire { .. }
        | Message::Renew { .. }
        | Message::Grant { .. }
        | Message::Refuse { .. } => {
            "Lease requests are numbered, so a coordinator answers each only once, and the node \
             counts that answer only once."
        }
        Message::Free => {
            "This hint only prompts a waiting node to ask for the lease, so a second copy grants \
             nothing."
        }
        Message::Promise { .. } | Message::Confirm { .. } | Message::Release { .. } => return None,
    })
}
