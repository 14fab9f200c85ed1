//! Carries the chapters over to another placement, or to other numbers of nodes and virtual nodes.
//! Adapts their scripts, and decides which of their texts are still true.

use super::Sharding;
use super::message::Note;
use super::placement::{Key, letter};
use super::story::Now;
use crate::lesson::narration::Narration;
use crate::sim::{NodeId, SortedSet};

/// Returns a chapter's script for these settings. The node that joins is the spare one, and the
/// shopper's cart is one that gets a new owner. Returns `None` if the chapter's own script fits.
pub(super) fn script(store: &Sharding, chapter: usize) -> Option<String> {
    let (hashing, map) = (&store.hashing, store.grown_map());
    let spare = letter(map.joined()?);
    let mut carts = [hashing.ana_cart].into_iter().chain(hashing.carts.iter().copied());
    let moving = carts.find_map(|key| Some((key, hashing.transfer(map, key)?)));
    let cart = moving.map_or(hashing.ana_cart, |(key, _)| key);
    let join = format!("100ms.view.R.{cart}~200ms.join.K.{spare}");
    match chapter {
        0 if (cart, spare) != (63, 'D') => Some(format!("do={join}~400ms.view.R.{cart}&skip=all")),
        1 if cart != hashing.ana_cart => {
            let (_, (from, to)) = moving?;
            let faults = format!("0.drop.K-R.1~0.delay.{}-{}.1.350ms", letter(from), letter(to));
            Some(format!("do={faults}~{join}~420ms.add.R.{cart}.tea~650ms.view.R.{cart}&skip=all"))
        }
        2 if spare != 'E' => Some(format!("do=1.1s.join.K.{spare}")),
        _ => None,
    }
}

/// Declares the chapters' texts that can replace general ones. Their other texts name carts, owners
/// or counts that only the chapter's own settings produce.
pub(super) fn keep_texts(narration: Narration<Sharding>) -> Narration<Sharding> {
    const MIAS_CART: Key = 55;
    narration
        .keeps("handoff", "hand-off", hands_single_carts_to_d)
        .keeps("held", "new-owner-waits", |now| {
            now.notes().any(|(node, note)| matches!(note, Note::Held { .. }) && letter(node) == 'D')
        })
        .keeps("routed", "famous-cart", |now| {
            now.protocol.settings.nodes == 4 && now.protocol.hashing.hot_cart == MIAS_CART
        })
}

/// Whether all moving carts go to Node D, and no two of them have the same old owner.
fn hands_single_carts_to_d(now: &Now<'_>) -> bool {
    let (hashing, map) = (&now.protocol.hashing, now.protocol.grown_map());
    let moves = || hashing.carts.iter().filter_map(|key| hashing.transfer(map, *key));
    let senders: SortedSet<NodeId> = moves().map(|(from, _)| from).collect();
    senders.len() == moves().count() && moves().all(|(_, to)| letter(to) == 'D')
}
