//! The labels and captions of the commands in a node's menu, such as "Set the price". Also the
//! caption for a trader who receives a price that was fetched from the store.

use super::names::{node, price, role};
use crate::engine::message::{Command, SHARES};
use crate::sim::NodeId;

pub(crate) const SET: &str = "Set the price";
pub(crate) const RELEASE: &str = "Release the lease";
pub(crate) const BUY: &str = "Buy at the price of a node";
pub(crate) const PRICE: &str = "price";
pub(crate) const AT: &str = "node";
pub(crate) const NO_LEASE_TO_RELEASE: &str = "there is no lease to release with coordination=none";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

/// Describes a user command. `trader` is the buyer's number, used only for `Command::Read`.
pub(crate) fn command_caption(who: NodeId, trader: u16, command: &Command) -> String {
    match command {
        Command::Read(at) => format!(
            "{} wants to buy {SHARES} shares at the price shown by {}.",
            role::trader(trader),
            node(*at)
        ),
        command => format!("{} is asked to {command}.", node(who)),
    }
}

/// Describes the timeout after which a node sends its write again.
pub(crate) fn retried(at: NodeId) -> String {
    format!("{} has no answer from the store, so it retries its write.", node(at))
}

/// Describes a trader's receipt of a price that its node fetched from the store.
pub(crate) fn fetched(trader: u16, current: i64, at: NodeId) -> String {
    format!(
        "{} receives {} from {}, which has asked the store for it.",
        role::trader(trader),
        price(current),
        node(at)
    )
}
