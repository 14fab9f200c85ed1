//! The protocol.

pub mod algorithm;
pub mod clerk;
pub(crate) mod commands;
pub mod dvvset;
mod fingerprint;
pub mod message;
pub mod protocol;
pub mod record;
pub mod resolve;
mod sync;
pub mod vectors;
pub mod version;
pub mod warehouse;
pub(crate) mod writes;
