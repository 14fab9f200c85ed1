//! The protocols of both failure detectors. With φ accrual, there are five roles:
//!
//! - Each *service* sends `Heartbeat` to the monitor periodically.
//! - The *monitor* turns a service's silence into a suspicion level, φ. By default, it alerts at
//!   one threshold. At a higher one, it sends `Route` to the gateway and `Replace` to the
//!   orchestrator.
//! - The *gateway* sends `Serve` to the *standby*. When the standby answers `Ready`, the gateway
//!   moves the service's traffic to it, and confirms with `Routed`.
//! - The *orchestrator* sends `Start` to the service until it answers `Started`. When the monitor
//!   hears from the new instance, it orders the traffic back.
//!
//! A service is suspected exactly while φ is at or above the failover threshold. Traffic is ordered
//! away only from a suspect, and follows the latest order. A running monitor eventually suspects
//! every crashed service, but it may also suspect a live one.
//!
//! Read `message.rs`, `service.rs` and `monitor.rs` first. `watch.rs` is the detector for one
//! service, built on `gaps.rs`, `suspicion_level.rs` and `phi.rs`. The response to a suspicion is
//! in `dispatcher.rs`, `gateway.rs` and `orchestrator.rs`. `protocol.rs` connects the roles to the
//! simulator, and `algorithm.rs` has the rules that can be switched off.
//!
//! With SWIM, all nodes are equal *members* that probe each other. Read `swim/mod.rs`, and then
//! `swim/member.rs`, `swim/probe.rs`, `swim/suspicion.rs`, `swim/refutation.rs` and
//! `swim/gossip.rs`.

pub(crate) mod adaptive_timeout;
pub(crate) mod algorithm;
pub(crate) mod commands;
pub(crate) mod corrections;
pub(crate) mod dispatcher;
pub(crate) mod fingerprint;
pub mod gaps;
pub(crate) mod gateway;
pub mod message;
pub(crate) mod monitor;
pub(crate) mod monitor_pause;
pub(crate) mod network;
pub(crate) mod orchestrator;
pub mod phi;
pub(crate) mod protocol;
pub(crate) mod service;
pub(crate) mod suspicion_level;
pub(crate) mod swim;
pub mod watch;
