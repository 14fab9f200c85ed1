//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::engine::coordinator::LeaseRecord;
use crate::engine::note::Note;
use crate::{Keeping, Lease};
use lesson::{Conditions, DerivedFact, Shot};
use sim::{NodeId, Status};

pub(crate) const CONDITIONS: Conditions<Lease> =
    Conditions { names: &["replicated", "no-majority", "holder-down"], holds, derived_facts };

fn holds(lease: &Lease, shot: &Shot<'_, Lease>, name: &str) -> bool {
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

/// Returns these facts:
///
/// - `late-write`: The store accepts a write of the second node, after a higher token has been
///   held.
fn derived_facts(_: &Lease, shot: &Shot<'_, Lease>) -> Vec<DerivedFact> {
    let (mut facts, mut highest) = (Vec::new(), 0);
    for &(event, node, ref note) in shot.notes() {
        match *note {
            Note::Holds { token, .. } => highest = highest.max(token),
            Note::Accepted { op, token, .. } if (1..highest).contains(&token) => {
                facts.push(DerivedFact::new("late-write", event, node).to(op.node));
            }
            _ => {}
        }
    }
    facts
}
