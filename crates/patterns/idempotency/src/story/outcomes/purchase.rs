//! Tells one purchase in two rows: its charges and parcels, and what the phone shows.

use super::setbacks::{of_order, of_requests, stopped};
use crate::engine::algorithm::Line;
use crate::engine::message::{Answer, Message};
use crate::engine::protocol::{ANA, SERVICE};
use crate::story::facts::{Charge, Payment, Repeat, has_missed_restart, messages, unshipped};
use crate::story::{Run, second_charge};
use lesson::kit::words::{count_in_words, pluralize};
use lesson::live::duration;
use lesson::run::trace::MessageOutcome;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::fault_delays;
use sim::{Span, Time};

/// The largest change in a wait that Ana does not notice.
const TOLERANCE: Span = Span::ms(400);

/// Writes the rows about a command to pay once.
pub(super) struct PurchaseRows {
    pub(crate) key: String,
    /// Its place among Ana's commands, from 1.
    pub(crate) number: usize,
    pub(crate) due: Time,
}

impl PurchaseRows {
    pub(crate) fn outcomes(&self, run: &Run, payment: &Payment) -> [Outcome; 2] {
        [self.deal(run, payment), self.screen(run, payment)]
    }

    /// Tells a purchase that the phone never begins, because it is stopped at `event`.
    pub(crate) fn unstarted(&self, run: &Run, event: u32) -> [Outcome; 2] {
        let cause = stopped(run, ANA, event).unwrap_or_default();
        [
            self.row("purchase", event, "Ana cannot start her purchase.", "Never starts"),
            self.row("phone", event, "Ana's phone shows no result.", "No result"),
        ]
        .map(|outcome| outcome.because(&cause).failed())
    }

    fn row(&self, noun: &str, event: u32, result: &str, cell: &str) -> Outcome {
        let (result, subject) = match self.number {
            1 => (result.to_string(), format!("Ana's {noun}")),
            number => {
                (format!("For purchase {number}, {result}"), format!("Ana's {noun} (no. {number})"))
            }
        };
        Outcome::new(event, result).row(&format!("{}/{noun}", self.key), &subject, cell)
    }

    fn deal(&self, run: &Run, payment: &Payment) -> Outcome {
        let total = payment.total();
        let (deal, cell) = match (payment.charges.len(), payment.parcels.len()) {
            (0, _) => ("nothing and gets no parcel".into(), "$0, no parcel".into()),
            (_, 0) => (format!("{total} but gets no parcel"), format!("{total}, no parcel")),
            (_, parcels) => (
                format!("{total} and gets {}", count_in_words(parcels, "parcel")),
                format!("{total}, {}", pluralize(parcels as u64, "parcel")),
            ),
        };
        let has_ended = payment.confirmed.or(payment.gave_up).is_some();
        // Only the end of the run shows that no parcel or retry comes.
        let is_awaited = |charge: &Charge| {
            let is_erased = charge.is_order_erased(run) && charge.ordered(run).is_none();
            charge.parcels(run).is_empty() && !is_erased
        };
        let is_open = !has_ended || payment.charges.iter().any(is_awaited);
        let event = if is_open { run.trace.last() } else { payment.settled() };
        let is_wrong = payment.charges.len() != 1 || payment.parcels.len() != 1;
        let mut outcome = self
            .row("purchase", event, &format!("Ana pays {deal}."), &cell)
            .because(why_deal(run, payment))
            .failed_results(usize::from(is_wrong));
        let Some(&shipped) = payment.parcels.last() else { return outcome };
        outcome.fault_delays = fault_delays(run, self.due, shipped);
        outcome.with_wait(run.trace.record(shipped).time.since(self.due), TOLERANCE)
    }

