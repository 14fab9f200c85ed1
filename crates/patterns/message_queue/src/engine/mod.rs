//! The protocol: partitioned logs with one consumer group.
//!
//! - The **shop** (the producer) sends each `Order` to the broker until `Stored` confirms it.
//!   Without a queue, it sends the order once, straight to a packer.
//! - The **broker** appends the order to its customer's partition. It gives each partition to one
//!   packer, and rebalances when a packer joins or falls silent.
//! - A **packer** (a consumer) sends `Poll`, gets a `Record`, packs it, and sends `Ship` to the
//!   dock. Before or after that work, it sends `Commit` and awaits the `Result`. Its `Heartbeat`
//!   keeps it in the group.
//! - The **dock** ships a parcel unless the order is a repeat, and replies with `Ack`.
//!
//! `checks/guarantees.rs` says what must hold, and `checks/excuses.rs` has the faults that excuse a
//! violation:
//!
//! - No order ships twice, and a committed offset never moves back.
//! - If packers commit after the work, every order ships or becomes a dead letter in the end, and
//!   each customer's parcels ship in order.
//!
//! Read `message.rs` first, then `shop.rs`, `broker.rs`, `packer.rs` and `dock.rs`. `algorithm.rs`
//! has the rules that can be switched off, and `progress.rs` decides when a run ends.
//! `protocol.rs`, `commands.rs`, `note.rs` and `fingerprint.rs` connect the roles to the simulator.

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
