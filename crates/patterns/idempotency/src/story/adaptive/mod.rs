//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `wording/mod.rs`, and the last part is in `ending.rs`.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;

use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::message::{Answer, Message, Note};
use crate::engine::protocol::{ANA, SERVICE, phone, service, warehouse};
use crate::settings::{Backoff, DEFAULT_ATTEMPTS};
use lesson::kit::faults::crashed_node;
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::{DeliveryStatus, Event, Fault, OpId, Span, World};
use wording as text;

pub(crate) type Now<'m> = Moment<'m, Idempotency>;

/// Returns `text` if a note of this step matches `predicate`.
fn text_if_noted(now: &Now<'_>, predicate: impl Fn(&Note) -> bool, text: &str) -> Option<String> {
    now.notes().any(|(_, note)| predicate(note)).then(|| text.to_string())
}

/// Returns the name of a purchase, such as "purchase 2", if its phone has made several.
pub(crate) fn name_among_several(world: &World<Idempotency>, purchase: OpId) -> Option<String> {
    let has_several = phone(world, purchase.node).purchases.len() > 1;
    has_several.then(|| text::purchase_name(purchase))
}

/// Returns the number of the latest attempt at a purchase.
fn attempt(world: &World<Idempotency>, purchase: OpId) -> u32 {
    let mut all = phone(world, purchase.node).purchases.iter();
    all.rfind(|it| it.id() == purchase).map_or(1, |it| it.request.attempt)
}

pub(crate) fn parts() -> Vec<Beat<Idempotency>> {
    vec![
        part("pay", |now: &Now<'_>| {
            text_if_noted(now, |note| matches!(note, Note::Pays(_)), text::pay(now.protocol))
        }),
        part("busy", |now| text_if_noted(now, |note| *note == Note::Sheds, &text::busy())),
        part("charge", |now: &Now<'_>| {
            text_if_noted(now, |note| matches!(note, Note::Charges(..)), text::charge(now.protocol))
        }),
        part("crash", crash),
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
            now.world.history().charged_twice.map(|_| text::twice(now.protocol).to_string())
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

/// Returns the ending, and the parts about the settings.
pub(crate) fn narration() -> Narration<Idempotency> {
    Narration::ending_with(ending::ending)
        .part(part("attempts", attempts))
        .part(part("lost-reply", lost_reply))
        .part(part("backoff", backoff))
        .question("retry", questions::repeated_request)
        .once_per_outcome("confirmed", |now| {
            let charges = ending::charges(now.world, confirmed_purchase(now)?);
            Some(if charges == 1 { "one charge" } else { "several charges" })
        })
}

/// Tells the limit on attempts at Ana's first purchase, if it is unusual or outlasts the keys.
fn attempts(now: &Now<'_>) -> Option<String> {
    let settings = now.protocol;
    let is_notable = settings.attempts != DEFAULT_ATTEMPTS || settings.short_ttl().is_some();
    let pays = now.notes().any(|(_, note)| matches!(note, Note::Pays(_)));
    (pays && is_notable && settings.is_on(Line::Retry)).then(|| text::attempts(settings))
}

fn lost_reply(now: &Now<'_>) -> Option<String> {
    let envelope = &now.envelopes[now.step.envelope_index? as usize];
    let Message::Reply(request, Answer::Paid(_)) = envelope.message else { return None };
    let is_lost = matches!(envelope.status, DeliveryStatus::Lost(..));
    let purchase = Some(request.key.purchase).filter(|it| is_lost && it.node == ANA)?;
    Some(text::lost_reply(name_among_several(now.world, purchase)))
}

fn backoff(now: &Now<'_>) -> Option<String> {
    let backoff = now.protocol.backoff;
    find_note(now, |who, note| match *note {
        Note::Sleeps(_, _, longest) if who == ANA => Some(text::backoff(backoff, longest)),
        Note::Retries(_) if who == ANA && backoff == Backoff::None => {
            Some(text::backoff(backoff, Span(0)))
        }
        _ => None,
    })
}

/// Whether the service, which has just crashed, had an unsent order only in its memory.
fn loses_order(now: &Now<'_>) -> bool {
    let is_sent = |charge| now.envelopes.iter().any(|it| it.message == Message::OrderPaid(charge));
    !now.protocol.is_on(Line::Outbox) && service(now.world).outbox.iter().any(|it| !is_sent(*it))
}

fn crash(now: &Now<'_>) -> Option<String> {
    crashed_node(now).filter(|who| *who == SERVICE)?;
    Some(format!("{}{}", text::CRASH, if loses_order(now) { text::ORDER_LOST } else { "" }))
}

fn retry(now: &Now<'_>) -> Option<String> {
    let purchase = find_note(now, |_, note| match note {
        Note::Retries(request) if request.key.purchase.node == ANA => Some(request.key.purchase),
        _ => None,
    })?;
    Some(text::retry(now.protocol, name_among_several(now.world, purchase)))
}

fn give_up(now: &Now<'_>) -> Option<String> {
    let purchase = find_note(now, |_, note| match note {
        Note::GivesUp(purchase) if purchase.node == ANA => Some(*purchase),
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

/// Returns the purchase for which Ana's phone has just heard “Paid”.
fn confirmed_purchase(now: &Now<'_>) -> Option<OpId> {
    find_note(now, |_, note| match note {
        Note::Confirmed(purchase) if purchase.node == ANA => Some(*purchase),
        _ => None,
    })
}

fn confirmed(now: &Now<'_>) -> Option<String> {
    let purchase = confirmed_purchase(now)?;
    let (name, attempt) = (name_among_several(now.world, purchase), attempt(now.world, purchase));
    Some(text::confirmed(now.protocol, name, attempt, ending::charges(now.world, purchase)))
}
