//! Defines the state of a node, which is the coordinator, a participant or a backup coordinator.
//!
//! A node's state has two parts. The first part can be rebuilt by replaying the node's log. The
//! second part exists only in memory, and tracks what the node is waiting for. A crash loses the
//! second part, and also any log records that were not on disk yet.

use super::coordinator::Coordinator;
use super::participant::Bank;
use super::record::Log;
use super::replicas::Backup;
use crate::TwoPhaseCommit;
use sim::NodeId;

/// The id of the coordinator. The participants have the next ids, followed by the backups.
pub(crate) const COORDINATOR: NodeId = NodeId(0);

/// Whether a node is on its first boot or has restarted.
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
    /// The coordinator.
    Coordinator(Coordinator),
    /// A participant, which keeps an account.
    Bank(Bank),
    /// A backup coordinator, which replicates the coordinator's decisions.
    Backup(Backup),
}

impl Node {
    /// Returns the node's write-ahead log.
    pub(crate) fn wal(&self) -> &Log {
        match self {
            Node::Coordinator(coordinator) => &coordinator.log,
            Node::Bank(bank) => &bank.log,
            Node::Backup(backup) => &backup.log,
        }
    }

    /// Returns the participant's state, if this node is a participant.
    pub(crate) fn bank(&self) -> Option<&Bank> {
        match self {
            Node::Bank(bank) => Some(bank),
            Node::Coordinator(_) | Node::Backup(_) => None,
        }
    }

    /// Returns the coordinator's state, if this node is the coordinator.
    pub(crate) fn coordinator(&self) -> Option<&Coordinator> {
        match self {
            Node::Coordinator(coordinator) => Some(coordinator),
            Node::Bank(_) | Node::Backup(_) => None,
        }
    }
}

impl TwoPhaseCommit {
    /// The participants.
    pub(crate) fn banks(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.participants).map(NodeId)
    }
}
