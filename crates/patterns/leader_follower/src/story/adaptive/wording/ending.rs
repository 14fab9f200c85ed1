//! The sentences of the story's last part. `adaptive/ending.rs` decides which ones are shown.

use crate::checks::history::Reply;
use crate::engine::address::Address;
use crate::engine::cast::name;
use sim::NodeId;

pub(crate) fn unconfirmed(saves: &[(NodeId, &Address)]) -> Option<String> {
    let one = |(user, address): &(NodeId, &Address)| format!("{}’s save of {address}", name(*user));
    Some(match saves {
        [] => return None,
        [save] => format!("{} was not confirmed.", one(save)),
        [a, b] if a != b => format!("{} and {} were not confirmed.", one(a), one(b)),
        _ => format!("{} saves were not confirmed.", saves.len()),
    })
}

pub(crate) fn not_loaded(users: &[NodeId]) -> Option<String> {
    Some(match users {
        [] => return None,
        [user] => format!("A reload by {} got no answer.", name(*user)),
        _ => format!("{} reloads got no answer.", users.len()),
    })
}

pub(crate) fn lost(saves: &[&Reply]) -> Option<String> {
    Some(match saves {
        [] => return None,
        [save] => format!("{}’s saved change to {} is lost.", name(save.user), save.address),
        _ => format!("{} saved changes are lost.", saves.len()),
    })
}

pub(crate) fn missed_own(save: &Reply) -> String {
    format!("{} saved {}, but then got a page without that change.", name(save.user), save.address)
}

pub(crate) fn missed(page: &Reply, save: &Reply) -> String {
    format!("{} got a page without the saved {}.", name(page.user), save.address)
}

pub(crate) fn went_back(page: &Reply, earlier: &Address) -> String {
    format!("{} saw {earlier}, and then a page without that change.", name(page.user))
}

pub(crate) fn same_logs(address: &Address) -> String {
    format!("Every node ends with {address}.")
}

pub(crate) fn different_logs(leader: NodeId, address: &Address, other: NodeId) -> String {
    format!("{} ends with {address}, but {} has a different log.", name(leader), name(other))
}

pub(crate) const NO_LEADER: &str =
    "No node leads, so nothing can be saved until a new failover is started.";

pub(crate) const FAILOVER_UNFINISHED: &str =
    "The failover has not finished, so no node leads and nothing can be saved.";

pub(crate) fn leader_is_down(leader: NodeId) -> String {
    format!("The leader, {}, is down and has no successor, so nothing can be saved.", name(leader))
}

pub(crate) fn too_few_followers(leader: NodeId) -> String {
    format!("{} reaches too few followers to confirm a save.", name(leader))
}
