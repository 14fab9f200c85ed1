//! The first sentence of each event, in the scene's names. It says what happens, and gives any
//! effect that no note in `events.rs` reports.

use super::events::{for_query, price_change};
use super::{capsule, money, short_duration, table_in_scene};
use crate::Federation;
use crate::engine::cast::{ENGINE, MANAGER, Node};
use crate::engine::message::{Command, Message, Note, SubId, Timer};
use crate::engine::query_engine::SubQueryRun;
use crate::engine::split::Request;
use lesson::kit::words::pluralize;
use lesson::{Caption, Moment, Switch, caption};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome, World};

type Now<'m> = Moment<'m, Federation>;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let lesson = now.protocol;
    if let Some((sent, predicate)) = disturbed_message(now) {
        let to = actor(lesson, sent.name.to);
        let message = describe(lesson, sent.name.from, &sent.message);
        return Some(caption!("On its way to {to}, {message} {predicate}").sentence());
    }
    match now.step.event.as_ref().filter(|_| now.step.applied.outcome == Outcome::TookEffect)? {
        Event::Start if lesson.centralised == Switch::On => Some(timeout(now, ENGINE, Timer::Copy)),
        Event::Deliver { from, to, message } => Some(arrival(now, *from, *to, message)),
        Event::Timer { node, timer } => Some(timeout(now, *node, *timer)),
        Event::Command { node, command } => Some(action(now, *node, command)),
        _ => None,
    }
}

/// Returns the name of a node inside a sentence, such as "Feed B's replica".
pub(super) fn actor(lesson: &Federation, id: NodeId) -> Caption {
    let source = lesson.source_name(lesson.source_of(id));
    let owner = if source.ends_with('s') { "' " } else { "'s " };
    let name = match (id, lesson.replica_of(id)) {
        (MANAGER, _) => "the manager".to_string(),
        (ENGINE, _) if lesson.centralised == Switch::On => "the central database".to_string(),
        (ENGINE, _) => "the engine".to_string(),
        _ if lesson.replicas == 1 => source,
        (_, 0) => source + owner + "primary",
        _ if lesson.replicas == 2 => source + owner + "replica",
        _ => lesson.node_in_sentence(id),
    };
    Caption::node(id, name)
}

/// Returns the name of a source, which its primary stands for.
pub(super) fn source_name(lesson: &Federation, source: u8) -> Caption {
    Caption::node(lesson.replica(source, 0), lesson.source_name(source))
}

/// Returns a sub-query of a running query, or of the one that finished last.
pub(super) fn sub_query(world: &World<Federation>, id: SubId) -> Option<&SubQueryRun> {
    let engine = world.node(ENGINE).engine()?;
    let last = engine.last.as_ref().filter(|last| last.answer.number == id.query);
    let query = engine.running.get(&id.query).or(last.map(|last| &last.running))?;
    query.sub_queries.get(usize::from(id.sub_query))
}

/// Returns the scene's word for the table that `request` reads.
pub(super) fn table_of(request: &Request) -> &str {
    request.tables.last().map_or("rows", |name| table_in_scene(name))
}

/// Returns a noun phrase for a message.
fn describe(lesson: &Federation, from: NodeId, message: &Message) -> Caption {
    let (label, _) = capsule(lesson, message);
    let sender = actor(lesson, from);
    match message {
        Message::Ask { .. } => caption!("a query"),
        Message::Query { id: SubId { query: 0, .. }, query, .. } => {
            caption!("the request to copy its {}", table_of(query).to_string())
        }
        Message::Query { .. } => caption!("the sub-query for {label}"),
        Message::Rows { .. } => caption!("a reply from {sender}"),
        Message::TooOld { .. } => caption!("a rejection (too old) from {sender}"),
        Message::Answer(_) => caption!("a result"),
        Message::Replicate { .. } => caption!("an update from the primary"),
        Message::Sell { symbol, .. } => caption!("the order to sell {symbol}"),
        Message::Sold { .. } => caption!("the sale's confirmation"),
    }
}

fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let lesson = now.protocol;
    let receiver = actor(lesson, to);
    let has_notes = now.notes().next().is_some();
    let effect = match (message, now.world.node(to)) {
        (Message::Ask { .. }, _) if has_notes && lesson.centralised == Switch::On => {
            return caption!("a query arrives").sentence();
        }
        (Message::Rows { .. }, _) => {
            let (rows, _) = capsule(lesson, message);
            return caption!("{receiver} receives {rows} from {}", actor(lesson, from)).sentence();
        }
        _ if has_notes || now.crashed_mid_step() => Caption::EMPTY,
        (Message::Ask { number }, Node::Engine(engine)) if engine.running.contains_key(number) => {
            caption!(" that is already running")
        }
        (Message::Query { .. }, Node::Source(source)) if source.queue.is_empty() => {
            caption!(" and starts to work on it")
        }
        (Message::Ask { .. } | Message::Query { .. }, _) => {
            caption!(", which has to wait in the queue")
        }
        (Message::Replicate { as_of, .. }, Node::Source(source)) if source.as_of == *as_of => {
            let age = now.world.slot(to).clock.local(now.step.time).since(*as_of);
            caption!(". Its data is now {} old", short_duration(age))
        }
        (Message::Replicate { .. }, _) => caption!(", but keeps its own, newer data"),
        (Message::Answer(_) | Message::Sold { .. }, _) => caption!(", but no longer waits for it"),
        _ => match now.sent().next().map(|sent| &sent.message) {
            Some(Message::Sold { paid, .. }) => {
                caption!(" and confirms the sale at {} a share", money(*paid))
            }
            _ => Caption::EMPTY,
        },
    };
    caption!("{receiver} receives {}{effect}", describe(lesson, from, message)).sentence()
}

fn timeout(now: &Now<'_>, node: NodeId, timer: Timer) -> Caption {
    let lesson = now.protocol;
    let who = actor(lesson, node);
    let wait = |verb: &'static str, id: SubId| {
        let attempt = sub_query(now.world, id).and_then(|sub| sub.attempts.get(id.attempt_index()));
        let asked = attempt.map_or_else(|| caption!("a source"), |it| actor(lesson, it.to));
        caption!("{}{verb}{asked}{}", who.clone(), for_query(now.world, id)).sentence()
    };
    let predicate = match (timer, now.sent().next().map(|sent| &sent.message)) {
        (Timer::Timeout(id), _) => return wait(" times out waiting on ", id),
        (Timer::Hedge(id), _) => return wait(" has waited unusually long on ", id),
        (Timer::Served, Some(reply)) => {
            let (rows, _) = capsule(lesson, reply);
            let engine = actor(lesson, ENGINE);
            return caption!("{who} finishes reading and sends {rows} to {engine}").sentence();
        }
        (Timer::Served, None) => " finishes reading",
        (Timer::Retry(_), Some(_)) => " has waited too long for a result, so she resends the query",
        (Timer::Retry(_), None) => " has waited too long",
        (Timer::Begin, Some(_)) => " queries the data",
        (Timer::Begin, None) => " is due to send a query",
        (Timer::Copy, Some(_)) => {
            let tables = pluralize(now.sent().count() as u64, "table");
            return caption!("{who} requests {tables} to copy").sentence();
        }
        (Timer::Copy, None) => " is due for a new copy",
        (Timer::Tick, Some(_))
            if now.sent().all(|it| !now.world.is_link_intact(node, it.name.to)) =>
        {
            " cannot get its update past the cut"
        }
        (Timer::Tick, Some(_)) if lesson.replicas == 2 => {
            " sends its regular update to its replica"
        }
        (Timer::Tick, Some(_)) => " sends out its regular update",
        (Timer::Tick, None) if has_new_prices(now) => " updates its prices",
        (Timer::Tick, None) => " has no new data",
    };
    caption!("{who}{predicate}").sentence()
}

fn has_new_prices(now: &Now<'_>) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Ticked { .. }))
}

fn action(now: &Now<'_>, node: NodeId, command: &Command) -> Caption {
    let lesson = now.protocol;
    let predicate = match command {
        Command::Ask if now.sent().next().is_some() => " sends her query",
        // A crash or the limit for queries can keep the message from being sent.
        Command::Ask => " tries to send her query",
        Command::Sell(_) => " decides to trade on the result",
        Command::Tick(percent) if has_new_prices(now) => {
            let change = price_change(&lesson.node_name(node), *percent);
            return caption!("all prices on {change}").sentence();
        }
        Command::Tick(_) => " is asked for new prices",
        Command::Speed(_) => " changes its speed",
    };
    caption!("{}{predicate}", actor(lesson, node)).sentence()
}
