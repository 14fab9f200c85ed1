//! Tells whether a node finishes joining or leaving.

use super::{stopped, with_row};
use crate::engine::algorithm::Line;
use crate::engine::message::{Change, Command, Note};
use crate::engine::placement::{APP, COORDINATOR, Map, name};
use crate::engine::protocol::{coordinator, shards};
use crate::story::Run;
use crate::story::facts::join::Progress;
use crate::story::facts::order::Order;
use crate::story::obstacles::{named, reasons};
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{connection_obstacle, message_obstacles};

pub(super) fn outcome(run: &Run, order: &Order, change: Change) -> Outcome {
    let (node, noun, verb) = match change {
        Change::Join(node) => (name(node), "join", "joining"),
        Change::Leave(node) => (name(node), "removal", "leaving"),
    };
    let subject = format!("{node}’s {noun}");
    let unstarted = |event, cause: String| {
        let outcome = Outcome::new(event, format!("{node} never starts {verb} on this request."));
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
    let finished = run.events_with_note(|note| matches!(note, Note::Finished(it) if *it == map));
    let Some(&event) = finished.first() else {
        let outcome = Outcome::new(run.trace.last(), format!("{node} never finishes {verb}."));
        let cause = why_unfinished(run, began);
        return outcome.because(cause).row(&order.key, &subject, "Never finishes").failed();
    };
    if let Some(risk) = risk(run, event) {
        let outcome = Outcome::new(event, format!("{node} finishes {verb}, but not safely."));
        return outcome.because(risk).row(&order.key, &subject, "Finishes unsafely").failed();
    }
    let outcome = Outcome::new(event, format!("{node} finishes {verb}."));
    let mut hits = obstacles(run, began, event);
    if order.wait_until(run, order.event).0 > 0 {
        hits.insert(0, DeliveryObstacle::Paused(COORDINATOR));
    }
    with_row(run, outcome.because(why_finished(run, &hits, event)), order, &subject, "Finishes")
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
    run.find_note_from(order.event, |note| {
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

/// Returns the obstacles of the maps, handoffs and replies that are sent between two events.
fn obstacles(run: &Run, from: u32, to: u32) -> Vec<DeliveryObstacle> {
    message_obstacles(run, to, &|it, _| {
        it.send_event >= from && it.name.from != APP && it.name.to != APP
    })
}

/// Returns the obstacles from the event `began` on that leave a change unfinished.
pub(super) fn blockages(run: &Run, began: u32) -> Vec<DeliveryObstacle> {
    let end = run.trace.last();
    let mut all = obstacles(run, began, end);
    all.extend(run.crash_or_pause(COORDINATOR, end));
    all.retain(|obstacle| match *obstacle {
        DeliveryObstacle::Down(id) | DeliveryObstacle::Paused(id)
            if run.crash_or_pause(id, end) == Some(*obstacle) =>
        {
            true
        }
        DeliveryObstacle::Cut(from, to) if run.is_cut_off(from, to, end) => true,
        DeliveryObstacle::Late(..) => false,
        _ => !run.settings.is_on(Line::Resend),
    });
    all
}

fn why_finished(run: &Run, hits: &[DeliveryObstacle], event: u32) -> String {
    let why = reasons(run, "but", hits, event);
    let cause = format!("The change has to wait for every node’s report{why}.");
    let nodes = coordinator(run.end.world).map.involved().iter();
    let out: Vec<_> =
        nodes.filter(|it| connection_obstacle(run, COORDINATOR, *it, event).is_some()).collect();
    let has_loss = hits
        .iter()
        .any(|it| !matches!(it, DeliveryObstacle::Paused(_) | DeliveryObstacle::Late(..)));
    if has_loss && out.is_empty() && run.settings.is_on(Line::Resend) {
        format!("{cause} The servers resend what is missing.")
    } else if connection_obstacle(run, COORDINATOR, APP, event).is_some() {
        format!("{cause} The app server need not report.")
    } else if !out.is_empty() && Order::all(run, COORDINATOR).len() == 1 {
        format!("{cause} The report from {} still gets through.", named(&out))
    } else {
        format!("{cause} All reports arrive in the end.")
    }
}

fn why_unfinished(run: &Run, began: u32) -> String {
    let end = run.trace.last();
    if run.notes(began + 1).iter().any(|(.., note)| matches!(note, Note::Published(_))) {
        return "The next change does not wait for this one, and overtakes it.".to_string();
    }
    let obstacle = reasons(run, "but", &blockages(run, began), end);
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
