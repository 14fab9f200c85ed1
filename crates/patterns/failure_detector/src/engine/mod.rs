//! The protocols of both failure detectors.

pub(crate) mod adaptive_timeout;
pub mod algorithm;
pub(crate) mod commands;
pub mod dispatcher;
pub(crate) mod fingerprint;
pub mod gaps;
pub(crate) mod gateway;
pub mod message;
pub mod monitor;
pub(crate) mod monitor_pause;
pub(crate) mod network;
pub(crate) mod orchestrator;
pub mod phi;
pub mod protocol;
pub mod service;
pub mod suspicion_level;
pub mod swim;
pub mod watch;
