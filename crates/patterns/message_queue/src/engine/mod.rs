//! The protocol.

pub(crate) mod algorithm;
pub(crate) mod broker;
pub(crate) mod commands;
pub(crate) mod dock;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod packer;
pub(crate) mod progress;
pub(crate) mod protocol;
pub(crate) mod shop;
