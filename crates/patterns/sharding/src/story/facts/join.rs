//! Finds the join of the spare node, and the way of one cart to its new owner.

use super::{Run, first_message};
use crate::engine::message::{Message, Note};
use crate::engine::placement::Key;
use sim::{NodeId, SortedSet};

pub(crate) struct Join {
    /// The event in which the coordinator publishes the map.
    pub(crate) at: u32,
    pub(crate) node: NodeId,
    /// The old and the new owner of each cart that gets a new one.
    pub(crate) moves: Vec<(NodeId, NodeId)>,
    /// The event of the last Done.
    pub(crate) finished: Option<u32>,
}

impl Join {
    pub(crate) fn find(run: &Run) -> Option<Join> {
        let hashing = &run.settings.hashing;
        let map = run.settings.grown_map();
        Some(Join {
            at: first_event(run, &|note| matches!(note, Note::Published(it) if *it == map))?,
            node: map.joined()?,
            moves: hashing.carts.iter().filter_map(|key| hashing.transfer(map, *key)).collect(),
            finished: first_event(run, &|note| matches!(note, Note::Finished(_))),
        })
    }

    /// Number of nodes that give up a cart.
    pub(crate) fn old_owners(&self) -> usize {
        self.moves.iter().map(|(from, _)| *from).collect::<SortedSet<_>>().len()
    }

    /// Number of carts that move between two old nodes.
    pub(crate) fn needless_moves(&self) -> usize {
        self.moves.iter().filter(|(_, to)| *to != self.node).count()
    }
}

/// A cart to which the join gives a new owner.
pub(crate) struct Move {
    pub(crate) cart: Key,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
}

impl Move {
    /// Returns `None` if the cart keeps its owner.
    pub(crate) fn of(run: &Run, cart: Key) -> Option<Move> {
        let (from, to) = run.settings.hashing.transfer(run.settings.grown_map(), cart)?;
        Some(Move { cart, from, to })
    }

    /// Whether a handoff with the cart is in the network after `event`.
    pub(crate) fn is_on_its_way(&self, run: &Run, event: u32) -> bool {
        let handoff = first_message(run, &|message, payload| {
            let has_ended = message.outcome.has_ended_by(event);
            matches!(payload, Message::Handoff { carts, .. } if carts.contains_key(&self.cart))
                && !has_ended
        });
        handoff.is_some_and(|handoff| handoff.send_event <= event)
    }
}

/// The carts that have been handed off, stored by their new owner, and deleted by their old one.
#[derive(Default)]
pub(crate) struct Progress {
    pub(crate) sent: SortedSet<Key>,
    pub(crate) arrived: SortedSet<Key>,
    pub(crate) deleted: SortedSet<Key>,
}

impl Progress {
    pub(crate) fn after(run: &Run, event: u32) -> Progress {
        let mut progress = Progress::default();
        for (.., note) in run.notes(0).iter().take_while(|(at, ..)| *at <= event) {
            let (carts, keys) = match note {
                Note::HandedOff { keys, .. } => (&mut progress.sent, keys),
                Note::Imported(keys) => (&mut progress.arrived, keys),
                Note::Deleted(keys) => (&mut progress.deleted, keys),
                _ => continue,
            };
            carts.extend(keys.iter().copied());
        }
        progress
    }
}

/// Returns the last event before `limit` in which a storage node first gets a new map.
pub(crate) fn last_map_arrival(run: &Run, limit: u32) -> Option<u32> {
    let arrivals = run.settings.all_nodes().iter().filter_map(|node| {
        let mut received = run.end.deliveries().filter(|(_, it)| it.to == node);
        Some(received.find(|(_, it)| matches!(it.message, Message::NewMap(_)))?.0)
    });
    arrivals.filter(|event| *event < limit).max()
}

fn first_event(run: &Run, is_wanted: &dyn Fn(&Note) -> bool) -> Option<u32> {
    run.events_with_note(is_wanted).first().copied()
}
