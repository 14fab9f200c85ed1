//! Measures how long a Raft cluster has no leader and how long each commit takes. Also decides
//! which elections count as split votes in the metrics.

use crate::engine::message::{Note, Why};
use crate::engine::rules::Round;
use lesson::kit::history::DisplayOnly;
use sim::sorted::SortedMap;
use sim::{Span, Time};

/// Election and commit timings of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Timings {
    /// Start of the current leaderless period, if any.
    leaderless_since: Option<Time>,
    /// The first term in which a node campaigned during that period.
    first_campaign_term: Option<u32>,
    /// Duration of each completed leaderless period, and the outcome of its first election.
    pub(crate) vacancies: Vec<(Span, ElectionOutcome)>,
    /// Time at which a leader appended each uncommitted entry, by index.
    appended_at: SortedMap<u32, Time>,
    /// Total commit latency, and the number of entries that it covers.
    pub(crate) commits: (Span, u32),
    /// Number of times that a candidate timed out without winning.
    pub(crate) split_votes: u32,
    /// Number of times that a candidate gave up because too many voters had rejected it.
    outvoted: DisplayOnly<u32>,
    /// Number of elections won. With a broken rule, a term can have several winners.
    pub(super) wins: DisplayOnly<u32>,
}

/// Outcome of the first election in a leaderless period.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ElectionOutcome {
    /// A candidate won it.
    Won,
    /// No candidate won it, so a later election was needed. This counts as a split vote, whatever
    /// the cause.
    Split,
}

/// A run starts without a leader.
impl Default for Timings {
    fn default() -> Timings {
        Timings {
            leaderless_since: Some(Time(0)),
            first_campaign_term: None,
            vacancies: Vec::new(),
            appended_at: SortedMap::new(),
            commits: (Span(0), 0),
            split_votes: 0,
            outvoted: DisplayOnly(0),
            wins: DisplayOnly(0),
        }
    }
}

impl Timings {
    pub(crate) fn record(&mut self, note: &Note) {
        match note {
            Note::Stands { term, round: Round::Real } if self.leaderless_since.is_some() => {
                self.first_campaign_term.get_or_insert(*term);
            }
            Note::Leads { .. } => self.wins.0 += 1,
            Note::SplitVote { .. } => self.split_votes += 1,
            Note::StepsDown { why: Why::Outvoted, .. } => self.outvoted.0 += 1,
            _ => {}
        }
    }

    /// Returns how often a candidate gave up, after its timeout or after too many rejections.
    pub(crate) fn abandoned_candidacies(&self) -> u32 {
        self.split_votes + self.outvoted.0
    }

    /// Records that a leader was elected for `term`.
    pub(crate) fn record_leader(&mut self, now: Time, term: u32) {
        if let Some(since) = self.leaderless_since.take() {
            // The winner may have become a candidate while the old leader still led.
            let first = if self.first_campaign_term.is_none_or(|first| term <= first) {
                ElectionOutcome::Won
            } else {
                ElectionOutcome::Split
            };
            self.vacancies.push((now.since(since), first));
        }
        self.first_campaign_term = None;
    }

    /// Records that no leader remains.
    pub(crate) fn record_leader_lost(&mut self, now: Time) {
        self.leaderless_since = Some(now);
    }

    /// Records that a leader appended an entry. It may replace an uncommitted entry at `index`.
    pub(crate) fn record_append(&mut self, now: Time, index: u32) {
        self.appended_at.insert(index, now);
    }

    /// Records that the entry at `index` is committed.
    pub(crate) fn record_commit(&mut self, now: Time, index: u32) {
        if let Some(since) = self.appended_at.remove(&index) {
            let (total, count) = self.commits;
            self.commits = (Span(total.0 + now.since(since).0), count + 1);
        }
    }

    /// Returns the outcome of the first election after a leader is lost. If none was ever lost,
    /// uses the initial election. `term` is the highest term of any node.
    ///
    /// If there is no winner yet but `term` has passed the election's term, the election counts as
    /// split. Returning `None` would drop such runs from the statistics and undercount split votes.
    pub(crate) fn first_election(&self, term: u32) -> Option<ElectionOutcome> {
        let open = match self.first_campaign_term {
            Some(first_term) if self.leaderless_since.is_some() && term > first_term => {
                Some(ElectionOutcome::Split)
            }
            _ => None,
        };
        match (self.vacancies.as_slice(), self.leaderless_since) {
            ([_, (_, first), ..], _) | ([(_, first)], None) => Some(*first),
            ([_] | [], _) => open,
        }
    }

    /// Returns the start of the current leaderless period, if any.
    pub(crate) fn leaderless_since(&self) -> Option<Time> {
        self.leaderless_since
    }
}
