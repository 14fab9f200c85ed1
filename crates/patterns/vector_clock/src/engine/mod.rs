//! The protocol: servers that each keep a copy of one post, and merge each other's copies.
//!
//! There is one role, the server. It counts a user's like or unlike in its own entry of the post's
//! version vector, without asking another server. Every message carries the sender's vector clock:
//!
//! - `State` has the sender's copy of the post. It goes to the neighbors on a sync. With gossip, it
//!   is resent until they acknowledge it. The receiver merges newer or concurrent likes.
//! - `Have` acknowledges a `State`.
//! - `Comment` has a new comment. With causal delivery, the receiver holds a reply back until it
//!   has the comment that the reply answers.
//!
//! With a correct merge rule, no like is lost or counted twice, and servers with equal versions
//! show equal likes. An event's vector clock is greater than the clocks of its causes.
//! `checks/guarantees.rs` has the full list.
//!
//! Read the files in this order:
//!
//! 1. `message.rs` and `protocol.rs`: the inputs, and the handler that gets each one.
//! 2. `server.rs`: a server's state, its vector clock, and how it counts a like.
//! 3. `gossip.rs` and `feed.rs`: how copies are sent, compared and merged.
//! 4. `slot.rs`, `likes.rs` and `crdt.rs`: the version vector and the merge rules.
//! 5. `causal_broadcast.rs`: the comments.
//! 6. `algorithm.rs`: the rules that can be switched off.

pub mod algorithm;
pub(crate) mod causal_broadcast;
pub(crate) mod commands;
pub(crate) mod corrections;
pub mod crdt;
pub(crate) mod feed;
mod fingerprint;
mod gossip;
pub(crate) mod likes;
pub(crate) mod message;
pub(crate) mod protocol;
pub(crate) mod server;
pub(crate) mod slot;
