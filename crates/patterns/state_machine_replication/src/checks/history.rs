//! The record of a run from which the guarantees are judged: leaders, votes, and committed and
//! applied entries. Some violations are detected while recording, such as two leaders in one term,
//! a double vote, a request applied twice, or a lease read by a replaced leader.
//!
//! An observer that sees all nodes records the history. The history also holds the replies to
//! clients, and what the event stream has delivered to its subscribers. Its timestamps are in
//! simulation time, and do not come from a node's clock.

use super::appends::Appends;
use super::calls::Calls;
use super::deliveries::{Deliveries, is_change_of};
use super::leaderless::Campaigns;
use super::timings::Timings;
use super::violations::broken;
use crate::engine::log::{Entry, Payload, Position};
use crate::engine::machine::{Occurrence, Request};
use crate::engine::message::{Item, Note, Why};
use crate::engine::rules::Refusal;
use crate::engine::voters::Voters;
use lesson::kit::history::DisplayOnly;
use sim::sorted::{SortedMap, SortedSet};
use sim::time::TRUE_RATE_PPM;
use sim::{Fault, NodeId, OpId, Time};

/// The recorded facts against which guarantees are checked.
///
/// The model checker merges states that are equal, including their histories. Equality and hashing
/// ignore the fields that are wrapped in `DisplayOnly`, so those fields add no states.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The leader of each term.
    pub(crate) leaders: SortedMap<u32, NodeId>,
    /// The nodes that currently consider themselves leaders, with their terms.
    pub(crate) leading: SortedMap<NodeId, u32>,
    /// The candidate of each (voter, term), for the terms that the voter could return to when it
    /// last voted.
    votes: SortedMap<(NodeId, u32), NodeId>,
    /// The entries that leaders have appended.
    pub(super) appends: Appends,
    /// The highest term and commitIndex of each node.
    pub(crate) reached: SortedMap<NodeId, HighWaterMarks>,
    /// Every entry that any node has known to be committed, starting at index 1.
    committed: Vec<Entry>,
    /// Whether leaders have committed different entries at one index. `committed` has the first.
    has_rival_commits: bool,
    /// For each term, the position of the last entry that became committed during that term. The
    /// entry itself may be from an earlier term.
    pub(crate) frontier: SortedMap<u32, Position>,
    /// The latest committed configuration (set of voters), or `None` before the first membership
    /// change.
    pub(crate) voters: Option<Voters>,
    /// The union of all configurations that any node has switched to.
    all_voters: Voters,
    /// The request first applied at each index, starting at index 1.
    applied: Vec<Option<Request>>,
    /// For each (node, client), the log index at which each request took effect on that node, or 0
    /// if it has not. Element 0 is the request with sequence number 1.
    effects: SortedMap<(NodeId, NodeId), Vec<u32>>,
    /// A description of the first read that a replaced leader answered without a lease. That is
    /// harmless if the leader asked a majority first.
    pub(super) late_read: Option<String>,
    /// The most recent log modification: the node and the first modified index.
    pub(crate) touched: Option<(NodeId, u32)>,
    /// A description of the first violation of each kind.
    pub(crate) wrong: SortedMap<Violation, String>,
    /// Nodes whose log disk was damaged.
    pub(crate) damaged: SortedSet<NodeId>,
    /// Client requests and their replies.
    pub(crate) calls: Calls,
    /// Published events and each subscriber's progress.
    pub(crate) deliveries: Deliveries,
    /// Election and commit timings.
    pub(crate) figures: Timings,
    /// The nodes that granted a PreVote, by term and candidate.
    prevotes: DisplayOnly<SortedMap<(u32, NodeId), SortedSet<NodeId>>>,
    /// The (term, candidate, supporter) of each PreVote granted after a voter has been removed.
    /// Unlike `prevotes`, it takes part in equality and hashing: see `deposed_after_removal`.
    prevotes_after_removal: SortedSet<(u32, NodeId, NodeId)>,
    /// The leader that a higher term has just deposed, and the term that it led.
    deposed: DisplayOnly<Option<(NodeId, u32)>>,
    /// A copy of `deposed` for the model checks about removed nodes. They must not merge a state
    /// that has a deposed leader with one that has none, so this copy is not `DisplayOnly`. It is
    /// set only after a voter has been removed.
    deposed_after_removal: Option<(NodeId, u32)>,
    /// The leader that has just changed the configuration. It is used to detect a new voter with an
    /// empty log. Equality can ignore this field, because a state with such a voter can only be
    /// reached through the step that added the voter.
    changed_voters: DisplayOnly<Option<NodeId>>,
    /// The nodes for which a crash in the middle of a step was scheduled since they last started.
    /// That crash may happen much later than the intervention.
    mid_step_crashes: DisplayOnly<SortedSet<NodeId>>,
    /// For each node whose clock an intervention has set, the slowest and the fastest rate that the
    /// clock has had, in parts per million.
    rates: SortedMap<NodeId, (u32, u32)>,
    /// Reads served from a lease, each with the node that served it.
    lease_reads: DisplayOnly<SortedSet<(OpId, NodeId)>>,
    /// The last refused vote for each (candidate, voter) pair, with its term. A refusal is recorded
    /// only if the voter had already voted or had a more up-to-date log.
    refusals: DisplayOnly<SortedMap<(NodeId, NodeId), (u32, Refusal)>>,
    /// Nodes that have installed a leader's snapshot since they last started.
    installed: DisplayOnly<SortedSet<NodeId>>,
    /// The failed campaigns that explain why there is no leader.
    campaigns: DisplayOnly<Campaigns>,
}

