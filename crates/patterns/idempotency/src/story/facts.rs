//! Finds what happened to a purchase: its requests, its charges, its parcels and its lost reply.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::message::{Answer, ChargeId, Message, Note, PRICE, Request};
use crate::engine::protocol::{self, ANA, SERVICE};
use crate::settings::Backoff;
use lesson::kit::words::dollars;
use lesson::run::trace::{self, FaultIntervalKind, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use sim::{OpId, Status};

/// The events of one purchase.
pub(super) struct Payment {
    pub(crate) id: OpId,
    /// `None` for a purchase in a rush, or one that never begins.
    pub(crate) began: Option<u32>,
    pub(crate) started: Option<u32>,
    pub(crate) still_running: Option<u32>,
    pub(crate) charges: Vec<Charge>,
    pub(crate) key_saved: Option<u32>,
    pub(crate) parcels: Vec<u32>,
    pub(crate) timeouts: Vec<u32>,
    pub(crate) retries: Vec<u32>,
    /// The first time that the service sends the stored reply.
    pub(crate) replayed: Option<u32>,
    pub(crate) confirmed: Option<u32>,
    pub(crate) gave_up: Option<u32>,
}

#[derive(Copy, Clone)]
pub(super) struct Charge {
    pub(crate) at: u32,
    pub(crate) id: ChargeId,
}

/// The sequel to a first charge that the phone has not heard of.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Sequel {
    /// A retry gets the stored reply at this event, and there is no other charge.
    Replayed(u32),
    ChargedAgain(Repeat),
    /// Retries are switched off, so the phone gives up at this event.
    NoRetry(u32),
}

/// The cause of a second charge.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Repeat {
    /// The network has duplicated a request.
    Duplicate,
    NoKeys,
    NewKey,
    /// The retry arrived while the first charge was running.
    Overlap,
    NoLookup,
    Expired,
    /// A crash came between the charge and its key.
    Unsaved,
}

impl Payment {
    /// Returns Ana's purchase with this number, from 1.
    pub(crate) fn of_ana(run: &Run, number: u32) -> Payment {
        Payment::of(run, OpId { node: ANA, number })
    }

    pub(crate) fn of(run: &Run, id: OpId) -> Payment {
        let events =
            |is_wanted: &dyn Fn(Note) -> bool| run.events_with_note(|note| is_wanted(*note));
        let first = |is_wanted: &dyn Fn(Note) -> bool| events(is_wanted).first().copied();
        let charges = run.notes(0).iter().filter_map(|(at, _, note)| match *note {
            Note::Charges(key, charge) if key.purchase == id => {
                Some(Charge { at: *at, id: charge })
            }
            _ => None,
        });
        let charges: Vec<Charge> = charges.collect();
        let is_retry = |note| matches!(note, Note::Retries(it) if it.key.purchase == id);
        let is_timeout = |note| match note {
            Note::Sleeps(purchase, ..) | Note::GivesUp(purchase) => purchase == id,
            _ => run.settings.backoff == Backoff::None && is_retry(note),
        };
        Payment {
            id,
            began: first(&|it| it == Note::Pays(id)),
            started: first(&|it| matches!(it, Note::Starts(key) if key.purchase == id)),
            still_running: first(&|it| matches!(it, Note::StillRunning(key) if key.purchase == id)),
            key_saved: first(&|it| matches!(it, Note::SavesKey(key) if key.purchase == id)),
            parcels: events(&|it| charges.iter().any(|charge| it == Note::Ships(charge.id))),
            timeouts: events(&is_timeout),
            retries: events(&is_retry),
            replayed: first(&|it| matches!(it, Note::Replays(key) if key.purchase == id)),
            confirmed: first(&|it| it == Note::Confirmed(id)),
            gave_up: first(&|it| it == Note::GivesUp(id)),
            charges,
        }
    }

