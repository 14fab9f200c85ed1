//! The story's parts and questions about two nodes that write at once, and about a node that never
//! hears from a coordinator. The wording is in `wording/writers.rs`.

use super::wording::writers as text;
use super::{Now, has_valid_lease};
use crate::Lease;
use crate::checks::guarantees::holders;
use crate::checks::ledger::Update;
use crate::engine::message::{Message, Note};
use lesson::kit::story::{find_note, part};
use lesson::narration::{Narration, Question};
use sim::{DeliveryStatus, Envelope, NodeId, OpId, Span, World};

/// Two requests that are at most this far apart come "at almost the same time".
const ALMOST_AT_ONCE: Span = Span::ms(100);

pub(crate) fn declare(narration: Narration<Lease>) -> Narration<Lease> {
    narration
        .part(part("race", race))
        .part(part("reordered", reordered))
        .part(part("untold", untold))
        .part(part("unheard-grant", unheard_grant))
        .question("asks", writer_count)
        .question("race", last_price)
        .question("untold", write_without_news)
}

/// Returns the update that a node without a lease makes now, with its price, and the earlier update
/// of another node whose write is still in flight.
fn racing_updates(now: &Now) -> Option<((OpId, i64), Update)> {
    let (op, price) = find_note(now, |_, note| match *note {
        Note::Changed { op, price } => Some((op, price)),
        _ => None,
    })?;
    let rival = now.world.history().ledger().rival_of(op.node).filter(|it| it.price != price)?;
    let write = Message::Write { number: rival.op.number, token: 0, price: rival.price };
    let mut writes = now.envelopes.iter().filter(|it| it.name.from == rival.op.node);
    writes.any(|it| it.message == write && it.status.is_in_flight()).then_some(((op, price), rival))
}

fn race(now: &Now) -> Option<String> {
    let ((op, price), rival) = racing_updates(now)?;
    Some(text::race((rival.op.node, rival.price), (op.node, price)))
}

/// Returns the update that the store records now, in a run without leases.
fn stored(now: &Now) -> Option<OpId> {
    find_note(now, |_, note| match *note {
        Note::Stored { op, .. } => Some(op),
        _ => None,
    })
}

fn reordered(now: &Now) -> Option<String> {
    let (op, (price, newer)) = stored(now).zip(now.world.history().ledger().last_inversion())?;
    Some(text::reordered((op.node, price), newer))
}

/// Asks which of two racing prices the store records last.
fn last_price(now: &Now) -> Option<Question<Lease>> {
    let ((newer, price), rival) = racing_updates(now)?;
    let (older, prices) = (rival.op, (rival.price, price));
    let is_last = |now: &Now, op, other| {
        stored(now) == Some(op) && !now.world.history().ledger().is_pending(other)
    };
    let question = Question::new(text::last_price(prices))
        .answer(text::NEWER, move |now| is_last(now, newer, older).then(|| text::in_order(prices)))
        .answer(text::OLDER, move |now| is_last(now, older, newer).then(|| text::overtaken(prices)))
        .closing_when(move |now| stored(now).is_some_and(|op| op != older && op != newer));
    Some(question)
}

/// If a node is asked to set a price right after another node has begun an update, returns the
/// note with its reaction, and that update.
fn second_request(now: &Now) -> Option<(Note, Update)> {
    find_note(now, |who, note| match note {
        Note::NotHolder { .. } | Note::Checked { .. } | Note::Unchecked { .. } => {
            let first = now.world.history().ledger().rival_of(who)?;
            (now.step.time.since(first.began) <= ALMOST_AT_ONCE).then(|| (note.clone(), first))
        }
        _ => None,
    })
}

/// Asks how many of two nodes write. Only a run with two such requests has an answer.
fn writer_count(_: &Now) -> Option<Question<Lease>> {
    let question = Question::new(text::WRITER_COUNT)
        .answer(text::ONLY_ONE, |now| match second_request(now)? {
            (Note::NotHolder { op, price }, first) => {
                Some(text::one_writer((first.op.node, first.price), (op.node, price)))
            }
            _ => None,
        })
        .answer(text::BOTH, |now| match second_request(now)? {
            (Note::Checked { op, .. }, _) => Some(text::also_holds(op.node)),
            (Note::Unchecked { op, .. }, _) => Some(text::does_not_check(op.node)),
            _ => None,
        })
        .closing_when(|now| second_request(now).is_some());
    Some(question)
}

/// Whether no message from a coordinator has reached `who`, and none can at present.
pub(crate) fn is_untold(
    lease: &Lease,
    (world, envelopes): (&World<Lease>, &[Envelope<Lease>]),
    who: NodeId,
) -> bool {
    let is_news = |it: &Envelope<Lease>| {
        it.name.to == who
            && matches!(it.status, DeliveryStatus::Arrived(_))
            && lease.coordinator_ids().any(|id| id == it.name.from)
    };
    lease.coordinator_ids().all(|id| !world.is_link_intact(id, who))
        && !envelopes.iter().any(is_news)
}

/// Returns a node that asks for the lease now and cannot hear the reply, and the lease holder.
fn untold_asker(now: &Now) -> Option<(NodeId, NodeId)> {
    let who = now.sent().find(|it| matches!(it.message, Message::Acquire { .. }))?.name.from;
    let [(holder, _)] = holders(now.protocol, now.world)[..] else { return None };
    let is_holder = has_valid_lease(now, holder);
    (is_holder && is_untold(now.protocol, (now.world, now.envelopes), who)).then_some((who, holder))
}

fn untold(now: &Now) -> Option<String> {
    untold_asker(now).map(|(who, holder)| text::untold(who, holder))
}

fn unheard_grant(now: &Now) -> Option<String> {
    let who = now.sent().find(|it| matches!(it.message, Message::Grant { .. }))?.name.to;
    is_untold(now.protocol, (now.world, now.envelopes), who).then(|| text::unheard_grant(who))
}

/// Asks what a node that knows of no holder does with a request to set the price.
fn write_without_news(now: &Now) -> Option<Question<Lease>> {
    let (who, _) = untold_asker(now)?;
    let has = move |now: &Now, is: fn(&Note) -> bool| now.notes().any(|it| it.0 == who && is(it.1));
    let rejects = move |now: &Now| has(now, |it| matches!(it, Note::NotHolder { .. }));
    let writes = move |now: &Now| has(now, |it| matches!(it, Note::Unchecked { .. }));
    let hears = move |now: &Now| {
        let is_coordinator = |from| now.protocol.coordinator_ids().any(|id| id == from);
        now.delivered_message().is_some_and(|(from, to, _)| to == who && is_coordinator(from))
    };
    let question = Question::new(text::write_without_news(who))
        .answer(text::WRITES, move |now| writes(now).then(|| text::does_not_check(who)))
        .answer(text::REJECTS, move |now| rejects(now).then(|| text::needs_own_grant(who)))
        .closing_when(move |now| rejects(now) || writes(now) || hears(now));
    Some(question)
}
