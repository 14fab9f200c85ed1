//! The proceeds of one sale, and their cause.

use super::Told;
use super::obstacles::hindered;
use super::queries::no_fall;
use crate::engine::answer::Answer;
use crate::engine::cast::{ENGINE, MANAGER, Node};
use crate::engine::message::{Message, Note};
use crate::scene::format::price;
use crate::story::Run;
use crate::story::facts::first_note;
use crate::story::facts::query::{Origin, Query, asked};
use lesson::kit::words::{capitalize, dollars};
use lesson::run::trace::{self, FaultIntervalKind, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{
    self, because_clause, connection_obstacle, messages, noun_for_node, obstacle_clause, outage,
};
use sim::{NodeId, Time};

pub(super) fn no_sale(event: u32, cause: &str) -> Told {
    Told::new(event, "does not take place", "No sale", cause)
}

/// Tells the sale that is `due` at some time, and begins with `note` at the event `start`.
pub(super) fn tell(run: &Run, note: &Note, start: u32, due: Time) -> Told {
    let (order, has_result) = run.at(start, |shot| match shot.world.node(MANAGER) {
        Node::Manager(manager) => (manager.orders, manager.last.is_some()),
        _ => (0, false),
    });
    if !has_result {
        let why = because_clause(run, why_no_result(run, start), start);
        return no_sale(start, &format!("She has no result to choose a holding from{why}."));
    }
    if matches!(note, Note::NothingToSell) {
        return no_sale(start, "Her latest result lacks the holding that she would sell.");
    }
    let is_order = |it: &Message| matches!(it, Message::Sell { number, .. } if *number == order);
    let is_reply = |it: &Message| matches!(it, Message::Sold { number, .. } if *number == order);
    let hindrance = hindered(run, run.trace.last(), &|it| is_order(it) || is_reply(it)).pop();
    let messages = run.trace.messages.iter().zip(run.end.payloads);
    let replies: Vec<_> = messages.filter(|(_, it)| is_reply(it)).map(|(it, _)| it).collect();
    let repeats = run.events_with_note(|note| matches!(note, Note::SoldAgain { .. }));
    if let Some(again) = replies.iter().find(|reply| repeats.contains(&reply.send_event)) {
        let cause = "The order arrives twice, and the feed does not check its number.";
        return Told::new(again.send_event, "is carried out twice", "Sold twice", cause);
    }
    let pause = (run.trace.record(start).time > due).then_some(DeliveryObstacle::Paused(MANAGER));
    let holdup = hindrance.map(|(_, obstacle)| obstacle).or(pause);
    if let Some(told) = replies.iter().find_map(|it| proceeds(run, start, it.outcome, holdup)) {
        return Told { wait: Some(run.trace.record(told.event).time.since(due)), ..told };
    }
    // If every message arrives, only a crash can have made the laptop forget the order.
    let (event, obstacle) =
        hindrance.unwrap_or((run.trace.last(), DeliveryObstacle::Down(MANAGER)));
    let why = obstacle_clause(run, obstacle, event);
    let is_slowed =
        run.trace.messages.iter().any(|it| it.send_event == start && run.is_slowed(it, event));
    if replies.is_empty() && is_slowed && matches!(obstacle, DeliveryObstacle::Down(_)) {
        return no_sale(event, &format!("Her order is delayed on its way, and by then {why}."));
    }
    if replies.is_empty() {
        return no_sale(
            event,
            &format!("Her order must reach the live feed, but {why}. She does not retry."),
        );
    }
    let cause = format!("The shares are sold, but {why}.");
    Told::new(event, "is never confirmed to the manager", "Not confirmed", &cause)
}

/// Returns the fault that has kept a result from the manager until `event`.
fn why_no_result(run: &Run, event: u32) -> Option<DeliveryObstacle> {
    let attempts =
        hindered(run, event, &|it| matches!(it, Message::Ask { .. } | Message::Answer(_)));
    let obstacle =
        connection_obstacle(run, MANAGER, ENGINE, event).or(attempts.last().map(|it| it.1));
    obstacle.or([MANAGER, ENGINE].into_iter().find_map(|id| outage(run.trace, id, 0, event)))
}

/// Tells the sale from `start`, if the reply with this `ending` confirms it.
fn proceeds(
    run: &Run,
    start: u32,
    ending: MessageOutcome,
    holdup: Option<DeliveryObstacle>,
) -> Option<Told> {
    let MessageOutcome::Arrived(event) = ending else { return None };
    let (_, note) = first_note(run, event, &|_| true).filter(|(at, _)| *at == event)?;
    let &Note::Sold { shares, expected, paid, ref answer, .. } = note else { return None };
    let feed = run.trace.record(run.trace.record(event).cause?).node?;
    let source = run.settings.source_of(feed);
    let (origin, lag) = price_origin(run, answer, source, start)?;
    let effect = if paid == expected { "she waits" } else { "the price has time to move" };
    let wait = holdup.map(|it| format!("{effect}, because {}.", obstacle_clause(run, it, event)));
    let lag = lag.filter(|_| paid != expected);
    let lag =
        lag.map(|it| format!("her price is behind because {}.", obstacle_clause(run, it, event)));
    let standstill = standstill(run, feed, event).filter(|_| paid != expected);
    let fault = wait.or(no_fall(run, event)).or(lag).or(standstill);
    let fault = fault.map(|it| format!(" {}", capitalize(&it))).unwrap_or_default();
    let mut cause = format!("She relies on {} from {origin}", price(expected));
    if paid == expected {
        cause += &format!(", and that is the live price.{fault}");
        return Some(
            Told::new(event, "brings what the manager expects", "As expected", &cause).right(0),
        );
    }
    cause += &format!(", but the live price is {}.{fault}", price(paid));
    let direction = if paid < expected { "less" } else { "more" };
    let cell = format!("{} {direction}", dollars(((paid - expected).abs() * shares + 50) / 100));
    let predicate = format!("brings {direction} than the manager expects");
    Some(Told::new(event, &predicate, &cell, &cause))
}

/// Names where the prices of `source` in `answer` come from, which is on the screen at `event`.
/// Also returns the first fault that has kept newer ones away.
fn price_origin(
    run: &Run,
    answer: &Answer,
    source: u8,
    event: u32,
) -> Option<(String, Option<DeliveryObstacle>)> {
    if asked(run, answer.number + 1).is_some_and(|next| next < event) {
        // Without a bound, the missing result might have had the same old price.
        let lag = run.settings.freshness.and(why_no_result(run, event));
        return Some(("an earlier query".to_string(), lag));
    }
    let query = Query::find(run, answer.number)?;
    let read = query.read(source)?;
    let primary = run.settings.replica(source, 0);
    let updates = messages(run, event, &|it, _| (it.name.from, it.name.to) == (primary, read.from));
    let is_missed = |it: &&(&trace::Message, &Message)| run.obstacle_of(it.0, event).is_some();
    let missed = updates.iter().rev().take_while(is_missed).last();
    let lag = missed.and_then(|(update, _)| causes::message_obstacle(run, update, event));
    Some(match query.origin(run, read) {
        Origin::Copy => ("the central copy".to_string(), None),
        Origin::Cache => ("the engine's cache".to_string(), None),
        _ => (noun_for_node(run, read.from), lag),
    })
}

/// Says so if `feed` has been stopped before `event` for long enough to miss a change of prices.
fn standstill(run: &Run, feed: NodeId, event: u32) -> Option<String> {
    let stops = [FaultIntervalKind::Down(feed), FaultIntervalKind::Paused(feed)];
    let mut own = run.trace.fault_intervals.iter().filter(|it| stops.contains(&it.kind));
    let is_long = |from, to| to < event && run.time_between(from, to) >= run.settings.tick;
    let stop = own.find(|it| it.end_event.is_some_and(|to| is_long(it.start_event, to)))?;
    let obstacle = outage(run.trace, feed, stop.start_event, stop.start_event)?;
    Some(format!("the live price stood still while {}.", obstacle_clause(run, obstacle, event)))
}
