//! Decides which node owns a cart, by hash mod N or by consistent hashing. Defines the hash
//! function, the maximum number of carts and the nodes' names. Also sets the story's fixed hashes,
//! and picks Ana's cart and the hot cart, which gets the most requests.
//!
//! Consistent hashing arranges the hashes in a ring, on which each node has several points (virtual
//! nodes). A cart belongs to the node with the next point clockwise from the cart's hash.

use crate::settings::{Hashes, Placement, Settings};
use lesson::kit::names;
use sim::NodeId;
use sim::random::splitmix64_finalize;
use sim::sorted::sort_numbers;
use std::ops::RangeInclusive;

pub(crate) const APP: NodeId = NodeId(0);
pub(crate) const COORDINATOR: NodeId = NodeId(1);
/// The id of Node A. The other storage nodes follow it.
pub(crate) const FIRST_SHARD: u16 = 2;

/// The carts used in the story. The first is Ana's, which the story follows, and the second is
/// Mia's, the hot cart. The numbers are chosen so that adding a fourth node moves exactly the share
/// that theory predicts: 3 of 12 on the ring, and 9 of 12 with mod N.
const STORY_CARTS: [Key; 12] = [63, 55, 5, 13, 22, 30, 38, 47, 72, 80, 88, 93];
/// The story's points on the ring, for Nodes A to E.
const STORY_POINTS: [[u64; 3]; 5] =
    [[51, 9, 84], [59, 26, 90], [76, 34, 99], [17, 42, 67], [23, 48, 73]];

/// The number of a cart. With `hashes=story`, it is also the cart's hash.
pub(crate) type Key = u16;

/// The highest cart number with `hashes=random`.
pub(crate) const KEY_MAX: Key = 1_000;

/// Returns the letter of a storage node.
pub(crate) fn letter(node: NodeId) -> char {
    names::letter(node.0 - FIRST_SHARD)
}

/// Returns the name of a storage node.
pub(crate) fn name(node: NodeId) -> String {
    format!("Node {}", letter(node))
}

/// A set of storage nodes, with one bit for each id.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NodeSet(pub(crate) u16);

impl NodeSet {
    /// Returns the first `count` storage nodes.
    pub(crate) fn first(count: u16) -> NodeSet {
        NodeSet(((1 << count) - 1) << FIRST_SHARD)
    }

    pub(crate) fn contains(self, node: NodeId) -> bool {
        (self.0 >> node.0) & 1 == 1
    }

    pub(crate) fn with(self, node: NodeId) -> NodeSet {
        NodeSet(self.0 | (1 << node.0))
    }

    pub(crate) fn without(self, node: NodeId) -> NodeSet {
        NodeSet(self.0 & !(1 << node.0))
    }

    pub(crate) fn len(self) -> u32 {
        self.0.count_ones()
    }

    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        (FIRST_SHARD..16).map(NodeId).filter(move |node| self.contains(*node))
    }
}

/// One version of the shard map. It also lists the nodes of the previous version, so that each node
/// can work out which carts it must send and receive.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Map {
    pub(crate) version: u32,
    pub(crate) nodes: NodeSet,
    pub(crate) previous: NodeSet,
}

impl Map {
    /// Returns the nodes that take part in the change to this version.
    pub(crate) fn involved(self) -> NodeSet {
        NodeSet(self.nodes.0 | self.previous.0)
    }

    /// Returns the node that this version adds.
    pub(crate) fn joined(self) -> Option<NodeId> {
        self.nodes.iter().find(|node| !self.previous.contains(*node))
    }

    /// Returns the node that this version removes.
    pub(crate) fn left(self) -> Option<NodeId> {
        self.previous.iter().find(|node| !self.nodes.contains(*node))
    }
}

/// The hashes of all carts, and of the nodes' points on the ring. Every node knows them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Hashing {
    placement: Placement,
    /// The seed of the random hashes, or `None` if the story's fixed hashes are used.
    seed: Option<u64>,
    /// The carts that exist at first, in ascending order.
    pub(crate) carts: Vec<Key>,
    /// Every key that a request may name. A cart that does not exist reads as empty.
    pub(crate) keys: RangeInclusive<Key>,
    /// The ring points of all storage nodes, including those that are not in the current map, in
    /// clockwise order.
    points: Vec<(u64, NodeId)>,
    /// The cart that the story follows.
    pub(crate) ana_cart: Key,
    /// The most requested cart. The `hot` setting says what share of the traffic asks for it.
    pub(crate) hot_cart: Key,
}

impl Hashing {
    pub(crate) fn new(settings: &Settings, seed: u64) -> Hashing {
        let Settings { placement, nodes, vnodes, carts: count, hashes, .. } = *settings;
        let seed = (hashes == Hashes::Random).then_some(seed);
        let (keys, ana, hot) = match hashes {
            Hashes::Story => (0..=99, STORY_CARTS[0], STORY_CARTS[usize::from(count > 1)]),
            Hashes::Random => (1..=KEY_MAX, count.min(2), 1),
        };
        let exists = |key: &Key| match hashes {
            Hashes::Story => STORY_CARTS[..count.into()].contains(key),
            Hashes::Random => *key <= count,
        };
        let carts = keys.clone().filter(exists).collect();
        let point = |node: NodeId, index: u16| match seed {
            Some(seed) => random_hash(seed, node.0, index),
            None => STORY_POINTS[usize::from(node.0 - FIRST_SHARD)][usize::from(index)],
        };
        // Each point is packed with its node into one number, which sorts faster than a pair.
        let mut packed = Vec::new();
        for node in NodeSet::first(nodes + 1).iter() {
            packed.extend((0..vnodes).map(|index| (point(node, index) << 8) | u64::from(node.0)));
        }
        sort_numbers(&mut packed);
        let points = packed.iter().map(|it| (it >> 8, NodeId((it & 0xff) as u16))).collect();
        Hashing { placement, seed, carts, keys, points, ana_cart: ana, hot_cart: hot }
    }

