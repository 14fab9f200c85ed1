//! Completes the sentence of a note with what depends on the settings or on the state.

use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::message::{Key, Note};
use crate::engine::protocol::{SERVICE, phone};
use lesson::{Caption, caption};
use sim::World;

const RESULTS: &str = ", replies “Paid”, and sends OrderPaid to the warehouse";

/// Returns the sentence for `note`.
pub(crate) fn sentence(settings: &Idempotency, world: &World<Idempotency>, note: &Note) -> Caption {
    let has_crashed = !world.is_up(SERVICE);
    let ending = match *note {
        Note::Charges(_, charge) if has_crashed => return caption!("Charge {charge} is saved."),
        Note::SavesKey(key) if has_crashed => return caption!("Key {key} is saved."),
        Note::Charges(..) if !settings.keys => RESULTS.into(),
        // The first chapter, which has no keys, does not draw the ACK either.
        _ if !settings.keys => Caption::EMPTY,
        Note::Pays(purchase) => caption!(", with the new key {}", Key { purchase, created_for: 1 }),
        Note::Retries(request) if request.key.created_for == 1 => caption!(", with the same key"),
        Note::Retries(_) => caption!(", with a new key"),
        Note::Starts(key) => caption!(", and keeps key {key} in memory meanwhile"),
        Note::Charges(..) if !settings.is_on(Line::Atomic) => {
            caption!(", but leaves the key for a separate write")
        }
        Note::SavesKey(_) => RESULTS.into(),
        Note::Ships(_) => caption!(" and sends an ACK"),
        _ => Caption::EMPTY,
    };
    let purchase = which_purchase(world, note).unwrap_or_default();
    note.caption().continued(purchase + ending)
}

/// Returns " (purchase 2)" if `note` is about one of several purchases of a phone.
fn which_purchase(world: &World<Idempotency>, note: &Note) -> Option<Caption> {
    let purchase = match *note {
        Note::Sleeps(id, ..) | Note::GivesUp(id) | Note::Confirmed(id) => id,
        Note::Retries(request) => request.key.purchase,
        _ => return None,
    };
    let has_several = phone(world, purchase.node).purchases.len() > 1;
    has_several.then(|| caption!(" (purchase {})", purchase.number))
}
