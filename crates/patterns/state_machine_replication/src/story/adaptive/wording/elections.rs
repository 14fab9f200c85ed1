//! The story's wording for elections: candidates, winners, refused votes and leaders that step
//! down.

use super::clauses::{COUNTED, EMPTY_ENTRY, KEEPS_COMMITTED, VOTES_ON_DISK, WITH_PREVOTE};
use crate::Raft;
use crate::checks::leaderless::Obstacle;
use crate::engine::rules::Round;
use crate::engine::voters::{Change, Voters};
use crate::text::names::nodes;
use crate::text::{Cluster, node, timeouts};
use sim::{NodeId, Span};

/// Says what the election timeouts do differently from the usual 150 to 300 ms, if they differ.
pub(crate) fn unusual_timeouts(raft: &Raft) -> Option<String> {
    let (shortest, longest) = raft.timeout_range();
    let effect = match raft.built_in_obstacle() {
        _ if (shortest, longest) == (Span::ms(150), Span::ms(300)) => return None,
        _ if raft.nodes == 1 => "The only node waits that long before it elects itself.",
        Some(Obstacle::SlowRoundTrips(_)) => {
            "An election has to finish within one timeout, and its round trips can take longer."
        }
        Some(Obstacle::EqualTimeouts) if raft.election == raft.election_most => {
            "The minimum timeout equals the maximum, so timers that start together also run out \
             together."
        }
        Some(Obstacle::EqualTimeouts) => {
            "Its length is not random here, so timers that start together also run out together."
        }
        Some(_) => "That range is so narrow that a node gets hardly any head start.",
        None if longest < Span::ms(300) => {
            "Shorter timers notice a crashed leader sooner, but a few late heartbeats can then \
             start an election."
        }
        None if longest > Span::ms(300) => {
            "Longer timers ride out more lost heartbeats, but the cluster waits longer for its \
             first leader and after a leader's crash."
        }
        None => "The wider that range is, the less often two nodes become candidates at once.",
    };
    Some(format!("Each election timer runs for {}. {effect}", timeouts(raft)))
}

/// The way in which a node starts its campaign.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CampaignStart {
    /// It is the only node.
    Alone,
    /// It is the only voter.
    OnlyVoter,
    /// It runs a PreVote round first.
    PreVote,
    /// It requests votes immediately.
    AtOnce,
    /// It requests votes as soon as its new term and its own vote are on disk.
    AfterFsync,
}

pub(crate) fn campaigns(who: NodeId, term: u32, how: CampaignStart) -> String {
    let who = node(who);
    let waited = format!("{who} has not heard from a leader for a whole election timeout.");
    match how {
        CampaignStart::Alone => format!("{waited} There is no other node, so it elects itself."),
        CampaignStart::OnlyVoter => format!("{waited} No other node votes, so it elects itself."),
        CampaignStart::PreVote => format!(
            "{waited} Before it begins term {term}, it asks whether the others would vote for it. \
             This trial round (PreVote) cannot disturb a working leader."
        ),
        CampaignStart::AtOnce => format!(
            "{waited} Every election begins a new term, so {who} enters term {term}, votes for \
             itself and asks the others for their votes."
        ),
        CampaignStart::AfterFsync => format!(
            "{waited} Every election begins a new term, so {who} enters term {term} and votes for \
             itself. It may ask for the other votes only once that is on its disk."
        ),
    }
}

pub(crate) fn leads(
    who: NodeId,
    term: u32,
    (votes, cluster): (usize, Cluster),
    on_disk: bool,
    empty_entry: bool,
) -> String {
    let (who, voters) = (node(who), cluster.of(votes));
    let elected = match (cluster.size, on_disk) {
        (1, _) => format!("The vote of {voters} is a majority, so {who} leads term {term}."),
        (_, true) => format!("{who} {COUNTED} {voters}, {VOTES_ON_DISK}, so it leads term {term}."),
        (_, false) => format!(
            "{who} {COUNTED} {voters}, so it leads term {term}. No node had to save its vote first."
        ),
    };
    if empty_entry { format!("{elected} It {EMPTY_ENTRY}.") } else { elected }
}

/// The way in which a candidacy fails.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum NoWinner {
    /// The candidate's election timeout expired.
    TimedOut,
    /// The voters that have not rejected the candidate can no longer form a majority.
    Outvoted,
}

/// The voters that have refused a candidate, by reason.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Refusals {
    /// They had voted for another candidate, perhaps for themselves.
    pub(crate) voted: Vec<NodeId>,
    /// They found the candidate's log not up to date.
    pub(crate) log_behind: Vec<NodeId>,
}

