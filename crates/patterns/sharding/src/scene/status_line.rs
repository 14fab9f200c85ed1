//! Builds the status line (the verdict) above the scene, such as "Adding a node moves 3 of 12
//! carts". Also chooses the line's color.

use crate::Sharding;
use crate::checks::guarantees::is_blocked;
use crate::engine::protocol::{coordinator, moving_carts};
use crate::settings::Placement;
use lesson::draw::Color;
use sim::World;

/// Returns the status line and its color. The ring's color is neutral because even the ring may
/// move more carts than the learner is aiming for.
pub(super) fn verdict(store: &Sharding, world: &World<Sharding>) -> (String, Color) {
    let (moving, all) = moving_carts(store, world, store.grown_map());
    let color = match store.settings.placement {
        Placement::Ring => Color::Ink,
        Placement::Mod => Color::Bad,
    };
    (format!("Adding a node moves {moving} of {all}"), color)
}

/// Returns the status line of free play, which follows the latest change of the map.
pub(super) fn live_verdict(store: &Sharding, world: &World<Sharding>) -> (String, Color) {
    let (map, (forecast, color)) = (coordinator(world).map, verdict(store, world));
    if map.version == 1 {
        (forecast, color)
    } else if is_blocked(world) {
        ("A fault blocks the move".to_string(), Color::Warn)
    } else {
        let (moving, all) = moving_carts(store, world, map);
        (format!("New owner for {moving} of {all}"), color)
    }
}
