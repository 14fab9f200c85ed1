//! The protocol: cache-aside for one price, with a TTL and optional leases.
//!
//! - Two **servers** read the price by sending `Get` to the cache. After a `Miss`, a server sends
//!   `Query` to the database, and fills the cache with `Set`. To change the price, it sends `Write`
//!   to the database, and then `Delete`, `Update` or nothing to the cache.
//! - The **cache** answers `Hit`, or `Miss` with a token. With leases, it answers `Wait` while a
//!   token is valid, a `Delete` revokes that token, and a `Set` without a valid one is rejected.
//! - The **database** answers one `Query` at a time with `Row`, and a `Write` with `Saved`.
//!
//! A hit may be stale. `checks/guarantees.rs` says what must hold, and `checks/excuses.rs` has the
//! faults and loads that excuse a violation:
//!
//! - With a TTL, no hit is stale by more than the TTL plus 1 s.
//! - With leases, at most one token is valid at a time.
//! - With leases and deletes, no older price returns to the cache after a write's `Delete`.
//! - Every read that a server takes gets a price, unless that server crashes.
//!
//! Read `message.rs` first, then `server.rs`, `cache.rs` and `database.rs`. `algorithm.rs` has the
//! rules that can be switched off. `protocol.rs`, `commands.rs` and `fingerprint.rs` connect the
//! roles to the simulator.

pub(crate) mod algorithm;
pub(crate) mod cache;
pub(crate) mod commands;
pub(crate) mod database;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod protocol;
pub(crate) mod server;
