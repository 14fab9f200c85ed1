//! Follows the purchases and faults of free play, and writes their outcomes, the scoreboard and the
//! tasks to the journal.
//!
//! A purchase is followed until none of its messages is in flight and none of its requests is
//! running. Only then is its number of charges final.

use super::rush::Rush;
use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, PRICE};
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{ANA, SERVICE, WAREHOUSE, phone, phones, service, warehouse};
use lesson::kit::words::{dollars, pluralize};
use lesson::live::{self, EntryId, Figure, Journal, ScoreSpec, TryThisTask, duration};
use lesson::{Moment, Tone};
use pieces::free_play::{OpenOutages, PendingMessageFaults};
use sim::{MessageName, NodeId, OpId, SortedMap, Status, Time};

pub(super) const RETRY: TryThisTask = TryThisTask {
    id: "retry",
    title: "Make the phone retry",
    hint: "With at least 2 attempts, press Lose the reply, then pay, and wait for the timeout.",
};
pub(super) const PAY_THROUGH_CRASH: TryThisTask = TryThisTask {
    id: "pay-through-crash",
    title: "Pay through a crash",
    hint: "With at least 2 attempts, pay, crash the service, and repair it before the last one.",
};
pub(super) const CHARGE_TWICE: TryThisTask = TryThisTask {
    id: "charge-twice",
    title: "Charge Ana twice",
    hint: "Turn idempotency keys off. With at least 2 attempts, press Lose the reply and then pay.",
};

pub(super) const PAID: ScoreSpec = ScoreSpec { id: "paid", label: "Shown as paid" };
pub(super) const REQUESTS: ScoreSpec = ScoreSpec { id: "requests", label: "Requests sent" };
pub(super) const CHARGES: ScoreSpec = ScoreSpec { id: "charges", label: "Charges" };
pub(super) const PARCELS: ScoreSpec = ScoreSpec { id: "parcels", label: "Parcels" };
pub(super) const WAIT: ScoreSpec = ScoreSpec { id: "wait", label: "Typical wait" };

pub(super) const NEXT_REPLY: &str = "Waiting for the next reply";

pub(super) type Now<'m> = Moment<'m, Idempotency>;

/// A purchase that can still change.
#[derive(Clone, Default)]
struct Followed {
    entry: Option<EntryId>,
    /// Whether it is part of a rush on Ana's phone, whose entry reports its result.
    is_in_rush: bool,
    /// The start of the purchase, until the phone shows a result.
    waiting_since: Option<Time>,
    /// The entries of the faults that hit its messages.
    faults: Vec<EntryId>,
    /// The indices of its requests and replies.
    messages: Vec<u32>,
    charges: u32,
    /// Whether the service was down while the phone waited.
    has_met_crash: bool,
}

#[derive(Clone, Default)]
pub(super) struct Observer {
    purchases: SortedMap<OpId, Followed>,
    rushes: Vec<Rush>,
    /// Number of requests that the phones have sent.
    requests: u64,
    message_faults: PendingMessageFaults,
    outages: OpenOutages,
}

