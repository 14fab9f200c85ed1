//! Readings that a sensor sends to a chosen node, instead of the node that it takes for the leader.
//! A link writes the node after the quantity: `reading.S1.temperature@C.71`.
//!
//! [`Command`] is a released enum and cannot gain a variant, so the node travels in the reading's
//! value until the sensor receives the command. No message or log entry has such a value.

use crate::machine::{Action, Quantity};
use crate::message::Command;
use crate::sim::NodeId;
use crate::{Raft, Replication, text};

/// Separates the quantity from the node in a link.
pub(crate) const SEPARATOR: char = '@';
/// The value of a reading of 0 for Node A.
const BASE: i32 = 1 << 30;
/// The distance between the values for two nodes. It exceeds twice the largest reading.
const STRIDE: i32 = 10_000;

impl Raft {
    /// Returns the server with this code. Without replication, a sensor cannot choose one.
    pub(crate) fn addressee(&self, code: &str) -> Option<NodeId> {
        let is_named = |id: &NodeId| text::letter(*id).to_string() == code;
        self.servers().find(is_named).filter(|_| self.replication == Replication::Raft)
    }
}

impl Command {
    pub(crate) fn directed_reading(quantity: Quantity, value: i32, to: NodeId) -> Command {
        Command::Ask(Action::Reading(quantity, BASE + STRIDE * i32::from(to.0) + value))
    }

    /// Returns the plain reading and its node, if this is a directed reading.
    pub(crate) fn directed(self) -> Option<(Action, NodeId)> {
        let Command::Ask(Action::Reading(quantity, value)) = self else { return None };
        let offset = value.max(0) - BASE;
        let node = u8::try_from((offset + STRIDE / 2).div_euclid(STRIDE)).ok()?;
        Some((Action::Reading(quantity, offset - STRIDE * i32::from(node)), NodeId(node.into())))
    }
}
