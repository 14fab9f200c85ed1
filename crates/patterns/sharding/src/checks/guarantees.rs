//! Declares and checks the sharding guarantees, such as one owner per cart, and describes each
//! violation. Also decides when a move of carts counts as blocked.

use super::history::AnsweredView;
use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::message::BOOK;
use crate::engine::placement::{APP, COORDINATOR, Key, NodeSet, name};
use crate::engine::protocol::{coordinator, shards};
use crate::engine::shard::Shard;
use crate::settings::Placement;
use lesson::kit::guarantees::{
    FinalGuaranteeResult, GuaranteeResult, Unmet, final_guarantee, guarantee, require,
};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::Always;
use sim::{NodeId, SortedSet, Status, World};

pub(crate) const ONE_OWNER: &str = "one_owner";
pub(crate) const FRESH: &str = "fresh";
pub(crate) const KEPT: &str = "kept";
pub(crate) const MINIMAL: &str = "minimal";
pub(crate) const SETTLED: &str = "settled";

/// The guarantees. Exports name each one by its id.
pub(crate) const GUARANTEES: Guarantees<Sharding> = guarantees![
    Guarantee::new(
        ONE_OWNER,
        "At most one node would answer for a cart",
        "No two nodes act as the owner of one cart. During its handoff, a cart has no owner.",
    )
    .reported("a cart had two owners at once", "no cart has had two owners")
    .checked(|id| guarantee(id, Always, one_owner))
    .exported_as(ONE_OWNER)
    .ranked(3),
    Guarantee::new(
        FRESH,
        "A view shows every item that was confirmed before it began",
        "This includes the book that each cart holds at first.",
    )
    .reported(
        "a shopper saw a cart with an item missing",
        "no shopper has seen a cart with an item missing"
    )
    .checked(|id| guarantee(id, Always, fresh).of_history())
    .exported_as(FRESH)
    .ranked(2),
    Guarantee::new(
        KEPT,
        "Every confirmed item is on some node's disk",
        "A message does not count as a copy, because it can be lost.",
    )
    .reported("a confirmed item was on no disk", "no confirmed item has been lost")
    .checked(|id| guarantee(id, Always, kept))
    .exported_as(KEPT)
    .ranked(1),
    Guarantee::new(
        MINIMAL,
        "Carts move only to a node that joins or from a node that leaves",
        "The nodes that stay exchange no carts, so a change moves as little as possible.",
    )
    .reported(
        "a cart moved between two nodes that both stayed",
        "no cart has moved between two nodes that both stayed"
    )
    .checked(|id| guarantee(id, Always, minimal).of_history().promised_if(has_ring))
    .exported_as(MINIMAL)
    .ranked(5),
    Guarantee::new(
        SETTLED,
        "Every join or removal finishes, with each cart only at its owner",
        "This is judged at the end of a run. It needs the nodes of the move to be up and \
         connected. It does not ask whether a cart was lost on its way.",
    )
    .reported("a move was left unfinished", "every move finished, and no cart stayed behind")
    .checked(|id| final_guarantee!(id, settled))
    .excused(|_, world| Some(format!("the move cannot finish while {}", blocking_outage(world)?)))
    .exported_as(SETTLED)
    .ranked(4),
];

fn has_ring(store: &Sharding) -> GuaranteeResult {
    let is_ring = store.settings.placement == Placement::Ring;
    require(is_ring, "with hash mod N, a new N can change any cart's owner")
}

fn one_owner(store: &Sharding, world: &World<Sharding>) -> GuaranteeResult {
    let running = || shards(world).filter(|(id, _)| world.slot(*id).status != Status::Down);
    let maps: SortedSet<NodeSet> = running().flat_map(|(_, it)| served_maps(store, it)).collect();
    if maps.len() < 2 {
        return Ok(());
    }
    let stored = shards(world).flat_map(|(_, shard)| shard.stored().map(|(key, _)| key));
    let created = stored.filter(|key| !store.hashing.is_initial_cart(**key));
    for &key in store.hashing.carts.iter().chain(created) {
        // Comparing the maps first saves asking every node about each of 1,000 carts.
        let mut owners = maps.iter().map(|nodes| store.hashing.owner(*nodes, key));
        let first = owners.next();
        if owners.all(|owner| Some(owner) == first) {
            continue;
        }
        let mut answering = running().filter(|(id, shard)| would_answer(store, *id, shard, key));
        if let (Some((one, _)), Some((other, _))) = (answering.next(), answering.next()) {
            let (one, other) = (name(one), name(other));
            return Err(format!("{one} and {other} would both answer for cart {key}"));
        }
    }
    Ok(())
}

/// Returns the nodes of each map whose requests `shard` serves. Without the owner check, it also
/// serves those that the previous map has routed to it.
fn served_maps(store: &Sharding, shard: &Shard) -> impl Iterator<Item = NodeSet> + use<> {
    let previous = (!store.is_on(Line::CheckOwner)).then_some(shard.map.previous);
    std::iter::once(shard.map.nodes).chain(previous)
}

