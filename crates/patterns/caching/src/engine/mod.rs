//! The protocol.

pub(crate) mod algorithm;
pub(crate) mod cache;
pub(crate) mod commands;
pub(crate) mod database;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod protocol;
pub(crate) mod server;
