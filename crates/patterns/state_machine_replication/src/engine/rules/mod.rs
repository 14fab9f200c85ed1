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
//! Terms and log indexes start at 1:
//!
//! ```
//! # testing::facade!(state_machine_replication);
//! use patternscope::patterns::state_machine_replication::log::{Log, Position};
//! use patternscope::patterns::state_machine_replication::rules::*;
//! use patternscope::sim::NodeId;
//!
//! let log = Log::of_terms(&[1, 1, 2]);
//!
//! // Grant a vote? The voter has this log, is in term 2 and has not voted.
//! let voter = Voter { term: 2, vote: None, last: log.last(), hears: LeaderContact::Nobody };
//! let asks = |term, index| Candidacy {
//!     from: NodeId(1),
//!     term: 3,
//!     last: Position::new(term, index),
//!     round: Round::Real,
//! };
//! assert_eq!(vote(&voter, &asks(2, 3)), Ok(()));
//! assert_eq!(vote(&voter, &asks(1, 9)), Err(Refusal::LogBehind));
//!
//! // Is the election won? Two of three have granted their vote, and one has not responded.
//! assert_eq!(tally(&[Some(Answer::Yes), Some(Answer::Yes), None]), Tally::Won);
//!
//! // Append an entry of term 3 after entry 2, of term 1, when the leader has committed 5 entries?
//! let entries = Log::of_terms(&[3]);
//! let check = append_entries(&log, 0, Position::new(1, 2), entries.entries(), 5);
//! assert_eq!(check, AppendCheck::Matches { replace_from: Some(3), matched: 3, commit: 3 });
//! // After entry 7, of term 4? It is not there; the hint is where the logs may agree.
//! let check = append_entries(&log, 0, Position::new(4, 7), &[], 5);
//! assert_eq!(check, AppendCheck::Mismatch(Position::new(2, 3)));
//!
//! // A leader of term 2 commits entry 3 when the matchIndex values are 3, 3 and none.
//! let index = acknowledged(&[Some(3), Some(3), None]).unwrap_or(0);
//! assert_eq!(commit_index(0, index, log.term(index), 2), 3);
//! ```
//!
//! Sources: Ongaro and Ousterhout 2014 (Figure 2); Ongaro's thesis 2014 (3, 4.2.3, 6.2, 6.4, 9.6).
//! Backtracking by term follows etcd's raft.

mod commitment;
mod log_matching;
mod voting;

pub use commitment::{acknowledged, commit_index};
pub use log_matching::{AppendCheck, append_entries, conflict_hint, next_index};
pub use voting::{
    Answer, Candidacy, LeaderContact, Refusal, Round, Tally, Voter, tally, up_to_date, vote,
};

/// Returns the size of a majority of `voters`.
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// Whether a leader has heard from a majority within an election timeout, and so may stay leader
/// (CheckQuorum). The count `heard` includes the leader itself.
pub fn keeps_quorum(heard: usize, voters: usize) -> bool {
    heard >= majority(voters)
}
