//! A participant, which holds one account. It checks the balance, locks the account (queuing other
//! transfers), logs PREPARED and votes. Later, it applies the decision exactly once and
//! acknowledges it. `termination.rs` decides what it does while in doubt.
//!
//! To *force* a record means to append it to the log and wait for an fsync.
//!
//! As soon as a participant appends a decision to its log, it applies the decision and releases the
//! lock. The participant acknowledges the decision only after that log record is on disk. Releasing
//! the lock this early is safe, because the next transaction forces a record of its own in the same
//! log. That forced write also makes the earlier decision durable.
//!
//! Recovery after a crash is in `recovery.rs`.

use super::algorithm::Line;
use super::message::{Message, Note, Timer, Vote, Why};
use super::nodes::{Boot, COORDINATOR};
use super::record::{Decision, Log, Record, Tx};
use super::termination::Tally;
use crate::{TwoPhaseCommit, Variant};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, Input, NodeId};

/// The state of a participant, which holds one account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bank {
    /// Whether the participant has restarted after a crash.
    pub(crate) boot: Boot,
    /// The write-ahead log.
    pub(crate) log: Log,
    /// The account's balance, derived from the log.
    pub(crate) balance: i64,
    /// The transaction that holds the account's lock.
    pub(crate) lock: Option<Tx>,
    /// The transactions that are prepared and undecided.
    pub(crate) held: SortedMap<Tx, PreparedTx>,
    /// The outcome of each finished transaction, derived from the log.
    pub(crate) done: SortedMap<Tx, Decision>,
    /// The transactions waiting for the lock, which is granted in order of id.
    pub(crate) queue: SortedMap<Tx, PrepareRequest>,
    /// Unanswered decision requests, as (transaction, peer that asked). A request waits here until
    /// the decision's record is on disk, so that no peer learns a decision that a crash could
    /// erase.
    pub(crate) asked: SortedSet<(Tx, NodeId)>,
}

/// A participant's state for a prepared, undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PreparedTx {
    /// The balance change to apply on commit.
    pub(crate) change: i64,
    /// All participants of the transaction.
    pub(crate) peers: Vec<NodeId>,
    /// The current stage.
    pub(crate) stage: Stage,
    /// Whether the participant has restarted since it voted.
    pub(crate) since: Since,
    /// Whether the coordinator has already been asked for the decision. If so, the next request
    /// also goes to the peers or the backups. Set only with cooperative termination or a replicated
    /// coordinator.
    pub(crate) asked: bool,
    /// The peers that have replied that they are in doubt too.
    pub(crate) uncertain: SortedSet<NodeId>,
    /// Three-phase: the participant that took over from the coordinator. It is either a peer that
    /// has contacted this node in that role, or this node itself.
    pub(crate) backup: Option<NodeId>,
    /// Three-phase: the replies collected since this node took over.
    pub(crate) tally: Option<Tally>,
}

/// A participant's progress in an undecided transaction.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Stage {
    /// The participant waits for its PREPARED record to reach the disk, and has not voted yet.
    Preparing,
    /// The participant has voted yes.
    Prepared,
    /// Three-phase: the participant has learned that every node voted yes.
    Precommitted,
}

/// Whether a participant has been up since it voted.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Since {
    /// Up since its vote.
    Vote,
    /// Restarted since its vote.
    Recovery,
}

/// A prepare request that is waiting for the lock. It is only in memory, so a crash loses it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PrepareRequest {
    /// The balance change to apply on commit.
    pub(crate) change: i64,
    /// All participants of the transaction.
    pub(crate) peers: Vec<NodeId>,
}

impl Bank {
    /// Returns the transactions that are prepared and undecided according to the log, in order.
    pub(crate) fn undecided(&self) -> SortedSet<Tx> {
        self.log.undecided.clone()
    }

    /// Whether the log has a durable record of `decision` for `tx`.
    pub(crate) fn decided_durably(&self, tx: Tx, decision: Decision) -> bool {
        let mut own_records = self.log.newest_durable().filter(|record| record.tx() == tx);
        own_records.any(|record| record.decision() == Some(decision))
    }

    /// Whether the log has a durable PREPARED record for `tx`.
    pub(crate) fn prepared_durably(&self, tx: Tx) -> bool {
        let mut own_records = self.log.newest_durable().filter(|record| record.tx() == tx);
        own_records.any(|record| matches!(record, Record::Prepared { .. }))
    }