    /// Returns the sum of the charges, as in "$80".
    pub(crate) fn total(&self) -> String {
        dollars(self.charges.len() as i64 * i64::from(PRICE))
    }

    /// Returns the event of the last charge or parcel.
    pub(crate) fn last_effect(&self) -> Option<u32> {
        self.charges.last().map(|charge| charge.at).max(self.parcels.last().copied())
    }

    /// Returns the event after which nothing changes for Ana.
    pub(crate) fn settled(&self) -> u32 {
        self.last_effect().max(self.replayed).max(self.confirmed.or(self.gave_up)).unwrap_or(0)
    }

    /// Returns the requests that are sent up to `event`, including duplicates.
    pub(crate) fn requests<'r>(&self, run: &Run<'r>, event: u32) -> Vec<&'r trace::Message> {
        let is_request = |sent| matches!(sent, Message::Charge(it) if it.key.purchase == self.id);
        let mut all = messages(run, &is_request);
        all.retain(|request| request.send_event <= event);
        all
    }

    /// Returns the event at which the service first rejects a request for lack of a worker.
    pub(crate) fn rejected(&self, run: &Run) -> Option<u32> {
        let is_ours =
            |event: &u32| request_at(run, *event).is_some_and(|it| it.key.purchase == self.id);
        run.events_with_note(|note| *note == Note::Sheds).into_iter().find(is_ours)
    }

    pub(crate) fn sequel(&self, run: &Run) -> Option<Sequel> {
        if self.charges.len() > 1 {
            let repeat = self.repeat(run).filter(|it| *it != Repeat::Duplicate);
            return repeat.map(Sequel::ChargedAgain);
        }
        if !run.settings.has_retries() {
            return self.gave_up.filter(|_| self.confirmed.is_none()).map(Sequel::NoRetry);
        }
        let replayed = self.replayed?;
        (request_at(run, replayed)?.attempt > 1).then_some(Sequel::Replayed(replayed))
    }

    /// Returns the cause of the second charge, if there is one.
    pub(crate) fn repeat(&self, run: &Run) -> Option<Repeat> {
        let [first, second, ..] = self.charges[..] else { return None };
        let settings = run.settings;
        let arrival = second.arrival(run)?;
        let is_saved = self.key_saved.is_some_and(|saved| saved < arrival);
        Some(if self.has_charged_duplicate(run) {
            Repeat::Duplicate
        } else if !settings.keys {
            Repeat::NoKeys
        } else if !settings.is_on(Line::SameKey) {
            Repeat::NewKey
        } else if is_saved && settings.is_on(Line::Replay) {
            Repeat::Expired
        } else if is_saved {
            Repeat::NoLookup
        } else if first.next_crash(run).is_some_and(|crash| crash < arrival) {
            Repeat::Unsaved
        } else {
            Repeat::Overlap
        })
    }

    fn has_charged_duplicate(&self, run: &Run) -> bool {
        let request = |charge: &Charge| request_at(run, charge.arrival(run)?);
        self.charges.windows(2).any(|pair| request(&pair[0]) == request(&pair[1]))
    }
}

impl Charge {
    /// Returns the first charge of any customer.
    pub(crate) fn first(run: &Run) -> Option<Charge> {
        let at = *run.events_with_note(|note| matches!(note, Note::Charges(..))).first()?;
        Some(Charge { at, id: 1 })
    }

    /// Returns the event at which the request for this charge arrived.
    fn arrival(self, run: &Run) -> Option<u32> {
        run.trace.record(self.at).cause
    }

    /// Returns the service's first crash after it has saved this charge.
    pub(crate) fn next_crash(self, run: &Run) -> Option<u32> {
        let outages = run
            .trace
            .fault_intervals
            .iter()
            .filter(|it| it.kind == FaultIntervalKind::Down(SERVICE));
        outages.map(|outage| outage.start_event).find(|crash| *crash >= self.at)
    }

