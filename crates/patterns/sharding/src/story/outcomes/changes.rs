//! Tells whether a node finishes joining or leaving.

use super::{WAIT_STEP, stopped, with_row};
use crate::checks::guarantees::blocking_outage;
use crate::engine::algorithm::Line;
use crate::engine::message::{Change, Command, Message, Note};
use crate::engine::placement::{APP, COORDINATOR, Map, name};
use crate::engine::protocol::{coordinator, shards};
use crate::lesson::telling::{Obstacle, Outcome};
use crate::run::trace;
use crate::sim::Span;
use crate::story::Run;
use crate::story::facts::join::Progress;
use crate::story::facts::order::Order;
use crate::story::obstacles::{clause, cut_off_from, named, of_messages};
use pieces::causes::{barrier, setbacks};

/// The transit time from which a message without carts counts as delayed.
const OVERDUE: Span = Span::ms(100);

pub(super) fn outcome(run: &Run, order: &Order, change: Change) -> Outcome {
    let (node, noun, verb) = match change {
        Change::Join(node) => (name(node), "join", "joining"),
        Change::Leave(node) => (name(node), "removal", "leaving"),
    };
    let subject = format!("{node}’s {noun}");
    let unstarted = |event, cause: String| {
        let outcome = Outcome::new(event, format!("{node} never starts {verb}."));
        outcome.because(cause).row(&order.key, &subject, "Never starts").failed()
    };
    if !order.is_taken {
        let role = "no other server can change the list of nodes";
        return unstarted(order.event, stopped(run, COORDINATOR, order.event, role));
    }
    let (began, map) = match start(run, order) {
        Some((event, Ok(map))) => (event, map),
        Some((event, Err(why))) => {
            return unstarted(
                event,
                format!("The coordinator rejects that for {node}, because {why}."),
            );
        }
        None => {
            return unstarted(run.trace.last(), "An earlier change has to finish first.".into());
        }
    };
    let finished = run.events(|note| matches!(note, Note::Finished(it) if *it == map));
    let Some(&event) = finished.first() else {
        let outcome =
            Outcome::new(run.trace.last(), format!("{node} never finishes {verb}.")).failed();
        return outcome.because(why_unfinished(run, began)).row(
            &order.key,
            &subject,
            "Never finishes",
        );
    };
    if let Some(risk) = risk(run, event) {
        let outcome = Outcome::new(event, format!("{node} finishes {verb}, but not safely."));
        return outcome.because(risk).row(&order.key, &subject, "Finishes unsafely").failed();
    }
    let outcome = Outcome::new(event, format!("{node} finishes {verb}."));
    with_row(
        run,
        outcome.because(why_finished(run, order, began, event)),
        order,
        &subject,
        "Finishes",
    )
}

/// Says how a missing rule endangers the carts that are handed over by `event`.
fn risk(run: &Run, event: u32) -> Option<&'static str> {
    let risk = if !run.settings.is_on(Line::KeepUntilAck) {
        "An old owner deletes carts as it sends them, so they are on no disk while they travel. \
         They survive only if that one message arrives."
    } else if !run.settings.is_on(Line::CheckOwner) {
        "No node checks who owns a cart, so both the old and the new owner would answer for it. \
         Shoppers notice only if a request still goes to the old one."
    } else {
        return None;
    };
    (!Progress::after(run, event).sent.is_empty()).then_some(risk)
}

/// Returns the event at which the coordinator publishes the map for `order`, or rejects it.
fn start(run: &Run, order: &Order) -> Option<(u32, Result<Map, &'static str>)> {
    run.first(order.event, |note| {
        let (change, result) = match *note {
            Note::Published(map) => {
                (map.joined().map(Change::Join).or(map.left().map(Change::Leave))?, Ok(map))
            }
            Note::Rejected(change, why) => (change, Err(why)),
            _ => return None,
        };
        (Command::Change(change) == *order.command).then_some(result)
    })
}

/// Returns the obstacle of the maps, handoffs and replies that are sent between two events.
/// A handoff is slow even without a fault, so the delay of any other message outranks it.
fn obstacle(run: &Run, from: u32, to: u32) -> Option<Obstacle> {
    let is_part =
        |it: &trace::Message| it.sent_by >= from && it.name.from != APP && it.name.to != APP;
    let found = of_messages(run, to, &|it, _| is_part(it));
    if !matches!(found, Some(Obstacle::Late(..))) {
        return found;
    }
    let mut delays = setbacks(run, to, OVERDUE, &|it, sent| {
        is_part(it) && !matches!(sent, Message::Handoff { .. })
    });
    delays.pop().or(found)
}

fn why_finished(run: &Run, order: &Order, began: u32, event: u32) -> String {
    let is_late = order.wait_until(run, order.event).0 > 0;
    let pause = is_late.then_some(Obstacle::Paused(COORDINATOR));
    let is_slow = order.wait_until(run, event) >= WAIT_STEP;
    let Some(obstacle) = pause.or(obstacle(run, began, event)).filter(|_| is_slow) else {
        let cause = "Every node gets the new list of nodes, and reports back to the coordinator.";
        if run.is_cut_off(COORDINATOR, APP, began) {
            return format!("{cause} The app server’s copy is lost, but nobody waits for that.");
        }
        let nodes = coordinator(run.end.world).map.involved().iter();
        let out: Vec<_> =
            nodes.filter(|it| barrier(run, COORDINATOR, *it, event).is_some()).collect();
        if !out.is_empty() && Order::all(run, COORDINATOR).len() == 1 {
            return format!("{cause} {} did so before the fault.", named(&out));
        }
        return cause.into();
    };
    let cause = format!("The change takes longer, because {}.", clause(run, obstacle, event));
    match obstacle {
        Obstacle::Paused(_) | Obstacle::Late(..) => cause,
        _ => format!("{cause} The servers resend their messages until those are acknowledged."),
    }
}

fn why_unfinished(run: &Run, began: u32) -> String {
    let end = run.trace.last();
    if run.notes(began + 1).iter().any(|(.., note)| matches!(note, Note::Published(_))) {
        return "The next change does not wait for this one, and overtakes it.".to_string();
    }
    let mut silent = cut_off_from(run, COORDINATOR, end);
    silent.retain(|node| coordinator(run.end.world).pending.contains(*node));
    let obstacle = match obstacle(run, began, end) {
        Some(it @ (Obstacle::Down(node) | Obstacle::Paused(node)))
            if !run.end.world.is_up(node) =>
        {
            Some(clause(run, it, end))
        }
        _ if !silent.is_empty() => Some(format!("the coordinator cannot reach {}", named(&silent))),
        other => blocking_outage(run.end.world).or(other.map(|it| clause(run, it, end))),
    };
    let obstacle = obstacle.map(|it| format!(", but {it}")).unwrap_or_default();
    let rule = if !run.settings.is_on(Line::Resend) {
        " No lost message is sent again."
    } else if run.end.world.is_up(COORDINATOR) {
        " Resending the list of nodes does not help."
    } else {
        ""
    };
    if has_moved_all_carts(run) {
        return format!("The carts have moved. Each node must also report that{obstacle}.{rule}");
    }
    format!("Every node has to do its part and report back{obstacle}.{rule}")
}

/// Whether every node has the latest map and has ended its handoffs.
fn has_moved_all_carts(run: &Run) -> bool {
    let map = coordinator(run.end.world).map;
    let mut involved = shards(run.end.world).filter(|(id, _)| map.involved().contains(*id));
    run.settings.is_on(Line::HandOff) && involved.all(|(_, it)| it.map == map && it.is_done())
}
