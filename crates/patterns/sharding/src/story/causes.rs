//! Explains why a request got no answer, a slow one, or one that lacks an item.

use super::Run;
use super::facts::join::Progress;
use super::facts::shard_at;
use super::facts::visits::Visit;
use super::obstacles::{clause, of_messages};
use crate::engine::algorithm::Line;
use crate::engine::message::{BOOK, Message, Note};
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::kit::words::capitalize;
use crate::lesson::telling::Obstacle;
use crate::sim::NodeId;
use pieces::causes::{barrier, because, outage};

pub(super) fn why_unanswered(run: &Run, visit: &Visit) -> String {
    if let Some(obstacle) = run.stoppage(APP, visit.ended) {
        let outage = clause(run, obstacle, visit.ended);
        return capitalize(&format!("{outage}, so it cannot pass on a reply."));
    }
    let timeout = run.settings.settings.timeout;
    let node = last_asked(run, visit);
    if let Some(obstacle) = obstacle(run, visit, node) {
        let obstacle = clause(run, obstacle, visit.ended);
        return format!("No reply comes within {timeout}, because {obstacle}.");
    }
    let wait = wait_at(run, visit, node, visit.ended);
    wait.unwrap_or_else(|| format!("The reply takes longer than the timeout of {timeout}."))
}

pub(super) fn why_slow(run: &Run, visit: &Visit) -> Option<String> {
    let (served, node) = visit.served(run)?;
    let Some(obstacle) = obstacle(run, visit, node) else {
        return wait_at(run, visit, node, served - 1);
    };
    Some(format!("The reply comes late, because {}.", clause(run, obstacle, visit.ended)))
}

pub(super) fn last_asked(run: &Run, visit: &Visit) -> NodeId {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let last = messages.rfind(|(it, payload)| it.name.from == APP && visit.has(payload));
    last.map_or(visit.asked, |(request, _)| request.name.to)
}

/// Returns the fault that hits the messages of `visit`, or `node` while it has the request.
fn obstacle(run: &Run, visit: &Visit, node: NodeId) -> Option<Obstacle> {
    let served = visit.served(run).map_or(visit.ended, |(event, _)| event.min(visit.ended));
    let stoppage = visit.arrival(run, node).and_then(|at| outage(run.trace, node, at, served));
    stoppage.or_else(|| of_messages(run, visit.ended, &|_, it| visit.has(it)))
}

/// Says what the request waits for at `node` after `event`.
fn wait_at(run: &Run, visit: &Visit, node: NodeId, event: u32) -> Option<String> {
    let shard = shard_at(run, node, event)?;
    let owner = name(node);
    if shard.waiting.iter().all(|(_, message)| !visit.has(message)) {
        let queue = shard_at(run, node, visit.arrival(run, node)?)?.queue;
        return (queue.len() > 1).then(|| format!("Requests have had to queue at {owner}."));
    }
    let map_for = |to: NodeId| {
        of_messages(run, event, &|it, sent| it.name.to == to && matches!(sent, Message::NewMap(_)))
    };
    let (awaited, obstacle) = match shard.awaited_from(run.settings, node, visit.request.key) {
        Some(from) => {
            let handoff =
                of_messages(run, event, &|it, _| (it.name.from, it.name.to) == (from, node));
            ("a handoff", barrier(run, from, node, event).or(map_for(from)).or(handoff))
        }
        None => ("the new map", barrier(run, COORDINATOR, node, event).or(map_for(node))),
    };
    Some(format!("{owner} has to wait for {awaited}{}.", because(run, obstacle, event)))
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
    let imports =
        run.events(|it| matches!(it, Note::Imported(keys) if keys.contains(&visit.request.key)));
    store.is_on(Line::CheckOwner) && (imports.len() > 1 || !store.is_on(Line::WaitForCart))
}
