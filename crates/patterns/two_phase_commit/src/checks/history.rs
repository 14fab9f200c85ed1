//! The record of every node's votes and decisions, from which the guarantees and metrics are
//! computed. Measures a participant's time in doubt and its wait for a lock, detects a changed vote
//! or decision, and keeps the lowest balance and the total that each audit found.

use super::abort_reasons::{ReasonFlaw, UnjustifiedAbort};
use crate::engine::message::{Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Changes, Decision, Task, Tx};
use lesson::kit::history::DisplayOnly;
use sim::sorted::{SortedMap, SortedSet};
use sim::{NodeId, Renaming, Span, Time};

/// The time that a node has spent in a state, summed over all intervals.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct TimeInState {
    since: Option<Time>,
    accumulated: Span,
}

impl TimeInState {
    pub(super) fn begin(&mut self, now: Time) {
        self.since.get_or_insert(now);
    }

    fn end(&mut self, now: Time) {
        if let Some(since) = self.since.take() {
            self.accumulated = Span(self.accumulated.0 + now.since(since).0);
        }
    }

    /// Returns the total time up to `now`.
    pub(crate) fn until(&self, now: Time) -> Span {
        Span(self.accumulated.0 + self.since.map_or(0, |since| now.since(since).0))
    }
}

/// The global history of one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TxHistory {
    /// The kind of transaction.
    pub(crate) task: Task,
    /// The participants and their balance changes.
    pub(crate) changes: Changes,
    /// The start time.
    pub(crate) began: Time,
    /// Each participant's first vote.
    pub(crate) votes: SortedMap<NodeId, Vote>,
    /// Each node's first decision, including the coordinator's.
    pub(crate) decisions: SortedMap<NodeId, Decision>,
    /// The time and outcome of the coordinator's decision.
    pub(crate) verdict: Option<(Time, Decision)>,
    /// The last time that a participant applied the decision, moved money or released a credit.
    pub(crate) applied: Option<Time>,
    /// The time at which the coordinator had every participant's acknowledgment.
    pub(crate) ended: Option<Time>,
    /// The nodes that have crashed and restarted since the transaction began. Includes the
    /// coordinator only if it crashed before announcing a decision.
    pub(crate) failed: SortedSet<NodeId>,
    /// Three-phase: the participants that have precommitted.
    pub(crate) precommitted: SortedSet<NodeId>,
    /// The nodes that took over from the coordinator: participants in three-phase commit, or backup
    /// coordinators.
    pub(crate) took_over: SortedSet<NodeId>,
    /// The time that each participant spent in doubt.
    pub(crate) doubt: SortedMap<NodeId, TimeInState>,
    /// The time that each participant spent waiting for a lock.
    pub(crate) queued: SortedMap<NodeId, TimeInState>,
}

/// A vote or decision that a node reversed.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reversal {
    /// The node.
    pub(crate) who: NodeId,
    /// The transaction.
    pub(crate) tx: Tx,
    /// The first decision and the conflicting one, or `None` if the node changed its vote.
    pub(crate) decisions: Option<(Decision, Decision)>,
}

/// Saga: an isolation violation, in which an account was used between a step and its compensation.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DirtyRead {
    /// The node that holds the account.
    pub(crate) at: NodeId,
    /// The transaction whose step was compensated.
    pub(crate) tx: Tx,
    /// The transaction that used the account in between.
    pub(crate) by: Tx,
}

/// The history of all transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    transactions: SortedMap<Tx, TxHistory>,
    /// An index of the transactions that are not settled. It follows from `transactions`, so it
    /// adds no states to a model check.
    unsettled: SortedSet<Tx>,
    /// Each distinct reversal, oldest first.
    reversals: Vec<Reversal>,
    unjustified_abort: Option<UnjustifiedAbort>,
    audits: Vec<i64>,
    lowest_balance: Option<i64>,
    dirty_read: Option<DirtyRead>,
    /// Each participant's first crash since its last note about a transaction. Only times use it.
    crashes: DisplayOnly<SortedMap<(Tx, NodeId), Time>>,
}

