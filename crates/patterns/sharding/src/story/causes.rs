//! Explains why a request got no answer, a slow one, or one that lacks an item.

use super::Run;
use super::facts::join::Progress;
use super::facts::shard_at;
use super::facts::visits::Visit;
use super::obstacles::{clause, reasons};
use crate::engine::algorithm::Line;
use crate::engine::message::{BOOK, Message, Note};
use crate::engine::placement::{APP, COORDINATOR, name};
use lesson::kit::words::capitalize;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{because_clause, message_obstacles, outage};
use sim::NodeId;

/// Explains a missing answer, as seen from the event `now`.
pub(super) fn why_unanswered(run: &Run, visit: &Visit, now: u32) -> String {
    if let Some(obstacle) = run.crash_or_pause(APP, visit.ended) {
        let outage = clause(run, obstacle, visit.ended);
        return capitalize(&format!("{outage}, so it cannot pass on a reply."));
    }
    let timeout = run.settings.settings.timeout;
    let node = last_asked(run, visit);
    let obstacle = obstacles(run, visit, node).pop();
    let is_slowed = obstacle.is_none_or(|it| matches!(it, DeliveryObstacle::Late(..)));
    let is_stuck = is_slowed && (obstacle.is_none() || visit.served(run).is_none());
    wait_at(run, visit, node, visit.ended).filter(|_| is_stuck).unwrap_or_else(|| {
        let why = reasons(run, "because", obstacle.as_slice(), now);
        format!("No reply comes within {timeout}{why}.")
    })
}

/// Says what an answered request has waited for, if anything.
pub(super) fn why_slow(run: &Run, visit: &Visit) -> Option<String> {
    let (served, node) = visit.served(run)?;
    let why = reasons(run, "because", &obstacles(run, visit, node), visit.ended);
    let own = (!why.is_empty()).then(|| format!("The request has to wait{why}."));
    own.or_else(|| wait_at(run, visit, node, served - 1))
}

/// Returns ", because" with what has kept a new map from `to` by `event`.
pub(super) fn why_old_map(run: &Run, to: NodeId, event: u32) -> String {
    let lost =
        message_obstacles(run, event, &|it, _| (it.name.from, it.name.to) == (COORDINATOR, to));
    because_clause(run, lost.last().copied().or(outage(run.trace, COORDINATOR, 0, event)), event)
}

pub(super) fn last_asked(run: &Run, visit: &Visit) -> NodeId {
    let mut messages = run.trace.messages.iter().zip(run.end.payloads);
    let last = messages.rfind(|(it, payload)| it.name.from == APP && visit.has(payload));
    last.map_or(visit.asked, |(request, _)| request.name.to)
}

/// Returns the faults that hit the messages of `visit`, or `node` while it has the request.
fn obstacles(run: &Run, visit: &Visit, node: NodeId) -> Vec<DeliveryObstacle> {
    let served = visit.served(run).map_or(visit.ended, |(event, _)| event.min(visit.ended));
    let mut all = message_obstacles(run, visit.ended, &|_, it| visit.has(it));
    all.extend(visit.arrival(run, node).and_then(|at| outage(run.trace, node, at, served)));
    all
}

/// Says what the request waits for at `node` after `event`.
fn wait_at(run: &Run, visit: &Visit, node: NodeId, event: u32) -> Option<String> {
    let shard = shard_at(run, node, event)?;
    let owner = name(node);
    if shard.waiting.iter().all(|(_, message)| !visit.has(message)) {
        let queue = shard_at(run, node, visit.arrival(run, node)?)?.queue;
        let pause =
            outage(run.trace, node, 0, event).filter(|it| *it == DeliveryObstacle::Paused(node));
        let pause = reasons(run, "and", pause.as_slice(), event);
        return (queue.len() > 1).then(|| format!("Requests have had to queue at {owner}{pause}."));
    }
    let sender = shard.awaited_from(run.settings, node, visit.request.key);
    let hits = message_obstacles(run, event, &|it, sent| match sent {
        Message::NewMap(_) => it.name.to == sender.unwrap_or(node),
        Message::Handoff { .. } => Some(it.name.from) == sender && it.name.to == node,
        _ => false,
    });
    let awaited = if sender.is_some() { "the cart" } else { "the new map" };
    Some(format!("{owner} has to wait for {awaited}{}.", reasons(run, "because", &hits, event)))
}

pub(super) fn why_missing(run: &Run, visit: &Visit) -> Option<String> {
    let store = run.settings;
    let cart = visit.request.key;
    let answer = visit.answer?;
    let (at, node) = visit.served(run).filter(|(_, node)| *node == answer.by)?;
    let shard = shard_at(run, node, at)?;
    let progress = Progress::after(run, at);
    let cause = if store.hashing.owner(shard.map.nodes, cart) != node {
        "answers for a cart that it no longer owns"
    } else if !store.is_on(Line::HandOff) {
        "has become the owner without getting the stored cart"
    } else if shard.awaited_from(store, node, cart).is_some() {
        "answers before the cart has arrived"
    } else if answer.missing? != BOOK && is_overwritten(run, visit) {
        "has overwritten the cart with the older copy from a handoff"
    } else if progress.deleted.contains(&cart) && !progress.arrived.contains(&cart) {
        "has missed the handoff with the only copy of the cart"
    } else {
        return None;
    };
    Some(format!("{} {cause}.", name(node)))
}

/// Whether a handoff can explain that the cart lacks an added item.
fn is_overwritten(run: &Run, visit: &Visit) -> bool {
    let store = run.settings;
    let imports = run.events_with_note(
        |it| matches!(it, Note::Imported(keys) if keys.contains(&visit.request.key)),
    );
    store.is_on(Line::CheckOwner) && (imports.len() > 1 || !store.is_on(Line::WaitForCart))
}
