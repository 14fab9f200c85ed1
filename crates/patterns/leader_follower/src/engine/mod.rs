//! The protocol: its roles, messages, commands and rules.

pub(crate) mod address;
pub(crate) mod algorithm;
pub(crate) mod cast;
pub(crate) mod commands;
pub(crate) mod fingerprint;
pub(crate) mod manager;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod position;
pub(crate) mod protocol;
pub(crate) mod replica;
pub(crate) mod user;
