//! What whoever sees everything remembers, in true time: leaders, votes, what was committed and
//! applied, what clients were told and subscribers took.

use super::calls::Calls;
use super::deliveries::Deliveries;
use super::figures::Figures;
use super::log::{Entry, Position, What};
use super::machine::{Request, Turn};
use super::message::{Note, Why};
use super::rules::Refusal;
use super::text::broken;
use super::voters::{Rare, Voters};
use crate::patterns::kit::history::Shown;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{Fault, NodeId, OpId, Time};

/// What has happened.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// Who led each term.
    pub leaders: SortedMap<u32, NodeId>,
    /// Who leads now, as it believes, with its term.
    pub leading: SortedMap<NodeId, u32>,
    /// The last vote of each node: the term and the candidate.
    votes: SortedMap<NodeId, (u32, NodeId)>,
    /// How far each node has come.
    pub reached: SortedMap<NodeId, Reached>,
    /// Every entry that a node has known to be committed: index 1 first.
    committed: Vec<Entry>,
    /// The last place that was committed in each term, by the term of who first knew.
    pub frontier: SortedMap<u32, Position>,
    /// Who votes by the last change that was committed; `None` before the first.
    pub voters: Option<Voters>,
    /// Every node that has been in a set by which another one went after a change.
    voted: Voters,
    /// The request that was first applied at each index: index 1 first.
    applied: Vec<Option<Request>>,
    /// For each client, the index at which each of its requests took effect, 0 for none.
    effects: SortedMap<NodeId, Vec<u32>>,
    /// Where a log was last written: whose, and from which index on.
    pub touched: Option<(NodeId, u32)>,
    /// What is wrong with what was announced, in words.
    pub wrong: SortedMap<Wrong, String>,
    /// Nodes whose log was on a disk that broke.
    pub damaged: SortedSet<NodeId>,
    /// Requests of clients.
    pub calls: Calls,
    /// Events and who took them.
    pub deliveries: Deliveries,
    /// The figures of the run.
    pub figures: Figures,
    /// Who has said that it would vote for a candidate, by the term and the candidate.
    supporters: Shown<SortedMap<(u32, NodeId), SortedSet<NodeId>>>,
    /// The leader that has just given way to a later term, and the term that it led.
    deposed: Shown<Option<(NodeId, u32)>>,
    /// The same once a node that has voted is removed. Only from then on is it checked in every
    /// order, for which it has to tell histories apart.
    deposed_after_removal: Option<(NodeId, u32)>,
    /// The leader that has just changed who votes.
    changed_voters: Shown<Option<NodeId>>,
    /// Whether a node was told to crash in the middle of a step, which may be at any time.
    fuse: Shown<bool>,
    /// The slowest and the fastest rate of each clock that was ever set, in parts per million.
    rates: Rare<SortedMap<NodeId, (u32, u32)>>,
    /// Reads that were answered under a lease, each with who answered.
    alone: Shown<SortedSet<(OpId, NodeId)>>,
    /// The last refusal over a vote or a log, with its term, by candidate and voter.
    refusals: Shown<SortedMap<(NodeId, NodeId), (u32, Refusal)>>,
    /// Nodes that have installed a leader's snapshot since they last started.
    installed: Shown<SortedSet<NodeId>>,
}

/// How far a node has come.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reached {
    /// The term on its disk.
    pub term: u32,
    /// Its commit index since it was last started.
    pub commit: u32,
}

/// What an announcement can be wrong with.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wrong {
    /// Two leaders in one term.
    Leaders,
    /// Two votes in one term.
    Votes,
    /// A leader cut its own log.
    LeaderCut,
    /// Different entries were committed, or different requests applied, at one index.
    Applied,
    /// A request took effect twice.
    Twice,
    /// A subscriber took an event twice, or not in order.
    Taken,
    /// A transition was published that is not a committed one, or not in order.
    Published,
    /// A read was answered under a lease when another node had been elected.
    Alone,
}

impl History {
    /// Who was deposed is of interest only in the step in which that happens.
    pub(super) fn announces(&mut self) {
        self.deposed = Shown(None);
        self.deposed_after_removal = None;
        self.changed_voters = Shown(None);
    }