fn would_answer(store: &Sharding, id: NodeId, shard: &Shard, key: Key) -> bool {
    served_maps(store, shard).any(|nodes| store.hashing.owner(nodes, key) == id)
        && !(store.is_on(Line::WaitForCart) && shard.awaited_from(store, id, key).is_some())
}

pub(crate) fn fresh(store: &Sharding, world: &World<Sharding>) -> GuaranteeResult {
    let Some(view) = &world.history().last_view else { return Ok(()) };
    missing_item(store, view).map_or(Ok(()), |item| {
        let by = if view.by == APP { "the app server's cache".into() } else { name(view.by) };
        Err(format!("{by} returned cart {} without “{item}”", view.key))
    })
}

/// Returns an initial or confirmed item that `view` should have shown, but did not.
pub(crate) fn missing_item<'v>(store: &Sharding, view: &'v AnsweredView) -> Option<&'v str> {
    let first = store.hashing.is_initial_cart(view.key).then_some(BOOK);
    let mut expected = first.into_iter().chain(view.expected.iter().map(String::as_str));
    expected.find(|item| !view.shown.contains(*item))
}

fn kept(store: &Sharding, world: &World<Sharding>) -> GuaranteeResult {
    let lost = lost_item(store, world);
    lost.map_or(Ok(()), |(key, item)| Err(format!("no disk has “{item}” in cart {key}")))
}

/// Returns an initial or confirmed item that is on no node's disk, with its cart.
pub(crate) fn lost_item<'w>(
    store: &Sharding,
    world: &'w World<Sharding>,
) -> Option<(Key, &'w str)> {
    let stored = || shards(world).flat_map(|(_, shard)| shard.stored());
    // Every initial cart starts with a book. There may be a thousand carts, so find all their books
    // in one pass over the disks.
    let mut has_book = vec![false; usize::from(*store.hashing.keys.end()) + 1];
    stored().for_each(|(key, items)| has_book[usize::from(*key)] |= items.contains(BOOK));
    let book = store.hashing.carts.iter().find(|key| !has_book[usize::from(**key)]);
    let is_lost = |(key, item): &&(Key, String)| {
        !stored().any(|(other, items)| other == key && items.contains(item))
    };
    let added = world.history().confirmed.iter().find(is_lost);
    book.map(|key| (*key, BOOK)).or(added.map(|(key, item)| (*key, item.as_str())))
}

/// Checks that carts move only to a node that joins, or from a node that leaves.
fn minimal(_: &Sharding, world: &World<Sharding>) -> GuaranteeResult {
    world.history().needless_move.map_or(Ok(()), |(key, from, to)| {
        let (from, to) = (name(from), name(to));
        Err(format!("{from} handed cart {key} to {to}, although neither joined or left"))
    })
}

fn settled(store: &Sharding, world: &World<Sharding>) -> FinalGuaranteeResult {
    let coordinator = coordinator(world);
    for (id, shard) in shards(world) {
        if coordinator.pending.contains(id) || !shard.is_done() {
            return Err(Unmet::Broken(format!("the coordinator is left waiting for {}", name(id))));
        }
        let owner = |key: Key| store.hashing.owner(coordinator.map.nodes, key);
        if let Some(&key) = shard.carts.keys().find(|key| owner(**key) != id) {
            let why = format!("{} stores cart {key}, which {} owns", name(id), name(owner(key)));
            return Err(Unmet::Broken(why));
        }
    }
    Ok(())
}

/// Returns the connections over which the unfinished move still has to send a message, each as
/// (from, to).
fn needed_connections(world: &World<Sharding>) -> Vec<(NodeId, NodeId)> {
    let coordinator = coordinator(world);
    let mut needed = Vec::new();
    for (id, shard) in shards(world).filter(|(id, _)| coordinator.pending.contains(*id)) {
        // A node that is done repeats its report only when it gets the map again.
        if shard.map.version < coordinator.map.version || shard.is_done() {
            needed.push((COORDINATOR, id));
        }
        needed.extend(shard.expected.iter().map(|from| (from, id)));
        needed.extend(shard.outgoing.keys().flat_map(|(to, _)| [(id, *to), (*to, id)]));
        needed.push((id, COORDINATOR));
    }
    needed
}

/// Returns the outage that keeps the move from finishing, such as "Node A is not running".
pub(crate) fn blocking_outage(world: &World<Sharding>) -> Option<String> {
    let name = |id: NodeId| if id == COORDINATOR { "the coordinator".into() } else { name(id) };
    let needed = needed_connections(world);
    let mut nodes = needed.iter().flat_map(|(from, to)| [*from, *to]);
    if let Some(stopped) = nodes.find(|id| !world.is_up(*id)) {
        return Some(format!("{} is not running", name(stopped)));
    }
    let (from, to) = needed.iter().find(|(from, to)| !world.is_link_intact(*from, *to))?;
    Some(format!("{} cannot reach {}", name(*from), name(*to)))
}

/// Whether the current move is stuck, because a node or connection that it needs is out.
pub(crate) fn is_blocked(world: &World<Sharding>) -> bool {
    blocking_outage(world).is_some()
}
