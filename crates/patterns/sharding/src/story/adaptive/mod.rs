//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `wording/mod.rs`, and the last part in `ending.rs`.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;

use crate::Sharding;
use crate::checks::guarantees::missing_item;
use crate::checks::history::AnsweredView;
use crate::engine::message::{Message, Note, Origin, Request};
use crate::engine::placement::{Key, Map};
use crate::engine::protocol::{app, coordinator, misplaced_carts, moving_carts, shards};
use crate::settings::Placement;
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::NodeId;

pub(crate) fn parts() -> Vec<Beat<Sharding>> {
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

pub(crate) fn narration() -> Narration<Sharding> {
    Narration::ending_with(ending::ending)
        .part(part("placement", placement))
        .part(part("view", view))
        .question("routed", questions::after_traffic)
        .question("view", questions::moving_carts)
        .once_per_outcome("new-map", |now| {
            Some(published(now)?.joined().map_or("leave", |_| "join"))
        })
        .once_per_outcome("view", view_outcome)
        .once_per_outcome("queue", |now| Some(long_queue(now)?.2.map_or("ordinary", |_| "hot")))
        .once_per_outcome("no-answer", |now| {
            let (_, [asked, owner]) = timed_out(now)?;
            Some(if asked == owner { "silent owner" } else { "stale map" })
        })
}

pub(crate) type Now<'m> = Moment<'m, Sharding>;

fn placement(now: &Now<'_>) -> Option<String> {
    if now.step.index > 0 {
        return None;
    }
    let Sharding { settings, hashing } = now.protocol;
    let nodes = now.protocol.first_map().nodes;
    let sizes: Vec<usize> = nodes.iter().map(|node| hashing.owned(nodes, node).count()).collect();
    Some(match settings.placement {
        Placement::Mod => wording::placed_by_mod(&sizes),
        Placement::Ring => {
            let percent = |node| (100.0 * hashing.ring_share(nodes, node)).round() as usize;
            let shares: Vec<usize> = nodes.iter().map(percent).collect();
            wording::placed_on_ring(settings.vnodes, &shares, &sizes)
        }
    })
}

/// Returns the view that this step answers. Of generated traffic, only incomplete views count.
fn answered_view<'m>(now: &Now<'m>) -> Option<&'m AnsweredView> {
    let origin = find_note(now, |_, note| match note {
        Note::Answered { request, .. } => Some(request.origin),
        _ => None,
    })?;
    let view = now.world.history().last_view.as_ref()?;
    (origin == Origin::Shopper || missing_item(now.protocol, view).is_some()).then_some(view)
}

fn view_outcome(now: &Now<'_>) -> Option<&'static str> {
    let view = answered_view(now)?;
    Some(match (missing_item(now.protocol, view), coordinator(now.world).map.version) {
        (Some(_), _) => "incomplete",
        (None, 1) => "complete",
        (None, _) => "complete after a change",
    })
}

fn view(now: &Now<'_>) -> Option<String> {
    let view = answered_view(now)?;
    let Some(item) = missing_item(now.protocol, view) else {
        return Some(wording::complete_view(view.by, view.key, &view.shown));
    };
    let holder = shards(now.world).find(|(_, shard)| {
        shard.stored().any(|(key, items)| *key == view.key && items.contains(item))
    });
    Some(wording::incomplete_view(view.by, view.key, item, holder.map(|(id, _)| id)))
}

fn routed(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Asked { request, to } = note else { return None };
        Some(wording::routed(request, *to))
    })
}

pub(crate) fn published(now: &Now<'_>) -> Option<Map> {
    find_note(now, |_, note| match note {
        Note::Published(map) => Some(*map),
        _ => None,
    })
}

fn new_map(now: &Now<'_>) -> Option<String> {
    let map = published(now)?;
    let (moving, all) = moving_carts(now.protocol, now.world, map);
    wording::new_map(map, moving, all, now.protocol.settings.placement)
}

fn handoff(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::HandedOff { to, keys, .. } = note else { return None };
        let is_deleted = now.notes().any(|(_, note)| matches!(note, Note::Deleted(_)));
        Some(
            wording::handoff(node, keys, *to)
                + if is_deleted { wording::DELETES_AT_ONCE } else { "" },
        )
    })
}

fn redirect(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Redirected { key, owner } = note else { return None };
        Some(wording::redirect(node, *key, *owner))
    })
}

fn held(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Held { key, from } = note else { return None };
        // A crash loses the requests that wait.
        (!now.crashed_mid_step()).then(|| wording::held(node, *key, *from))
    })
}

fn move_done(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| {
        let Note::Finished(map) = note else { return None };
        let store = now.protocol;
        let moved = now.world.history().moved.get(&map.version).copied().unwrap_or(0);
        let hot = hot_cart(store).map(|key| (key, store.hashing.owner(map.nodes, key)));
        Some(wording::move_done(moved, misplaced_carts(store, now.world, *map), hot))
    })
}

/// Returns the hot cart, if its traffic goes to its node.
fn hot_cart(store: &Sharding) -> Option<Key> {
    (store.settings.hot > 0 && !store.settings.cache).then_some(store.hashing.hot_cart)
}

/// Returns the node whose queue has just grown long, that length, and the hot cart if the node owns
/// it.
fn long_queue(now: &Now<'_>) -> Option<(NodeId, usize, Option<Key>)> {
    let (_, to, Message::Ask { .. }) = now.delivered_message()? else { return None };
    let (_, shard) = shards(now.world).find(|(id, it)| *id == to && it.queue.len() == 5)?;
    let is_owned = |key: &Key| now.protocol.hashing.owner(shard.map.nodes, *key) == to;
    Some((to, shard.queue.len(), hot_cart(now.protocol).filter(is_owned)))
}

fn queue(now: &Now<'_>) -> Option<String> {
    let (node, length, hot) = long_queue(now)?;
    Some(wording::queue(node, length, hot))
}

/// Returns the cart whose request times out, and its owners in the app server's map and in the
/// coordinator's.
fn timed_out(now: &Now<'_>) -> Option<(Key, [NodeId; 2])> {
    find_note(now, |_, note| {
        let Note::GaveUp(Request { key, .. }) = note else { return None };
        let maps = [app(now.world).map, coordinator(now.world).map];
        Some((*key, maps.map(|map| now.protocol.hashing.owner(map.nodes, *key))))
    })
}

fn no_answer(now: &Now<'_>) -> Option<String> {
    let (key, [asked, owner]) = timed_out(now)?;
    Some(wording::no_answer(key, now.protocol.settings.timeout, asked, owner))
}
