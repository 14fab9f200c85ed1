//! Converts between a client's [`Order`] and the released [`Command`].
//!
//! `Command` cannot gain a variant, so the node of a directed reading travels in the reading's
//! value until the sensor receives the command. No message or log entry has such a value.

use crate::engine::client::Order;
use crate::engine::machine::Action;
use crate::engine::message::Command;
use crate::sim::NodeId;

/// The value of a reading of 0 for Node A.
const BASE: i32 = 1 << 30;
/// The distance between the values for two nodes. It exceeds twice the largest reading.
const STRIDE: i32 = 10_000;

impl Order {
    /// Returns the command that gives this order. Only a reading keeps its node.
    pub(crate) fn into_command(self) -> Command {
        let (Action::Reading(quantity, value), Some(to)) = (self.action, self.to) else {
            return Command::Ask(self.action);
        };
        Command::Ask(Action::Reading(quantity, BASE + STRIDE * i32::from(to.0) + value))
    }
}

impl Command {
    /// Returns the order that this command gives to a client, if it gives one.
    pub(crate) fn order(self) -> Option<Order> {
        let Command::Ask(action) = self else { return None };
        Some(directed_reading(action).unwrap_or(Order { action, to: None }))
    }
}

fn directed_reading(action: Action) -> Option<Order> {
    let Action::Reading(quantity, value) = action else { return None };
    let offset = value.max(0) - BASE;
    let node = u8::try_from((offset + STRIDE / 2).div_euclid(STRIDE)).ok()?;
    let action = Action::Reading(quantity, offset - STRIDE * i32::from(node));
    Some(Order { action, to: Some(NodeId(node.into())) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::machine::Quantity;

    #[test]
    fn an_order_survives_its_command() {
        for value in [-50, 0, 1_000] {
            for to in [None, Some(NodeId(0)), Some(NodeId(25))] {
                let order = Order { action: Action::Reading(Quantity::Energy, value), to };
                assert_eq!(order.into_command().order(), Some(order));
            }
        }
    }
}