impl Observer {
    /// Whether Ana's phone waits for the result of a purchase.
    pub(super) fn is_ana_waiting(&self) -> bool {
        self.purchases.iter().any(|(id, it)| id.node == ANA && it.waiting_since.is_some())
    }

    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        if now.step.index == 0 {
            let key = if now.protocol.keys { "an idempotency key" } else { "no idempotency key" };
            let text = format!("Headphones cost ${PRICE}. Ana’s requests to pay carry {key}.");
            journal.add_sentence(Journal::GREETING, &text);
        }
        for (node, note) in now.notes() {
            self.on_note(now, node, *note, journal);
        }
        self.outages.observe(now, journal, describe_crash, describe_return);
        for &id in &now.step.sent_envelopes {
            if let Some(followed) = self.purchase_of(now.envelopes[id as usize].message) {
                followed.messages.push(id);
            }
        }
        for (entry, message, _) in self.message_faults.observe(now, journal, describe_wait) {
            self.attach_fault(now, *message, entry, journal);
        }
        let is_service_down = now.world.slot(SERVICE).status == Status::Down;
        self.purchases.retain(|id, followed| {
            followed.has_met_crash |= is_service_down && followed.waiting_since.is_some();
            let is_over = followed.is_over(now, *id);
            if is_over {
                followed.conclude(now, *id, journal);
            }
            !is_over
        });
        self.rushes.retain_mut(|rush| rush.observe(now, journal));
        self.requests +=
            now.sent().filter(|it| matches!(it.message, Message::Charge(_))).count() as u64;
        if now.step.index == 0 || now.notes().next().is_some() {
            journal.set_count(REQUESTS, self.requests, Tone::Plain);
            update_scores(now, journal);
        }
    }

    fn on_note(&mut self, now: &Now<'_>, node: NodeId, note: Note, journal: &mut Journal) {
        let new =
            |entry| Followed { entry, waiting_since: Some(now.step.time), ..Default::default() };
        match note {
            Note::Pays(id) => {
                let state = format!("Purchase {} waits for “Paid”. Waiting", id.number);
                journal.set_pending(journal.action_entry(), &state);
                self.purchases.insert(id, new(journal.action_entry()));
            }
            Note::Rush(count) => {
                let is_in_rush = node == ANA;
                for purchase in phone(now.world, node).purchases.iter().rev().take(count as usize) {
                    self.purchases.insert(purchase.id(), Followed { is_in_rush, ..new(None) });
                }
                self.rushes.extend(is_in_rush.then(|| Rush::begin(now, count, journal)));
            }
            Note::Sleeps(id, ..) => {
                let state = format!("Purchase {} has timed out. Backing off", id.number);
                journal.set_pending(self.purchases.get(&id).and_then(|it| it.entry), &state);
            }
            Note::Retries(request) => {
                let (id, attempt) = (request.key.purchase, request.attempt);
                let Some(followed) = self.purchases.get(&id) else { return };
                let state = format!("Purchase {} is on attempt {attempt}. Waiting", id.number);
                journal.set_pending(followed.entry, &state);
                let is_caused = followed.is_caused() || !self.outages.is_empty();
                journal.complete_task_if(RETRY, node == ANA && is_caused);
            }
            Note::Confirmed(id) | Note::GivesUp(id) => {
                if let Some(followed) = self.purchases.get_mut(&id) {
                    followed.show_result(now, id, journal);
                }
            }
            Note::Charges(key, _) => {
                let Some(followed) = self.purchases.get_mut(&key.purchase) else { return };
                followed.charges += 1;
                if followed.charges == 2 {
                    let is_caused = followed.is_caused() || !self.outages.is_empty();
                    journal.complete_task_if(CHARGE_TWICE, key.purchase.node == ANA && is_caused);
                    journal.add_incident(
                        "A purchase was charged twice.",
                        why_twice(now, key.purchase),
                    );
                }
            }
            _ => {}
        }
    }

    fn purchase_of(&mut self, message: Message) -> Option<&mut Followed> {
        let (Message::Charge(request) | Message::Reply(request, _)) = message else { return None };
        self.purchases.get_mut(&request.key.purchase)
    }

    /// Ties the fault with `entry` to the purchase of `message`, whose result is then its outcome.
    fn attach_fault(
        &mut self,
        now: &Now<'_>,
        message: Message,
        entry: EntryId,
        journal: &mut Journal,
    ) {
        if let Some(followed) = self.purchase_of(message) {
            followed.faults.push(entry);
            return journal.set_pending(entry, "Purchase in progress");
        }
        let repeat =
            if now.protocol.is_on(Line::ShipOnce) { "ships nothing" } else { "ships again" };
        let text =
            format!("The service resends an order until its ACK arrives. A repeat {repeat}.");
        journal.add_sentence(entry, &text);
    }
}

impl Followed {
    /// Whether the learner started the purchase or a fault has hit it.
    fn is_caused(&self) -> bool {
        self.entry.is_some() || self.is_in_rush || self.has_met_crash || !self.faults.is_empty()
    }

    /// Reports that the phone shows “Paid” or has given up.
    fn show_result(&mut self, now: &Now<'_>, id: OpId, journal: &mut Journal) {
        let Purchase { request, phase } = purchase(now, id);
        let is_paid = phase == Phase::Paid;
        journal
            .complete_task_if(PAY_THROUGH_CRASH, id.node == ANA && is_paid && self.has_met_crash);
        let Some(began) = self.waiting_since.take() else {
            return journal
                .add_sentence(self.entry, "A late reply arrived, so it now shows “Paid”.");
        };
        let (wait, attempts) = (now.step.time.since(began), pluralize(request.attempt, "attempt"));
        journal.record_request(live::ScoredRequest { wait, is_bad: !is_paid || self.charges > 1 });
        let (number, wait) = (id.number, duration(wait));
        let text = match (phase, request.attempt) {
            (Phase::Paid, 1) => format!("Purchase {number} shows “Paid” after {wait}."),
            (Phase::Paid, _) => {
                format!("Purchase {number} shows “Paid” after {wait} and {attempts}.")
            }
            _ if id.node == ANA => {
                format!(
                    "The phone gave up on purchase {number} after {attempts}, without a result."
                )
            }
            _ => format!("The phone gave up after {attempts}, without knowing the result."),
        };
        journal.add_sentence(self.entry, &text);
        if !is_paid && self.entry.is_none() && !self.is_in_rush {
            journal.add_incident("A customer was left without an answer.", &text);
        }
    }

