//! The chapters' scripts for another placement, or other numbers of nodes and virtual nodes. The
//! node that joins is the spare one, and Ana's cart is one that gets a new owner.

use super::Run;
use super::facts::order::Order;
use crate::Sharding;
use crate::engine::placement::{APP, Key, letter};
use crate::scene::MOVING_CART;
use lesson::telling::{Telling, intern_all};

/// Chapter 1: Ana views her cart before and after the join.
pub(super) fn two_views(store: &Sharding) -> Option<String> {
    let cart = store.moving_cart();
    let spare = letter(store.grown_map().joined()?);
    let interventions = format!("100ms.view.R.{cart}~200ms.join.K.{spare}~400ms.view.R.{cart}");
    ((cart, spare) != (63, 'D')).then(|| format!("do={interventions}&skip=all"))
}

/// Chapter 2: the default script, with another cart.
pub(super) fn add_during_move(store: &Sharding) -> Option<String> {
    let cart = Some(store.moving_cart()).filter(|cart| *cart != store.hashing.ana_cart)?;
    let spare = letter(store.grown_map().joined()?);
    let (from, to) = store.hashing.transfer(store.grown_map(), cart)?;
    let faults = format!("0.drop.K-R.1~0.delay.{}-{}.1.350ms", letter(from), letter(to));
    let join = format!("100ms.view.R.{cart}~200ms.join.K.{spare}");
    Some(format!("do={faults}~{join}~420ms.add.R.{cart}.tea~650ms.view.R.{cart}&skip=all"))
}

/// Chapter 3: the spare node joins during the traffic.
pub(super) fn join_under_load(store: &Sharding) -> Option<String> {
    let spare = letter(store.grown_map().joined()?);
    (spare != 'E').then(|| format!("do=1.1s.join.K.{spare}"))
}

/// Returns the cart that the run's script gives Ana, and has the scene show it as hers.
pub(super) fn follow_anas_cart(run: &Run, story: &mut Telling) -> Key {
    let usual = run.settings.hashing.ana_cart;
    let moving = run.settings.moving_cart();
    if moving == usual || Order::all(run, APP).iter().all(|order| order.cart() != Some(moving)) {
        return usual;
    }
    story.cues = intern_all(story.cues.iter().chain([&MOVING_CART]));
    moving
}
