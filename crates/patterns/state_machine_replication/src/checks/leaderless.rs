//! Finds out why a cluster has no leader, from its settings and from how its latest campaigns
//! failed. The verdict on elections and the story both give this reason.

use crate::Raft;
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::engine::rules::{Refusal, Round};
use crate::engine::run_end::{reaches_majority, working_server};
use sim::{NodeId, Span, World};

/// The reason why no node wins an election.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// Only `working` voters run with a readable log, and a majority is `needed`.
    TooFew { working: usize, needed: usize },
    /// Enough voters work, but none of them is connected to a majority.
    Separated,
    /// An election's messages and disk writes take this long, which is more than some timeouts.
    SlowRoundTrips(Span),
    /// All election timeouts have the same length.
    EqualTimeouts,
    /// The timeouts differ by less than a vote request takes to arrive.
    NarrowTimeouts,
    /// Random timers ran out close together.
    Chance,
    /// Vote requests or their replies were lost or late.
    Unanswered,
}

/// The campaigns since the last election that was won, or since the last fault.
#[derive(Copy, Clone, Debug, Default)]
pub(crate) struct Campaigns {
    /// The nodes whose last PreVote round has not succeeded, with one bit for each.
    pre_candidates: u16,
    /// Number of times that a node became a candidate.
    candidacies: u32,
    /// Number of campaigns that were still open when the election timer ran out again.
    timeouts: u32,
    /// Number of votes refused because the voter had voted for another node.
    taken_votes: u32,
    /// Number of votes refused for another reason.
    other_refusals: u32,
}

impl Campaigns {
    pub(crate) fn record(&mut self, who: NodeId, note: &Note) {
        match note {
            Note::Leads { .. } => *self = Campaigns::default(),
            Note::Stands { round: Round::Pre, .. } => {
                self.timeouts += u32::from((self.pre_candidates >> who.0) & 1);
                self.pre_candidates |= 1 << who.0;
            }
            Note::Stands { round: Round::Real, .. } => {
                self.candidacies += 1;
                self.pre_candidates &= !(1 << who.0);
            }
            Note::SplitVote { .. } => self.timeouts += 1,
            Note::Refuses { why: Refusal::Voted(_), .. } => self.taken_votes += 1,
            Note::Refuses { why: Refusal::OldTerm, .. } => {}
            Note::Refuses { .. } => self.other_refusals += 1,
            _ => {}
        }
    }
}

impl Raft {
    /// Returns the shortest and the longest election timeout that a node can draw.
    pub(crate) fn timeout_range(&self) -> (Span, Span) {
        let is_random = self.is_enabled(Line::RandomTimeout);
        (self.election, if is_random { self.election_most } else { self.election })
    }

    /// Returns the obstacle that the settings alone put in the way of every election, if any.
    pub(crate) fn built_in_obstacle(&self) -> Option<Obstacle> {
        let has_rivals = self.initial_voters().count() > 1;
        self.slow_round_trips().or(self.close_timeouts()).filter(|_| has_rivals)
    }

    fn slow_round_trips(&self) -> Option<Obstacle> {
        let rounds = if self.is_enabled(Line::AskFirst) { 2 } else { 1 };
        // One timeout has to cover the PreVote round, the vote and its two disk writes.
        let needed = Span(2 * (rounds * self.delay.0 + self.force.unwrap_or_default().0));
        (self.nodes > 1 && needed > self.election).then_some(Obstacle::SlowRoundTrips(needed))
    }

    fn close_timeouts(&self) -> Option<Obstacle> {
        let (shortest, longest) = self.timeout_range();
        let request_time = self.delay.0 + self.force.unwrap_or_default().0;
        match longest.0 - shortest.0 {
            0 => Some(Obstacle::EqualTimeouts),
            range => (range < request_time).then_some(Obstacle::NarrowTimeouts),
        }
    }

    /// Returns the obstacle that has kept this run's latest campaigns from succeeding. Returns
    /// `None` if none has failed, or if they failed for several reasons.
    pub(crate) fn obstacle(&self, world: &World<Raft>) -> Option<Obstacle> {
        let voters = self.latest_voters(world);
        let working = || voters.iter().filter(|id| working_server(world, *id).is_some());
        if working().count() < voters.majority() {
            return Some(Obstacle::TooFew {
                working: working().count(),
                needed: voters.majority(),
            });
        }
        if !working().any(|id| reaches_majority(world, id, voters)) {
            return Some(Obstacle::Separated);
        }
        let seen = world.history().campaigns();
        let is_split = seen.candidacies > 1 && seen.taken_votes >= seen.candidacies;
        match self.slow_round_trips() {
            Some(slow) if seen.timeouts > 0 && seen.candidacies > 0 => Some(slow),
            _ if is_split => self.close_timeouts().or(Some(Obstacle::Chance)),
            _ => (seen.timeouts > 0 && seen.other_refusals == 0).then_some(Obstacle::Unanswered),
        }
    }
}
