//! Names the nodes, such as "Node A", "Coordinator", "Store" and "Trader 1". Prices are formatted
//! by `kit/words.rs`.

use crate::patterns::kit::names::named;
use crate::patterns::kit::words::dollars;
use crate::sim::NodeId;

/// Returns a node's name: "Node A".
pub(crate) fn node(id: NodeId) -> String {
    named("Node", id)
}

/// Formats a price: "$1,250".
pub(crate) fn price(amount: i64) -> String {
    dollars(amount)
}

/// The names of nodes, by role.
pub(crate) mod role {
    use super::NodeId;

    pub const COORDINATOR: &str = "Coordinator";
    pub const STORE: &str = "Store";

    pub fn node(id: NodeId) -> String {
        super::node(id)
    }

    pub fn coordinator(number: u16) -> String {
        format!("{COORDINATOR} {number}")
    }

    pub fn trader(number: u16) -> String {
        format!("Trader {number}")
    }
}
