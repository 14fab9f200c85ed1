//! The protocol.

pub mod algorithm;
pub mod client;
pub(crate) mod commands;
pub mod coordinator;
pub(crate) mod fingerprint;
pub mod message;
pub(crate) mod note;
pub(crate) mod price;
pub mod protocol;
pub mod roles;
pub(crate) mod safety_margin;
pub mod store;
pub mod trader;
