//! Completes the sentence of a note with what depends on the settings or on the state.

use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::message::{Key, Note};
use crate::engine::protocol::{SERVICE, phone};
use sim::World;

const RESULTS: &str = ", replies “Paid”, and sends OrderPaid to the warehouse";

/// Returns the sentence for `note`.
pub(crate) fn sentence(settings: &Idempotency, world: &World<Idempotency>, note: &Note) -> String {
    let has_crashed = !world.is_up(SERVICE);
    let ending = match *note {
        Note::Charges(_, charge) if has_crashed => return format!("Charge {charge} is saved."),
        Note::SavesKey(key) if has_crashed => return format!("Key {key} is saved."),
        Note::Charges(..) if !settings.keys => RESULTS,
        // The first chapter, which has no keys, does not draw the ACK either.
        _ if !settings.keys => "",
        Note::Pays(purchase) => &format!(", with the new key {}", Key { purchase, created_for: 1 }),
        Note::Retries(request) if request.key.created_for == 1 => ", with the same key",
        Note::Retries(_) => ", with a new key",
        Note::Starts(key) => &format!(", and keeps key {key} in memory meanwhile"),
        Note::Charges(..) if !settings.is_on(Line::Atomic) => {
            ", but leaves the key for a separate write"
        }
        Note::SavesKey(_) => RESULTS,
        Note::Ships(_) => " and sends an ACK",
        _ => "",
    };
    let purchase = which_purchase(world, note).unwrap_or_default();
    [note.to_string().trim_end_matches('.'), &purchase, ending, "."].concat()
}

/// Returns " (purchase 2)" if `note` is about one of several purchases of a phone.
fn which_purchase(world: &World<Idempotency>, note: &Note) -> Option<String> {
    let purchase = match *note {
        Note::Sleeps(id, ..) | Note::GivesUp(id) | Note::Confirmed(id) => id,
        Note::Retries(request) => request.key.purchase,
        _ => return None,
    };
    let has_several = phone(world, purchase.node).purchases.len() > 1;
    has_several.then(|| format!(" (purchase {})", purchase.number))
}