pub(crate) fn no_winner(who: NodeId, term: u32, how: NoWinner, refusals: &Refusals) -> String {
    let who = node(who);
    let mut text = match how {
        NoWinner::TimedOut => format!(
            "{who} has not received the votes of a majority for term {term} within its election \
             timeout."
        ),
        NoWinner::Outvoted => format!("{who} can no longer get a majority for term {term}."),
    };
    if !refusals.voted.is_empty() {
        let voters = names(&refusals.voted);
        text += &format!(" {voters} had already voted for another candidate in that term.");
    }
    if !refusals.log_behind.is_empty() {
        let voters = names(&refusals.log_behind);
        text += &format!(" {voters} rejected {who} because its log is not up to date.");
    }
    text
}

/// Lists nodes: "Node A", "Nodes A, B and D".
pub(super) fn names(ids: &[NodeId]) -> String {
    nodes(ids.iter().fold(Voters::default(), |all, id| all.after(Change::Add(*id))))
}

/// The reason why a voter refuses a candidate.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum RefusalReason {
    /// The voter is in a later term.
    LaterTerm,
    /// The voter is a leader.
    Leads,
    /// The voter has heard from a leader recently.
    HearsLeader,
    /// The voter has just restarted.
    Restarted,
    /// The voter has voted for this node, which may be itself.
    Voted(NodeId),
    /// The voter's log is more up to date than the candidate's. The text adds that such refusals
    /// protect committed entries.
    LogBehind,
    /// Like `LogBehind`, but a rule is off, so the text does not promise that committed entries are
    /// safe.
    LogBehindOnly,
    /// The voter has lost its log to disk damage, and that log was more up to date than the
    /// candidate's.
    LostLogAhead,
}

/// Narrates that `who` refuses `candidate` a vote or PreVote for `term`.
pub(crate) fn rejected(
    who: NodeId,
    candidate: NodeId,
    (term, round): (u32, Round),
    why: RefusalReason,
) -> String {
    let behind = "its own log is more up to date: the last entry is of a later term, or further on \
                  in the same term";
    let because = match why {
        RefusalReason::LaterTerm => format!("it is in a later term than {term}"),
        RefusalReason::Leads => "it is a leader itself".to_string(),
        RefusalReason::HearsLeader => {
            "it has heard from a leader within the shortest election timeout".to_string()
        }
        RefusalReason::LostLogAhead => "the log that it has lost was more up to date".to_string(),
        RefusalReason::Restarted => {
            "it has just restarted, and a leader that it heard before may rely on it".to_string()
        }
        RefusalReason::Voted(other) => {
            let other = if other == who { "itself".to_string() } else { node(other) };
            format!("it has given its one vote of term {term} to {other}")
        }
        RefusalReason::LogBehind => format!("{behind}. {KEEPS_COMMITTED}"),
        RefusalReason::LogBehindOnly => behind.to_string(),
    };
    let (who, candidate) = (node(who), node(candidate));
    match round {
        Round::Pre => format!(
            "{candidate} asks whether {who} would vote for it. {who} would not, because {because}."
        ),
        Round::Real => format!("{who} does not vote for {candidate}, because {because}."),
    }
}

/// The reason why a leader steps down.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum StepDownReason {
    /// It has not heard from a majority.
    NoQuorum,
    /// Another node leads the same term.
    SameTerm,
    /// It has seen a higher term.
    LaterTerm,
    /// It is no longer a voter.
    Removed,
}

pub(crate) fn steps_down(who: NodeId, term: u32, why: StepDownReason) -> String {
    let because = match why {
        StepDownReason::NoQuorum => {
            "no majority has answered it for an election timeout. Without a majority it cannot \
             commit anything"
        }
        StepDownReason::SameTerm => "another node leads the same term, which must never happen",
        StepDownReason::LaterTerm => {
            "a message comes from a later term, and a leader gives way to that"
        }
        StepDownReason::Removed => {
            "it does not vote any longer. It has led until the entry that says so was committed"
        }
    };
    format!("{} no longer leads term {term}, because {because}.", node(who))
}

pub(crate) fn deposed(who: NodeId, term: u32, followers: usize) -> String {
    let follow = match followers {
        1 => "1 node still follows".to_string(),
        _ => format!("{followers} nodes still follow"),
    };
    format!(
        "{follow} {}, but a message with a later term ends its term {term}. \
         {WITH_PREVOTE}",
        node(who)
    )
}
