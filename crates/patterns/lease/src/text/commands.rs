//! The labels of the commands in a node's menu, such as "Set the price".

pub(crate) const SET: &str = "Set the price";
pub(crate) const RELEASE: &str = "Release the lease";
pub(crate) const BUY: &str = "Buy at the price of a node";
pub(crate) const PRICE: &str = "price";
pub(crate) const AT: &str = "node";
pub(crate) const NO_LEASE_TO_RELEASE: &str = "there is no lease to release with coordination=none";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}