    /// Returns the event that first sends OrderPaid.
    pub(crate) fn ordered(self, run: &Run) -> Option<u32> {
        messages(run, &|it| it == Message::OrderPaid(self.id)).first().map(|order| order.send_event)
    }

    /// Returns the event of each parcel.
    pub(crate) fn parcels(self, run: &Run) -> Vec<u32> {
        run.events_with_note(|note| *note == Note::Ships(self.id))
    }

    /// Whether a crash has erased OrderPaid before it reached the warehouse.
    pub(crate) fn is_order_erased(self, run: &Run) -> bool {
        !run.settings.is_on(Line::Outbox)
            && self.next_crash(run).is_some()
            && self.parcels(run).is_empty()
    }
}

/// The loss of the reply to the first charge.
pub(super) struct LostReply {
    /// The timeout that follows the loss, or else the loss itself.
    pub(crate) at: u32,
    /// Whether the phone had timed out before the loss, so that `at` is the loss.
    pub(crate) is_overdue: bool,
}

impl LostReply {
    pub(crate) fn find(run: &Run, payment: &Payment) -> Option<LostReply> {
        let paid = Answer::Paid(payment.charges.first()?.id);
        let lost =
            first_loss(run, &|it| matches!(it, Message::Reply(_, answer) if answer == paid))?;
        let retry = payment.retries.iter().copied().find(|retry| *retry > lost);
        let second_charge = payment.charges.get(1).map(|charge| charge.at);
        let sequels = [retry, second_charge, payment.replayed];
        let is_next = |at: &u32| *at > lost && sequels.iter().flatten().all(|next| at <= next);
        if let Some(at) = payment.timeouts.iter().copied().find(is_next) {
            return Some(LostReply { at, is_overdue: false });
        }
        (*payment.timeouts.first()? < lost).then_some(LostReply { at: lost, is_overdue: true })
    }
}

/// Whether the service ends down, after a restart that found it still running.
pub(super) fn has_missed_restart(run: &Run) -> bool {
    let no_effect =
        run.trace.interventions.iter().filter(|intervention| intervention.no_effect.is_some());
    let is_early = |event| {
        run.trace.record(event).node == Some(SERVICE)
            && run.crash_or_pause(SERVICE, event) != Some(DeliveryObstacle::Down(SERVICE))
    };
    run.end.status(SERVICE) == Status::Down
        && no_effect.filter_map(|intervention| intervention.event).any(is_early)
}

/// Counts the charges for the wanted purchases that never get a parcel.
pub(super) fn unshipped(run: &Run, is_wanted: &dyn Fn(OpId) -> bool) -> usize {
    let warehouse = protocol::warehouse(run.end.world);
    let charges = protocol::service(run.end.world).charges();
    charges.filter(|(id, key)| is_wanted(key.purchase) && !warehouse.has_seen(*id)).count()
}

/// Returns the wanted messages, in the order in which they were sent.
pub(super) fn messages<'r>(
    run: &Run<'r>,
    is_wanted: &dyn Fn(Message) -> bool,
) -> Vec<&'r trace::Message> {
    let all = run.trace.messages.iter().zip(run.end.payloads);
    all.filter(|(_, payload)| is_wanted(**payload)).map(|(message, _)| message).collect()
}

/// Returns the event at which the first wanted message is lost, if it is.
pub(super) fn first_loss(run: &Run, is_wanted: &dyn Fn(Message) -> bool) -> Option<u32> {
    match messages(run, is_wanted).first()?.outcome {
        MessageOutcome::Lost(event, _) => Some(event),
        MessageOutcome::Arrived(_) | MessageOutcome::InFlight(_) => None,
    }
}

/// Returns the request that the service receives at `event`.
fn request_at(run: &Run, event: u32) -> Option<Request> {
    match run.end.payloads[run.trace.record(event).message? as usize] {
        Message::Charge(request) => Some(request),
        _ => None,
    }
}
