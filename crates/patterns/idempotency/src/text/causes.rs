//! The facts that `causes.txt` needs, and that no single note reports.

use crate::Idempotency;
use crate::engine::message::{Message, Note};
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `starts-again`: The service starts a further charge for a purchase that is charged twice.
/// - `starts-expired`: It starts a charge with a key that has expired.
/// - `charges-without-key`: It saves a charge, but not its key before the next start with that key.
/// - `charges-unshipped`: It saves a charge that never ships.
/// - `rejects-unpaid`: It is too busy for a purchase that is never confirmed.
/// - `leaves-unpaid`: A phone gives up on such a purchase.
pub(crate) fn derived_facts(_: &Idempotency, shot: &Shot<'_, Idempotency>) -> Vec<DerivedFact> {
    let notes: Vec<&Note> = shot.notes().iter().map(|(.., note)| note).collect();
    let is_unpaid = |purchase| !notes.contains(&&Note::Confirmed(purchase));
    let mut facts = Vec::new();
    for (index, &(event, node, ref note)) in shot.notes().iter().enumerate() {
        let (earlier, later) = (&notes[..index], &notes[index + 1..]);
        let mut add = |id| facts.push(DerivedFact::new(id, event, node));
        match *note {
            Note::Starts(key) => {
                let is_charge = |it: &&&Note| match it {
                    Note::Charges(own, _) => own.purchase == key.purchase,
                    _ => false,
                };
                let is_start =
                    |it: &&Note| matches!(it, Note::Starts(own) if own.purchase == key.purchase);
                if earlier.iter().any(is_start) && notes.iter().filter(is_charge).count() > 1 {
                    add("starts-again");
                }
                if earlier.contains(&&Note::Expires(key)) {
                    add("starts-expired");
                }
            }
            Note::Charges(key, charge) => {
                let is_restart = |it: &&&Note| ***it == Note::Starts(key);
                let mut until_retry = later.iter().take_while(|it| !is_restart(it));
                if !until_retry.any(|it| **it == Note::SavesKey(key)) {
                    add("charges-without-key");
                }
                if !later.contains(&&Note::Ships(charge)) {
                    add("charges-unshipped");
                }
            }
            Note::Sheds => {
                let message =
                    shot.trace.record(event).message.map(|id| &shot.payloads[id as usize]);
                if matches!(message, Some(Message::Charge(it)) if is_unpaid(it.key.purchase)) {
                    add("rejects-unpaid");
                }
            }
            Note::GivesUp(purchase) if is_unpaid(purchase) => add("leaves-unpaid"),
            _ => {}
        }
    }
    facts
}
