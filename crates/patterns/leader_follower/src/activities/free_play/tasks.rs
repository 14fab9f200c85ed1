//! The tasks of free play, and the choice of those that the settings allow. `feed.rs` completes
//! them.

use crate::LeaderFollower;
use crate::settings::{Reads, Replication};
use lesson::live::TryThisTask;

pub(crate) const OLD_ADDRESS: TryThisTask = TryThisTask {
    id: "old-address",
    title: "Show Ben an old address",
    hint: "Save an address, and reload once Ana hears “Saved”. Cutting off the leader first gives \
           you more time.",
};
pub(crate) const OWN_OLD_ADDRESS: TryThisTask = TryThisTask {
    id: "own-old-address",
    title: "Show Ana an old address",
    hint: "Save an address. Once Ana hears “Saved”, click her phone before a follower has the \
           change. More lag gives you more time.",
};
pub(crate) const WAITING_RELOAD: TryThisTask = TryThisTask {
    id: "waiting-reload",
    title: "Make Ana’s reload wait",
    hint: OWN_OLD_ADDRESS.hint,
};
pub(crate) const LOST_CHANGE: TryThisTask = TryThisTask {
    id: "lost-change",
    title: "Lose a saved change",
    hint: "Cut off the leader and save an address. Then start a failover.",
};
pub(crate) const NO_PAGE: TryThisTask = TryThisTask {
    id: "no-page",
    title: "Make a reload time out",
    hint: "Cut off the leader, then reload Ben’s page and wait.",
};
pub(crate) const FOLLOWER_DOWN: TryThisTask = TryThisTask {
    id: "follower-down",
    title: "Save with a follower down",
    hint: "Crash one follower, then save an address and wait for “Saved”.",
};
pub(crate) const BLOCKED_SAVE: TryThisTask = TryThisTask {
    id: "blocked-save",
    title: "Make a save time out",
    hint: "Crash followers until the leader reaches too few. Then save an address and wait.",
};
pub(crate) const AFTER_FAILOVER: TryThisTask = TryThisTask {
    id: "after-failover",
    title: "Save after a failover",
    hint: "Cut off the leader, start a failover, and repair everything. Then save an address.",
};

/// The tasks with the default settings.
pub(crate) const USUAL: &[TryThisTask] = &[OLD_ADDRESS, WAITING_RELOAD, LOST_CHANGE];

/// Returns the tasks that can be completed with these settings.
pub(crate) fn possible(config: &LeaderFollower) -> &'static [TryThisTask] {
    match (config.replication, config.reads) {
        (Replication::Async, Reads::Session) => USUAL,
        (Replication::Async, Reads::Any) => &[OLD_ADDRESS, OWN_OLD_ADDRESS, LOST_CHANGE],
        (Replication::Async, Reads::Leader) => &[NO_PAGE, AFTER_FAILOVER, LOST_CHANGE],
        _ if config.acks_needed() < config.followers() => {
            &[FOLLOWER_DOWN, BLOCKED_SAVE, AFTER_FAILOVER]
        }
        _ => &[BLOCKED_SAVE, AFTER_FAILOVER],
    }
}
