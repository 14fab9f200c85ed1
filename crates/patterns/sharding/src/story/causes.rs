//! Explains why a request got no answer, or an answer that lacks an item.

use super::Run;
use super::facts::join::Progress;
use super::facts::visits::Visit;
use super::facts::{first_crash, shard_at};
use crate::engine::algorithm::Line;
use crate::engine::message::{BOOK, Note};
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::kit::words::capitalize;
use crate::sim::simulation::Loss;
use crate::sim::{NodeId, Status};

fn server(node: NodeId) -> String {
    match node {
        APP => "the app server".to_string(),
        COORDINATOR => "the coordinator".to_string(),
        _ => name(node),
    }
}

/// Says that `node` is down or paused after `event`, if it is.
pub(super) fn outage(run: &Run, node: NodeId, event: u32) -> Option<String> {
    let state = match run.at(event, |shot| shot.status(node)) {
        Status::Up => return None,
        Status::Paused => "paused",
        Status::Down => "down",
    };
    Some(capitalize(&format!("{} is {state}.", server(node))))
}

pub(super) fn why_unanswered(run: &Run, visit: &Visit) -> Option<String> {
    if let Some(cause) = outage(run, APP, visit.ended).or_else(|| lost_message(run, visit)) {
        return Some(cause);
    }
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let (request, _) = messages.rfind(|(it, payload)| it.name.from == APP && visit.has(payload))?;
    let node = request.name.to;
    let crash = visit.arrival(run, node).and_then(|arrival| first_crash(run, node, arrival));
    if crash.is_some_and(|crash| crash < visit.ended) && visit.served(run).is_none() {
        return Some(crashes(node));
    }
    let shard = shard_at(run, node, visit.ended)?;
    let delay = if shard.waiting.iter().any(|(_, message)| visit.has(message)) {
        let awaited = shard.awaited_from(run.settings, node, visit.request.key);
        let awaited = if awaited.is_some() { "the handoff" } else { "the new map" };
        format!("{} does not get {awaited}", name(node))
    } else if shard.queue.len() > 1 {
        format!("{} cannot work through its queue", name(node))
    } else {
        "No reply arrives".to_string()
    };
    let timeout = run.settings.settings.timeout;
    outage(run, node, visit.ended).or(Some(format!("{delay} within the timeout of {timeout}.")))
}

fn crashes(node: NodeId) -> String {
    format!("{} crashes before it can answer.", name(node))
}

fn lost_message(run: &Run, visit: &Visit) -> Option<String> {
    let (from, to, reason) = visit.loss(run)?;
    let node = if from == APP { to } else { from };
    Some(match reason {
        Loss::Down => crashes(node),
        Loss::Cut => format!("The connection between the app server and {} is cut.", name(node)),
        Loss::Dropped | Loss::Weather => {
            format!("The network loses the {}.", if from == APP { "request" } else { "reply" })
        }
    })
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
