//! The protocol: single-decree Paxos with flexible quorums. Each car is an instance of its own.
//!
//! - Two **proposers**, the robots, run numbered ballots. In phase 1, a proposer sends `Prepare`
//!   and waits for Q1 `Promise`s. In phase 2, it sends `Accept` with the color of the highest
//!   ballot that they report, or else with its own. After Q2 `Accepted`s, it paints.
//! - N **acceptors** answer `Reject` to any ballot below the one that they have promised.
//!
//! A color is **chosen** once Q2 acceptors have accepted it in the same ballot. If Q1 + Q2 > N,
//! every higher ballot hears from one of them, and so proposes that color too. No fault changes
//! this, but nothing guarantees that a ballot ever succeeds.
//!
//! The naive protocols `latest` and `first` start with `Accept`, and never reject. They use ballots
//! only to match replies to requests.
//!
//! Read `ballot.rs` and `message.rs` first, then `acceptor.rs` and `proposer.rs`. `algorithm.rs`
//! has the rules that can be switched off. The other files connect the roles to the simulator.

pub(crate) mod acceptor;
pub(crate) mod algorithm;
pub(crate) mod ballot;
pub(crate) mod cast;
pub(crate) mod commands;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod proposer;
pub(crate) mod protocol;
mod symmetry;
