//! Raft's decisions as pure functions, so that they can be tested without a cluster. This file
//! computes the size of a majority, and whether a leader has heard from enough voters to stay
//! leader (CheckQuorum).
//!
//! The main functions, by topic:
//!
//! - Elections: `vote` and `tally`.
//! - Commitment: `acknowledged` and `commit_index`.
//! - Log matching: `append_entries` and, after a mismatch, `conflict_hint` and `next_index`.
//! - CheckQuorum, by which a leader without a majority steps down: `keeps_quorum`.
//!
//! Terms and log indexes start at 1. `tests/examples.rs` applies each rule once.
//!
//! Sources: Ongaro and Ousterhout 2014 (Figure 2); Ongaro's thesis 2014 (3, 4.2.3, 6.2, 6.4, 9.6).
//! Backtracking by term follows etcd's raft.

mod commitment;
pub(crate) mod log_matching;
pub(crate) mod voting;

pub(crate) use commitment::{acknowledged, commit_index};
pub(crate) use log_matching::{AppendCheck, append_entries, next_index};
pub(crate) use voting::{
    Answer, Candidacy, LeaderContact, Refusal, Round, Tally, Voter, tally, vote,
};

/// Returns the size of a majority of `voters`.
pub(crate) fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// Whether a leader has heard from a majority within an election timeout, and so may stay leader
/// (CheckQuorum). The count `heard` includes the leader itself.
pub(crate) fn keeps_quorum(heard: usize, voters: usize) -> bool {
    heard >= majority(voters)
}
