//! Tells whether a change of the price is saved and confirmed.

use super::obstacles::{NOTICEABLE, stopped_server, undelivered};
use crate::engine::message::Message;
use crate::story::Run;
use crate::story::facts::order::Order;
use crate::story::facts::requests::Write;
use lesson::run::trace::MessageOutcome;
use lesson::telling::Outcome;
use pieces::causes::with_wait_and_holdups;

const SUBJECT: &str = "The sale";

pub(super) fn outcome(run: &Run, order: &Order) -> Outcome {
    let server = run.trace.name(order.server);
    let Some(Write { saved: Some(saved), confirmed, dollars, told, .. }) = order.write else {
        let (event, obstacle) = failure(run, order, order.event);
        return Outcome::new(event, format!("{server} is asked to start a sale."))
            .with_remark("The new price is not saved.")
            .because(format!("The write does not get through, because {obstacle}."))
            .row(&order.key, SUBJECT, "Not saved")
            .failed();
    };
    let Some(confirmed) = confirmed else {
        let (event, obstacle) = failure(run, order, saved);
        let result = format!("The price changes to ${dollars}, but that is never confirmed.");
        return Outcome::new(event, result)
            .because(format!("The server misses the database's reply, because {obstacle}."))
            .row(&order.key, SUBJECT, "Saved, unconfirmed")
            .failed();
    };
    let outcome = Outcome::new(confirmed, format!("The price changes to ${dollars}."))
        .because(format!("Saving the price takes only {server} and the database."))
        .row(&order.key, SUBJECT, "Saved");
    let mut outcome = with_wait_and_holdups(run, outcome, order.due, NOTICEABLE);
    let is_own_notice = |it| is_notice(order, it);
    let event = loss(run, &is_own_notice).unwrap_or(confirmed).max(confirmed);
    if let Some(obstacle) = undelivered(run, event, &is_own_notice).filter(|_| told.is_none()) {
        outcome.event = event;
        outcome.cause += &format!(" But the cache is not told, because {obstacle}.");
    }
    outcome
}

/// Returns the event from `from` on that shows a write to be stuck, and the fault as a clause.
fn failure(run: &Run, order: &Order, from: u32) -> (u32, String) {
    let from = loss(run, &|it| is_of(order, it)).unwrap_or(from);
    let found = (from..=run.trace.last()).find_map(|at| Some((at, why_stuck(run, order, at)?)));
    found.unwrap_or_else(|| (from, stopped_server(run, order, from)))
}

/// Says as a clause which fault keeps the write of `order` from its next step at `event`.
pub(super) fn why_stuck(run: &Run, order: &Order, event: u32) -> Option<String> {
    if order.write.is_none_or(|write| write.began > event) {
        return Some(stopped_server(run, order, event));
    }
    undelivered(run, event, &|it| is_of(order, it))
}

/// Whether `message` is the Write of `order`, or the reply to it.
pub(super) fn is_of(order: &Order, message: Message) -> bool {
    let (Message::Write(id, _) | Message::Saved(id, _)) = message else { return false };
    order.write.is_some_and(|write| write.id == id)
}

/// Whether `message` tells the cache about the write of `order`.
pub(super) fn is_notice(order: &Order, message: Message) -> bool {
    let (Message::Delete(id) | Message::Update(id, _)) = message else { return false };
    order.write.is_some_and(|write| write.id == id)
}

/// Returns the event at which a wanted message is first lost.
fn loss(run: &Run, is_wanted: &dyn Fn(Message) -> bool) -> Option<u32> {
    run.trace.messages.iter().zip(run.end.payloads).find_map(|(it, payload)| match it.outcome {
        MessageOutcome::Lost(event, _) if is_wanted(*payload) => Some(event),
        _ => None,
    })
}
