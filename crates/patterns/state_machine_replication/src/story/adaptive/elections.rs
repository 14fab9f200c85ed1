//! The story parts about candidates, election winners, refused votes and leaders that step down.
//! The wording is in `wording/`.
//!
//! A part's function returns its text if the current step matches, and `None` otherwise.

use super::wording::{
    self as text, CampaignStart, NoWinner, RefusalReason, Refusals, StepDownReason,
};
use super::{Now, cluster};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::rules::{Refusal, Round};
use crate::engine::state::Role;
use crate::engine::voters::Voters;
use crate::{Raft, Replication};
use lesson::Beat;
use lesson::kit::story::part;
use sim::{Effect, NodeId, Status};

pub(super) fn parts() -> [Beat<Raft>; 2] {
    [part("stands", campaigns), part("leads", leads)]
}

/// Returns the parts about failed elections and leaders that step down. They need at least two
/// nodes.
pub(super) fn failure_parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let mut all = vec![
        part("no-winner", no_winner),
        part("rejected", rejected),
        part("steps-down", steps_down),
    ];
    if !raft.is_enabled(Line::AskFirst) {
        all.push(part("deposed", deposed));
    }
    all
}

/// Returns the voters in this node's configuration.
pub(crate) fn voters_of(now: &Now<'_>, who: NodeId) -> Option<Voters> {
    now.world.node(who).server().map(|server| now.protocol.voters(server))
}

fn campaigns(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Stands { term, round } => {
            let how = match (now.protocol.nodes, round) {
                (1, _) => CampaignStart::Alone,
                _ if voters_of(now, who)?.iter().eq([who]) => CampaignStart::OnlyVoter,
                (_, Round::Pre) => CampaignStart::PreVote,
                (_, Round::Real) if now.sent().next().is_none() => CampaignStart::AfterFsync,
                (_, Round::Real) => CampaignStart::AtOnce,
            };
            Some(text::campaigns(who, *term, how))
        }
        _ => None,
    })
}

/// Matches the start of a run whose election timeouts are not those of the chapters.
pub(super) fn unusual_timeouts(now: &Now<'_>) -> Option<String> {
    let raft = now.protocol;
    let is_start = now.step.index == 0 && raft.replication == Replication::Raft;
    is_start.then(|| text::unusual_timeouts(raft))?
}

pub(super) fn leads(now: &Now<'_>) -> Option<String> {
    let empty_entry = now.protocol.is_enabled(Line::EmptyEntry);
    let on_disk =
        now.protocol.is_enabled(Line::VoteOnDisk) && now.protocol.is_enabled(Line::DiskFirst);
    now.notes().find_map(|(who, note)| match note {
        Note::Leads { term } => {
            let voters = voters_of(now, who)?;
            // Report exactly a majority of votes. A candidate wins as soon as it has counted that
            // many, even if more nodes voted for it.
            let votes = (voters.majority(), cluster(now, voters));
            Some(text::leads(who, *term, votes, on_disk, empty_entry))
        }
        _ => None,
    })
}

fn no_winner(now: &Now<'_>) -> Option<String> {
    let (who, term, how) = now.notes().find_map(|(who, note)| match note {
        Note::SplitVote { term } => Some((who, *term, NoWinner::TimedOut)),
        Note::StepsDown { term, why: Why::Outvoted } => Some((who, *term, NoWinner::Outvoted)),
        _ => None,
    })?;
    if now.world.history().leaders.contains_key(&term) {
        return None;
    }
    let mut refusals = Refusals::default();
    for voter in voters_of(now, who)?.iter() {
        match now.world.history().refusal(who, term, voter) {
            Some(Refusal::Voted(_)) => refusals.voted.push(voter),
            Some(Refusal::LogBehind) => refusals.log_behind.push(voter),
            _ => {}
        }
    }
    Some(text::no_winner(who, term, how, &refusals))
}

fn rejected(now: &Now<'_>) -> Option<String> {
    let round = match now.delivered_message() {
        Some((_, _, Message::Vote { round, .. })) => *round,
        _ => Round::Real,
    };
    now.notes().find_map(|(who, note)| match note {
        Note::Refuses { candidate, why, term } => {
            let voter = now.world.node(who).server()?;
            let why = match why {
                Refusal::OldTerm => RefusalReason::LaterTerm,
                Refusal::HearsLeader if voter.lead().is_some() => RefusalReason::Leads,
                Refusal::HearsLeader => RefusalReason::HearsLeader,
                Refusal::Restarted => RefusalReason::Restarted,
                Refusal::Voted(other) => RefusalReason::Voted(*other),
                Refusal::LogBehind if voter.last_for_voting() > voter.log.last() => {
                    RefusalReason::LostLogAhead
                }
                Refusal::LogBehind if now.protocol.preserves_committed_entries() => {
                    RefusalReason::LogBehind
                }
                Refusal::LogBehind => RefusalReason::LogBehindOnly,
            };
            Some(text::rejected(who, *candidate, (*term, round), why))
        }
        _ => None,
    })
}

/// Returns the leader that has just stepped down, its term and the reason. Candidates emit
/// `StepsDown` too, but only a leader also stops its heartbeat timer.
fn former_leader(now: &Now<'_>) -> Option<(NodeId, u32, Why)> {
    let stops_heartbeat = Effect::CancelTimer(Timer::Heartbeat);
    let effects = &now.step.applied.effects;
    now.notes().find_map(|(who, note)| match note {
        Note::StepsDown { term, why } => {
            let led =
                effects.iter().any(|(node, effect)| *node == who && *effect == stops_heartbeat);
            led.then_some((who, *term, *why))
        }
        _ => None,
    })
}

fn steps_down(now: &Now<'_>) -> Option<String> {
    let (who, term, why) = former_leader(now)?;
    let why = match why {
        Why::NoQuorum => StepDownReason::NoQuorum,
        Why::Leader(_) => StepDownReason::SameTerm,
        Why::HigherTerm | Why::Outvoted => StepDownReason::LaterTerm,
        Why::Removed => StepDownReason::Removed,
    };
    Some(text::steps_down(who, term, why))
}

pub(super) fn step_down_outcome(now: &Now<'_>) -> Option<&'static str> {
    Some(match former_leader(now)?.2 {
        Why::NoQuorum => "no quorum",
        Why::Leader(_) => "same term",
        Why::HigherTerm | Why::Outvoted => "later term",
        Why::Removed => "removed",
    })
}

/// Matches when a higher term deposes a leader that a majority still follows.
fn deposed(now: &Now<'_>) -> Option<String> {
    let (who, term, _) = former_leader(now).filter(|(.., why)| *why == Why::HigherTerm)?;
    let follows = |id: &NodeId| {
        let server = now.world.node(*id).server();
        let server = server.filter(|_| now.world.slot(*id).status != Status::Down);
        server.is_some_and(|it| it.role == Role::Follower(Some(who)) && it.term == term)
    };
    let voters = voters_of(now, who)?;
    let followers = voters.iter().filter(follows).count();
    let is_majority = followers + usize::from(voters.has(who)) >= voters.majority();
    (is_majority && followers > 0).then(|| text::deposed(who, term, followers))
}
