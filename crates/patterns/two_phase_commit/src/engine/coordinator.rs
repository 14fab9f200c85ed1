//! The coordinator, which runs a transfer. It collects the votes, and aborts on a no or a timeout.
//! It logs its decision, and resends it until acknowledged. It answers nodes in doubt, forgets
//! finished transfers, and ignores a transfer from an account to itself. Presumed abort and the
//! precommit round of three-phase commit are here too.
//!
//! To *force* a log record means to write the record and wait for an fsync.
//!
//! Recovery after a crash is in `recovery.rs`.

use super::algorithm::Line;
use super::message::{Command, Message, Note, Timer, Why};
use super::nodes::Boot;
use super::record::{Changes, Decision, Log, Record, Task, Tx};
use crate::{TwoPhaseCommit, Variant};
use lesson::algorithm::SECOND_OCCURRENCE;
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, Input, NodeId};

/// The coordinator's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    /// Whether the coordinator has restarted after a crash.
    pub(crate) boot: Boot,
    /// The write-ahead log.
    pub(crate) log: Log,
    /// The last transaction id issued. It survives a crash, so no id is reused. This models a
    /// coordinator that reserves blocks of ids on disk. The metrics do not count those disk writes.
    pub(crate) numbered: u32,
    /// The last transaction id issued before the current boot. A transaction with an id up to this
    /// one began before the last crash.
    pub(crate) before: u32,
    /// The open transactions. They are kept in memory, so a crash loses them.
    pub(crate) transactions: SortedMap<Tx, Transaction>,
}

/// The coordinator's state for one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    /// The kind of transaction.
    pub(crate) task: Task,
    /// The participants and their balance changes.
    pub(crate) changes: Changes,
    /// The current phase.
    pub(crate) phase: Phase,
    /// The participants that voted yes, with their balances. In a saga or with `protocol=none`, the
    /// participants that have applied their change.
    pub(crate) yes: SortedMap<NodeId, i64>,
    /// The participants that voted no, or that rejected their step of a saga.
    pub(crate) no: SortedSet<NodeId>,
    /// The nodes that have replied in the current phase.
    pub(crate) answered: SortedSet<NodeId>,
    /// The reason for the decision.
    pub(crate) why: Why,
}

/// The phase of a transaction at its coordinator.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// Waiting for votes.
    Voting,
    /// Three-phase: sending PRECOMMIT to every participant.
    Readying,
    /// Forcing the decision to disk.
    Deciding(Decision),
    /// Sending the decision, which is durable.
    Telling(Decision),
    /// Three-phase: asking the participants for their decision after a restart.
    Asking,
    /// With `protocol=none`, and for audits under a saga: sending the debits.
    Debiting,
    /// With `protocol=none`: sending the credits.
    Crediting,
    /// Saga: forcing the list of steps to disk.
    Planning,
    /// Saga: executing the steps one at a time.
    Stepping,
    /// Saga: every step is done, and the pending credits are being released.
    Releasing,
    /// Saga: compensating the steps. Holds the number of compensations sent so far.
    Undoing(u16),
    /// With several coordinators: waiting for a majority of them to accept COMMIT.
    Proposing,
}

impl Coordinator {
    /// Returns the durable decision on `tx`. A decision that is not yet on disk does not count.
    pub(crate) fn decision(&self, tx: Tx) -> Option<Decision> {
        let own_records = self.log.durable().filter(|record| record.tx() == tx);
        own_records.filter_map(Record::decision).next()
    }
}

impl Transaction {
    pub(crate) fn new(task: Task, changes: Changes, phase: Phase, why: Why) -> Transaction {
        Transaction {
            task,
            changes,
            phase,
            yes: SortedMap::new(),
            no: SortedSet::new(),
            answered: SortedSet::new(),
            why,
        }
    }

    /// Whether every participant has voted yes.
    pub(crate) fn all_yes(&self) -> bool {
        self.changes.keys().all(|who| self.yes.contains_key(who))
    }

    /// Returns the reason to commit, based on the votes received.
    pub(crate) fn commit_reason(&self) -> Why {
        if self.all_yes() {
            Why::AllYes
        } else {
            Why::SomeYes { had: self.yes.len() as u16, of: self.changes.len() as u16 }
        }
    }

    /// Returns the participants that need the decision: all except those that voted no and so
    /// aborted on their own.
    fn recipients(&self) -> impl Iterator<Item = NodeId> {
        self.changes.keys().copied().filter(|who| !self.no.contains(who))
    }
}

