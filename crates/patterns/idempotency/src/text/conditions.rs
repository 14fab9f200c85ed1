//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::Idempotency;
use crate::engine::message::{Message, Note};
use crate::engine::protocol::CROWD;
use crate::settings::Backoff;
use lesson::{Conditions, DerivedFact, Shot};

pub(crate) const CONDITIONS: Conditions<Idempotency> =
    Conditions { names: &["crowd", "from-ana", "spread", "in-step"], holds, derived_facts };

fn holds(lesson: &Idempotency, shot: &Shot<'_, Idempotency>, name: &str) -> bool {
    match name {
        "crowd" => is_about_crowd(shot),
        "from-ana" => shot.deliveries().next_back().is_some_and(|(_, sent)| sent.from != CROWD),
        "spread" => lesson.backoff == Backoff::Jitter && has_crowd_retried(shot),
        "in-step" => lesson.backoff != Backoff::Jitter && does_crowd_retry_now(shot),
        _ => false,
    }
}

/// Whether phones of the crowd are retrying too: one has begun to since Ana last paid.
fn has_crowd_retried(shot: &Shot<'_, Idempotency>) -> bool {
    let notes = shot.notes().iter().rev();
    let mut since_payment = notes.take_while(|(.., note)| !matches!(note, Note::Pays(_)));
    since_payment.any(|(_, node, note)| {
        *node == CROWD && matches!(note, Note::Sleeps(..) | Note::Retries(_))
    })
}

/// Whether a phone of the crowd retries at the very time of this event.
fn does_crowd_retry_now(shot: &Shot<'_, Idempotency>) -> bool {
    let now = shot.trace.record(shot.event).time;
    let records = &shot.trace.records;
    let from_now = &records[records.partition_point(|record| record.time < now)..];
    let simultaneous = from_now.iter().take_while(|record| record.time == now);
    simultaneous.flat_map(|it| &it.notes).any(|it| it.node == CROWD && it.fact_id == "retries")
}

fn is_about_crowd(shot: &Shot<'_, Idempotency>) -> bool {
    let key = shot.find_current_note(|_, note| match note {
        Note::Starts(key) | Note::Replays(key) | Note::Charges(key, _) | Note::Expires(key) => {
            Some(key)
        }
        _ => None,
    });
    key.is_some_and(|key| key.purchase.node == CROWD)
}

/// Returns these facts:
///
/// - `starts-again`: The service starts a further charge for a purchase that is charged twice.
/// - `starts-expired`: It starts a charge with a key that has expired.
/// - `charges-without-key`: It saves a charge, but not its key before the next start with that key.
/// - `charges-unshipped`: It saves a charge that never ships.
/// - `rejects-unpaid`: It is too busy for a purchase that is never confirmed.
/// - `leaves-unpaid`: A phone gives up on such a purchase.
fn derived_facts(_: &Idempotency, shot: &Shot<'_, Idempotency>) -> Vec<DerivedFact> {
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
