//! The protocol.

pub(crate) mod algorithm;
pub(crate) mod commands;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod phone;
pub(crate) mod protocol;
pub(crate) mod service;
pub(crate) mod warehouse;