impl TwoPhaseCommit {
    pub(crate) fn step_coordinator(
        &self,
        coordinator: &mut Coordinator,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        if !matches!(input, Input::Fsynced(_)) {
            coordinator.log.drop_removed();
        }
        match input {
            Input::Boot => self.recover_coordinator(coordinator, io),
            Input::Command(command) => self.begin(coordinator, &command, io),
            Input::Message { from, message } => {
                self.coordinator_receive(coordinator, from, message, io)
            }
            Input::Timer(Timer::Deadline(tx)) => self.on_vote_timeout(coordinator, tx, io),
            Input::Timer(Timer::Resend(tx)) => self.on_resend_timer(coordinator, tx, io),
            Input::Timer(Timer::Tally(tx)) => self.finish_precommit(coordinator, tx, io),
            Input::Timer(Timer::Ask(tx)) => self.ask_participants(coordinator, tx, io),
            Input::Timer(Timer::Step(tx)) => self.on_step_timeout(coordinator, tx, io),
            Input::Timer(Timer::Silence(_)) => {}
            Input::Fsynced(token) => {
                for record in coordinator.log.forced(token) {
                    self.on_coordinator_record_durable(coordinator, &record, io);
                }
                coordinator.log.forget(|record| self.allows_forgetting(record));
            }
        }
    }

    /// Whether this durable record lets the coordinator forget its transaction. An END record
    /// allows it, because every recipient has the decision on disk and will not ask again. Under
    /// presumed abort, an ABORT record allows it too, because a missing decision also means abort.
    fn allows_forgetting(&self, record: &Record) -> bool {
        match record {
            // A backup that takes over may still ask for the record.
            _ if self.is_replicated() => false,
            Record::End { .. } => true,
            Record::Abort { .. } => self.variant == Variant::PresumedAbort,
            _ => false,
        }
    }

    fn begin(&self, coordinator: &mut Coordinator, command: &Command, io: &mut Context<'_, Self>) {
        io.line(Line::OnTransfer);
        if let Command::Transfer { from, to, .. } = command
            && from == to
        {
            return io.note(Note::Pointless { bank: *from });
        }
        coordinator.numbered += 1;
        let tx = Tx(coordinator.numbered);
        let (task, changes) = self.changes(command);
        io.note(Note::Begun { tx, task, changes: changes.clone() });
        coordinator
            .transactions
            .insert(tx, Transaction::new(task, changes.clone(), Phase::Voting, Why::AllYes));
        match (self.variant, task) {
            (Variant::None, _) | (Variant::Saga, Task::Audit) => {
                return self.debit(coordinator, tx, io);
            }
            (Variant::Saga, Task::Transfer) => return self.plan_steps(coordinator, tx, io),
            _ => {}
        }
        io.line(Line::SendPrepare);
        let peers: Vec<NodeId> = changes.keys().copied().collect();
        coordinator.log.write(Record::Begin { tx, task, changes: changes.clone() });
        for (who, change) in changes {
            io.send(who, Message::Prepare { tx, change, peers: peers.clone() });
        }
        io.arm(Timer::Deadline(tx), self.vote_timeout);
    }

