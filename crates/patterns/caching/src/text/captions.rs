//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::Caching;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Timer};
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, database, is_server, shopper};
use lesson::Moment;
use lesson::text::capitalize;
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, Caching>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            format!("{} is not running, so it cannot {command}", name(*node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(capitalize(&clause) + ".")
}

fn clause(now: &Now<'_>, event: &Event<Caching>) -> Option<String> {
    Some(match *event {
        Event::Start => "the servers wait for their first shopper".into(),
        Event::Command { node, command } => request(node, command),
        Event::Deliver { from, to, message } => arrival(now, from, to, message),
        Event::Timer { node, timer } => timer_fires(now, node, timer),
        Event::Fault(Fault::Restart(CACHE)) => "the cache restarts with an empty memory".into(),
        Event::Fault(Fault::Restart(DATABASE)) => {
            "the database restarts with its saved price, and no queries in line".into()
        }
        _ => return None,
    })
}

/// Returns the name of a node inside a sentence.
pub(super) fn name(node: NodeId) -> &'static str {
    match node {
        SERVER_A => "Server A",
        SERVER_B => "Server B",
        DATABASE => "the database",
        _ => "the cache",
    }
}

fn request(server: NodeId, command: Command) -> String {
    match command {
        Command::Read => opens_page(shopper(server), server),
        Command::Rush(count) | Command::Browse(count) => {
            opens_page(&format!("the first of {count} shoppers"), server)
        }
        Command::Write(_) => format!("{} starts to {command}", name(server)),
    }
}

fn opens_page(shopper: &str, server: NodeId) -> String {
    format!("{shopper} opens the page at {}", name(server))
}

fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: Message) -> String {
    let is_ignored = now.step.applied.effects.is_empty() && !now.crashed_mid_step();
    let effect = match message {
        Message::Write(..) if is_ignored => ", but has saved that write before, so it ignores it",
        _ if is_ignored => ", but is no longer waiting for that reply, so it ignores it",
        Message::Wait(_) => ", so that read waits a moment instead of querying the database",
        _ if is_server(to) => &and_sends(now),
        _ => "",
    };
    format!("{} receives {message} from {}{effect}", name(to), name(from))
}

/// Returns " and sends Get to the cache", or nothing if no message has left.
fn and_sends(now: &Now<'_>) -> String {
    let Some(sent) = now.sent().next() else { return String::new() };
    format!(" and sends {} to {}", sent.message, name(sent.name.to))
}

fn timer_fires(now: &Now<'_>, node: NodeId, timer: Timer) -> String {
    let action = match timer {
        Timer::NextShopper(..) => return opens_page("another shopper", node),
        Timer::CacheTimeout(_) => "has waited too long for a reply to its Get",
        Timer::AskAgain(_) => "tries a waiting read again",
        Timer::ReadTimeout(_) => "has waited too long for a price",
        Timer::LeaseExpiry(_) => "has not been filled in time after a miss",
        Timer::Expiry => "has kept the price for its whole lifetime (TTL)",
        Timer::QueryDone => "finishes a query",
    };
    let effect = match timer {
        _ if now.notes().next().is_some() || now.crashed_mid_step() => "",
        Timer::LeaseExpiry(_) if !now.protocol.leases => ", so it stops counting that miss",
        Timer::LeaseExpiry(_) => ". Lease expiry is switched off, so the token stays valid",
        Timer::Expiry => ". Expiry is switched off, so the copy stays",
        Timer::QueryDone => &(and_sends(now) + &remaining_queries(now)),
        _ => &and_sends(now),
    };
    format!("{} {action}{effect}", name(node))
}

fn remaining_queries(now: &Now<'_>) -> String {
    match database(now.world).queue.len() {
        0 => String::new(),
        count => format!(". It has {count} more to answer"),
    }
}