    fn screen(&self, run: &Run, payment: &Payment) -> Outcome {
        let shows = |event, screen, cell: &str| {
            let is_charged = payment.charges.iter().any(|charge| charge.at <= event);
            let is_unaware = is_charged && payment.confirmed.is_none();
            let contrast = if is_unaware { ", although she has paid" } else { "" };
            let result = format!("Ana's phone shows {screen}{contrast}.");
            self.row("phone", event, &result, cell).because(why_screen(run, payment))
        };
        match (payment.confirmed, payment.gave_up) {
            (Some(event), _) => {
                let wait = run.trace.record(event).time.since(self.due);
                let cell = format!("“Paid” after {}", duration(wait));
                shows(event, "“Paid”", &cell).measured(wait.0, TOLERANCE.0)
            }
            (None, Some(event)) => shows(event, "“Result unknown”", "“Result unknown”").failed(),
            (None, None) => shows(run.trace.last(), "no result", "No result").failed(),
        }
    }
}

/// Explains a purchase that lacks its “Paid”, its one charge or its one parcel.
pub(super) fn why_flawed(run: &Run, payment: &Payment) -> String {
    if payment.confirmed.is_none() { why_screen(run, payment) } else { why_deal(run, payment) }
}

fn why_screen(run: &Run, payment: &Payment) -> String {
    let Some(end) = payment.confirmed.or(payment.gave_up) else {
        let stop = stopped(run, payment.id.node, run.trace.last());
        return stop
            .map(|it| format!("{it} It can neither take a reply nor retry."))
            .unwrap_or_default();
    };
    let attempts = count_in_words(payment.retries.len() + 1, "attempt");
    let setbacks = of_requests(run, payment, 0, end);
    if payment.confirmed.is_some() {
        if payment.retries.is_empty() && matches!(payment.repeat(run), Some(Repeat::Duplicate)) {
            return "Each copy of the request gets its own “Paid”. One that gets through is \
                    enough, so the phone needs no retry."
                .into();
        }
        let delay = setbacks.map(|it| format!(" after {it}")).unwrap_or_default();
        let repeat = if confirmations(run, payment) > 1 {
            " A second “Paid” changes nothing on the phone."
        } else {
            ""
        };
        return format!("The phone makes {attempts}, and “Paid” gets through{delay}.{repeat}");
    }
    let reason = setbacks.map(|it| format!(", because of {it}")).unwrap_or_default();
    if !run.settings.has_retries() {
        return format!("The phone never retries, and its only attempt gets no “Paid”{reason}.");
    }
    let sequel = if has_missed_restart(run) && run.crash_or_pause(SERVICE, end).is_some() {
        " The crash now comes after the planned restart, so the service stays down."
    } else {
        ""
    };
    format!("The phone gives up after {attempts}{reason}.{sequel}")
}

/// Whether a crash of the service has no effect, because it is already down.
fn has_missed_crash(run: &Run) -> bool {
    let no_effect =
        run.trace.interventions.iter().filter(|intervention| intervention.no_effect.is_some());
    no_effect.filter_map(|intervention| intervention.event).any(|event| {
        run.trace.record(event).node == Some(SERVICE)
            && run.crash_or_pause(SERVICE, event) == Some(DeliveryObstacle::Down(SERVICE))
    })
}

/// Counts how often “Paid” reaches the phone.
fn confirmations(run: &Run, payment: &Payment) -> usize {
    let replies = messages(run, &|it| match it {
        Message::Reply(_, Answer::Busy | Answer::InProgress) => false,
        Message::Reply(request, _) => request.key.purchase == payment.id,
        _ => false,
    });
    replies.iter().filter(|it| matches!(it.outcome, MessageOutcome::Arrived(_))).count()
}

fn why_deal(run: &Run, payment: &Payment) -> String {
    let is_routine = payment.charges.len() == 1 && recognizes_retries(run);
    // A missing or extra parcel outranks a late or lucky one.
    let flawed = payment.charges.iter().filter(|charge| charge.parcels(run).len() != 1);
    match flawed.chain(&payment.charges).find_map(|charge| why_parcels(run, *charge)) {
        Some(parcels) if is_routine => parcels,
        Some(parcels) => format!("{} {parcels}", why_charges(run, payment)),
        None if !run.settings.is_on(Line::ShipOnce) && !payment.parcels.is_empty() => format!(
            "{} No charge's OrderPaid arrives twice, so the warehouse has no repeat to catch.",
            why_charges(run, payment)
        ),
        None => why_charges(run, payment),
    }
}

