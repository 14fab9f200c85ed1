//! The prediction questions that the story asks outside the chapters: when each is asked, and which
//! answer is correct. A learner who picks a wrong answer is offered another run, in which that
//! answer would be right. This file also lists those runs.
//!
//! The wording is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, has_valid_lease, new_holder, outdated_write, two_holders};
use crate::checks::guarantees::holders;
use crate::engine::coordinator::LeaseRecord;
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::roles::B;
use crate::{Lease, Line};
use lesson::AlternateAnswer;
use lesson::kit::faults::crashed_node;
use lesson::kit::story::find_note;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Question;
use sim::{Event, NodeId, OpId, Time};

/// The runs that are offered after a wrong answer. Each entry has the story part that asks, the
/// answer that is right in that run, and a link that opens at the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("holds", 1, "off=one-at-a-time&at=2"),
    alternate_answer("update", 1, "coordination=none&at=1"),
    alternate_answer("update", 2, "do=1.2s.crash.B&at=10"),
    alternate_answer("crash", 0, "off=wait-after-crash&do=5.1s.crash.L~5.15s.restart.L&at=27"),
    alternate_answer("crash", 2, "do=6s.restart.A&at=27"),
    alternate_answer(
        "old-token",
        0,
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A&\
         at=24",
    ),
    alternate_answer(
        "old-token",
        1,
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A&at=24",
    ),
    alternate_answer(
        "asks",
        1,
        "off=check-first&latency=constant&skip=all&do=1s.update.A.95~1.01s.update.B.97&at=0",
    ),
    alternate_answer(
        "race",
        0,
        "coordination=none&latency=constant&skip=all&do=1s.update.A.95~1.01s.update.B.97&at=2",
    ),
    alternate_answer(
        "race",
        1,
        "coordination=none&latency=constant&skip=all&do=1s.update.A.95~1s.delay.A-S.1.100ms~\
         1.01s.update.B.97&at=3",
    ),
    alternate_answer(
        "untold",
        0,
        "off=check-first&latency=constant&skip=all&do=0.cut.L-B~1.5s.update.B.97&at=6",
    ),
];

/// Asks what happens to the next request of another node while the new holder has the lease.
pub(crate) fn second_request(now: &Now) -> Option<Question<Lease>> {
    let [(holder, _)] = holders(now.protocol, now.world)[..] else { return None };
    let asker = now.protocol.clients().find(|id| *id != holder && now.world.is_up(*id))?;
    let is_denied = move |now: &Now| {
        now.notes().any(|it| it == (asker, &Note::Denied { why: Why::Held(holder) }))
    };
    let acquires = move |now: &Now| new_holder(now).is_some_and(|(who, _)| who == asker);
    let still_holds = move |now: &Now| now.world.is_up(holder) && has_valid_lease(now, holder);
    let question = Question::new(text::second_request(holder, asker))
        .answer(text::IS_REJECTED, move |now| {
            is_denied(now).then(|| text::is_reserved(holder, now.protocol.keeping))
        })
        .answer(text::GETS_IT_TOO, move |now| {
            two_holders(now)?;
            acquires(now).then(|| text::NOT_RESERVED.to_string())
        })
        .closing_when(move |now| is_denied(now) || acquires(now) || !still_holds(now));
    Some(question)
}

/// Returns the first request to Node B among the messages from index `since` on.
fn next_read_at_b(now: &Now, since: usize) -> Option<OpId> {
    now.envelopes[since..].iter().find_map(|it| match it.message {
        Message::Ask { number } if it.name.to == B && it.copy_of.is_none() => {
            Some(OpId { node: it.name.from, number })
        }
        _ => None,
    })
}

/// Asks what Node B shows to the next trader, as long as the new price is the current one.
pub(crate) fn price_at_b(now: &Now) -> Option<Question<Lease>> {
    let history = now.world.history();
    if !now.world.is_up(B) || !history.has_new_price() {
        return None;
    }
    let (new, since) = (history.price(), now.envelopes.len());
    let trade = move |now: &Now| {
        find_note(now, |_, note| match *note {
            Note::Traded { op, price, .. } if next_read_at_b(now, since) == Some(op) => {
                let fetch = Message::Fetch { trader: op.node, number: op.number };
                Some((price, now.envelopes[since..].iter().any(|it| it.message == fetch)))
            }
            _ => None,
        })
    };
    let shows = |(price, has_fetched)| {
        if has_fetched { text::b_fetches(price) } else { text::b_shows_copy(price) }
    };
    // If Node B has sent a price that is lost or late, no answer fits.
    let is_unanswered = move |now: &Now| {
        now.notes().any(|(_, note)| {
            let Note::Unanswered { op } = *note else { return false };
            let mut replies = now.envelopes[since..].iter().filter(|it| it.name.to == op.node);
            let is_reply =
                |it: &Message| matches!(*it, Message::Price { number, .. } if number == op.number);
            next_read_at_b(now, since) == Some(op) && !replies.any(|it| is_reply(&it.message))
        })
    };
    let question = Question::new(text::PRICE_AT_B)
        .answer(text::NEW_PRICE, move |now| trade(now).filter(|it| it.0 == new).map(shows))
        .answer(text::OLDER_PRICE, move |now| trade(now).filter(|it| it.0 != new).map(shows))
        .answer(text::NOTHING, move |now| is_unanswered(now).then(|| text::NO_ANSWER.to_string()))
        .closing_when(move |now| {
            now.world.history().price() != new || trade(now).is_some() || is_unanswered(now)
        });
    Some(question)
}

