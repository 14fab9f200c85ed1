//! Carries the chapters over to changed settings: adapts the script of the third chapter, and says
//! which of the chapters' texts are still true.

use super::Lease;
use super::message::{Message, Note, Tenure};
use super::roles::{A, B};
use super::safety_margin::true_span;
use super::story::{Now, has_valid_lease, new_holder};
use crate::kit::faults::crashed;
use crate::lesson::narration::Narration;
use crate::sim::{NodeId, Span};

/// The index of the chapter in which a pause outlasts the lease.
const PAUSE_CHAPTER: usize = 2;
/// The lease duration and the holder's deadline that the chapters' texts name.
const LEASE: Span = Span::seconds(5);
const DEADLINE: Span = Span::ms(3_300);

/// Returns a script in which Node A still pauses while it holds the lease, and resumes only after
/// Node B has taken over. Returns `None` if the chapter's own script does that.
pub(super) fn script(chapter: usize, lease: &Lease) -> Option<String> {
    let later = lease.lease.0.saturating_sub(LEASE.0).div_ceil(1_000_000);
    let true_time = |span| true_span(span, lease.skewed_rate_ppm());
    let (used, round_trip) = (true_time(lease.term()), lease.delay.times(2));
    let is_renewed = true_time(lease.renew).0 + round_trip.0 < used.0;
    let has_lapsed = !is_renewed && used < Span::ms(1_100);
    if chapter != PAUSE_CHAPTER || later == 0 && !has_lapsed {
        return None;
    }
    let (update, pause) = if has_lapsed { ("45ms", "55ms") } else { ("1s", "1.01s") };
    let (next, resume) = (6 + later, 8 + later);
    Some(format!(
        "skip=all&do={update}.update.A.95~{pause}.pause.A~{next}s.update.B.96~{next}.5s.read.T2.B~\
         {resume}s.resume.A~{resume}.5s.read.T1.A~{resume}.7s.read.T2.B"
    ))
}

/// Declares the chapters' texts that can replace general parts.
pub(super) fn keep_true_texts(narration: Narration<Lease>) -> Narration<Lease> {
    narration
        .keeps("price", "two-nodes", |_| true)
        .keeps("update", "price-drops", |now| now.world.history().price() == 95)
        .keeps("trade", "first-trader", |now| buys(now, 1, (A, 95)))
        .keeps("stale-trade", "second-trader", |now| {
            buys(now, 2, (B, 100)) && now.world.history().price() == 95
        })
        .keeps("asks", "lock-with-limit", |_| true)
        .keeps("holds", "gets-key", |now| has_usual_timing(now) && new_holder(now) == Some((A, 33)))
        .keeps("update", "holder-writes", |now| now.protocol.fencing && accepts(now, (A, 95, 33)))
        .keeps("renewal", "renews", |now| has_usual_timing(now) && is_renewed(now))
        .keeps("no-lease", "no-write", |now| {
            let rejects = |note: &Note| matches!(note, Note::NotHolder { price: 97, .. });
            now.notes().any(|(who, note)| who == B && rejects(note)) && has_renewed(now)
        })
        .keeps("crash", "holder-crashes", |now| crashed(now) == Some(A))
        .keeps("takeover", "next-holder", |now| {
            let lease = now.protocol;
            let is_safe = true_span(lease.term(), lease.skewed_rate_ppm()) <= LEASE;
            is_safe
                && lease.lease == LEASE
                && !now.world.is_up(A)
                && new_holder(now) == Some((B, 34))
        })
        .keeps("asks", "from-the-start", |now| now.protocol.skew_ppm == 0)
        .keeps("pause", "worst-pause", |now| {
            now.world.node(A).client().is_some_and(|client| client.is_writing())
        })
        .keeps("update", "others-move-on", |now| {
            has_usual_timing(now) && now.protocol.fencing && accepts(now, (B, 96, 34))
        })
        .keeps("old-token", "old-holder", |now| {
            let is_own_script = script(PAUSE_CHAPTER, now.protocol).is_none();
            is_own_script && now.world.is_up(A) && !has_valid_lease(now, A) && sends_write(now)
        })
        .keeps("late-write", "late-write-arrives", |now| {
            let is_late = |note: &Note| {
                matches!(note, Note::Rejected { price: 95, token: 33, highest: 34, .. })
            };
            now.notes().any(|(_, note)| is_late(note)) && now.world.history().price() == 96
        })
}

fn has_usual_timing(now: &Now) -> bool {
    (now.protocol.lease, now.protocol.deadline, now.protocol.skew_ppm) == (LEASE, DEADLINE, 0)
}

/// Whether the trader with this number buys from this node at this price.
fn buys(now: &Now, trader: u16, offer: (NodeId, i64)) -> bool {
    now.notes().any(|(who, note)| {
        who == now.protocol.trader_id(trader)
            && matches!(*note, Note::Traded { at, price, .. } if (at, price) == offer)
    })
}

/// Whether the store accepts a write with this sender, price and token.
fn accepts(now: &Now, write: (NodeId, i64, u32)) -> bool {
    now.notes().any(|(_, note)| {
        matches!(*note, Note::Accepted { op, price, token } if (op.at, price, token) == write)
    })
}

fn sends_write(now: &Now) -> bool {
    now.sent().any(|it| it.name.from == A && matches!(it.message, Message::Write { .. }))
}

/// Whether this step renews the lease of Node A.
fn is_renewed(now: &Now) -> bool {
    now.notes().any(|it| matches!(it, (A, Note::Holds { tenure: Tenure::Renewed, .. })))
}

/// Whether Node A holds its first lease and has renewed it.
fn has_renewed(now: &Now) -> bool {
    let holding = now.world.node(A).client().and_then(|client| client.holding);
    has_valid_lease(now, A) && holding.is_some_and(|it| it.token == 33 && it.window.since.0 > 0)
}
