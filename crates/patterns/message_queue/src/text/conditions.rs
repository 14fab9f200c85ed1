//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::MessageQueue;
use crate::engine::message::Order;
use crate::engine::note::Note;
use crate::engine::protocol::Cluster;
use lesson::{Conditions, DerivedFact, Shot};

pub(crate) const CONDITIONS: Conditions<MessageQueue> =
    Conditions { derived_facts, ..Conditions::DEFAULT };

/// Returns these facts:
///
/// - `commits-lost`: The broker commits an order that never ships.
/// - `commits-overtaken`: It commits one that ships after a later order of its customer.
fn derived_facts(_: &MessageQueue, shot: &Shot<'_, MessageQueue>) -> Vec<DerivedFact> {
    let Some(broker) = shot.world.broker() else { return Vec::new() };
    let parcel = |(.., note): &(u32, _, Note)| match note {
        Note::Shipped(order) => Some(*order),
        _ => None,
    };
    let shipped: Vec<Order> = shot.notes().iter().filter_map(parcel).collect();
    let fact = |&(event, node, ref note): &(u32, _, Note)| {
        let Note::Committed { partition, to, .. } = *note else { return None };
        let order = broker.partitions[partition as usize].log[to as usize - 1];
        let id = match shipped.iter().position(|it| *it == order) {
            None => "commits-lost",
            Some(place) if shipped[..place].iter().any(|it| it.follows(order)) => {
                "commits-overtaken"
            }
            Some(_) => return None,
        };
        Some(DerivedFact::new(id, event, node))
    };
    shot.notes().iter().filter_map(fact).collect()
}