    /// Whether the log has a durable PRECOMMIT record for `tx`.
    pub(crate) fn precommitted_durably(&self, tx: Tx) -> bool {
        self.log.durable().any(|record| *record == Record::Precommit { tx })
    }

    /// Returns the part of the balance that no transaction has reserved.
    pub(crate) fn available(&self) -> i64 {
        self.balance - self.reserved()
    }

    /// Returns the total that prepared transactions will debit if they commit.
    pub(crate) fn reserved(&self) -> i64 {
        self.held.values().map(|prepared_tx| (-prepared_tx.change).max(0)).sum()
    }
}

impl PreparedTx {
    /// Creates the state of a transaction whose PREPARED record is being forced.
    pub(crate) fn new(change: i64, peers: Vec<NodeId>, since: Since) -> PreparedTx {
        PreparedTx {
            change,
            peers,
            stage: Stage::Preparing,
            since,
            asked: false,
            uncertain: SortedSet::new(),
            backup: None,
            tally: None,
        }
    }

    /// Whether the participant has voted yes and cannot know the outcome. In three-phase commit, a
    /// precommitted participant expects a commit and is not in doubt. After a crash it is in doubt
    /// again, because the others may have decided without it.
    pub(crate) fn is_in_doubt(&self) -> bool {
        match self.stage {
            Stage::Preparing => false,
            Stage::Prepared => true,
            Stage::Precommitted => self.since == Since::Recovery,
        }
    }
}