/// Returns the true times until which the running coordinators keep other nodes from the lease of
/// `holder`. A coordinator that does not do so yields `None`.
fn reservations(now: &Now, holder: NodeId) -> Vec<Option<Time>> {
    let running = now.protocol.coordinator_ids().filter(|id| now.world.is_up(*id));
    let until = |id| {
        let slot = now.world.slot(id);
        match &slot.node.coordinator()?.table {
            LeaseRecord::Kept(kept) if kept.holder == holder => {
                Some(kept.window.until(&slot.clock))
            }
            LeaseRecord::Waiting(window) => Some(window.until(&slot.clock)),
            LeaseRecord::Kept(_) | LeaseRecord::Free => None,
        }
    };
    running.map(until).collect()
}

/// Whether this step ends the wait for the lease of `holder` at a majority of the coordinators.
fn expires(now: &Now, holder: NodeId) -> bool {
    let has_waited = matches!(now.step.event, Some(Event::Timer { timer: Timer::Waited, .. }));
    (has_waited || now.notes().any(|(_, note)| *note == Note::RanOut { of: holder }))
        && reservations(now, holder).iter().filter(|it| it.is_none()).count()
            >= now.protocol.majority()
}

/// Asks when another node can get the lease of the holder that has just crashed.
pub(crate) fn takeover(now: &Now) -> Option<Question<Lease>> {
    let holder = crashed_node(now).filter(|_| holders(now.protocol, now.world).is_empty())?;
    let (end, since) = (reservations(now, holder).into_iter().max()??, now.envelopes.len());
    let at_once = move |now: &Now| {
        let (who, _) = new_holder(now).filter(|it| it.0 != holder && now.step.time < end)?;
        let mut replies = now.envelopes[since..].iter().filter(|it| it.name.to == who);
        let was_refused = replies.any(|it| matches!(it.message, Message::Refuse { .. }));
        (!was_refused).then(|| text::granted_early(who, holder))
    };
    let is_back = move |now: &Now| new_holder(now).is_some_and(|(who, _)| who == holder);
    // Without that rule, a request would succeed before the expiry even if none is made.
    let has_waited =
        move |now: &Now| now.protocol.is_enabled(Line::OneAtATime) && expires(now, holder);
    let question = Question::new(text::takeover(holder))
        .answer(text::AT_ONCE, at_once)
        .answer(text::AFTER_EXPIRY, move |now| has_waited(now).then(|| text::had_to_wait(holder)))
        .answer(text::HOLDER_RETURNS, move |now| is_back(now).then(|| text::is_back(holder)))
        .closing_when(move |now| new_holder(now).is_some() || expires(now, holder));
    Some(question)
}

/// Asks what the store does with the write that has just become outdated.
pub(crate) fn old_token(now: &Now) -> Option<Question<Lease>> {
    let envelope = outdated_write(now)?;
    let Message::Write { number, token, .. } = envelope.message else { return None };
    let (sender, write) = (envelope.name.from, envelope.message.clone());
    let own = OpId { node: sender, number };
    let question = Question::new(text::old_token(sender, token))
        .answer(text::REJECT, move |now| {
            let rejects = |note: &Note| matches!(note, Note::Rejected { op, .. } if *op == own);
            now.notes().any(|(_, note)| rejects(note)).then(|| text::TOKEN_TOO_OLD.to_string())
        })
        .answer(text::ACCEPT, move |now| {
            let accepts = |note: &Note| matches!(note, Note::Accepted { op, .. } if *op == own);
            now.notes().any(|(_, note)| accepts(note)).then(|| text::STORE_CANNOT_TELL.to_string())
        })
        .closing_when(move |now| {
            now.delivered_message().is_some_and(|it| it.0 == sender && *it.2 == write)
        });
    Some(question)
}
