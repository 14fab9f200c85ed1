//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `text/story.rs`.

use super::Sharding;
use super::message::{Message, Note, Timer};
use super::placement::name;
use super::protocol::{app, coordinator, moving_carts, shards};
use super::text::story as text;
use crate::kit::story::{find_note, part};
use crate::lesson::text::{message_delivered, timer_fired};
use crate::lesson::{Beat, Moment};
use crate::sim::{Event, NodeId, Protocol};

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
        return now.is_interrupted().then(|| timer_fired(&name_of(node), &text::OVERDUE));
    }
    let (from, to, message @ Message::Ask { version, .. }) = now.arrived()? else { return None };
    let (_, shard) = shards(now.world).find(|(id, _)| *id == to)?;
    let waits = *version > shard.map.version && shard.waiting.contains(&(from, message.clone()));
    waits.then(|| {
        let arrival = message_delivered(message, &name_of(from), &name(to));
        text::waits_for_map(&arrival, version)
    })
}

fn routed(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Asked { request, to } = note else { return None };
        Some(text::routed(request, *to))
    })
}

fn new_map(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Published(map) = note else { return None };
        let (moving, all) = moving_carts(now.protocol, now.world, *map);
        text::new_map(*map, moving, all)
    })
}

fn handoff(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::HandedOff { to, keys, .. } = note else { return None };
        Some(text::handoff(node, keys, *to))
    })
}

fn redirect(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Redirected { key, owner } = note else { return None };
        Some(text::redirect(node, *key, *owner))
    })
}

fn held(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Held { key, from } = note else { return None };
        Some(text::held(node, *key, *from))
    })
}

fn move_done(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Finished(map) = note else { return None };
        Some(text::move_done(now.world.history().moved.get(&map.version).copied().unwrap_or(0)))
    })
}

fn queue(now: &Now<'_>) -> Option<String> {
    let (id, shard) = shards(now.world).find(|(_, shard)| shard.queue.len() >= 5)?;
    Some(text::queue(id, shard.queue.len()))
}

fn no_answer(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::GaveUp(request) = note else { return None };
        let [asked, owner] = [app(now.world).map, coordinator(now.world).map]
            .map(|map| now.protocol.hashing.owner(map.nodes, request.key));
        Some(text::no_answer(request.key, now.protocol.settings.timeout, asked, owner))
    })
}
