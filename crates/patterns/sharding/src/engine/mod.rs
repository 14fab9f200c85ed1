//! The protocol: its roles, messages, commands and rules.

pub(crate) mod algorithm;
pub(crate) mod app_server;
pub(crate) mod commands;
pub(crate) mod coordinator;
pub(crate) mod fingerprint;
pub(crate) mod message;
pub(crate) mod placement;
pub(crate) mod protocol;
pub(crate) mod shard;
