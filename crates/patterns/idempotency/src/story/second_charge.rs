//! The sentences about a purchase that is charged more than once, which all chapters share.

use super::facts::{Payment, Repeat};
use lesson::draw::Color;
use lesson::telling::ToldPart;

/// Returns the cause as a sentence without marked words.
pub(super) fn cause(repeat: Repeat) -> &'static str {
    match repeat {
        Repeat::Duplicate => {
            "The network duplicates a request, and the service charges both copies."
        }
        Repeat::NoKeys => "With “Idempotency keys” off, the retry looks like a new purchase.",
        Repeat::NewKey => "With its new key, the retry looks like a new purchase.",
        Repeat::Overlap => "The service ignores running charges, so an early retry starts another.",
        Repeat::NoLookup => "The service ignores its stored key, so the retry looks new.",
        Repeat::Expired => "The key has expired, so the retry looks like a new purchase.",
        Repeat::Unsaved => "The crash precedes the key's separate write, so the retry looks new.",
    }
}

/// Says how much Ana pays in all.
pub(super) fn say_total(part: &mut ToldPart, payment: &Payment) {
    let total = payment.total();
    part.say(format!("[[Ana]] pays [[{total}]] instead of $40."));
    // The story's own words include $80.
    if payment.charges.len() > 2 {
        part.color_word(total, Color::Bad);
    }
}
