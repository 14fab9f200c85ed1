//! Tells what became of each customer's orders in any run.

use super::causes::{whereabouts, why_lost, why_waiting};
use super::deliveries::{why_overtaken, why_repeated, why_shipped};
use super::facts::shipped;
use super::{Run, warehouse};
use crate::MessageQueue;
use crate::checks::guarantees::{is_kept, missing};
use crate::engine::commands::Command;
use crate::engine::message::{Customer, Order};
use crate::engine::note::Note;
use crate::engine::protocol::Cluster;
use lesson::Shot;
use lesson::kit::words::{capitalize, english_list, pluralize};
use lesson::telling::Outcome;
use sim::Span;

type Request<'r> = lesson::telling::PlannedCommand<'r, MessageQueue>;

/// The largest change of a wait that a customer does not notice.
const TOLERANCE: Span = Span::ms(250);

/// One way in which a customer's orders go wrong.
struct Harm {
    event: u32,
    /// The words for the cell, such as "2 lost".
    brief: String,
    /// The words for the result, such as "loses 2 orders".
    predicate: String,
    cause: String,
}

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all: Vec<Outcome> =
        Customer::ALL.into_iter().filter_map(|it| orders(run, it)).collect();
    if let Some(rush) = missed_commands(run, &|it| matches!(it, Command::Rush(_))).last() {
        let outcome = Outcome::new(rush.event.unwrap_or(run.trace.last()), "A crowd cannot order.");
        all.push(
            outcome.because(why_missed(rush)).row("rush", "The rush", "Cannot order").failed(),
        );
    }
    all.push(warehouse::new_orders(run));
    all.push(warehouse::packers(run));
    all
}

/// Returns the orders that can no longer ship, because no node and no message has them.
pub(crate) fn lost(shot: &Shot<'_, MessageQueue>) -> Vec<Order> {
    let flights = shot.visible_messages();
    let moving = flights.iter().filter(|(flight, _)| flight.is_in_transit());
    let carried: Vec<Order> = moving.filter_map(|(_, sent)| sent.message.order()).collect();
    let is_lost = |order: &Order| !is_kept(shot.world, *order) && !carried.contains(order);
    missing(shot.world).filter(is_lost).collect()
}

/// Sums up the orders of `customer`, if there are any. The cell and the cause tell two harms.
fn orders(run: &Run, customer: Customer) -> Option<Outcome> {
    let world = run.end.world;
    let name = customer.name();
    let is_own = |order: &Order| order.customer == customer;
    let parcels: Vec<Order> = world.dock().parcels.iter().copied().filter(is_own).collect();
    let lost: Vec<Order> = lost(run.end).into_iter().filter(is_own).collect();
    let waiting: Vec<Order> =
        missing(world).filter(|it| is_own(it) && !lost.contains(it)).collect();
    let harms = [
        wait(run, &waiting),
        refusal(run, customer),
        loss(run, &lost),
        swap(run, customer),
        repeat(run, customer),
    ];
    let harms: Vec<Harm> = harms.into_iter().flatten().collect();
    let ships = run.events_with_note(|note| matches!(note, Note::Shipped(it) if is_own(it)));
    let dead = run.events_with_note(|note| matches!(note, Note::DeadLettered(it) if is_own(it)));
    let event = *harms.iter().map(|harm| &harm.event).chain(&ships).chain(&dead).max()?;

    let count = match parcels.len() {
        0 => "no parcel".to_string(),
        count => pluralize(count as u64, "parcel"),
    };
    let mut predicates = vec![format!("gets {count}")];
    predicates.extend(harms.iter().map(|harm| harm.predicate.clone()));
    if !dead.is_empty() {
        predicates.push(format!("has {} in the dead-letter queue", order_count(dead.len())));
    }
    let (cell, cause) = match &harms[..] {
        [worst, next, ..] => {
            (format!("{}, {}", worst.brief, next.brief), format!("{} {}", worst.cause, next.cause))
        }
        [harm] if parcels.is_empty() => (harm.brief.clone(), harm.cause.clone()),
        [harm] => (format!("{} shipped, {}", parcels.len(), harm.brief), harm.cause.clone()),
        [] if parcels.is_empty() => ("dead letter".into(), "The address is bad.".into()),
        [] => {
            (format!("{} shipped", parcels.len()), why_shipped(run, &parcels).unwrap_or_default())
        }
    };
    let place = whereabouts(run, &waiting).filter(|_| harms.len() == 1);
    let outcome = Outcome::new(event, format!("{name} {}.", english_list(&predicates)))
        .because(place.map(|it| format!("{cause} {it}")).unwrap_or(cause))
        .row(name, &format!("{name}’s orders"), &capitalize(&cell));
    if !harms.is_empty() {
        return Some(outcome.failed());
    }
    let placed =
        *run.events_with_note(|note| matches!(note, Note::Ordered(it) if is_own(it))).first()?;
    let order = run.orders().into_iter().find(|it| it.event == Some(placed));
    let due = order.and_then(|it| it.time).unwrap_or_default();
    Some(outcome.with_wait(run.trace.record(event).time.since(due), TOLERANCE))
}