fn recognizes_retries(run: &Run) -> bool {
    run.settings.keys && run.settings.is_on(Line::SameKey) && run.settings.is_on(Line::Replay)
}

fn why_charges(run: &Run, payment: &Payment) -> String {
    match payment.repeat(run) {
        // Chapter 1 has not introduced keys.
        Some(Repeat::NoKeys) if payment.charges.len() > 2 => {
            let setbacks = of_requests(run, payment, 0, payment.settled());
            let after = setbacks.map(|it| format!(" after {it}")).unwrap_or_default();
            return format!("The phone retries{after}, and each retry counts as a new purchase.");
        }
        Some(Repeat::NoKeys) => return "The service takes each retry for a new purchase.".into(),
        Some(repeat) => return second_charge::cause(repeat).to_string(),
        None if payment.replayed.is_some() => {
            return "The service finds the key in its database, so it charges only once.".into();
        }
        None => {}
    }
    let end = payment.gave_up.map_or(run.trace.last(), |_| payment.settled());
    let Some(charge) = payment.charges.first() else {
        let setbacks = of_requests(run, payment, 0, end);
        return setbacks
            .map(|it| format!("No attempt leads to a charge, because of {it}."))
            .unwrap_or_default();
    };
    let wants_retry = payment.confirmed.is_none() && run.settings.has_retries();
    let replied = charge.ordered(run).unwrap_or(charge.at);
    match of_requests(run, payment, replied + 1, end).filter(|_| wants_retry) {
        Some(_)
            if recognizes_retries(run) && run.crash_or_pause(payment.id.node, end).is_some() =>
        {
            "Once a request is sent, neither the charge nor the parcel depends on the phone.".into()
        }
        Some(setbacks) if recognizes_retries(run) => {
            format!("The charge is safe on disk, but no retry gets through, because of {setbacks}.")
        }
        Some(setbacks) => format!(
            "By luck, there is no second charge so far. No retry gets through, because of \
             {setbacks}."
        ),
        None if !run.settings.has_retries() => "Without a retry, there is no second charge.".into(),
        None => {
            let setbacks =
                of_requests(run, payment, 0, charge.at).map(|it| format!(", after {it}"));
            format!("The service completes only one request{}.", setbacks.unwrap_or_default())
        }
    }
}

fn deliveries(run: &Run, charge: Charge) -> usize {
    let orders = messages(run, &|it| it == Message::OrderPaid(charge.id));
    orders.iter().filter(|it| matches!(it.outcome, MessageOutcome::Arrived(_))).count()
}

/// Explains a missing, extra, late or lucky parcel.
fn why_parcels(run: &Run, charge: Charge) -> Option<String> {
    let has_outbox = run.settings.is_on(Line::Outbox);
    let sentence = match charge.parcels(run)[..] {
        [] if charge.is_order_erased(run) && charge.ordered(run).is_none() => {
            "The service's crash erases OrderPaid from its memory."
        }
        [] => {
            let fate = if charge.is_order_erased(run) {
                "is lost for good"
            } else {
                "waits at the service"
            };
            let setbacks = of_order(run, charge, run.trace.last())?;
            let which = if has_outbox && unshipped(run, &|_| true) > 1 { "each" } else { "the" };
            &format!("The order for {which} missing parcel {fate}, because of {setbacks}.")
        }
        [shipped] => match of_order(run, charge, shipped) {
            Some(it) => &format!("OrderPaid gets through after {it}."),
            None if deliveries(run, charge) > 1 => {
                "OrderPaid arrives again, but the warehouse knows its ID and ignores the repeat."
            }
            None if has_outbox => return None,
            None if has_missed_crash(run) => {
                "The service is already down when the planned crash is due. So by luck, none \
                 falls between the charge and its OrderPaid."
            }
            None => "By luck, no crash falls between the charge and its OrderPaid.",
        },
        _ => "The warehouse does not check for repeats, so it ships again for the same OrderPaid.",
    };
    Some(sentence.to_string())
}
