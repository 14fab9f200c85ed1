//! The protocol: two-phase commit, its variants and its alternatives.
//!
//! The participants hold the accounts, and a coordinator runs each transfer. To *force* a record
//! means to append it to the node's log and wait until it is on disk (fsync). A successful transfer
//! has these steps:
//!
//! 1. The coordinator sends PREPARE to the participants.
//! 2. Each participant validates the transfer, locks its account, forces a PREPARED record and
//!    replies YES. From then on, it must not decide on its own.
//! 3. The coordinator forces a COMMIT record before it notifies any node. This is the commit point.
//! 4. The coordinator sends COMMIT. Each participant forces a COMMIT record, unlocks its account
//!    and replies ACK.
//! 5. After the last ACK, no node will ask for the decision again. The coordinator logs an END
//!    record, and forgets the transaction once that record is on disk.
//!
//! All nodes must reach the same decision, and never change it. A commit needs a yes from every
//! participant, so the coordinator aborts on a NO or a timeout. `checks/guarantees.rs` has the full
//! list of guarantees.
//!
//! Read the files in this order:
//!
//! 1. `message.rs`, `record.rs` and `protocol.rs`: the messages, the log, and the entry point.
//! 2. `coordinator.rs`, which decides, and `participant.rs`, which votes.
//! 3. `recovery.rs` and `termination.rs`: a restart, and how a node learns a missed decision.
//! 4. `algorithm.rs`: the rules that can be switched off.
//! 5. `no_protocol.rs`, `saga/` and `replicas/`: the other ways to run a transfer.

pub(crate) mod algorithm;
pub(crate) mod commands;
pub(crate) mod coordinator;
pub(crate) mod corrections;
mod fingerprint;
pub mod message;
mod no_protocol;
pub(crate) mod nodes;
pub(crate) mod participant;
pub(crate) mod protocol;
pub(crate) mod record;
mod recovery;
pub(crate) mod replicas;
mod saga;
pub(crate) mod termination;
