//! The protocol.

pub mod algorithm;
pub(crate) mod commands;
pub mod coordinator;
mod fingerprint;
pub mod message;
mod no_protocol;
pub mod nodes;
pub mod participant;
pub mod protocol;
pub mod record;
mod recovery;
pub mod replicas;
mod saga;
pub mod termination;