impl History {
    /// Renames the participants, for symmetry reduction.
    pub(crate) fn rename(&mut self, names: &Renaming) {
        self.transactions.values_mut().for_each(|tx_history| tx_history.rename(names));
        self.reversals.iter_mut().for_each(|reversal| names.rename_id(&mut reversal.who));
        self.unjustified_abort.iter_mut().for_each(|abort| abort.rename(names));
    }

    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        if let Note::Begun { tx, task, changes } = note {
            self.transactions.insert(*tx, TxHistory::new(*task, changes.clone(), now));
            return;
        }
        if let Note::Recovered { .. } = note {
            for (tx, tx_history) in self.transactions.iter_mut() {
                let crash = self.crashes.0.get(&(*tx, who)).copied();
                tx_history.record_restart(crash.unwrap_or(now), who);
            }
            return;
        }
        let Some(tx) = note.tx() else { return };
        if self.unjustified_abort.is_none() {
            self.unjustified_abort = self.find_unjustified_abort(tx, who, note);
        }
        let Some(tx_history) = self.transactions.get_mut(&tx) else { return };
        let crash = self.crashes.0.remove(&(tx, who));
        if matches!(note, Note::InDoubt { .. } | Note::Applied { why: Why::Impatience, .. }) {
            let since = crash.filter(|_| !tx_history.precommitted.contains(&who));
            tx_history.doubt.entry(who).or_default().begin(since.unwrap_or(now));
        }
        match note {
            Note::Voted { vote, .. } => {
                let first = tx_history.vote(now, who, *vote);
                if first != *vote {
                    self.record_reversal(Reversal { who, tx, decisions: None });
                }
            }
            Note::Verdict { decision, .. } => {
                // A node that takes over also decides, but only the coordinator sets `verdict`.
                if who == COORDINATOR {
                    tx_history.verdict.get_or_insert((now, *decision));
                }
                self.record_decision(tx, who, *decision);
            }
            Note::Applied { decision, balance, .. } => {
                self.lowest_balance =
                    Some(self.lowest_balance.map_or(*balance, |least| least.min(*balance)));
                tx_history.record_applied(now, who);
                self.record_decision(tx, who, *decision);
            }
            Note::Queued { .. } => tx_history.queued.entry(who).or_default().begin(now),
            Note::Preparing { .. } => tx_history.leave_queue(now, who),
            Note::Precommitted { .. } => tx_history.precommit(now, who),
            Note::TakesOver { .. } => {
                tx_history.took_over.insert(who);
            }
            Note::Moved { balance, .. } => {
                self.lowest_balance =
                    Some(self.lowest_balance.map_or(*balance, |least| least.min(*balance)));
                tx_history.applied = Some(now);
            }
            Note::Compensated { balance, seen, .. } => {
                self.lowest_balance =
                    Some(self.lowest_balance.map_or(*balance, |least| least.min(*balance)));
                let seen = seen.map(|by| DirtyRead { at: who, tx, by });
                self.dirty_read = self.dirty_read.or(seen);
            }
            Note::Released { .. } => tx_history.applied = Some(now),
            Note::Ended { .. } => tx_history.ended = Some(now),
            Note::Denied { .. } => tx_history.verdict = Some((now, Decision::Abort)),
            Note::Audited { sum, .. } => self.audits.push(*sum),
            _ => {}
        }
        if let Note::Verdict { decision, why: Why::Told(sender), .. }
        | Note::Applied { decision, why: Why::Told(sender), .. } = *note
        {
            // An answer that a node acts on is a decision of its sender, announced or not.
            self.compare_with_first(tx, sender, decision);
        }
        if self.transactions[&tx].is_settled() {
            self.unsettled.remove(&tx);
        } else {
            self.unsettled.insert(tx);
        }
    }

    fn record_decision(&mut self, tx: Tx, who: NodeId, decision: Decision) {
        let Some(tx_history) = self.transactions.get_mut(&tx) else { return };
        tx_history.decisions.entry(who).or_insert(decision);
        self.compare_with_first(tx, who, decision);
    }

    /// Records a reversal if `who` has decided otherwise before.
    fn compare_with_first(&mut self, tx: Tx, who: NodeId, decision: Decision) {
        let first = self.transactions[&tx].decisions.get(&who).copied();
        if let Some(first) = first.filter(|first| *first != decision) {
            self.record_reversal(Reversal { who, tx, decisions: Some((first, decision)) });
        }
    }

    fn record_reversal(&mut self, reversal: Reversal) {
        if !self.reversals.contains(&reversal) {
            self.reversals.push(reversal);
        }
    }

    /// Like `TxHistory::unjustified_abort`, but also accepts a no that followed a yes.
    fn find_unjustified_abort(&self, tx: Tx, who: NodeId, note: &Note) -> Option<UnjustifiedAbort> {
        let abort = self.transaction(tx)?.unjustified_abort(tx, who, note)?;
        let voter = match abort.lack {
            ReasonFlaw::NoRefusal(voter) => voter,
            ReasonFlaw::NotRefused => who,
            _ => return Some(abort),
        };
        let changed_vote = Reversal { who: voter, tx, decisions: None };
        (!self.reversals.contains(&changed_vote)).then_some(abort)
    }

    pub(crate) fn record_crash(&mut self, now: Time, who: NodeId) {
        for (tx, tx_history) in &self.transactions {
            if tx_history.changes.contains_key(&who) {
                self.crashes.0.entry((*tx, who)).or_insert(now);
            }
        }
    }

    /// Returns the first crash of the participant `who` since it last acted on `tx`.
    pub(super) fn crash_in(&self, tx: Tx, who: NodeId) -> Option<Time> {
        self.crashes.0.get(&(tx, who)).copied()
    }

    pub(super) fn reversals(&self) -> &[Reversal] {
        &self.reversals
    }

    /// Returns the history of every transaction.
    pub(crate) fn transactions(&self) -> impl Iterator<Item = (Tx, &TxHistory)> {
        self.transactions.iter().map(|(tx, tx_history)| (*tx, tx_history))
    }

    /// Returns the transactions that a check of votes and decisions has to examine. Their number
    /// does not grow with the length of a healthy run.
    pub(crate) fn unsettled(&self) -> impl Iterator<Item = (Tx, &TxHistory)> {
        self.unsettled.iter().map(|tx| (*tx, &self.transactions[tx]))
    }

    /// Returns the history of `tx`.
    pub(crate) fn transaction(&self, tx: Tx) -> Option<&TxHistory> {
        self.transactions.get(&tx)
    }

    /// The first vote or decision that was changed, if there is one.
    pub(crate) fn reversal(&self) -> Option<&Reversal> {
        self.reversals.first()
    }

    /// The first abort without a valid reason, if there is one.
    pub(crate) fn unjustified_abort(&self) -> Option<&UnjustifiedAbort> {
        self.unjustified_abort.as_ref()
    }

    /// The lowest balance that any node reported.
    pub(crate) fn lowest_balance(&self) -> Option<i64> {
        self.lowest_balance
    }

    /// Saga: the first account that was used between a step and its compensation.
    pub(crate) fn dirty_read(&self) -> Option<&DirtyRead> {
        self.dirty_read.as_ref()
    }

    /// The totals that audits found, in order.
    pub(crate) fn audits(&self) -> &[i64] {
        &self.audits
    }
}

