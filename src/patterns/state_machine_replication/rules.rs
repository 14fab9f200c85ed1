//! Raft's decisions as pure functions. Table-driven tests cover them, and the nodes decide by
//! calling them. The main functions, by topic:
//!
//! - Elections: `vote` and `tally`.
//! - Commitment: `acknowledged` and `commit_index`.
//! - Log matching: `append_entries` and, after a mismatch, `conflict_hint` and `next_index`.
//! - CheckQuorum, by which a leader without a majority steps down: `keeps_quorum`.
//!
//! The functions work on terms and log indexes, both of which start at 1, and need no running
//! cluster:
//!
//! ```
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

use super::log::{Entry, Log, Position};
use crate::sim::NodeId;

#[doc(hidden)]
pub use super::compat::renamed::rules::*;

/// Returns the size of a majority of `voters`.
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// A response to a vote request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The vote is granted.
    Yes,
    /// The vote is denied.
    No,
}

/// The state of an election.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tally {
    /// A majority has granted its vote.
    Won,
    /// Too many voters have refused for a majority to be possible.
    Lost,
    /// The outcome depends on voters that have not responded.
    Pending,
}

/// Counts votes, given one element per voter (`None` until it responds). As in etcd, an election
/// without voters is won.
pub fn tally(votes: &[Option<Answer>]) -> Tally {
    let count = |answer| votes.iter().filter(|vote| **vote == Some(answer)).count();
    let needed = majority(votes.len());
    match (count(Answer::Yes), count(Answer::No)) {
        _ if votes.is_empty() => Tally::Won,
        (yes, _) if yes >= needed => Tally::Won,
        (_, no) if votes.len() - no < needed => Tally::Lost,
        _ => Tally::Pending,
    }
}

/// Whether a log that ends at `candidate` is at least as up-to-date as one that ends at `voter`.
/// The later last term wins. With equal terms, the longer log wins.
pub fn up_to_date(candidate: Position, voter: Position) -> bool {
    candidate >= voter
}

/// The phase of an election.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Round {
    /// PreVote, a trial round that changes no node's term.
    Pre,
    /// RequestVote, the real election.
    Real,
}

/// Whether a voter has heard from a leader within the minimum election timeout.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LeaderContact {
    /// The voter has heard from a leader, so no new leader is needed.
    Leader,
    /// The voter has not heard from a leader.
    Nobody,
    /// The voter restarted within that time, so it cannot know.
    Forgotten,
}

/// The state of a voter that receives a vote request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Voter {
    /// Its currentTerm.
    pub term: u32,
    /// Its votedFor in that term.
    pub vote: Option<NodeId>,
    /// The position of its last log entry.
    pub last: Position,
    /// Whether it has heard from a leader recently. The caller passes `LeaderContact::Nobody` if
    /// leader stickiness does not apply to this request.
    pub hears: LeaderContact,
}

/// A vote request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Candidacy {
    /// The candidate.
    pub from: NodeId,
    /// The term that the candidate wants to lead. In PreVote, its currentTerm + 1.
    pub term: u32,
    /// The position of the candidate's last log entry.
    pub last: Position,
    /// Whether this is a PreVote or a real vote.
    pub round: Round,
}

/// The reason for refusing a vote.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Refusal {
    /// The voter is in a later term.
    OldTerm,
    /// The voter has heard from a leader recently.
    HearsLeader,
    /// The voter has just restarted, and may have heard from a leader before the crash.
    Restarted,
    /// The voter has already voted for this other node in the term.
    Voted(NodeId),
    /// The candidate's log is not as up-to-date as the voter's.
    LogBehind,
}

/// Decides whether `voter` grants a vote. The error is the first applicable reason, in the order of
/// [`Refusal`].
///
/// Terms, votes and logs are compared as in Figure 2 of the paper. A voter in an earlier term is
/// treated as if it had moved to the candidate's term, which clears its vote. For a PreVote, the
/// result only says what the voter would do. A voter that has heard from a leader recently, or has
/// just restarted, refuses every request for a later term and every PreVote.
pub fn vote(voter: &Voter, candidacy: &Candidacy) -> Result<(), Refusal> {
    if candidacy.term < voter.term {
        return Err(Refusal::OldTerm);
    }
    let same = candidacy.term == voter.term;
    if !same || candidacy.round == Round::Pre {
        match voter.hears {
            LeaderContact::Leader => return Err(Refusal::HearsLeader),
            LeaderContact::Forgotten => return Err(Refusal::Restarted),
            LeaderContact::Nobody => {}
        }
    }
    if let Some(other) = voter.vote.filter(|other| same && *other != candidacy.from) {
        return Err(Refusal::Voted(other));
    }
    match up_to_date(candidacy.last, voter.last) {
        true => Ok(()),
        false => Err(Refusal::LogBehind),
    }
}