fn order_count(count: usize) -> String {
    pluralize(count as u64, "order")
}

fn loss(run: &Run, orders: &[Order]) -> Option<Harm> {
    let (event, cause) =
        why_lost(run, *orders.last()?).unwrap_or((run.trace.last(), String::new()));
    let predicate = format!("loses {}", order_count(orders.len()));
    Some(Harm { event, brief: format!("{} lost", orders.len()), predicate, cause })
}

fn wait(run: &Run, orders: &[Order]) -> Option<Harm> {
    Some(Harm {
        cause: why_waiting(run, *orders.first()?).unwrap_or_default(),
        event: run.trace.last(),
        brief: format!("{} stuck", orders.len()),
        predicate: format!("is left waiting for {}", order_count(orders.len())),
    })
}

fn repeat(run: &Run, customer: Customer) -> Option<Harm> {
    let repeated = |note: &Note| match *note {
        Note::ShippedAgain(order) if order.customer == customer => Some(order),
        _ => None,
    };
    let order = run.notes(0).iter().rev().find_map(|(.., note)| repeated(note))?;
    let events = run.events_with_note(|note| repeated(note).is_some());
    Some(Harm {
        event: *events.last()?,
        brief: format!("{} extra", events.len()),
        predicate: match events.len() {
            1 => format!("sees order {order} ship twice"),
            count => format!("has {count} too many"),
        },
        cause: why_repeated(run, order).unwrap_or_default(),
    })
}

fn swap(run: &Run, customer: Customer) -> Option<Harm> {
    let overtaken = run.end.world.history().overtaken;
    let (order, later) = overtaken.filter(|(order, _)| order.customer == customer)?;
    Some(Harm {
        event: shipped(run, order)?,
        brief: "swapped".to_string(),
        predicate: "receives them out of order".to_string(),
        cause: why_overtaken(run, order, later),
    })
}

fn refusal(run: &Run, customer: Customer) -> Option<Harm> {
    let own = [Command::Order(customer), Command::Poison(customer)];
    let missed = missed_commands(run, &|it| own.contains(it));
    let last = missed.last()?;
    Some(Harm {
        event: last.event.unwrap_or(run.trace.last()),
        brief: format!("{} missed", missed.len()),
        predicate: format!("cannot place {}", order_count(missed.len())),
        cause: why_missed(last),
    })
}

fn why_missed(command: &Request) -> String {
    let state = if command.event.is_some() { "down" } else { "paused" };
    format!("The shop is {state} when an order is due.")
}

/// Returns the wanted commands that are due, but that the shop never takes.
fn missed_commands<'r>(run: &Run<'r>, is_wanted: &dyn Fn(&Command) -> bool) -> Vec<Request<'r>> {
    let mut all = run.orders();
    all.retain(|it| it.time.is_some() && is_wanted(it.command));
    all.retain(|it| it.intervention.no_effect.is_some() || it.event.is_none());
    all
}
