//! The facts of a transfer without votes: a saga, or one without a protocol.

use super::{Outage, PAYER, TX, Transfer, can_pay};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::engine::record::Record;
use crate::{TwoPhaseCommit, Variant};
use sim::Span;

/// Whether the coordinator has the transfer on its disk before the first step.
pub(crate) fn saves_plan(lesson: &TwoPhaseCommit) -> bool {
    lesson.variant == Variant::Saga && lesson.is_enabled(Line::LogThenStep)
}

fn is_debit(message: &Message) -> bool {
    matches!(message, Message::Move { tx: TX, change: ..0 })
}

/// The debit has reached Node 1, which has applied it or rejected it for lack of money.
pub(crate) struct Debit {
    pub(crate) sent: u32,
    pub(crate) at: u32,
    pub(crate) is_rejected: bool,
}

impl Debit {
    pub(crate) fn find(transfer: &Transfer) -> Option<Debit> {
        let sent = transfer.sent(is_debit).first()?.send_event;
        let at = transfer.arrived(is_debit).first()?;
        let is_rejected = !can_pay(transfer.settings);
        let expected = if is_rejected {
            Record::Refused { tx: TX }
        } else {
            Record::Moved { tx: TX, change: -transfer.settings.amount }
        };
        let is_logged = transfer
            .run
            .at(at, |shot| shot.world.node(PAYER).wal().records().any(|it| *it == expected));
        is_logged.then_some(Debit { sent, at, is_rejected })
    }
}

/// The coordinator is down, the money has left A, and no credit has been sent.
pub(crate) struct HalfDone {
    pub(crate) at: u32,
    pub(crate) outage: Outage,
}

impl HalfDone {
    pub(crate) fn find(transfer: &Transfer, debit: &Debit) -> Option<HalfDone> {
        let outage = Outage::find(transfer.run, transfer.begun)?;
        let at = outage.crash.max(debit.at);
        let credits = transfer.sent(|it| matches!(it, Message::Move { tx: TX, change: 1.. }));
        let is_untold = credits.iter().all(|credit| credit.send_event > at);
        let is_half_done = is_untold && transfer.missing(at) == transfer.settings.amount;
        (is_half_done && at < outage.end()).then_some(HalfDone { at, outage })
    }
}

/// Whether the debited money is in no account when the run ends.
pub(crate) fn stays_missing(transfer: &Transfer) -> bool {
    transfer.missing(transfer.run.trace.last()) == transfer.settings.amount
}

/// Every payee has got its share, and keeps it.
pub(crate) struct Credits {
    /// The last arrival of the debit before the first credit. A restart repeats the debit.
    pub(crate) repeat: u32,
    pub(crate) first: u32,
    pub(crate) last: u32,
    /// The time for which the total was too low.
    pub(crate) gap: Span,
}

impl Credits {
    pub(crate) fn find(transfer: &Transfer, debit: &Debit) -> Option<Credits> {
        let credited = transfer.noted(|note| matches!(note, Note::Moved { change: 1.., .. }));
        let undone = transfer.noted(|note| matches!(note, Note::Compensated { .. }));
        let first = credited.first()?;
        let last = credited.of_all(&transfer.payees)?;
        let is_whole = [last, transfer.run.trace.last()].map(|at| transfer.missing(at)) == [0, 0];
        let earlier = transfer.run.end.deliveries().filter(|(at, _)| *at < first);
        let (repeat, _) = earlier.rev().find(|(_, sent)| is_debit(sent.message))?;
        let gap = transfer.run.time_between(debit.at, last);
        (is_whole && undone.first().is_none()).then_some(Credits { repeat, first, last, gap })
    }
}
