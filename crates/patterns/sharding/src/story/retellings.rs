//! Checks the claims of each chapter's texts against a changed run, and swaps their numbers.

use crate::Sharding;
use crate::engine::message::{Note, Origin, Request};
use crate::engine::placement::{Hashing, Key, letter, name};
use crate::engine::protocol::{Node, app};
use crate::kit::words::{counted, listed, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::scene::{NO_MOVE, SHOW_ANSWER};
use crate::settings::{Hashes, Placement, Settings};
use crate::sim::NodeId;

type Now<'s> = Shot<'s, Sharding>;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &Sharding, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[NO_MOVE, SHOW_ANSWER],
};

fn retell(it: &Sharding, part: &str, now: &Now) -> Option<Retold> {
    let (told, settings, hashing) = (Retold::new(), &it.settings, &it.hashing);
    let (nodes, map) = (usize::from(settings.nodes), it.grown_map());
    let is_ring = settings.placement == Placement::Ring;
    let is_picked = settings.hashes == Hashes::Story;
    let moved = hashing.moved_count(map, &hashing.carts);
    let points = counted(settings.vnodes.into(), "point");
    match part {
        "too-many-carts" => {
            let told = told.swap("three", spelled(nodes)).swap("mod 3", format!("mod {nodes}"));
            told.detail_if(is_picked && nodes == 3).when(!is_ring)
        }
        "finds-her-cart" | "cart-is-empty" => {
            lookup(it, part, now).filter(|_| !is_ring && is_picked)
        }
        "almost-everything" => told.swap("9", moved).when(!is_ring && moved > 1),
        "hash-ring" => {
            let owner = hashing.owner(it.first_map().nodes, hashing.ana_cart);
            let told = told.swap("63", hashing.ana_cart).swap("C", letter(owner));
            told.swap_if(!is_picked, " 0 to 99", "").cues_if(is_picked).when(is_ring)
        }
        "virtual-nodes" => {
            let single = Hashing::new(&Settings { vnodes: 1, ..*settings }, 0);
            let ((most, owner), (now_most, _)) = (fullest(it, &single)?, fullest(it, hashing)?);
            let told =
                told.swap("Node A", name(owner)).swap("9", most).swap("three points", points);
            told.when(is_ring && now_most < most)
        }
        "three-arcs" => {
            let told = told.swap("D", letter(map.joined()?)).swap("three points", points);
            let told = told
                .swap_if(moved == 1, "three carts move", "one cart moves")
                .swap("three", spelled(moved));
            told.when(is_ring && moved > 0)
        }
        "hand-off" | "old-map" | "moved" | "new-owner-waits" | "nothing-is-lost" => {
            handoff(it, part, now)
        }
        "famous-cart" => {
            told.swap("55", hashing.hot_cart).swap("four", spelled(nodes)).when(nodes > 2)
        }
        "hot-key" | "another-node" => hot_key(it, part, now),
        "copy-or-split" => told.when(has_happened(now, |note| matches!(note, Note::Cached { .. }))),
        _ => None,
    }
}

/// Retells the two reads of the first chapter.
fn lookup(it: &Sharding, part: &str, now: &Now) -> Option<Retold> {
    let (cart, by, is_empty) = now.note_now(|_, note| match note {
        Note::Answered { request, by, items } => Some((request.key, *by, items.is_empty())),
        _ => None,
    })?;
    let (nodes, home) = (it.settings.nodes, it.hashing.owner(it.first_map().nodes, cart));
    let remainder = |nodes: u16| format!("{cart} mod {nodes} is {}", cart % nodes);
    let told = Retold::new()
        .swap("63 mod 3 is 0", remainder(nodes))
        .swap("63 mod 4 is 3", remainder(nodes + 1));
    let told = told
        .swap("63", cart)
        .swap("Node A", name(home))
        .swap("node-A", format!("node-{}", letter(home)));
    if part == "finds-her-cart" {
        let told = told.swap_if(cart % nodes != 0, "the first node, ", "");
        return told.quiz_if(nodes == 3).when(!is_empty);
    }
    let joined = it.grown_map().joined()?;
    let told = told.swap_if(by != joined, "asks there", format!("asks [[{}]]", name(by)));
    told.swap("Node D", name(joined)).when(is_empty)
}