impl TxHistory {
    fn new(task: Task, changes: Changes, began: Time) -> TxHistory {
        TxHistory {
            task,
            changes,
            began,
            votes: SortedMap::new(),
            decisions: SortedMap::new(),
            verdict: None,
            applied: None,
            ended: None,
            failed: SortedSet::new(),
            precommitted: SortedSet::new(),
            took_over: SortedSet::new(),
            doubt: SortedMap::new(),
            queued: SortedMap::new(),
        }
    }

    /// Whether any node has decided to commit. With `protocol=none`, a transaction counts as
    /// committed if it ended without a refused debit.
    pub(crate) fn is_committed(&self) -> bool {
        let commits = self.decisions.values().any(|decision| *decision == Decision::Commit);
        commits || (self.ended.is_some() && self.verdict.is_none())
    }

    /// Whether some node has decided to abort and none to commit.
    pub(crate) fn is_aborted(&self) -> bool {
        let decided = self.verdict.is_some() || !self.decisions.is_empty();
        decided && !self.is_committed()
    }

    /// Returns the first node, in order of id, whose first decision was `wanted`.
    pub(crate) fn decided_by(&self, wanted: Decision) -> Option<NodeId> {
        self.decisions.iter().find(|(_, decision)| **decision == wanted).map(|(who, _)| *who)
    }

    /// Returns the first participant that has not voted yes.
    pub(crate) fn missing_yes(&self) -> Option<NodeId> {
        self.changes.keys().copied().find(|id| self.votes.get(id) != Some(&Vote::Yes))
    }

    /// Returns the participants that have voted yes and have not decided.
    pub(crate) fn undecided_voters(&self) -> impl Iterator<Item = NodeId> {
        let voters = self.votes.iter().filter(|(_, vote)| **vote == Vote::Yes);
        voters.map(|(who, _)| *who).filter(|who| !self.decisions.contains_key(who))
    }

    /// Whether every yes voter has decided, and any commit is both unanimous and uncontested.
    fn is_settled(&self) -> bool {
        let may_commit = self.missing_yes().is_none() && self.decided_by(Decision::Abort).is_none();
        (may_commit || self.decided_by(Decision::Commit).is_none())
            && self.undecided_voters().next().is_none()
    }

    /// Records that `who` has restarted after `crash`, which ended its wait for a lock. A
    /// coordinator that had already decided does not count as failed.
    fn record_restart(&mut self, crash: Time, who: NodeId) {
        if who != COORDINATOR || self.verdict.is_none() {
            self.failed.insert(who);
        }
        self.leave_queue(crash, who);
    }

    fn leave_queue(&mut self, now: Time, who: NodeId) {
        if let Some(time_in_state) = self.queued.get_mut(&who) {
            time_in_state.end(now);
        }
    }

    /// Records a vote and returns this node's first vote.
    fn vote(&mut self, now: Time, who: NodeId, vote: Vote) -> Vote {
        let first = *self.votes.entry(who).or_insert(vote);
        match vote {
            Vote::Yes => self.doubt.entry(who).or_default().begin(now),
            Vote::No => self.leave_queue(now, who),
        }
        first
    }

    /// Records a precommit. The participant now knows the outcome and is no longer in doubt. But if
    /// it has restarted during the transaction, it stays in doubt, because the others may have
    /// finished while it was down.
    fn precommit(&mut self, now: Time, who: NodeId) {
        self.precommitted.insert(who);
        if !self.failed.contains(&who) {
            self.doubt.entry(who).or_default().end(now);
        }
    }

    fn record_applied(&mut self, now: Time, who: NodeId) {
        self.applied = Some(now);
        for times in [&mut self.doubt, &mut self.queued] {
            if let Some(time_in_state) = times.get_mut(&who) {
                time_in_state.end(now);
            }
        }
    }
}
