//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `text/story.rs`.

use super::Idempotency;
use super::message::Note;
use super::protocol::{ANA, SERVICE, phone, service, warehouse};
use super::text::story as text;
use crate::kit::faults::crashed;
use crate::kit::story::{find_note, part};
use crate::lesson::{Beat, Moment};
use crate::sim::{Event, Fault, OpId, World};

type Now<'m> = Moment<'m, Idempotency>;

/// Returns `text` if a note of this step matches `predicate`.
fn text_if_noted(now: &Now<'_>, predicate: impl Fn(&Note) -> bool, text: &str) -> Option<String> {
    now.notes().any(|(_, note)| predicate(note)).then(|| text.to_string())
}

/// Returns a custom caption for this step if the generic caption would be misleading.
pub(super) fn caption(now: &Now<'_>) -> Option<String> {
    if now.step.index == 0 {
        return Some(text::START.to_string());
    }
    let saves = |note: &Note| matches!(note, Note::Charges(..) | Note::SavesKey(_));
    text_if_noted(now, saves, text::INTERRUPTED).filter(|_| !now.world.is_up(SERVICE))
}

/// Returns the name of a purchase, such as "purchase 2", if its phone has made several.
fn name_among_several(world: &World<Idempotency>, purchase: OpId) -> Option<String> {
    let has_several = phone(world, purchase.at).purchases.len() > 1;
    has_several.then(|| text::purchase_name(purchase))
}

/// Returns the sentence for a note. If the phone has several purchases, it says which one is meant.
pub(super) fn note(settings: &Idempotency, world: &World<Idempotency>, note: &Note) -> String {
    let purchase = match *note {
        Note::Sleeps(id, ..) | Note::GivesUp(id) | Note::Confirmed(id) => id,
        Note::Retries(request) => request.key.purchase,
        _ => return note.to_string(),
    };
    text::note(settings, note, name_among_several(world, purchase))
}

pub(super) fn parts() -> Vec<Beat<Idempotency>> {
    vec![
        part("pay", |now: &Now<'_>| {
            text_if_noted(now, |note| matches!(note, Note::Pays(_)), text::pay(now.protocol))
        }),
        part("busy", |now| text_if_noted(now, |note| *note == Note::Sheds, &text::busy())),
        part("charge", |now: &Now<'_>| {
            text_if_noted(now, |note| matches!(note, Note::Charges(..)), text::charge(now.protocol))
        }),
        part("crash", |now| (crashed(now) == Some(SERVICE)).then(|| text::CRASH.to_string())),
        part("retry", retry),
        part("running", |now: &Now<'_>| {
            let text = text::running(now.protocol);
            text_if_noted(now, |note| matches!(note, Note::StillRunning(_)), text)
        }),
        part("expire", |now| {
            text_if_noted(now, |note| matches!(note, Note::Expires(_)), text::EXPIRE)
        }),
        part("replay", |now| {
            text_if_noted(now, |note| matches!(note, Note::Replays(_)), text::REPLAY)
        }),
        part("twice", |now: &Now<'_>| {
            now.world.history().charged_twice.map(|_| text::TWICE.to_string())
        }),
        part("order-again", order_again),
        part("give-up", give_up),
        part("confirmed", confirmed),
        part("relay", |now: &Now<'_>| {
            let has_restarted = matches!(now.step.event, Some(Event::Fault(Fault::Restart(_))));
            text_if_noted(now, |note| has_restarted && *note == Note::Relays, text::RELAY)
        }),
    ]
}

fn retry(now: &Now<'_>) -> Option<String> {
    let purchase = find_note(now, |_, note| match note {
        Note::Retries(request) if request.key.purchase.at == ANA => Some(request.key.purchase),
        _ => None,
    })?;
    Some(text::retry(now.protocol, name_among_several(now.world, purchase)))
}

fn give_up(now: &Now<'_>) -> Option<String> {
    let purchase = find_note(now, |_, note| match note {
        Note::GivesUp(purchase) if purchase.at == ANA => Some(*purchase),
        _ => None,
    })?;
    Some(text::give_up(name_among_several(now.world, purchase)))
}

fn order_again(now: &Now<'_>) -> Option<String> {
    let parcels = &warehouse(now.world).parcels;
    let sentence = find_note(now, |_, note| match note {
        Note::Skips(_) => Some(text::ORDER_SKIPPED),
        Note::Ships(charge) if parcels.get(charge) > Some(&1) => Some(text::ORDER_SHIPPED_AGAIN),
        _ => None,
    })?;
    Some(sentence.to_string())
}

fn confirmed(now: &Now<'_>) -> Option<String> {
    let purchase = find_note(now, |_, note| match note {
        Note::Confirmed(purchase) if purchase.at == ANA => Some(*purchase),
        _ => None,
    })?;
    let charges = service(now.world).charges.iter().filter(|key| key.purchase == purchase);
    Some(text::confirmed(now.protocol, name_among_several(now.world, purchase), charges.count()))
}