    fn coordinator_receive(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Yes { tx, balance } => self.on_yes_vote(coordinator, tx, from, balance, io),
            Message::No { tx } => self.on_no_vote(coordinator, tx, from, io),
            Message::Ack { tx, decision } => self.on_ack(coordinator, tx, decision, from, io),
            Message::Ask { tx } => self.answer_decision_request(coordinator, tx, from, io),
            Message::Ready { tx } => {
                let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
                if transaction.phase == Phase::Readying {
                    io.line(Line::AllReady);
                    transaction.answered.insert(from);
                    if transaction.answered.len() == transaction.changes.len() {
                        self.finish_precommit(coordinator, tx, io);
                    }
                }
            }
            // A backup or, in three-phase commit, the participants have decided without the
            // coordinator.
            Message::Commit { tx } => {
                self.adopt_decision(coordinator, tx, Decision::Commit, from, io)
            }
            Message::Abort { tx } => {
                self.adopt_decision(coordinator, tx, Decision::Abort, from, io)
            }
            Message::Moved { tx, balance } => {
                match coordinator.transactions.get(&tx).map(|transaction| transaction.phase) {
                    Some(Phase::Debiting | Phase::Crediting) => {
                        self.on_moved(coordinator, tx, from, balance, io);
                    }
                    _ => self.on_step_done(coordinator, tx, from, balance, io),
                }
            }
            Message::Refused { tx } => {
                match coordinator.transactions.get(&tx).map(|transaction| transaction.phase) {
                    Some(Phase::Debiting | Phase::Crediting) => {
                        self.on_debit_refused(coordinator, tx, io)
                    }
                    _ => self.on_step_rejected(coordinator, tx, from, io),
                }
            }
            Message::Compensated { tx } | Message::Released { tx } => {
                self.on_saga_ack(coordinator, tx, from, io);
            }
            Message::Ballot { tx, ballot } => self.promise(&mut coordinator.log, tx, ballot, io),
            Message::Accept { tx, ballot, decision } => {
                self.accept(&mut coordinator.log, (tx, ballot, decision), io);
            }
            Message::Accepted { tx, ballot } => {
                self.on_first_ballot_accepted(coordinator, (tx, ballot), from, io);
            }
            Message::Prepare { .. }
            | Message::Promise { .. }
            | Message::Uncertain { .. }
            | Message::Precommit { .. }
            | Message::Move { .. }
            | Message::Compensate { .. }
            | Message::Release { .. } => {}
        }
    }

    /// Handles a yes vote. A vote for a transaction that is no longer open is normally ignored,
    /// because the participants have already been sent the decision. The exception is a transaction
    /// that began before the last crash: a late vote for it is treated as a request for the
    /// decision.
    fn on_yes_vote(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        balance: i64,
        io: &mut Context<'_, Self>,
    ) {
        if tx.0 <= coordinator.before && !coordinator.transactions.contains_key(&tx) {
            return self.answer_decision_request(coordinator, tx, from, io);
        }
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        if transaction.phase != Phase::Voting {
            return;
        }
        transaction.yes.insert(from, balance);
        let is_enough = if io.line(Line::AllVotes) {
            transaction.all_yes()
        } else {
            // With the rule disabled, half of the votes suffice.
            transaction.yes.len() * 2 >= transaction.changes.len()
        };
        if !is_enough {
            return;
        }
        io.disarm(Timer::Deadline(tx));
        match self.variant {
            Variant::ThreePhase => {
                transaction.phase = Phase::Readying;
                coordinator.log.force(Record::Precommit { tx }, io);
            }
            _ => self.decide_commit(coordinator, tx, io),
        }
    }

    fn on_no_vote(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        transaction.no.insert(from);
        if transaction.phase != Phase::Voting {
            // A participant that voted no has already aborted, so its vote counts as an
            // acknowledgment.
            self.on_ack(coordinator, tx, Decision::Abort, from, io);
        } else if io.line(Line::VoteTimeout) {
            // One line of the pseudocode covers both a NO and a timeout.
            self.decide(coordinator, tx, Decision::Abort, Why::Refused(from), io);
        }
    }

    /// Aborts a transaction whose votes did not all arrive in time.
    fn on_vote_timeout(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        if transaction.phase == Phase::Voting && io.line(Line::VoteTimeout) {
            let (received, of) = (transaction.yes.len() as u16, transaction.changes.len() as u16);
            let why = Why::TimedOut { had: received, of, waited: self.vote_timeout };
            self.decide(coordinator, tx, Decision::Abort, why, io);
        }
    }

    /// Decides to commit, once the votes are in. The forced COMMIT record is the commit point: no
    /// node learns the decision before it is durable. A coordinator with backups proposes COMMIT to
    /// them instead.
    fn decide_commit(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        if self.is_replicated() {
            return self.propose_commit(coordinator, tx, io);
        }
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        let why = transaction.commit_reason();
        self.decide(coordinator, tx, Decision::Commit, why, io);
        if self.skips_rule(Line::CommitPoint, io) {
            self.send_decision(coordinator, tx, Decision::Commit, io);
        }
    }

    /// Logs the decision. Presumed abort does not force an ABORT record, since a missing decision
    /// also means abort.
    pub(crate) fn decide(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        decision: Decision,
        why: Why,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        transaction.why = why;
        transaction.phase = Phase::Deciding(decision);
        for timer in [Timer::Deadline(tx), Timer::Ask(tx), Timer::Tally(tx)] {
            io.disarm(timer);
        }
        match (decision, self.variant) {
            (Decision::Abort, Variant::PresumedAbort) => {
                coordinator.log.write(Record::Abort { tx });
                io.note(Note::Verdict { tx, decision, why });
                for who in transaction.recipients() {
                    io.send(who, Message::Abort { tx });
                }
                coordinator.transactions.remove(&tx);
            }
            (Decision::Commit, _) => {
                io.line(Line::WriteDecision);
                coordinator.log.force(Record::Commit { tx }, io);
            }
            (Decision::Abort, _) => {
                io.line(SECOND_OCCURRENCE.with(Line::WriteDecision.into()));
                coordinator.log.force(Record::Abort { tx }, io);
            }
        }
    }

    fn on_coordinator_record_durable(
        &self,
        coordinator: &mut Coordinator,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) {
        if self.on_ballot_record_durable(coordinator, record, io) {
            return;
        }
        let tx = record.tx();
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        match (record, transaction.phase) {
            _ if self.variant == Variant::Saga => {
                self.on_saga_record_durable(coordinator, record, io)
            }
            (Record::Precommit { .. }, Phase::Readying) => {
                self.highlight(Line::AllVotes, io);
                io.line(SECOND_OCCURRENCE);
                for who in transaction.changes.keys() {
                    io.send(*who, Message::Precommit { tx });
                }
                io.arm(Timer::Tally(tx), self.retry);
            }
            (_, Phase::Deciding(decision)) if record.decision() == Some(decision) => {
                self.highlight(Line::CommitPoint, io);
                self.send_decision(coordinator, tx, decision, io);
            }
            _ => {}
        }
    }

    /// Three-phase: ends the precommit phase and commits. A participant that has not replied READY
    /// is presumed to have failed, and will ask for the decision after it restarts.
    fn finish_precommit(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        if coordinator
            .transactions
            .get(&tx)
            .is_some_and(|transaction| transaction.phase == Phase::Readying)
        {
            io.line(Line::AllReady);
            self.decide_commit(coordinator, tx, io);
        }
    }

    /// Sends the decision, and arms a timer to resend it until every participant has acknowledged
    /// it.
    pub(crate) fn send_decision(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        io.line(Line::SendDecision);
        if decision == Decision::Abort {
            io.line(SECOND_OCCURRENCE);
        }
        transaction.phase = Phase::Telling(decision);
        transaction.answered.clear();
        io.note(Note::Verdict { tx, decision, why: transaction.why });
        if (transaction.task, decision) == (Task::Audit, Decision::Commit) && transaction.all_yes()
        {
            io.note(Note::Audited { tx, sum: transaction.yes.values().sum() });
        }
        for who in transaction.recipients() {
            io.send(who, Message::of(decision, tx));
        }
        io.arm(Timer::Resend(tx), self.retry);
        self.end_if_all_acked(coordinator, tx, io);
    }

    fn on_resend_timer(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        match transaction.phase {
            Phase::Telling(decision) if io.line(Line::SendAgain) => {
                for who in
                    transaction.recipients().filter(|who| !transaction.answered.contains(who))
                {
                    io.send(who, Message::of(decision, tx));
                }
                io.arm(Timer::Resend(tx), self.retry);
            }
            Phase::Debiting | Phase::Crediting => {
                io.line(Line::RepeatMove);
                self.send_moves(coordinator, tx, io);
            }
            Phase::Proposing => self.send_proposal(coordinator, tx, io),
            _ => self.resend_saga(coordinator, tx, io),
        }
    }

    /// Handles an acknowledgment. It counts only if it is for the decision that the coordinator is
    /// sending. A participant can reach another decision in three-phase commit, or if a rule is
    /// off.
    fn on_ack(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        acked: Decision,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        if transaction.phase == Phase::Telling(acked) {
            self.highlight(Line::SendAgain, io);
            io.line(SECOND_OCCURRENCE);
            transaction.answered.insert(from);
            self.end_if_all_acked(coordinator, tx, io);
        }
    }

    /// Writes END once all acknowledgments are in. The record is not forced, since no node waits
    /// for it.
    fn end_if_all_acked(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        let Phase::Telling(decision) = transaction.phase else { return };
        if transaction.recipients().all(|who| transaction.answered.contains(&who)) {
            coordinator.log.write(Record::End { tx });
            coordinator.transactions.remove(&tx);
            io.disarm(Timer::Resend(tx));
            io.note(Note::Ended { tx, decision });
        }
    }

    /// Answers a decision request. An undecided transaction gets no answer. A transaction that is
    /// not in the log is presumed aborted, unless the coordinator has backups.
    ///
    /// Presuming an abort is safe. A COMMIT record can be missing for only two reasons. If it was
    /// never durable, the transaction did not commit. If it was removed from the log, every yes
    /// voter already had the decision on disk and will ignore a stale answer.
    fn answer_decision_request(
        &self,
        coordinator: &Coordinator,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnQuestion);
        let decision = match coordinator.transactions.get(&tx).map(|transaction| transaction.phase)
        {
            Some(Phase::Telling(decision)) => Some(decision),
            Some(_) => None,
            // A decision missing from this log may be in the backups' logs.
            None if self.is_replicated() => coordinator.log.decided(tx),
            None => {
                let presumed = || io.line(Line::PresumeAbort).then_some(Decision::Abort);
                coordinator.decision(tx).or_else(presumed)
            }
        };
        if let Some(decision) = decision {
            io.send(from, Message::of(decision, tx));
        }
    }

    /// Adopts a decision that was made without the coordinator: by the participants in three-phase
    /// commit, or by a backup.
    fn adopt_decision(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        decision: Decision,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        match transaction.phase {
            Phase::Voting | Phase::Readying | Phase::Asking | Phase::Proposing => {
                self.decide(coordinator, tx, decision, Why::Told(from), io);
            }
            // A participant's ABORT counts as an acknowledgment even if it is not durable, because
            // a forgotten transaction is presumed aborted. A COMMIT does not count: only an ACK
            // proves that a commit is durable.
            Phase::Telling(Decision::Abort) => self.on_ack(coordinator, tx, decision, from, io),
            _ => {}
        }
    }
}
