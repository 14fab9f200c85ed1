//! The lease protocol, which has four roles:
//!
//! - A **client** ("Node A") sends `Acquire`, and later `Renew` or `Release`. It may use the lease
//!   for `deadline`, counted from its request. While it does, it sets the price with `Write`.
//! - The **coordinator** replies with `Grant` or `Refuse`. It reserves the lease for `lease`,
//!   counted from the grant, so `lease` minus `deadline` is the safety margin. Each new lease comes
//!   with a higher number, called a fencing token.
//! - The **store** keeps the price. A new holder shows it its token with `Load`. With fencing on,
//!   the store answers a `Write` with `Reject` once it has seen a higher token.
//! - A **trader** sends `Ask` to a client, and buys at the `Price` in the reply. The holder answers
//!   from its cached copy, and other clients `Fetch` the price from the store.
//!
//! With `coordinator=replicated`, there are three coordinators, which do not communicate with each
//! other. A client needs grants from two of them. A new lease takes a second round of messages
//! (`Promise`, then `Confirm`), which makes its token higher than all earlier ones.
//!
//! While clock drift stays within the margin, at most one client uses the lease at a time. With
//! fencing, the store accepts writes in token order, whatever the clocks do. `checks/guarantees.rs`
//! has all guarantees.
//!
//! Read `roles.rs` and `message.rs` first, then `client/`, `coordinator.rs` and `safety_margin.rs`
//! for the lease, and `price.rs`, `store.rs` and `trader.rs` for its use. `protocol.rs` connects
//! the roles to the simulator, and `algorithm.rs` lists the rules that can be switched off.

pub(crate) mod algorithm;
pub(crate) mod client;
pub(crate) mod commands;
pub(crate) mod coordinator;
pub(crate) mod corrections;
pub(crate) mod fingerprint;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod price;
pub(crate) mod protocol;
pub(crate) mod roles;
pub(crate) mod safety_margin;
pub(crate) mod store;
pub(crate) mod trader;
