//! The quorum protocol. Each of the N clinics has two roles. As a *replica*, it stores a copy of
//! the record. As the *coordinator* of a request that a doctor gives it, it asks the replicas, and
//! waits for W replies to a write or R replies to a read. With clinics A to E, and R = W = 3:
//!
//! 1. A doctor writes at clinic A, which sends `Write` to all five replicas, including its own.
//! 2. A, B and C reply with `Ack`. The third reply confirms the write, although E has missed it.
//! 3. A doctor reads at clinic D, which sends `Read` to all five replicas.
//! 4. C, D and E reply first, each with its copy (`Has`). D returns the newest copy.
//! 5. E replied with a stale copy, so D sends it the newest one (`Repair`).
//!
//! A read must return the newest of its replies. Unless the quorum is sloppy, a confirmed write
//! must be on W replicas. If also R + W > N and the clocks are right, a read must return the latest
//! confirmed write, or a newer one. `checks/guarantees.rs` has all guarantees.
//!
//! Read the files in this order:
//!
//! 1. `record.rs` and `message.rs`: versions, how copies merge, and what the clinics send.
//! 2. `protocol.rs`: which handler gets each input, and what survives a crash.
//! 3. `coordinator.rs` and `replica.rs`: the two roles. `replica.rs` routes every message.
//! 4. `read_repair.rs`, `hinted_handoff.rs` and `anti_entropy.rs`: how stale copies catch up.
//! 5. `algorithm.rs` and `chart.rs`: the rules that can be switched off, and the values of adds.
//!    An add reads the chart, appends an entry and writes the result.

pub(crate) mod algorithm;
pub(crate) mod anti_entropy;
pub(crate) mod chart;
pub(crate) mod commands;
pub(crate) mod coordinator;
pub(crate) mod corrections;
pub(crate) mod fingerprint;
pub(crate) mod hinted_handoff;
pub(crate) mod latency;
pub mod message;
pub(crate) mod note;
pub(crate) mod protocol;
pub(crate) mod read_repair;
pub mod record;
pub(crate) mod replica;
