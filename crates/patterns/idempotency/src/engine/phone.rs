//! The client: an app on a customer's phone. It sends a payment request with an idempotency key,
//! and retries after each timeout until it receives “Paid” or gives up. Retries can use capped
//! exponential backoff with jitter. The start time of scripted purchases is set here too.

use super::algorithm::Line;
use super::message::{Answer, Key, Message, Note, Pay, RUSH, Request, Timer};
use super::protocol::{CROWD, Io, SERVICE};
use crate::Idempotency;
use crate::settings::Backoff;
use sim::{Input, OpId, Span};

/// The time at which every scripted purchase starts.
pub(crate) const PURCHASE_DELAY: Span = Span::ms(100);

impl Backoff {
    /// Returns the longest sleep after attempt number `attempt`.
    pub(crate) fn limit(self, attempt: u32) -> Span {
        match self {
            Backoff::None => Span(0),
            Backoff::Doubling | Backoff::Jitter => Span::seconds(1 << (attempt - 1).min(3)),
        }
    }
}

/// The progress of a purchase.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// The latest attempt has not timed out yet.
    Waiting,
    /// The phone sleeps before the next attempt.
    Sleeping,
    /// The phone has given up. A late reply still counts.
    Unknown,
    /// The phone has heard “Paid”.
    Paid,
}

/// A purchase on a phone.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Purchase {
    /// The latest attempt.
    pub(crate) request: Request,
    /// The progress.
    pub(crate) phase: Phase,
}

/// The state of a phone, all of it on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Phone {
    /// Every purchase, in the order of their numbers.
    pub(crate) purchases: Vec<Purchase>,
}

impl Phone {
    /// Returns the number of purchases that the phone knows to be paid.
    pub(crate) fn paid_count(&self) -> usize {
        self.purchases.iter().filter(|purchase| purchase.phase == Phase::Paid).count()
    }

    /// Handles one input.
    pub(crate) fn step(
        &mut self,
        settings: &Idempotency,
        input: Input<Idempotency>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot if io.me() == CROWD && self.purchases.is_empty() => {
                io.arm(Timer::Rush, PURCHASE_DELAY);
            }
            Input::Boot => {
                // A crash erases the timers, so every open purchase counts as timed out.
                let is_open =
                    |it: &&mut Purchase| matches!(it.phase, Phase::Waiting | Phase::Sleeping);
                self.purchases.iter_mut().filter(is_open).for_each(|it| it.time_out(settings, io));
            }
            Input::Command(Pay::Once) => {
                io.note(Note::Pays(self.next_id(io)));
                self.pay(settings, io);
            }
            Input::Command(Pay::Rush) => self.rush(settings, RUSH, io),
            Input::Timer(Timer::Rush) => self.rush(settings, settings.customers - 1, io),
            Input::Timer(Timer::Timeout(number)) => self.purchase(number).time_out(settings, io),
            Input::Timer(Timer::Backoff(number)) => self.purchase(number).retry(settings, io),
            Input::Message { message: Message::Reply(request, answer), .. } => {
                // Only a timeout causes a retry. So an answer that does not confirm the payment
                // changes nothing.
                if matches!(answer, Answer::Paid(_) | Answer::Stored(_)) {
                    self.purchase(request.key.purchase.number).confirm(io);
                }
            }
            Input::Timer(_) | Input::Message { .. } | Input::Fsynced(_) => {}
        }
    }

    fn next_id(&self, io: &Io<'_>) -> OpId {
        OpId { node: io.me(), number: self.purchases.len() as u32 + 1 }
    }

    fn purchase(&mut self, number: u32) -> &mut Purchase {
        &mut self.purchases[number as usize - 1]
    }

    fn rush(&mut self, settings: &Idempotency, count: u32, io: &mut Io<'_>) {
        io.note(Note::Rush(count));
        (0..count).for_each(|_| self.pay(settings, io));
    }

    fn pay(&mut self, settings: &Idempotency, io: &mut Io<'_>) {
        io.line(Line::OnPay);
        if settings.keys {
            io.line(Line::NewKey);
        }
        let key = Key { purchase: self.next_id(io), created_for: 1 };
        let mut purchase = Purchase { request: Request { key, attempt: 1 }, phase: Phase::Waiting };
        io.line(Line::SendCharge);
        purchase.send(settings, io);
        self.purchases.push(purchase);
    }
}

impl Purchase {
    /// Returns the purchase's id.
    pub(crate) fn id(&self) -> OpId {
        self.request.key.purchase
    }

    fn send(&mut self, settings: &Idempotency, io: &mut Io<'_>) {
        self.phase = Phase::Waiting;
        io.arm(Timer::Timeout(self.id().number), settings.timeout);
        io.send(SERVICE, Message::Charge(self.request));
    }

    fn time_out(&mut self, settings: &Idempotency, io: &mut Io<'_>) {
        io.line(Line::OnTimeout);
        let is_last = self.request.attempt == settings.attempts;
        if is_last || !settings.is_on(Line::Retry) {
            io.line(if is_last { Line::GiveUp } else { Line::Retry });
            self.phase = Phase::Unknown;
            return io.note(Note::GivesUp(self.id()));
        }
        let limit = settings.backoff.limit(self.request.attempt);
        let min_wait = match settings.backoff {
            Backoff::None => return self.retry(settings, io),
            Backoff::Doubling => limit,
            Backoff::Jitter => Span(0),
        };
        io.line(Line::Backoff);
        io.line(Line::Jitter);
        self.phase = Phase::Sleeping;
        io.note(Note::Sleeps(self.id(), min_wait, limit));
        io.arm_between(Timer::Backoff(self.id().number), min_wait, limit);
    }

    fn retry(&mut self, settings: &Idempotency, io: &mut Io<'_>) {
        self.request.attempt += 1;
        if !(settings.keys && io.line(Line::SameKey)) {
            self.request.key.created_for = self.request.attempt;
        }
        io.line(Line::Retry);
        io.note(Note::Retries(self.request));
        self.send(settings, io);
    }

    fn confirm(&mut self, io: &mut Io<'_>) {
        io.line(Line::OnPaid);
        if self.phase != Phase::Paid {
            self.phase = Phase::Paid;
            io.disarm(Timer::Timeout(self.id().number));
            io.disarm(Timer::Backoff(self.id().number));
            io.note(Note::Confirmed(self.id()));
        }
    }
}
