//! The protocol.

pub mod algorithm;
pub(crate) mod causal_broadcast;
pub(crate) mod commands;
pub mod crdt;
pub mod feed;
mod fingerprint;
mod gossip;
pub mod likes;
pub mod message;
pub mod protocol;
pub mod server;
pub mod slot;