impl TwoPhaseCommit {
    pub(crate) fn step_participant(
        &self,
        bank: &mut Bank,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot => self.recover_participant(bank, io),
            Input::Message { from, message } => self.participant_receive(bank, from, message, io),
            Input::Timer(Timer::Ask(tx)) => self.request_decision(bank, tx, io),
            Input::Timer(Timer::Silence(tx)) => self.take_over(bank, tx, io),
            Input::Timer(Timer::Tally(tx)) => self.apply_termination_rule(bank, tx, io),
            Input::Timer(Timer::Deadline(_) | Timer::Resend(_) | Timer::Step(_))
            | Input::Command(_) => {}
            Input::Fsynced(token) => {
                for record in bank.log.forced(token) {
                    self.on_bank_record_durable(bank, &record, io);
                }
            }
        }
    }

    fn participant_receive(
        &self,
        bank: &mut Bank,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Prepare { tx, change, peers } => {
                io.line(Line::OnPrepare);
                self.prepare(bank, tx, PrepareRequest { change, peers }, io);
            }
            Message::Commit { tx } => {
                io.line(Line::OnDecision);
                self.commit(bank, tx, Why::Told(from), io);
            }
            Message::Abort { tx } => {
                io.line(Line::OnDecision);
                self.abort(bank, tx, Why::Told(from), io);
            }
            Message::Ask { tx } => self.answer_peer(bank, tx, from, io),
            Message::Uncertain { tx } => self.on_peer_stage(bank, tx, from, Stage::Prepared, io),
            Message::Precommit { tx } => self.precommit(bank, tx, from, io),
            Message::Ready { tx } => self.on_peer_stage(bank, tx, from, Stage::Precommitted, io),
            Message::Move { tx, change } => self.apply_move(bank, tx, change, io),
            Message::Compensate { tx, change } => self.compensate(bank, tx, change, io),
            Message::Release { tx } => self.release(bank, tx, io),
            Message::Yes { .. }
            | Message::No { .. }
            | Message::Ack { .. }
            | Message::Moved { .. }
            | Message::Refused { .. }
            | Message::Compensated { .. }
            | Message::Released { .. }
            | Message::Ballot { .. }
            | Message::Promise { .. }
            | Message::Accept { .. }
            | Message::Accepted { .. } => {}
        }
    }

    /// Handles a prepare request, or queues it while another transaction holds the lock.
    ///
    /// A duplicate request gets the same vote as the original. It gets no reply if that vote is not
    /// on disk yet, or if the node has already been told the decision.
    fn prepare(
        &self,
        bank: &mut Bank,
        tx: Tx,
        request: PrepareRequest,
        io: &mut Context<'_, Self>,
    ) {
        if bank.done.contains_key(&tx) {
            let refused = Record::Refused { tx };
            if bank.log.durable().any(|record| *record == refused) {
                self.vote_no(bank, tx, io);
            }
        } else if let Some(prepared_tx) = bank.held.get(&tx) {
            if prepared_tx.stage != Stage::Preparing {
                // Send the vote again. The node may have crashed after PREPARED reached the disk
                // but before it sent the first vote.
                io.line(Line::SendYes);
                io.note(Note::Voted { tx, vote: Vote::Yes });
                io.send(COORDINATOR, Message::Yes { tx, balance: bank.balance });
            }
        } else if let Some(behind) = bank.lock {
            io.line(Line::WaitForLock);
            if bank.queue.insert(tx, request).is_none() {
                io.note(Note::Queued { tx, behind });
            }
        } else {
            self.validate(bank, tx, request, io);
        }
    }

    /// Checks that the account can cover the change. If so, locks the account and logs PREPARED;
    /// otherwise logs REFUSED.
    ///
    /// Either record is on disk before the vote is sent. A node that forgot its no vote in a crash
    /// could otherwise vote yes to a redelivered PREPARE, if money had arrived in the meantime. So
    /// REFUSED is forced even under presumed abort, unlike in Mohan et al.
    fn validate(
        &self,
        bank: &mut Bank,
        tx: Tx,
        request: PrepareRequest,
        io: &mut Context<'_, Self>,
    ) {
        let PrepareRequest { change, peers } = request;
        if bank.balance + change < 0 && io.line(Line::CheckMoney) {
            return self.refuse(bank, tx, io);
        }
        let locks = io.line(Line::Lock);
        io.line(Line::WritePrepared);
        bank.log.force(Record::Prepared { tx, change, peers: peers.clone() }, io);
        bank.held.insert(tx, PreparedTx::new(change, peers, Since::Vote));
        if locks {
            bank.lock = Some(tx);
        }
        io.note(Note::Preparing { tx, locks });
        if self.skips_rule(Line::LogThenVote, io) {
            self.vote_yes(bank, tx, io);
        }
    }

    /// Aborts unilaterally. This is allowed because the participant has not voted yes, and now it
    /// never will.
    pub(crate) fn refuse(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        bank.log.force(Record::Refused { tx }, io);
        bank.done.insert(tx, Decision::Abort);
        bank.queue.remove(&tx);
    }

    /// Votes yes. From here on the participant must not decide on its own.
    fn vote_yes(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        if prepared_tx.stage != Stage::Preparing {
            return;
        }
        prepared_tx.stage = Stage::Prepared;
        io.line(Line::SendYes);
        io.note(Note::Voted { tx, vote: Vote::Yes });
        io.send(COORDINATOR, Message::Yes { tx, balance: bank.balance });
        self.await_decision(bank, tx, io);
    }

    fn vote_no(&self, bank: &Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let (decision, why) = (Decision::Abort, Why::OwnWill);
        if bank.asked.iter().any(|(asked, _)| *asked == tx) {
            io.line(Line::RefuseFirst);
        } else {
            self.highlight(Line::CheckMoney, io);
        }
        io.note(Note::Voted { tx, vote: Vote::No });
        io.note(Note::Applied { tx, decision, why, balance: bank.balance });
        io.send(COORDINATOR, Message::No { tx });
    }

    fn on_bank_record_durable(&self, bank: &mut Bank, record: &Record, io: &mut Context<'_, Self>) {
        let tx = record.tx();
        match record {
            Record::Prepared { .. } => {
                self.highlight(Line::LogThenVote, io);
                self.vote_yes(bank, tx, io);
            }
            Record::Refused { .. } if !self.has_voting_phase() => {
                self.reply_to_move(bank, tx, Decision::Abort, io);
            }
            Record::Refused { .. } => {
                self.vote_no(bank, tx, io);
                self.answer_waiting_peers(bank, tx, io);
            }
            Record::Commit { .. } => self.on_decision_durable(bank, tx, Decision::Commit, io),
            Record::Abort { .. } => self.on_decision_durable(bank, tx, Decision::Abort, io),
            Record::Moved { .. } => self.reply_to_move(bank, tx, Decision::Commit, io),
            Record::Precommit { .. } => self.send_ready(bank, tx, io),
            Record::Compensated { .. } => io.send(COORDINATOR, Message::Compensated { tx }),
            Record::Released { .. } => io.send(COORDINATOR, Message::Released { tx }),
            Record::Begin { .. }
            | Record::End { .. }
            | Record::Promised { .. }
            | Record::Accepted { .. } => {}
        }
    }

    fn on_decision_durable(
        &self,
        bank: &mut Bank,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        if self.is_enabled(Line::LogThenAck) {
            io.line(Line::LogThenAck);
            io.send(COORDINATOR, Message::Ack { tx, decision });
        }
        self.answer_waiting_peers(bank, tx, io);
    }

    /// Applies a commit. Idempotent: only the first message has an effect, and duplicates are
    /// acknowledged if the COMMIT record is durable.
    pub(crate) fn commit(&self, bank: &mut Bank, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        let Some(change) = bank.held.get(&tx).map(|prepared_tx| prepared_tx.change) else {
            return self.commit_again(bank, tx, why, io);
        };
        io.line(Line::CarryOut);
        if self.skips_rule(Line::LogThenAck, io) {
            io.send(COORDINATOR, Message::Ack { tx, decision: Decision::Commit });
        }
        bank.balance += change;
        bank.log.force(Record::Commit { tx }, io);
        self.finish(bank, tx, Decision::Commit, why, io);
    }

    /// Handles a COMMIT message for a transaction that is not in `held`, usually a duplicate.
    ///
    /// Sends no acknowledgment in three cases: the COMMIT record is not durable yet, the node has
    /// aborted the transaction, or the node does not know the transaction (possible only with a
    /// rule disabled). Without an acknowledgment, the coordinator keeps the transaction open.
    fn commit_again(&self, bank: &mut Bank, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        let decision = Decision::Commit;
        if bank.done.get(&tx) != Some(&decision) {
            return;
        }
        if io.line(Line::OnlyOnce) {
            if bank.decided_durably(tx, decision) {
                io.send(COORDINATOR, Message::Ack { tx, decision });
            }
        } else if let Some(change) = bank.log.prepared(tx) {
            bank.balance += change;
            bank.log.force(Record::Commit { tx }, io);
            io.note(Note::Applied { tx, decision, why, balance: bank.balance });
        }
    }

    pub(crate) fn abort(&self, bank: &mut Bank, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        // Under presumed abort, an abort is neither forced to disk nor acknowledged.
        let (decision, lazy) = (Decision::Abort, self.variant == Variant::PresumedAbort);
        if bank.done.contains_key(&tx) {
            if !lazy && bank.decided_durably(tx, decision) {
                self.highlight(Line::OnlyOnce, io);
                io.send(COORDINATOR, Message::Ack { tx, decision });
            }
            return;
        }
        io.line(Line::CarryOut);
        if !lazy && self.skips_rule(Line::LogThenAck, io) {
            io.send(COORDINATOR, Message::Ack { tx, decision });
        }
        if lazy {
            bank.log.write(Record::Abort { tx })
        } else {
            bank.log.force(Record::Abort { tx }, io)
        }
        self.finish(bank, tx, decision, why, io);
    }

    /// Ends a transaction at this node and passes the lock to the next one in the queue.
    fn finish(
        &self,
        bank: &mut Bank,
        tx: Tx,
        decision: Decision,
        why: Why,
        io: &mut Context<'_, Self>,
    ) {
        for timer in [Timer::Ask(tx), Timer::Silence(tx), Timer::Tally(tx)] {
            if bank.held.contains_key(&tx) {
                io.disarm(timer);
            }
        }
        bank.held.remove(&tx);
        bank.queue.remove(&tx);
        bank.done.insert(tx, decision);
        if bank.lock == Some(tx) {
            bank.lock = None;
        }
        io.note(Note::Applied { tx, decision, why, balance: bank.balance });
        while bank.lock.is_none()
            && let Some((next, waiting)) = bank.queue.pop_first()
        {
            self.validate(bank, next, waiting, io);
        }
    }

    /// Sends the decision on `tx` to the peers that have asked for it. Called once the decision's
    /// record is durable, so that no peer learns a decision that a crash could erase.
    fn answer_waiting_peers(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(decision) = bank.done.get(&tx).copied() else { return };
        let asked: Vec<NodeId> = bank.asked.iter().filter(|(t, _)| *t == tx).map(|a| a.1).collect();
        for who in asked {
            io.line(Line::AnswerPeers);
            bank.asked.remove(&(tx, who));
            io.send(who, Message::of(decision, tx));
        }
    }
}
