//! The story's captions for runs outside the chapters. Each has a text and a trigger, such as a
//! queue growing long.

use super::Sharding;
use super::message::{Message, Note, Origin, Timer, describe_carts};
use super::placement::name;
use super::protocol::{app, coordinator, moving_carts, shards};
use super::shard::CAPACITY;
use crate::kit::story::{find_note, part};
use crate::lesson::text::{message_delivered, timer_fired};
use crate::lesson::{Beat, Moment, Phrase, phrase, pluralize};
use crate::sim::{Event, NodeId, Protocol};

/// The titles of the story parts. They have no hints, so a part is listed only if it occurs.
pub(super) const PARTS: &[Phrase] = &[
    phrase("routed", "The map picks a node", ""),
    phrase("new-map", "The map changes", ""),
    phrase("handoff", "A handoff begins", ""),
    phrase("redirect", "A request follows an old map", ""),
    phrase("held", "A request arrives before its cart", ""),
    phrase("move-done", "The move ends", ""),
    phrase("queue", "Requests queue up", ""),
    phrase("no-answer", "A request times out", ""),
];

/// The parts whose text says that their step sends a message.
pub(super) const SENDING_PARTS: &[&str] = &["routed", "handoff", "redirect"];

pub(super) fn parts() -> Vec<Beat<Sharding>> {
    vec![
        part("routed", routed),
        part("new-map", new_map),
        part("handoff", handoff),
        part("redirect", redirect),
        part("held", held),
        part("move-done", move_done),
        part("queue", queue),
        part("no-answer", no_answer),
    ]
}

type Now<'m> = Moment<'m, Sharding>;

/// Returns the caption for a resend that a crash interrupts, and for a request that is ahead of its
/// node's map. All other events have the generic caption.
pub(super) fn caption(now: &Now<'_>) -> Option<String> {
    let name_of = |id: NodeId| now.protocol.cast().swap_remove(id.index()).name;
    if let Some(Event::Timer { node, timer: Timer::Resend }) = now.step.event {
        return now.is_interrupted().then(|| timer_fired(&name_of(node), &"a reply is overdue"));
    }
    let (from, to, message @ Message::Ask { version, .. }) = now.arrived()? else { return None };
    let (_, shard) = shards(now.world).find(|(id, _)| *id == to)?;
    let waits = *version > shard.map.version && shard.waiting.contains(&(from, message.clone()));
    waits.then(|| {
        let arrival = message_delivered(message, &name_of(from), &name(to));
        format!("{arrival} The request waits, because the node lacks version {version} of the map.")
    })
}

fn routed(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Asked { request, to } = note else { return None };
        let who = if request.origin == Origin::Traffic { "The first shopper" } else { "A shopper" };
        Some(format!(
            "{who} needs cart {}. The app server looks up the cart's hash in its copy of the map, \
             so it has to ask only {}.",
            request.key,
            name(*to)
        ))
    })
}

fn new_map(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Published(map) = note else { return None };
        let change = map.joined().map(|node| format!("adds {}", name(node)));
        let change = change.or(map.left().map(|node| format!("removes {}", name(node))))?;
        let (moving, all) = moving_carts(now.protocol, now.world, *map);
        Some(format!("The coordinator {change}, which changes the owner of {moving} of {all}."))
    })
}

fn handoff(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::HandedOff { to, keys, .. } = note else { return None };
        let (from, carts, to) = (name(node), describe_carts(keys), name(*to));
        Some(format!("{from} learns the new map, so it sends {carts} to the new owner, {to}."))
    })
}

fn redirect(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Redirected { key, owner } = note else { return None };
        Some(format!(
            "{} is asked for cart {key}, but its newer map names {}. It replies Moved with that \
             map, so that the app server can ask again.",
            name(node),
            name(*owner)
        ))
    })
}

fn held(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Held { key, from } = note else { return None };
        Some(format!(
            "{} is the new owner of cart {key}, but the handoff from {} has not arrived. It holds \
             the request until then.",
            name(node),
            name(*from)
        ))
    })
}

fn move_done(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Finished(map) = note else { return None };
        let moved =
            pluralize(now.world.history().moved.get(&map.version).copied().unwrap_or(0), "cart");
        Some(format!("Every node has reported Done, so the change is over. It moved {moved}."))
    })
}

fn queue(now: &Now<'_>) -> Option<String> {
    let (id, shard) = shards(now.world).find(|(_, shard)| shard.queue.len() >= 5)?;
    Some(format!(
        "{} serves only {CAPACITY} requests a second, and {} are in its queue. Every cart on this \
         node is slow now.",
        name(id),
        shard.queue.len()
    ))
}

fn no_answer(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::GaveUp(request) = note else { return None };
        let [asked, owner] = [app(now.world).map, coordinator(now.world).map]
            .map(|map| now.protocol.hashing.owner(map.nodes, request.key));
        let reason = if asked == owner {
            "It cannot ask another node, because each cart has only one owner.".to_string()
        } else {
            format!("Its stale map names {}, but the new owner is {}.", name(asked), name(owner))
        };
        let (key, timeout) = (request.key, now.protocol.settings.timeout);
        Some(format!(
            "The app server has waited {timeout} for cart {key}, so it gives up. {reason}"
        ))
    })
}