    fn is_over(&self, now: &Now<'_>, id: OpId) -> bool {
        let is_in_flight = |message: &u32| now.envelopes[*message as usize].status.is_in_flight();
        let is_running = || {
            now.world.slot(SERVICE).status != Status::Down
                && service(now.world).running.values().any(|job| job.request.key.purchase == id)
        };
        self.waiting_since.is_none() && !self.messages.iter().any(is_in_flight) && !is_running()
    }

    /// Reports the final number of charges.
    fn conclude(&self, now: &Now<'_>, id: OpId, journal: &mut Journal) {
        let Purchase { request, phase } = purchase(now, id);
        let customer = if id.node == ANA { "Ana" } else { "The customer" };
        let bill = match self.charges {
            0 => format!("{customer} was not charged."),
            1 => format!("{customer} paid once."),
            count => {
                format!("{customer} paid {} for one purchase.", dollars((count * PRICE).into()))
            }
        };
        if self.charges != 1 || phase != Phase::Paid || request.attempt > 1 {
            journal.add_sentence(self.entry, &bill);
        }
        let story = match (request.attempt, request.key.created_for, now.protocol.keys) {
            (1, ..) if phase != Phase::Paid => "The phone did not retry.",
            (1, _, true) => "The phone needed no retry, and every copy had the same key.",
            (1, _, false) => "The request had no key.",
            (_, _, false) => "The phone retried without a key.",
            (_, 1, true) => "The phone retried with the same key.",
            (_, _, true) => "The phone retried with a new key.",
        };
        for entry in &self.faults {
            journal.add_sentence(*entry, &format!("{story} {bill}"));
        }
    }
}

fn purchase(now: &Now<'_>, id: OpId) -> Purchase {
    phone(now.world, id.node).purchases[id.number as usize - 1]
}

fn why_twice(now: &Now<'_>, id: OpId) -> &'static str {
    if !now.protocol.keys {
        "Without a key, a repeated request looks like a new purchase."
    } else if now.world.history().late.contains(&id) {
        "A repeated request arrived after its key had expired."
    } else {
        "The service did not recognize a repeated request."
    }
}

fn describe_wait(message: MessageName) -> &'static str {
    match (message.from, message.to) {
        (WAREHOUSE, _) | (_, WAREHOUSE) => "Waiting for the next message",
        (SERVICE, _) => NEXT_REPLY,
        _ => "Waiting for the next request",
    }
}

fn describe_crash(now: &Now<'_>, node: NodeId) -> String {
    match (node, service(now.world).running.len() as u64) {
        (SERVICE, 0) => {
            "Its database is safe, but no request is answered until it restarts.".into()
        }
        (SERVICE, count) => {
            let requests = pluralize(count, "running request");
            format!("Its database is safe, but it loses {requests} and sends no reply.")
        }
        (WAREHOUSE, _) => "Payments do not need it, but no parcel ships until it restarts.".into(),
        _ => "Its purchases are on disk, but it sends nothing until it restarts.".into(),
    }
}

fn describe_return(now: &Now<'_>, node: NodeId) -> String {
    let service = service(now.world);
    match (node, service.outbox.len() as u64) {
        (SERVICE, _) => {
            let charges = pluralize(service.charges.len() as u64, "charge");
            format!("The service takes requests again, with {charges} in its database.")
        }
        (WAREHOUSE, 0) => "The warehouse takes orders again.".into(),
        (WAREHOUSE, count) => {
            let orders = pluralize(count, "order");
            format!("The warehouse takes orders again. The service has {orders} to resend.")
        }
        _ => "The phone carries on with any open purchase.".into(),
    }
}

fn update_scores(now: &Now<'_>, journal: &mut Journal) {
    let phases = || phones(now.world).flat_map(|(_, phone)| &phone.purchases).map(|it| it.phase);
    let (paid, purchases) = (phases().filter(|it| *it == Phase::Paid).count(), phases().count());
    if purchases > 0 {
        let tone = if phases().any(|it| it == Phase::Unknown) { Tone::Warn } else { Tone::Plain };
        journal.set_score(PAID, Figure::Text(format!("{paid} of {purchases}")), tone);
    }
    let tone = |is_wrong: bool| if is_wrong { Tone::Bad } else { Tone::Plain };
    let (charges, warehouse) = (service(now.world).charges.len(), warehouse(now.world));
    let is_overcharged = now.world.history().charged_twice.is_some();
    let parcels = warehouse.shipped();
    journal.set_count(CHARGES, charges as u64, tone(is_overcharged));
    journal.set_count(PARCELS, parcels.into(), tone(parcels as usize > warehouse.parcels.len()));
    journal.set_score(WAIT, journal.median_wait(), Tone::Plain);
}
