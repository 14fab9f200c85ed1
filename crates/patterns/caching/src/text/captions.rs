//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::Caching;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Timer};
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, database, is_server, shopper};
use lesson::{Caption, Moment, caption};
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, Caching>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            caption!("{} is not running, so it cannot {command}", name(*node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(clause.sentence())
}

fn clause(now: &Now<'_>, event: &Event<Caching>) -> Option<Caption> {
    Some(match *event {
        Event::Start => caption!("the servers wait for their first shopper"),
        Event::Command { node, command } => request(node, command),
        Event::Deliver { from, to, message } => arrival(now, from, to, message),
        Event::Timer { node, timer } => timer_fires(now, node, timer),
        Event::Fault(Fault::Restart(CACHE)) => caption!("the cache restarts with an empty memory"),
        Event::Fault(Fault::Restart(DATABASE)) => {
            caption!("the database restarts with its saved price, and no queries in line")
        }
        _ => return None,
    })
}

/// Returns the name of a node inside a sentence.
pub(super) fn name(node: NodeId) -> Caption {
    let name = match node {
        SERVER_A => "Server A",
        SERVER_B => "Server B",
        DATABASE => "the database",
        _ => "the cache",
    };
    Caption::node(node, name)
}

fn request(server: NodeId, command: Command) -> Caption {
    match command {
        Command::Read => opens_page(shopper(server).into(), server),
        Command::Rush(count) | Command::Browse(count) => {
            opens_page(caption!("the first of {count} shoppers"), server)
        }
        Command::Write(_) => caption!("{} starts to {command}", name(server)),
    }
}

fn opens_page(shopper: Caption, server: NodeId) -> Caption {
    caption!("{shopper} opens the page at {}", name(server))
}

fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: Message) -> Caption {
    let is_ignored = now.step.applied.effects.is_empty() && !now.crashed_mid_step();
    let effect = match message {
        Message::Write(..) if is_ignored => {
            caption!(", but has saved that write before, so it ignores it")
        }
        _ if is_ignored => caption!(", but is no longer waiting for that reply, so it ignores it"),
        Message::Wait(_) => {
            caption!(", so that read waits a moment instead of querying the database")
        }
        _ if is_server(to) => and_sends(now),
        _ => Caption::EMPTY,
    };
    caption!("{} receives {message} from {}{effect}", name(to), name(from))
}

/// Returns " and sends Get to the cache", or nothing if no message has left.
fn and_sends(now: &Now<'_>) -> Caption {
    let Some(sent) = now.sent().next() else { return Caption::EMPTY };
    caption!(" and sends {} to {}", sent.message, name(sent.name.to))
}

fn timer_fires(now: &Now<'_>, node: NodeId, timer: Timer) -> Caption {
    let action = match timer {
        Timer::NextShopper(..) => return opens_page(caption!("another shopper"), node),
        Timer::CacheTimeout(_) => "has waited too long for a reply to its Get",
        Timer::AskAgain(_) => "tries a waiting read again",
        Timer::ReadTimeout(_) => "has waited too long for a price",
        Timer::LeaseExpiry(_) => "has not been filled in time after a miss",
        Timer::Expiry => "has kept the price for its whole lifetime (TTL)",
        Timer::QueryDone => "finishes a query",
    };
    let effect = match timer {
        _ if now.notes().next().is_some() || now.crashed_mid_step() => Caption::EMPTY,
        Timer::LeaseExpiry(_) if !now.protocol.leases => {
            caption!(", so it stops counting that miss")
        }
        Timer::LeaseExpiry(_) => {
            caption!(". Lease expiry is switched off, so the token stays valid")
        }
        Timer::Expiry => caption!(". Expiry is switched off, so the copy stays"),
        Timer::QueryDone => and_sends(now) + remaining_queries(now),
        _ => and_sends(now),
    };
    caption!("{} {action}{effect}", name(node))
}

fn remaining_queries(now: &Now<'_>) -> Caption {
    match database(now.world).queue.len() {
        0 => Caption::EMPTY,
        count => caption!(". It has {count} more to answer"),
    }
}
