//! Adapts the chapters' scripts to another placement, or other numbers of nodes and virtual nodes.

use crate::Sharding;
use crate::engine::placement::letter;

/// Returns a chapter's script for these settings. The node that joins is the spare one, and the
/// shopper's cart is one that gets a new owner. Returns `None` if the chapter's own script fits.
pub(crate) fn script(store: &Sharding, chapter: usize) -> Option<String> {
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