/// The high-water marks of a node.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct HighWaterMarks {
    /// The highest term that it has persisted.
    pub(crate) term: u32,
    /// Its highest commitIndex since it last started.
    pub(crate) commit: u32,
}

/// A kind of violation that is detected while the nodes' notes are recorded.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Violation {
    /// Two leaders in one term.
    Leaders,
    /// A node voted for two candidates in one term.
    Votes,
    /// A leader truncated its own log.
    LeaderCut,
    /// Different entries were committed, or different requests applied, at one index.
    Applied,
    /// A request took effect twice.
    Twice,
    /// A subscriber consumed an event twice or out of order.
    Taken,
    /// A change of the factory machine's status was published to the event stream uncommitted or
    /// out of order.
    Published,
    /// A read was served from a lease after another node had been elected.
    Alone,
}

impl History {
    /// Clears the facts that matter only for the step that recorded them.
    pub(crate) fn begin_step(&mut self) {
        self.deposed = DisplayOnly(None);
        self.deposed_after_removal = None;
        self.changed_voters = DisplayOnly(None);
        self.calls.begin_step();
    }

    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.calls.record(now, note);
        self.figures.record(note);
        self.campaigns.0.record(who, note);
        match note {
            Note::Leads { term } => self.record_leader(now, who, *term),
            Note::StepsDown { term, why } => {
                let led = self.leading.contains_key(&who) && *why == Why::HigherTerm;
                self.deposed = DisplayOnly(led.then_some((who, *term)));
                self.deposed_after_removal = self.deposed.0.filter(|_| self.has_removed_voter());
                self.record_step_down(now, who);
            }
            Note::WouldVote { term, candidate } => {
                self.prevotes.0.entry((*term, *candidate)).or_default().insert(who);
                if self.has_removed_voter() {
                    self.prevotes_after_removal.insert((*term, *candidate, who));
                }
            }
            Note::Votes { term, candidate } => {
                self.refusals.0.remove(&(*candidate, who));
                self.record_vote(who, *term, *candidate);
            }
            Note::Refuses {
                term,
                candidate,
                why: why @ (Refusal::Voted(_) | Refusal::LogBehind),
            } => {
                self.refusals.0.insert((*candidate, who), (*term, *why));
            }
            Note::Installed { last } => self.record_install(who, last.index),
            Note::Logged { prev, entries } => self.record_append(now, who, *prev, entries),
            Note::TakesUp { request, index } => {
                let term = self.leading.get(&who).copied().unwrap_or(0);
                let entry = Entry { term, what: Payload::Apply(*request) };
                self.record_append(now, who, Position::new(term, index - 1), &[entry]);
            }
            Note::Cut { from, .. } => self.record_truncation(who, *from),
            Note::Saved { term, .. } => {
                let reached = self.reached.entry(who).or_default();
                reached.term = reached.term.max(*term);
            }
            Note::Committed { index, term, entries } => {
                self.record_commit(now, who, (*index, *term), entries);
            }
            Note::Applied { index, request, turn } => {
                self.record_apply(who, *index, *request, *turn)
            }
            Note::Counts { voters } => {
                self.all_voters = self.all_voters.with(*voters);
                self.changed_voters =
                    DisplayOnly(Some(who).filter(|who| self.leading.contains_key(who)));
            }
            Note::Damaged => {
                self.damaged.insert(who);
            }
            Note::ReadReplies { .. } if self.late_read.is_none() => {
                self.late_read = self.read_after_replacement(who);
            }
            Note::ReadsAlone { op, .. } => self.record_lease_read(who, *op),
            Note::Published { number, item } => {
                let out_of_order = self.deliveries.publish(*number, *item);
                if let Some(message) = out_of_order.or_else(|| self.uncommitted_change(*item)) {
                    self.wrong.entry(Violation::Published).or_insert(message);
                }
            }
            Note::Took { number, item } => {
                if let Some(message) = self.deliveries.consume(who, *number, *item) {
                    self.wrong.entry(Violation::Taken).or_insert(message);
                }
            }
            _ => {}
        }
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.campaigns.0 = Campaigns::default();
        match fault {
            Fault::Crash(who) => {
                self.record_step_down(now, *who);
                self.calls.forget(*who);
                self.installed.0.remove(who);
                if let Some(reached) = self.reached.get_mut(who) {
                    reached.commit = 0;
                }
            }
            Fault::CrashAfter(who, _) => {
                self.mid_step_crashes.0.insert(*who);
            }
            Fault::Restart(who) => {
                self.mid_step_crashes.0.remove(who);
            }
            Fault::Clock(who, _, rate) => {
                let (slowest, fastest) =
                    self.rates.entry(*who).or_insert((TRUE_RATE_PPM, TRUE_RATE_PPM));
                (*slowest, *fastest) = ((*slowest).min(*rate), (*fastest).max(*rate));
            }
            _ => {}
        }
    }

    /// Returns the leader that was deposed in the most recent step that emitted notes, and the term
    /// that it led.
    pub(crate) fn deposed(&self) -> Option<(NodeId, u32)> {
        self.deposed.0
    }

    /// Returns the most PreVotes that any candidate for `term` received, including its own.
    pub(crate) fn prevote_count(&self, term: u32) -> usize {
        let of_term = self.prevotes.0.iter().filter(|((prevote_term, _), _)| *prevote_term == term);
        1 + of_term.map(|(_, who)| who.len()).max().unwrap_or(0)
    }

    /// Whether a mid-step crash was scheduled for `id` since it last started. If so, it may have
    /// crashed long after the last intervention, just before the run ended.
    pub(crate) fn has_mid_step_crash(&self, id: NodeId) -> bool {
        self.mid_step_crashes.0.contains(&id)
    }

    /// Returns the leader that changed the configuration in the most recent step that emitted
    /// notes.
    pub(crate) fn changed_voters(&self) -> Option<NodeId> {
        self.changed_voters.0
    }

    /// Whether any membership change was ever appended, committed or not.
    pub(crate) fn has_changed_voters(&self) -> bool {
        self.all_voters != Voters::default()
    }

    /// Whether the committed configuration lacks a node that has voted.
    fn has_removed_voter(&self) -> bool {
        self.voters.is_some_and(|voters| self.votes.keys().any(|(id, _)| !voters.has(*id)))
    }

    /// Whether `id` was a voter in any configuration that a node switched to.
    pub(crate) fn was_voter(&self, id: NodeId) -> bool {
        self.all_voters.has(id)
    }

    /// Returns the slowest and fastest rate that these nodes' clocks ever had, in parts per
    /// million. The range always includes 1,000,000, the rate of a correct clock.
    pub(crate) fn rates(&self, nodes: impl Iterator<Item = NodeId>) -> (u32, u32) {
        let rates = nodes.filter_map(|id| self.rates.get(&id));
        rates.fold((TRUE_RATE_PPM, TRUE_RATE_PPM), |(least, most), (slowest, fastest)| {
            (least.min(*slowest), most.max(*fastest))
        })
    }

    /// Whether `by` served the read `op` from its lease.
    pub(crate) fn was_lease_read(&self, op: OpId, by: NodeId) -> bool {
        self.lease_reads.0.contains(&(op, by))
    }

    /// Returns why `voter` refused `candidate` for `term`, if it had already voted or the
    /// candidate's log was behind its own.
    pub(crate) fn refusal(&self, candidate: NodeId, term: u32, voter: NodeId) -> Option<Refusal> {
        let (refused_term, why) = self.refusals.0.get(&(candidate, voter))?;
        (*refused_term == term).then_some(*why)
    }

    /// Whether this node has installed a leader's snapshot since it last started.
    pub(crate) fn has_installed(&self, id: NodeId) -> bool {
        self.installed.0.contains(&id)
    }

    /// Returns the campaigns since the last fault or the last election that was won.
    pub(crate) fn campaigns(&self) -> Campaigns {
        self.campaigns.0
    }

    /// Returns every committed entry, starting at index 1.
    pub(crate) fn committed(&self) -> &[Entry] {
        &self.committed
    }

    /// Returns the request that was first applied at `index`, if any.
    pub(super) fn applied_at(&self, index: u32) -> Option<Request> {
        *self.applied.get(index as usize - 1)?
    }

    /// Describes a change of the machine's status that no committed entry causes.
    fn uncommitted_change(&self, item: Item) -> Option<String> {
        let Item::Transition(transition) = item else { return None };
        let log = self.committed.get(..transition.index as usize);
        let is_committed =
            log.is_some_and(|log| self.has_rival_commits || is_change_of(log, transition));
        (!is_committed).then(|| broken::published_early(transition))
    }

    fn record_violation(&mut self, kind: Violation, describe: impl FnOnce() -> String) {
        self.wrong.entry(kind).or_insert_with(describe);
    }

    fn record_leader(&mut self, now: Time, who: NodeId, term: u32) {
        let first = *self.leaders.entry(term).or_insert(who);
        if first != who {
            self.record_violation(Violation::Leaders, || broken::two_leaders(first, who, term));
        }
        self.leading.insert(who, term);
        self.figures.record_leader(now, term);
    }

    fn record_step_down(&mut self, now: Time, who: NodeId) {
        if self.leading.remove(&who).is_some() && self.leading.is_empty() {
            self.figures.record_leader_lost(now);
        }
    }

    fn record_lease_read(&mut self, who: NodeId, op: OpId) {
        self.lease_reads.0.insert((op, who));
        if let Some(message) = self.read_after_replacement(who) {
            self.wrong.entry(Violation::Alone).or_insert(message);
        }
    }

    /// Describes a read that `who` answers now, if its term or a later one has another leader.
    fn read_after_replacement(&self, who: NodeId) -> Option<String> {
        let led = self.leading.get(&who).copied().unwrap_or(0);
        let latest = self.leaders.last_key_value().map(|(term, by)| (by, term));
        let mut leaders = latest.into_iter().chain(self.leading.iter());
        let (by, term) = leaders.find(|(by, term)| **by != who && **term >= led)?;
        Some(broken::reads_alone((who, led), (*by, *term)))
    }

    fn record_vote(&mut self, who: NodeId, term: u32, candidate: NodeId) {
        // A crash can take a node back to the last term that it has saved, but no further.
        let saved = self.reached.get(&who).map_or(0, |reached| reached.term);
        self.votes.retain(|(voter, voted_in), _| *voter != who || *voted_in >= saved);
        if let Some(first) = self.votes.insert((who, term), candidate)
            && first != candidate
        {
            self.record_violation(Violation::Votes, || {
                broken::two_votes(who, [first, candidate], term)
            });
        }
    }

    /// Records that `who` appended `entries` after `prev`. A leader appends one at a time.
    fn record_append(&mut self, now: Time, who: NodeId, prev: Position, entries: &[Entry]) {
        self.touched = Some((who, prev.index + 1));
        if let [entry] = entries
            && self.leading.contains_key(&who)
        {
            self.figures.record_append(now, prev.index + 1);
            self.appends.record(prev, *entry);
        }
    }

    /// Records that a snapshot of the entries up to `last` has replaced the state of `who`.
    fn record_install(&mut self, who: NodeId, last: u32) {
        self.installed.0.insert(who);
        self.effects.retain(|(node, _), _| *node != who);
        for index in 1..=last.min(self.committed.len() as u32) {
            if let Payload::Apply(request) = self.committed[index as usize - 1].what {
                self.record_effect(who, request, index);
            }
        }
    }

    fn record_truncation(&mut self, who: NodeId, from: u32) {
        self.touched = Some((who, from));
        if let Some(term) = self.leading.get(&who).copied() {
            self.record_violation(Violation::LeaderCut, || {
                broken::leader_truncates(who, term, from)
            });
        }
    }

    fn record_commit(
        &mut self,
        now: Time,
        who: NodeId,
        (index, term): (u32, u32),
        entries: &[Entry],
    ) {
        let reached = self.reached.entry(who).or_default();
        reached.commit = reached.commit.max(index);
        let is_leader = self.leading.contains_key(&who);
        // A leader that applies uncommitted entries may compact them before it commits them.
        let compacted = (is_leader && entries.is_empty())
            .then(|| self.appends.uncommitted_until(Position::new(term, index)));
        let entries = compacted.as_deref().unwrap_or(entries);
        let first = index + 1 - entries.len() as u32;
        for (index, entry) in (first..).zip(entries) {
            match self.committed.get(index as usize - 1) {
                None if index as usize == self.committed.len() + 1 => {
                    self.committed.push(*entry);
                    if let Payload::Voters(voters) = entry.what {
                        self.voters = Some(voters);
                    }
                    self.figures.record_commit(now, index);
                    let position = Position::new(entry.term, index);
                    self.frontier.insert(term, position);
                    self.appends.record_commit(position);
                }
                Some(first) if first != entry => {
                    let both = [*first, *entry];
                    self.has_rival_commits |= is_leader;
                    self.record_violation(Violation::Applied, || {
                        broken::two_entries(who, index, both)
                    });
                }
                _ => {}
            }
        }
    }

    fn record_apply(&mut self, who: NodeId, index: u32, request: Request, occurrence: Occurrence) {
        let at = index as usize - 1;
        if self.applied.len() <= at {
            self.applied.resize(at + 1, None);
        }
        let first = *self.applied[at].get_or_insert(request);
        if first != request {
            let actions = [first.ask, request.ask];
            self.record_violation(Violation::Applied, || broken::two_requests(who, index, actions));
        }
        if occurrence == Occurrence::Again {
            return;
        }
        let before = self.record_effect(who, request, index);
        if before != index {
            let indexes = [before, index];
            self.record_violation(Violation::Twice, || {
                broken::applied_twice(who, request.ask, indexes)
            });
        }
    }

    /// Records that `request` takes effect on `who`, and returns the index at which it first did.
    fn record_effect(&mut self, who: NodeId, request: Request, index: u32) -> u32 {
        let effects = self.effects.entry((who, request.client)).or_default();
        let at = request.sequence as usize - 1;
        if effects.len() <= at {
            effects.resize(at + 1, 0);
        }
        if effects[at] == 0 {
            effects[at] = index;
        }
        effects[at]
    }
}
