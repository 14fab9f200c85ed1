//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::engine::coordinator::LeaseRecord;
use crate::{Keeping, Lease};
use lesson::Shot;
use sim::{NodeId, Status};

/// Decides the condition `has=NAME`.
pub(crate) fn has(lease: &Lease, shot: &Shot<'_, Lease>, name: &str) -> bool {
    let is_replicated = lease.keeping == Keeping::Replicated;
    match name {
        "replicated" => is_replicated,
        "no-majority" => is_replicated && sender_lacks_majority(lease, shot),
        "holder-down" => {
            lease.is_leased()
                && lease.coordinator_ids().all(|id| reserves_for_crashed_node(shot, id))
        }
        _ => false,
    }
}

fn reserves_for_crashed_node(shot: &Shot<'_, Lease>, coordinator: NodeId) -> bool {
    let record = shot.world.node(coordinator).coordinator().map(|it| &it.table);
    shot.world.is_up(coordinator)
        && matches!(record, Some(LeaseRecord::Kept(it)) if shot.status(it.holder) == Status::Down)
}

/// Whether the event's message is for a coordinator, and too few of those can answer its sender.
fn sender_lacks_majority(lease: &Lease, shot: &Shot<'_, Lease>) -> bool {
    let Some(message) = shot.trace.record(shot.event).message else { return false };
    let name = shot.trace.messages[message as usize].name;
    let answering =
        lease.coordinator_ids().filter(|id| shot.world.is_up(*id) && !shot.is_cut(name.from, *id));
    lease.coordinator_ids().any(|id| id == name.to) && answering.count() < lease.majority()
}