/// Retells the parts that follow Ana's cart to its new owner.
fn handoff(it: &Sharding, part: &str, now: &Now) -> Option<Retold> {
    let (hashing, map) = (&it.hashing, it.grown_map());
    let cart = now.latest_note(|_, note| shopper_request(note))?.key;
    let (from, to) = hashing.transfer(map, cart).filter(|(_, to)| Some(*to) == map.joined())?;
    let told = Retold::new().swap("63", cart).swap("C", letter(from)).swap("D", letter(to));
    let imported = now.notes().iter().flat_map(|(.., note)| match note {
        Note::Imported(keys) => &keys[..],
        _ => &[],
    });
    let mut arrived: Vec<Key> = imported.copied().collect();
    crate::lesson::sort_by_key(&mut arrived, |key| *key);
    let has_old_map = app(now.world).map.version < map.version;
    match part {
        "hand-off" => {
            let moves: Vec<_> =
                hashing.carts.iter().filter_map(|key| hashing.transfer(map, *key)).collect();
            let is_single =
                |(from, _): &(NodeId, NodeId)| moves.iter().filter(|it| it.0 == *from).count() == 1;
            let has_more = !moves.iter().all(is_single);
            let told = told.swap_if(has_more, "cart and sends it", "carts and sends them");
            told.when(has_old_map && moves.iter().all(|it| it.1 == to))
        }
        "old-map" => {
            let others = listed(&arrived.iter().map(Key::to_string).collect::<Vec<_>>());
            let start = match arrived.len() {
                0 => "Cart".to_string(),
                1 => format!("Cart {others} has arrived, but cart"),
                _ => format!("Carts {others} have arrived, but cart"),
            };
            let told = told.swap("Carts 13 and 38 have arrived, but cart", start).quiz_if(true);
            told.when(has_old_map && !arrived.contains(&cart))
        }
        "moved" => told.when(has_happened(now, |note| matches!(note, Note::Redirected { .. }))),
        "new-owner-waits" => told.when(has_happened(now, |note| matches!(note, Note::Held { .. }))),
        _ => {
            let is_deleted =
                has_happened(now, |it| matches!(it, Note::Deleted(keys) if keys.contains(&cart)));
            let has_tea = has_happened(
                now,
                |it| matches!(it, Note::Answered { request, .. } if request.item.is_some()),
            );
            told.when(
                is_deleted
                    && has_tea
                    && has_happened(now, |note| matches!(note, Note::Finished(_))),
            )
        }
    }
}

/// Retells the parts about the owner of the hot cart.
fn hot_key(it: &Sharding, part: &str, now: &Now) -> Option<Retold> {
    let (hashing, map, first) = (&it.hashing, app(now.world).map, it.first_map());
    let owner = hashing.owner(first.nodes, hashing.hot_cart);
    let [had, has] = [first, map].map(|map| hashing.owned(map.nodes, owner).count());
    let told = Retold::new().swap("B", letter(owner)).swap("55", hashing.hot_cart);
    let Node::Shard(shard) = now.world.node(owner) else { return None };
    if part == "hot-key" {
        let told = told.swap_if(had == 2, "all three", "both").swap("three", spelled(had));
        return told.quiz_if(true).when(had > 1 && map == first && shard.queue.len() > 1);
    }
    let taken = if had == has { "none".to_string() } else { spelled(had.checked_sub(has)?) };
    // The fans send 12 requests a second, and the other 12 go to one cart each.
    let told = told
        .swap("E", letter(map.joined()?))
        .swap("one of", format!("{taken} of"))
        .swap("14", 12 + has);
    let told = told.swap_if(had == has, ", but B", format!(", so {}", letter(owner)));
    told.when(map != first && hashing.owner(map.nodes, hashing.hot_cart) == owner)
}

/// Returns the largest number of carts that a node starts with under `hashing`, and that node.
fn fullest(it: &Sharding, hashing: &Hashing) -> Option<(usize, NodeId)> {
    let nodes = it.first_map().nodes;
    nodes.iter().map(|id| (hashing.owned(nodes, id).count(), id)).max()
}

fn shopper_request(note: &Note) -> Option<&Request> {
    match note {
        Note::Asked { request, .. } if request.origin == Origin::Shopper => Some(request),
        _ => None,
    }
}

fn has_happened(now: &Now, is_wanted: impl Fn(&Note) -> bool) -> bool {
    now.notes().iter().any(|(.., note)| is_wanted(note))
}