    /// Returns the same hashes with only the first point of each node.
    pub(crate) fn with_one_point(&self, settings: &Settings) -> Hashing {
        Hashing::new(&Settings { vnodes: 1, ..*settings }, self.seed.unwrap_or(0))
    }

    /// Returns the largest number of initial carts that one of `nodes` owns, and that node.
    pub(crate) fn fullest(&self, nodes: NodeSet) -> (usize, NodeId) {
        let counts = nodes.iter().map(|node| (self.owned(nodes, node).count(), node));
        counts.max().expect("the last node cannot leave")
    }

    /// Returns the cart that has the same part under `other` as `key` has here. Ana's cart stays
    /// hers, although the story's hashes and random hashes number the carts differently.
    pub(crate) fn counterpart(&self, key: Key, other: &Hashing) -> Key {
        let in_order = |it: &Hashing| -> Vec<Key> {
            match it.seed {
                None => STORY_CARTS[..it.carts.len()].to_vec(),
                Some(_) => {
                    let others = it.carts.iter().copied().filter(|key| *key != it.ana_cart);
                    [it.ana_cart].into_iter().chain(others).collect()
                }
            }
        };
        if self.keys == other.keys {
            return key;
        }
        let index = in_order(self).iter().position(|it| *it == key);
        index.and_then(|index| in_order(other).get(index).copied()).unwrap_or(key)
    }

    /// Returns the largest share of all hashes, from 0 to 1, that one of `nodes` owns.
    pub(crate) fn largest_share(&self, nodes: NodeSet) -> f64 {
        match self.placement {
            Placement::Ring => {
                nodes.iter().map(|it| self.ring_share(nodes, it)).fold(0.0, f64::max)
            }
            Placement::Mod => 1.0 / f64::from(nodes.len()),
        }
    }

    pub(crate) fn hash(&self, key: Key) -> u64 {
        self.seed.map_or(key.into(), |seed| random_hash(seed, 0, key))
    }

    /// Returns the position of `hash` on the ring, from 0 to 1.
    pub(crate) fn ring_position(&self, hash: u64) -> f64 {
        hash as f64 / if self.seed.is_some() { 4_294_967_296.0 } else { 100.0 }
    }

    /// Whether the cart `key` exists at first.
    pub(crate) fn is_initial_cart(&self, key: Key) -> bool {
        self.carts.binary_search(&key).is_ok()
    }

    /// Returns the points of `nodes` in clockwise order.
    pub(crate) fn points(&self, nodes: NodeSet) -> Vec<(u64, NodeId)> {
        self.points.iter().copied().filter(|(_, node)| nodes.contains(*node)).collect()
    }

    /// Returns the share of the ring, from 0 to 1, that ends at the points of `node`.
    pub(crate) fn ring_share(&self, nodes: NodeSet, node: NodeId) -> f64 {
        let points = self.points(nodes);
        let mut start = points.last().map_or(0.0, |(hash, _)| self.ring_position(*hash) - 1.0);
        let arcs = points.iter().map(|(hash, owner)| {
            let end = self.ring_position(*hash);
            (end - std::mem::replace(&mut start, end), *owner)
        });
        arcs.filter(|(_, owner)| *owner == node).map(|(length, _)| length).sum()
    }

    /// Returns the first point of `nodes` at or after `hash`, wrapping around.
    pub(crate) fn successor(&self, nodes: NodeSet, hash: u64) -> (u64, NodeId) {
        let (before, after) = self.points.split_at(self.points.partition_point(|it| it.0 < hash));
        let mut clockwise = after.iter().chain(before);
        *clockwise.find(|(_, node)| nodes.contains(*node)).expect("the last node cannot leave")
    }

    /// Returns the owner of the cart `key` in a map with `nodes`.
    pub(crate) fn owner(&self, nodes: NodeSet, key: Key) -> NodeId {
        let hash = self.hash(key);
        match self.placement {
            Placement::Ring => self.successor(nodes, hash).1,
            Placement::Mod => {
                let index = hash % u64::from(nodes.len());
                nodes.iter().nth(index as usize).expect("an index below the count")
            }
        }
    }

    /// Returns the previous and the new owner of `key`, or `None` if `map` does not move that cart.
    pub(crate) fn transfer(&self, map: Map, key: Key) -> Option<(NodeId, NodeId)> {
        let (from, to) = (self.owner(map.previous, key), self.owner(map.nodes, key));
        (from != to).then_some((from, to))
    }

    /// Returns how many of `carts` get a new owner with `map`.
    pub(crate) fn moved_count(&self, map: Map, carts: &[Key]) -> usize {
        carts.iter().filter(|key| self.transfer(map, **key).is_some()).count()
    }

    /// Returns the initial carts that `node` owns in a map with `nodes`.
    pub(crate) fn owned(&self, nodes: NodeSet, node: NodeId) -> impl Iterator<Item = Key> {
        self.carts.iter().copied().filter(move |key| self.owner(nodes, *key) == node)
    }
}

/// Returns a 32-bit hash. `space` is 0 for carts, and a node's id for its points.
fn random_hash(seed: u64, space: u16, index: u16) -> u64 {
    splitmix64_finalize(
        splitmix64_finalize(splitmix64_finalize(seed) ^ u64::from(space)) ^ u64::from(index),
    ) >> 32
}
