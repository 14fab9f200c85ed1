//! The sharding protocol. A versioned map says which *storage node* owns each cart. A *coordinator*
//! publishes a new map when a node joins or leaves. The old owners then hand the affected carts off
//! to the new owners. An *app server* routes requests by its own copy of the map, which may be
//! stale. In this example, node D joins and takes over cart 63 from node C:
//!
//! 1. The coordinator sends `NewMap` to every node. In the new map, D owns cart 63.
//! 2. C sends the cart to D in a `Handoff`. C stops answering for the cart, but keeps a copy.
//! 3. The app server, whose map is stale, sends an `Ask` for the cart to C. C replies `Moved`, with
//!    the new map.
//! 4. The app server sends the `Ask` to D, where it waits until the handoff has arrived.
//! 5. D acknowledges the handoff, and C deletes its copy. Both report `Done` to the coordinator.
//!
//! At most one node may answer for a cart. Every confirmed item must be on some node's disk, and in
//! every view of its cart that begins later. `checks/guarantees.rs` has all guarantees.
//!
//! Read the files in this order:
//!
//! 1. `placement.rs` and `message.rs`: who owns a cart, and what the nodes send.
//! 2. `protocol.rs`: which role gets each input.
//! 3. `app_server.rs`, `coordinator.rs` and `shard.rs`: the three roles.
//! 4. `algorithm.rs`: the rules that can be switched off.

pub(crate) mod algorithm;
pub(crate) mod app_server;
pub(crate) mod commands;
pub(crate) mod coordinator;
pub(crate) mod corrections;
pub(crate) mod fingerprint;
pub(crate) mod message;
pub(crate) mod placement;
pub(crate) mod protocol;
pub(crate) mod shard;
