//! The replication protocol, between two *users*, the *replicas* (a leader and its followers) and a
//! *failover manager*.
//!
//! A *position* says how much of the leader's log a node has. A user's *session* is the highest
//! position that the user has written or read. An *epoch* is a numbered period with at most one
//! leader. A *failover* starts a new epoch, and *fences* the old leader: the other nodes then
//! reject its writes. In this example, Ana is a user, A leads, and B and C follow:
//!
//! 1. Ana sends `Write` to A. A appends the write to its log, and sends `Replicate` to B and C.
//! 2. A replies `Saved` once enough followers have acknowledged the write: none, one or all,
//!    depending on the settings.
//! 3. Ana sends `Read` to C, with her session. C answers once it has reached that position.
//! 4. In a failover, the failover manager sends `NewEpoch` to A, B and C, which fences A. It then
//!    sends `Promote` to the node with the highest position.
//!
//! If the leader waits for a follower, every saved change must survive a failover. With sessions,
//! users must see their own changes and never go back in time, unless a failover has lost a change.
//! `checks/guarantees.rs` has all guarantees.
//!
//! Read the files in this order:
//!
//! 1. `position.rs` and `message.rs`: how positions are ordered, and what the nodes send.
//! 2. `protocol.rs`: which role gets each input.
//! 3. `user.rs`, `replica.rs` and `manager.rs`: the three roles.
//! 4. `algorithm.rs`: the rules that can be switched off.

pub(crate) mod address;
pub(crate) mod algorithm;
pub(crate) mod cast;
pub(crate) mod commands;
pub(crate) mod corrections;
pub(crate) mod fingerprint;
pub(crate) mod manager;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod position;
pub(crate) mod protocol;
pub(crate) mod replica;
pub(crate) mod user;
