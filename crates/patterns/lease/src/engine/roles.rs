//! The kinds of node in a lease run (client, coordinator, store and trader) and their ids. Also
//! sets the stock's initial price, the first fencing token, the number of coordinators and their
//! majority.
//!
//! A run has two traders. It has one or three coordinators, or none if leases are off.

use super::client::Client;
use super::coordinator::Coordinator;
use super::store::Store;
use super::trader::Trader;
use crate::{Coordination, Keeping, Lease};
use sim::NodeId;

/// Node A. The `skew` and `offset` settings apply to this node's clock.
pub(crate) const A: NodeId = NodeId(0);
/// Node B.
pub(crate) const B: NodeId = NodeId(1);
/// The initial price of the stock.
pub(crate) const FIRST_PRICE: i64 = 100;
/// The highest token that a coordinator knows at the start. It is chosen so that the first two
/// grants have tokens 33 and 34, as in the diagram in Kleppmann 2016.
pub(crate) const FIRST_TOKEN: u32 = 32;

/// Whether a node is in its first boot or has restarted.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Boot {
    /// The first boot.
    #[default]
    First,
    /// A restart after a crash.
    Again,
}

/// The state of a node, by role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A client, which serves the price.
    Client(Client),
    /// A coordinator.
    Coordinator(Coordinator),
    /// The store.
    Store(Store),
    /// A trader.
    Trader(Trader),
}

impl Node {
    /// Returns the state of this node if it is a client.
    pub(crate) fn client(&self) -> Option<&Client> {
        match self {
            Node::Client(client) => Some(client),
            _ => None,
        }
    }

    /// Returns the state of this node if it is a coordinator.
    pub(crate) fn coordinator(&self) -> Option<&Coordinator> {
        match self {
            Node::Coordinator(coordinator) => Some(coordinator),
            _ => None,
        }
    }
}

impl Lease {
    /// Returns the ids of the clients.
    pub(crate) fn clients(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }

    /// Returns the number of coordinators.
    pub(crate) fn coordinators(&self) -> u16 {
        match (self.coordination, self.keeping) {
            (Coordination::None, _) => 0,
            (Coordination::Lease, Keeping::Replicated) => 3,
            (Coordination::Lease, Keeping::Single | Keeping::Durable) => 1,
        }
    }

    /// Returns the number of coordinators that must grant a lease.
    pub(crate) fn majority(&self) -> usize {
        usize::from(self.coordinators() / 2 + 1)
    }

    /// Returns the ids of the coordinators.
    pub(crate) fn coordinator_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.nodes..self.nodes + self.coordinators()).map(NodeId)
    }

    /// Returns the id of the store.
    pub(crate) fn store(&self) -> NodeId {
        NodeId(self.nodes + self.coordinators())
    }

    /// Returns the id of Trader 1 or 2.
    pub(crate) fn trader_id(&self, number: u16) -> NodeId {
        NodeId(self.store().0 + number)
    }
}
