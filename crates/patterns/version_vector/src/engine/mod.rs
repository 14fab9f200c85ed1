//! The protocol: warehouses that each accept writes to one stock record, and sync it later.
//!
//! - A *warehouse* keeps a replica of the record, and writes to it without asking the others. It
//!   sends them its record in a `Sync`. The receiver merges the two records, and replies `Back`
//!   with the result if that differs from what it received. `Have` acknowledges a record.
//! - A *clerk* is a client. It reads at a warehouse (`Look`, answered by `Stock`), and writes
//!   through one (`Book`, answered by `Booked`). A write's *context* says what the clerk had read.
//!
//! A write must be replaced only by a write whose author had read it. Two versions may stay side by
//! side only if neither author had read the other. Warehouses with the same versions must show the
//! same stock. `checks/guarantees.rs` has the full list, and the settings that void a guarantee.
//!
//! Read the files in this order:
//!
//! 1. `version.rs` and `vectors.rs`: versions, and how their vectors compare.
//! 2. `message.rs`, `protocol.rs` and `warehouse.rs`: the inputs and their handlers.
//! 3. `writes.rs` and `sync.rs`: how a warehouse changes its record and passes it on.
//! 4. `record.rs` and `resolve.rs`: the record under each scheme, and the stock of a conflict.
//! 5. `clerk.rs` and `dvvset.rs`: clients, and the dotted vectors that keep their writes apart.
//! 6. `algorithm.rs`: the rules that can be switched off.

pub mod algorithm;
pub(crate) mod clerk;
pub(crate) mod commands;
pub(crate) mod corrections;
pub(crate) mod dvvset;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod protocol;
pub(crate) mod record;
pub(crate) mod resolve;
mod sync;
pub(crate) mod vectors;
pub(crate) mod version;
pub(crate) mod warehouse;
pub(crate) mod writes;