/// Returns the highest index that a majority has acknowledged, or `None` if no majority has
/// acknowledged anything. `indexes` has one matchIndex per voter, where `None` is lower than any
/// index. As in etcd, the result without voters is the maximum index.
pub fn acknowledged(indexes: &[Option<u32>]) -> Option<u32> {
    if indexes.is_empty() {
        return Some(u32::MAX);
    }
    let enough = |index: u32| {
        let have = indexes.iter().filter(|one| **one >= Some(index)).count();
        have >= majority(indexes.len())
    };
    indexes.iter().flatten().copied().filter(|index| enough(*index)).max()
}

/// Returns a leader's new commitIndex. `term` is the leader's term, `commit` is its current
/// commitIndex, and `entry_term` is the term of the entry at index `acknowledged`.
///
/// commitIndex advances to `acknowledged` only if that entry is from the leader's own term. An
/// entry from an earlier term can be lost even when a majority has it (Figure 8 of the paper), so
/// it is committed only indirectly, by a later entry.
pub fn commit_index(commit: u32, acknowledged: u32, entry_term: Option<u32>, term: u32) -> u32 {
    match entry_term == Some(term) {
        true => commit.max(acknowledged),
        false => commit,
    }
}

/// The result of the AppendEntries consistency check.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AppendCheck {
    /// The log does not contain the preceding entry. The value is a hint: a position at which the
    /// log may agree with the leader's.
    Mismatch(Position),
    /// The log contains the preceding entry.
    Matches {
        /// Index of the first entry not yet in the log. The log is replaced from there on. `None`
        /// if all entries are already present, in which case even a longer log is unchanged.
        replace_from: Option<u32>,
        /// Index of the message's last entry. The log matches the leader's up to there.
        matched: u32,
        /// The new commitIndex.
        commit: u32,
    },
}

/// Decides how AppendEntries changes a follower's `log` and its commitIndex `commit`. `prev` is the
/// position before `entries`, and `leader_commit` is the leader's commitIndex.
///
/// Entries already present are skipped, so a short or delayed message never removes matching
/// entries that follow them. A conflicting entry is removed with all that follow it. commitIndex
/// becomes min(`leader_commit`, index of the last new entry), but never decreases.
///
/// A committed entry can conflict only if a rule is off. This function does not fail in that case,
/// but returns a `replace_from` that is at most `commit`.
pub fn append_entries(
    log: &Log,
    commit: u32,
    prev: Position,
    entries: &[Entry],
    leader_commit: u32,
) -> AppendCheck {
    // Entries in a snapshot are committed, so they match every leader's log.
    let known = |position: Position| match position.index < log.first() - 1 {
        true => true,
        false => log.term(position.index) == Some(position.term),
    };
    if !known(prev) {
        let end = log.last().index;
        return AppendCheck::Mismatch(conflict_hint(
            log,
            Position::new(prev.term, prev.index.min(end)),
        ));
    }
    let indexed = (prev.index + 1..).zip(entries);
    let mut missing = indexed.skip_while(|(index, entry)| known(Position::new(entry.term, *index)));
    let replace_from = missing.next().map(|(index, _)| index);
    let matched = prev.index + entries.len() as u32;
    AppendCheck::Matches { replace_from, matched, commit: commit.max(leader_commit.min(matched)) }
}

/// Returns the last position at which `log` may agree with another log that contains the position
/// `at`. The result has an index of at most `at.index` and a term of at most `at.term`. All entries
/// after the result, up to `at.index`, are certain to conflict.
///
/// A follower calls this to compute its hint, and a leader calls it to backtrack from that hint.
/// Each message thus skips at least a term instead of one entry. If the term at an index is
/// unknown, because the entry is compacted or absent, that index is returned with term 0. This is
/// `findConflictByTerm` in etcd's raft.
pub fn conflict_hint(log: &Log, at: Position) -> Position {
    let mut index = at.index;
    loop {
        match log.term(index) {
            Some(term) if term > at.term && index > 0 => index -= 1,
            term => return Position::new(term.unwrap_or(0), index),
        }
    }
}

/// Returns the new nextIndex for a follower that has no matching entry at index `rejected` and sent
/// `hint`. `matched` is the follower's matchIndex.
///
/// The result is never below `matched` + 1. Subject to that limit, it is at most `rejected`, and so
/// lower than the nextIndex that failed.
pub fn next_index(log: &Log, rejected: u32, hint: Position, matched: u32) -> u32 {
    let agree = match hint.term {
        0 => hint.index,
        _ => conflict_hint(log, hint).index,
    };
    rejected.min(agree + 1).max(matched + 1)
}

/// Whether a leader may stay leader (CheckQuorum), which requires `heard` to be a majority of
/// `voters`. `heard` counts the leader itself and the voters that it has heard from within an
/// election timeout.
pub fn keeps_quorum(heard: usize, voters: usize) -> bool {
    heard >= majority(voters)
}
