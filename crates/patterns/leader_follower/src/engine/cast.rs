//! The nodes of a run, such as Ana, Ben and the failover manager, with their names, ids and short
//! codes for links. Node A is the first leader.
//!
//! The two users have the first ids, followed by the replicas (the leader and its followers), and
//! then the failover manager.

use crate::LeaderFollower;
use lesson::kit::names;
use sim::{NodeId, Role};

pub(crate) const ANA: NodeId = NodeId(0);
pub(crate) const BEN: NodeId = NodeId(1);
pub(crate) const USERS: [NodeId; 2] = [ANA, BEN];
/// Node A, which leads in epoch 1.
pub(crate) const FIRST_LEADER: NodeId = replica(0);

/// Returns the id of a replica: 0 is Node A.
pub(crate) const fn replica(index: u16) -> NodeId {
    NodeId(USERS.len() as u16 + index)
}

/// Returns the index of a replica: 0 for Node A.
pub(crate) fn index(replica: NodeId) -> u16 {
    replica.0 - FIRST_LEADER.0
}

/// Returns the letter of a replica.
pub(crate) fn letter(replica: NodeId) -> char {
    names::letter(index(replica))
}

/// Returns the name of a user or a replica.
pub(crate) fn name(id: NodeId) -> String {
    match id {
        ANA => "Ana".to_string(),
        BEN => "Ben".to_string(),
        _ => format!("Node {}", letter(id)),
    }
}

impl LeaderFollower {
    pub(crate) fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(replica)
    }

    /// Returns every replica except `me`.
    pub(crate) fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.replicas().filter(move |id| *id != me)
    }

    pub(crate) fn last_replica(&self) -> NodeId {
        replica(self.nodes - 1)
    }

    pub(crate) fn manager(&self) -> NodeId {
        replica(self.nodes)
    }

    /// Returns the role of every node, in id order. A role holds the node's short code for links,
    /// its name and its kind.
    pub(crate) fn roles(&self) -> Vec<Role> {
        let users = USERS.map(|id| Role { code: name(id), name: name(id), kind: "user" });
        let node = |id| Role { code: letter(id).to_string(), name: name(id), kind: "node" };
        let manager = Role { code: "M".into(), name: "Failover manager".into(), kind: "manager" };
        users.into_iter().chain(self.replicas().map(node)).chain([manager]).collect()
    }
}
