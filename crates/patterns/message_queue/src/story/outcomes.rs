//! Tells what became of each customer's orders in any run.

use super::Run;
use super::causes::{outage, why_lost, why_waiting};
use super::facts::{appended, event_of, shipped};
use crate::MessageQueue;
use crate::checks::guarantees::{is_kept, missing};
use crate::engine::message::{Customer, Order};
use crate::engine::note::Note;
use crate::engine::protocol::{Cluster, SHOP};
use crate::kit::words::{capitalize, listed, pluralize, spelled};
use crate::lesson::Shot;
use crate::lesson::telling::Outcome;
use crate::run::trace::PlannedIntervention;
use crate::sim::sorted::sort_by_key;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let world = run.end.world;
    let lost = lost(run.end);
    let waiting: Vec<Order> = missing(world).filter(|order| !lost.contains(order)).collect();
    let dead = world.broker().map_or(&[][..], |broker| &broker.dead_letters);
    let mut all = Vec::new();
    for customer in Customer::ALL {
        let own = |orders: &[Order]| -> Vec<Order> {
            orders.iter().copied().filter(|order| order.customer == customer).collect()
        };
        all.extend(delivery(run, &own(&world.dock().parcels)));
        all.extend(dead_letters(run, &own(dead)));
        all.extend(loss(run, &own(&lost)));
        all.extend(wait(run, &own(&waiting), &all));
    }
    all.extend(overtaking(run));
    all.extend(missed_requests(run));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Returns the orders that can no longer ship, because no node and no message has them.
pub fn lost(shot: &Shot<'_, MessageQueue>) -> Vec<Order> {
    let flights = shot.flights();
    let moving = flights.iter().filter(|(flight, _)| flight.is_in_transit());
    let carried: Vec<Order> = moving.filter_map(|(_, sent)| sent.message.order()).collect();
    let is_lost = |order: &Order| !is_kept(shot.world, *order) && !carried.contains(order);
    missing(shot.world).filter(is_lost).collect()
}

/// Tells the `parcels` of one customer.
fn delivery(run: &Run, parcels: &[Order]) -> Option<Outcome> {
    let last = *parcels.last()?;
    let ships_last = |note: &Note| [Note::Shipped(last), Note::ShippedAgain(last)].contains(note);
    let event = run.events(ships_last).pop()?;
    let due = run.end.world.history().shipped.iter().filter(|it| parcels.contains(it)).count();
    let gets =
        format!("{} gets {}", last.customer.name(), pluralize(parcels.len() as u64, "parcel"));
    if parcels.len() == due {
        return Some(Outcome::new(event, format!("{gets}.")));
    }
    let outcome = Outcome::new(event, format!("{gets} instead of {due}."));
    Some(outcome.because("The dock does not check for repeated work."))
}

fn dead_letters(run: &Run, orders: &[Order]) -> Option<Outcome> {
    let event = event_of(run, 0, Note::DeadLettered(*orders.last()?))?;
    let result = format!("{} moved to the dead-letter queue.", orders_are(orders));
    Some(Outcome::new(event, result).because("The address is bad."))
}

fn loss(run: &Run, orders: &[Order]) -> Option<Outcome> {
    let (event, cause) =
        why_lost(run, *orders.last()?).unwrap_or((run.trace.last(), String::new()));
    let outcome = Outcome::new(event, format!("{} lost.", orders_are(orders)));
    let has_cause = |order: &Order| why_lost(run, *order).is_some_and(|(_, own)| own == cause);
    Some(if orders.iter().all(has_cause) { outcome.because(cause) } else { outcome })
}

/// Tells the waiting `orders` of one customer, without a cause that has been `told` for another.
fn wait(run: &Run, orders: &[Order], told: &[Outcome]) -> Option<Outcome> {
    let first = *orders.first()?;
    let parcels = pluralize(orders.len() as u64, "parcel");
    let result = format!("{} is left waiting for {parcels}.", first.customer.name());
    let cause = why_waiting(run, first).filter(|cause| told.iter().all(|it| it.cause != *cause));
    Some(Outcome::new(run.trace.last(), result).because(cause.unwrap_or_default()))
}

/// Returns the subject and the verb for at least one order of one customer.
fn orders_are(orders: &[Order]) -> String {
    match orders {
        [order] => format!("Order {order} is"),
        _ => format!(
            "{} of {}’s orders are",
            capitalize(&spelled(orders.len())),
            orders[0].customer.name()
        ),
    }
}

fn overtaking(run: &Run) -> Option<Outcome> {
    let (order, later) = run.end.world.history().overtaken?;
    let partition = |order| appended(run, order).map(|(_, partition)| partition);
    let cause = if !run.settings.queue {
        "The network swaps them."
    } else if partition(order) == partition(later) {
        "The flag moves on before the work is done."
    } else {
        "The two are in different partitions."
    };
    let result = format!("Order {later} ships before {order}.");
    Some(Outcome::new(shipped(run, order)?, result).because(cause))
}

/// Tells the requests that the shop never took, because it was down or stayed paused.
fn missed_requests(run: &Run) -> Option<Outcome> {
    // No node has seen these commands, so the run has only their descriptions.
    let is_missed = |request: &&PlannedIntervention| {
        let is_order = request.text.contains(": take ");
        let is_due = request.time.is_some() && !request.skipped;
        is_order && (request.void.is_some() || (is_due && request.event.is_none()))
    };
    let missed: Vec<&PlannedIntervention> = run.trace.acts.iter().filter(is_missed).collect();
    let (event, cause) = match missed.last()?.event {
        Some(event) => (event, "The shop is down.".to_string()),
        None => (run.trace.last(), outage(run, SHOP)?),
    };
    let mut names = Customer::ALL.map(Customer::name).to_vec();
    names.retain(|name| missed.iter().any(|request| request.text.contains(name)));
    let result = if names.is_empty() {
        "A crowd cannot order.".to_string()
    } else {
        format!("{} cannot place {}.", listed(&names), pluralize(missed.len() as u64, "order"))
    };
    Some(Outcome::new(event, result).because(cause))
}
