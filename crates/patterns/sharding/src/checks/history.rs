//! An outside observer's record of a run, for the guarantees and metrics. The nodes cannot read it.
//! It tracks confirmed items, what each cart should show, which carts moved, and slow or timed-out
//! requests.

use crate::engine::message::{Items, Note};
use crate::engine::placement::{Key, Map};
use sim::{NodeId, SortedMap, SortedSet, Span, Time};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The items that were confirmed as added to a cart, each with that cart's key.
    pub(crate) confirmed: SortedSet<(Key, String)>,
    /// For each unanswered request, its start time and the items that its cart was confirmed to
    /// hold by then. Only items added during the run are listed.
    pub(crate) pending: SortedMap<u32, (Time, Vec<String>)>,
    /// The view request that was just answered, if any. It is cleared in the next step in which a
    /// node reports a note.
    pub(crate) last_view: Option<AnsweredView>,
    /// The first cart that moved needlessly, with its old and its new node. A move is needless if
    /// neither of the two nodes is joining or leaving.
    pub(crate) needless_move: Option<(Key, NodeId, NodeId)>,
    /// The map that the first join produced.
    pub(crate) first_join: Option<Map>,
    /// The carts that were handed off and have not arrived, by new owner and key, each with the
    /// version of the map that moves it.
    pub(crate) in_transit: SortedMap<(NodeId, Key), u32>,
    /// Number of carts that have arrived at a new owner, for each version of the map.
    pub(crate) moved: SortedMap<u32, u32>,
    /// Number of requests that timed out.
    pub(crate) unanswered: u32,
    pub(crate) slowest: Option<Span>,
}

/// An answered request to view a cart.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct AnsweredView {
    pub(crate) key: Key,
    pub(crate) by: NodeId,
    pub(crate) shown: Items,
    /// The added items that were confirmed before the request began.
    pub(crate) expected: Vec<String>,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        match note {
            Note::Asked { request, .. } => {
                self.pending.insert(request.id, (now, self.confirmed_items(request.key)));
            }
            Note::Cached { key, items } => {
                let expected = self.confirmed_items(*key);
                let view = AnsweredView { key: *key, by: node, shown: items.clone(), expected };
                self.last_view = Some(view);
            }
            Note::Answered { request, by, items } => {
                let Some((began, expected)) = self.pending.remove(&request.id) else { return };
                self.slowest = self.slowest.max(Some(now.since(began)));
                if let Some(item) = &request.item {
                    self.confirmed.insert((request.key, item.clone()));
                } else {
                    self.last_view = Some(AnsweredView {
                        key: request.key,
                        by: *by,
                        shown: items.clone(),
                        expected,
                    });
                }
            }
            Note::GaveUp(request) => {
                self.pending.remove(&request.id);
                self.unanswered += 1;
            }
            Note::Published(map) if map.joined().is_some() => {
                self.first_join.get_or_insert(*map);
            }
            Note::HandedOff { map, to, keys } => {
                self.in_transit.extend(keys.iter().map(|key| ((*to, *key), map.version)));
                if map.nodes.contains(node) && map.previous.contains(*to) {
                    self.needless_move = self.needless_move.or(Some((keys[0], node, *to)));
                }
            }
            Note::Imported(keys) => {
                for version in keys.iter().filter_map(|key| self.in_transit.remove(&(node, *key))) {
                    *self.moved.entry(version).or_default() += 1;
                }
            }
            _ => {}
        }
    }

    /// Returns the number of carts that have arrived at a new owner.
    pub(crate) fn moved_in_all(&self) -> u32 {
        self.moved.values().sum()
    }

    fn confirmed_items(&self, cart: Key) -> Vec<String> {
        let of_cart = self.confirmed.iter().filter(|(key, _)| *key == cart);
        of_cart.map(|(_, item)| item.clone()).collect()
    }
}
