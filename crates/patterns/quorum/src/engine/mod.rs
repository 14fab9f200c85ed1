//! The protocol: its roles, messages, commands and rules.

pub mod algorithm;
pub(crate) mod anti_entropy;
pub(crate) mod chart;
pub(crate) mod commands;
pub mod coordinator;
pub(crate) mod fingerprint;
pub(crate) mod hinted_handoff;
pub(crate) mod latency;
pub mod message;
pub(crate) mod note;
pub mod protocol;
pub(crate) mod read_repair;
pub mod record;
pub mod replica;
