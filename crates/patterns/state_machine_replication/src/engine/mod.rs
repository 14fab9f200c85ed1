//! The Raft protocol, and the nodes around the cluster:
//!
//! - A **server** is a follower, a candidate or the leader of a numbered period, called a term. A
//!   candidate sends `Vote` (RequestVote), and leads once a majority grants it in `Voted`. The
//!   leader sends its log with `Append` (AppendEntries) or `Install` (InstallSnapshot), and
//!   followers reply with `Accepted` or `Rejected`.
//! - A **client**, which is a sensor or the operators, sends a `Request`, such as an alert. A
//!   follower answers with `Redirect`. The leader appends the alert to its log as an entry, and
//!   sends `Reply` once the entry is committed and applied, which shuts the machine down.
//! - The **event stream** gets such status changes from the leader in `Publish`. It forwards each
//!   as an `Event` to its **subscribers**, the database and the operators.
//!
//! Once a majority of the voters have an entry of the leader's term on disk, that entry and all
//! earlier ones are committed. Term, vote and log are persisted before a response that depends on
//! them. A term has at most one leader, every later leader has all committed entries, and all
//! servers apply the same entry at each index. `checks/guarantees.rs` has all guarantees.
//!
//! Read the files in this order:
//!
//! 1. The data: `message.rs`, `state.rs`, `log.rs` and `machine.rs`.
//! 2. Consensus: `server.rs`, `election.rs`, `leader.rs` and `follower.rs`, with the decisions as
//!    pure functions in `rules/`. Then `disk.rs`, `recovery.rs`, `lost_entries.rs` and
//!    `membership.rs`.
//! 3. Serving clients: `client.rs`, `service.rs`, `read_index.rs`, `lease.rs` and `stream.rs`.
//! 4. The simulation: `protocol.rs`, and `algorithm.rs` for the rules that can be switched off.

pub mod algorithm;
pub(crate) mod cast;
pub(crate) mod client;
pub(crate) mod commands;
pub(crate) mod corrections;
pub(crate) mod disk;
pub(crate) mod election;
pub(crate) mod fingerprint;
pub(crate) mod follower;
pub(crate) mod leader;
pub(crate) mod lease;
pub(crate) mod log;
pub(crate) mod lost_entries;
pub(crate) mod machine;
pub(crate) mod membership;
pub(crate) mod message;
pub(crate) mod protocol;
pub(crate) mod read_index;
pub(crate) mod recovery;
pub(crate) mod rules;
pub(crate) mod run_end;
pub(crate) mod server;
pub(crate) mod service;
pub(crate) mod state;
pub(crate) mod stream;
pub(crate) mod voters;