    pub(super) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.calls.record(now, note);
        self.figures.record(note);
        match note {
            Note::Leads { term } => self.leads(now, who, *term),
            Note::StepsDown { term, why } => {
                let led = self.leading.contains_key(&who) && *why == Why::HigherTerm;
                self.deposed = Shown(led.then_some((who, *term)));
                let lacks_one = |voters: &Voters| self.votes.keys().any(|id| !voters.has(*id));
                self.deposed_after_removal = self.voters.filter(lacks_one).and(self.deposed.0);
                self.loses(now, who);
            }
            Note::WouldVote { term, candidate } => {
                self.supporters.0.entry((*term, *candidate)).or_default().insert(who);
            }
            Note::Votes { term, candidate } => {
                self.refusals.0.remove(&(*candidate, who));
                self.vote(who, *term, *candidate);
            }
            Note::Refuses {
                term,
                candidate,
                why: why @ (Refusal::Voted(_) | Refusal::LogBehind),
            } => {
                self.refusals.0.insert((*candidate, who), (*term, *why));
            }
            Note::Installed { .. } => {
                self.installed.0.insert(who);
            }
            Note::Logged { prev, entries } => {
                self.logged(now, who, prev.index + 1, entries.len() as u32);
            }
            Note::TakesUp { index, .. } => self.logged(now, who, *index, 1),
            Note::Cut { from, .. } => self.cut(who, *from),
            Note::Saved { term, .. } => {
                let reached = self.reached.entry(who).or_default();
                reached.term = reached.term.max(*term);
            }
            Note::Committed { index, term, entries } => {
                self.commits(now, who, (*index, *term), entries);
            }
            Note::Applied { index, request, turn } => self.applies(who, *index, *request, *turn),
            Note::Counts { voters } => {
                self.voted = self.voted.with(*voters);
                self.changed_voters = Shown(Some(who).filter(|who| self.leading.contains_key(who)));
            }
            Note::Damaged => {
                self.damaged.insert(who);
            }
            Note::ReadsAlone { op, .. } => self.answers_alone(who, *op),
            Note::Published { number, item } => {
                let committed = self.committed.len() as u32;
                if let Some(words) = self.deliveries.publish(*number, *item, committed) {
                    self.wrong.entry(Wrong::Published).or_insert(words);
                }
            }
            Note::Took { number, item } => {
                if let Some(words) = self.deliveries.take(who, *number, *item) {
                    self.wrong.entry(Wrong::Taken).or_insert(words);
                }
            }
            _ => {}
        }
    }

    pub(super) fn befalls(&mut self, now: Time, fault: &Fault) {
        match fault {
            Fault::Crash(who) => {
                self.loses(now, *who);
                self.calls.forget(*who);
                self.installed.0.remove(who);
                if let Some(reached) = self.reached.get_mut(who) {
                    reached.commit = 0;
                }
            }
            Fault::CrashAfter(..) => self.fuse = Shown(true),
            Fault::Clock(who, _, rate) => {
                let (slowest, fastest) =
                    self.rates.0.entry(*who).or_insert((TRUE_RATE_PPM, TRUE_RATE_PPM));
                (*slowest, *fastest) = ((*slowest).min(*rate), (*fastest).max(*rate));
            }
            _ => {}
        }
    }

    /// The leader that has given way to a later term in the last step that announced anything, and
    /// the term that it led.
    pub(super) fn deposed(&self) -> Option<(NodeId, u32)> {
        self.deposed.0
    }

    /// So many nodes would have voted for the same candidate of `term`, itself among them.
    pub(super) fn support(&self, term: u32) -> usize {
        let of_term = self.supporters.0.iter().filter(|((of, _), _)| *of == term);
        1 + of_term.map(|(_, who)| who.len()).max().unwrap_or(0)
    }

    /// Whether a node may have crashed a moment ago without anybody having acted then.
    pub(super) fn has_fuse(&self) -> bool {
        self.fuse.0
    }

    /// The leader that has changed who votes in the last step that announced anything.
    pub(super) fn changed_voters(&self) -> Option<NodeId> {
        self.changed_voters.0
    }

    /// Whether who votes was ever changed, committed or not.
    pub(super) fn has_changed_voters(&self) -> bool {
        self.voted != Voters::default()
    }

    /// Whether this node has voted by some change.
    pub(super) fn has_voted(&self, id: NodeId) -> bool {
        self.voted.has(id)
    }

    /// The slowest and the fastest rate of these clocks since the start, in parts per million.
    pub(super) fn rates(&self, of: impl Iterator<Item = NodeId>) -> (u32, u32) {
        let rates = of.filter_map(|id| self.rates.0.get(&id));
        rates.fold((TRUE_RATE_PPM, TRUE_RATE_PPM), |(least, most), (slowest, fastest)| {
            (least.min(*slowest), most.max(*fastest))
        })
    }

    /// Whether `by` has answered this read under a lease.
    pub(super) fn answered_alone(&self, op: OpId, by: NodeId) -> bool {
        self.alone.0.contains(&(op, by))
    }

    /// Returns why `voter` refused `candidate` for `term`, if it was over its vote or its log.
    pub(super) fn refusal(&self, candidate: NodeId, term: u32, voter: NodeId) -> Option<Refusal> {
        let (refused, why) = self.refusals.0.get(&(candidate, voter))?;
        (*refused == term).then_some(*why)
    }

    /// Whether this node has installed a leader's snapshot since it last started.
    pub(super) fn has_installed(&self, id: NodeId) -> bool {
        self.installed.0.contains(&id)
    }

    /// Every entry that has been committed: index 1 first.
    pub fn committed(&self) -> &[Entry] {
        &self.committed
    }

    fn wrong(&mut self, what: Wrong, words: impl FnOnce() -> String) {
        self.wrong.entry(what).or_insert_with(words);
    }

    fn leads(&mut self, now: Time, who: NodeId, term: u32) {
        let first = *self.leaders.entry(term).or_insert(who);
        if first != who {
            self.wrong(Wrong::Leaders, || broken::two_leaders(first, who, term));
        }
        self.leading.insert(who, term);
        self.figures.led(now, term);
    }

    fn loses(&mut self, now: Time, who: NodeId) {
        if self.leading.remove(&who).is_some() && self.leading.is_empty() {
            self.figures.lost(now);
        }
    }

    /// A lease is there so that no other node is elected while a leader answers by itself.
    fn answers_alone(&mut self, who: NodeId, op: OpId) {
        self.alone.0.insert((op, who));
        let led = self.leading.get(&who).copied().unwrap_or(0);
        let latest = self.leaders.last_key_value().map(|(term, by)| (*term, *by));
        if let Some((term, by)) = latest.filter(|(term, _)| *term > led) {
            self.wrong(Wrong::Alone, || broken::reads_alone((who, led), (by, term)));
        }
    }

    fn vote(&mut self, who: NodeId, term: u32, candidate: NodeId) {
        if let Some((_, first)) = self.votes.insert(who, (term, candidate)).filter(|v| v.0 == term)
            && first != candidate
        {
            self.wrong(Wrong::Votes, || broken::two_votes(who, [first, candidate], term));
        }
    }

    /// So many entries are in a log, from this index on, and were not before.
    fn logged(&mut self, now: Time, who: NodeId, from: u32, count: u32) {
        self.touched = Some((who, from));
        if self.leading.contains_key(&who) {
            (from..from + count).for_each(|index| self.figures.taken(now, index));
        }
    }

    fn cut(&mut self, who: NodeId, from: u32) {
        self.touched = Some((who, from));
        if let Some(term) = self.leading.get(&who).copied() {
            self.wrong(Wrong::LeaderCut, || broken::leader_cuts(who, term, from));
        }
    }

    fn commits(&mut self, now: Time, who: NodeId, (index, term): (u32, u32), entries: &[Entry]) {
        let reached = self.reached.entry(who).or_default();
        reached.commit = reached.commit.max(index);
        let first = index + 1 - entries.len() as u32;
        for (index, entry) in (first..).zip(entries) {
            match self.committed.get(index as usize - 1) {
                None if index as usize == self.committed.len() + 1 => {
                    self.committed.push(*entry);
                    if let What::Voters(voters) = entry.what {
                        self.voters = Some(voters);
                    }
                    self.figures.committed(now, index);
                    let place = Position::new(entry.term, index);
                    self.frontier.insert(term, place);
                }
                Some(first) if first != entry => {
                    let terms = [first.term, entry.term];
                    self.wrong(Wrong::Applied, || broken::two_entries(who, index, terms));
                }
                _ => {}
            }
        }
    }

    fn applies(&mut self, who: NodeId, index: u32, request: Request, turn: Turn) {
        let at = index as usize - 1;
        if self.applied.len() <= at {
            self.applied.resize(at + 1, None);
        }
        let first = *self.applied[at].get_or_insert(request);
        if first != request {
            let asks = [first.ask, request.ask];
            self.wrong(Wrong::Applied, || broken::two_requests(who, index, asks));
        }
        if turn == Turn::Again {
            return;
        }
        let effects = self.effects.entry(request.client).or_default();
        let at = request.sequence as usize - 1;
        if effects.len() <= at {
            effects.resize(at + 1, 0);
        }
        let before = effects[at];
        if before == 0 {
            effects[at] = index;
        } else if before != index {
            let places = [before, index];
            self.wrong(Wrong::Twice, || broken::applied_twice(who, request.ask, places));
        }
    }
}
