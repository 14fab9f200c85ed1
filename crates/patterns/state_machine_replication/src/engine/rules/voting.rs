//! The rules of voting: whether a node grants its vote or PreVote, whether a candidate's log is up
//! to date, and whether a candidate has won or lost.

use super::majority;
use crate::engine::log::Position;
use sim::NodeId;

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
pub(crate) enum Tally {
    /// A majority has granted its vote.
    Won,
    /// Too many voters have refused for a majority to be possible.
    Lost,
    /// The outcome depends on voters that have not responded.
    Pending,
}

/// Counts votes, given one element per voter (`None` until it responds). As in etcd, an election
/// without voters is won.
pub(crate) fn tally(votes: &[Option<Answer>]) -> Tally {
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
pub(crate) fn up_to_date(candidate: Position, voter: Position) -> bool {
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
pub(crate) enum LeaderContact {
    /// The voter has heard from a leader, so no new leader is needed.
    Leader,
    /// The voter has not heard from a leader.
    Nobody,
    /// The voter has just restarted, so it may have heard from a leader and forgotten it.
    Forgotten,
}

/// The state of a voter that receives a vote request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Voter {
    /// Its currentTerm.
    pub(crate) term: u32,
    /// Its votedFor in that term.
    pub(crate) vote: Option<NodeId>,
    /// The position of its last log entry.
    pub(crate) last: Position,
    /// Whether it has heard from a leader recently, which is a reason to refuse (leader
    /// stickiness). To skip that check, the caller passes `LeaderContact::Nobody`.
    pub(crate) hears: LeaderContact,
}

/// A vote request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Candidacy {
    /// The candidate.
    pub(crate) from: NodeId,
    /// The term that the candidate wants to lead. In PreVote, its currentTerm + 1.
    pub(crate) term: u32,
    /// The position of the candidate's last log entry.
    pub(crate) last: Position,
    /// Whether this is a PreVote or a real vote.
    pub(crate) round: Round,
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
/// Follows Figure 2 of the Raft paper. A vote cast in an earlier term does not prevent a new one.
///
/// Leader stickiness (`Voter::hears`) applies only to PreVotes and to requests for a later term.
pub(crate) fn vote(voter: &Voter, candidacy: &Candidacy) -> Result<(), Refusal> {
    if candidacy.term < voter.term {
        return Err(Refusal::OldTerm);
    }
    let is_same_term = candidacy.term == voter.term;
    if !is_same_term || candidacy.round == Round::Pre {
        match voter.hears {
            LeaderContact::Leader => return Err(Refusal::HearsLeader),
            LeaderContact::Forgotten => return Err(Refusal::Restarted),
            LeaderContact::Nobody => {}
        }
    }
    if let Some(other) = voter.vote.filter(|other| is_same_term && *other != candidacy.from) {
        return Err(Refusal::Voted(other));
    }
    if up_to_date(candidacy.last, voter.last) { Ok(()) } else { Err(Refusal::LogBehind) }
}
