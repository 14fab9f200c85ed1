//! The coordinator of a saga. It runs a transfer's steps one at a time, debits first. Credited
//! money stays pending until all steps are done, and is then released for spending. If a step is
//! rejected or times out, the coordinator undoes the steps in reverse order (compensation). It also
//! resends requests and resumes after a restart.

use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::coordinator::{Coordinator, Phase, Transaction};
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::record::{Decision, Record, Tx};
use lesson::algorithm::SECOND_OCCURRENCE;
use sim::{Context, NodeId};

impl Transaction {
    /// Returns the steps of a saga with their changes, debits first.
    pub(crate) fn steps(&self) -> Vec<(NodeId, i64)> {
        let all = self.changes.iter().map(|(who, change)| (*who, *change));
        let (debits, credits): (Vec<_>, Vec<_>) = all.partition(|(_, change)| *change <= 0);
        [debits, credits].concat()
    }

    /// The first step that is not known to be done.
    pub(crate) fn next_step(&self) -> Option<(NodeId, i64)> {
        self.steps().into_iter().find(|(who, _)| !self.yes.contains_key(who))
    }
}

impl Coordinator {
    /// Returns the steps of `tx` to compensate, last step first. Normally these are the steps that
    /// were requested and not rejected.
    ///
    /// If `tx` began before the coordinator's last crash, the coordinator does not know how far the
    /// saga got, so every step is returned. Such a transaction has an id of at most `self.before`.
    fn steps_to_compensate(&self, tx: Tx) -> Vec<(NodeId, i64)> {
        let Some(transaction) = self.transactions.get(&tx) else { return Vec::new() };
        let mut steps = transaction.steps();
        if tx.0 > self.before {
            let open = steps.iter().position(|(who, _)| !transaction.yes.contains_key(who));
            steps.truncate(open.map_or(steps.len(), |at| at + 1));
            steps.retain(|(who, _)| !transaction.no.contains(who));
        }
        steps.reverse();
        steps
    }
}

impl TwoPhaseCommit {
    /// Logs all steps in a BEGIN record. The first step waits until the record is on disk: debited
    /// money is in no account, and only this record says where it must go.
    pub(crate) fn plan_steps(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        io.line(Line::Plan);
        transaction.phase = Phase::Planning;
        let begin =
            Record::Begin { tx, task: transaction.task, changes: transaction.changes.clone() };
        if self.skips_rule(Line::LogThenStep, io) {
            coordinator.log.write(begin);
            self.take_step(coordinator, tx, io);
        } else {
            coordinator.log.force(begin, io)
        }
    }

    /// Starts the next step, or commits if all are done.
    fn take_step(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        transaction.phase = Phase::Stepping;
        if transaction.next_step().is_none() {
            return self.write_outcome(coordinator, tx, Decision::Commit, Why::AllDone, io);
        }
        self.request_step(transaction, tx, io);
        io.arm(Timer::Step(tx), self.vote_timeout);
    }

    fn request_step(&self, transaction: &Transaction, tx: Tx, io: &mut Context<'_, Self>) {
        if let Some((who, change)) = transaction.next_step() {
            io.line(Line::SendStep);
            io.send(who, Message::Move { tx, change });
            io.arm(Timer::Resend(tx), self.retry);
        }
    }

    pub(crate) fn on_step_done(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        balance: i64,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        if transaction.phase == Phase::Stepping && transaction.yes.insert(from, balance).is_none() {
            self.take_step(coordinator, tx, io);
        }
    }

    pub(crate) fn on_step_rejected(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        if transaction.phase == Phase::Stepping {
            transaction.no.insert(from);
            self.abort_saga(coordinator, tx, Why::Rejected(from), io);
        }
    }

    /// Handles a step's timeout. The step may or may not have been done, so it is compensated too.
    pub(crate) fn on_step_timeout(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        if let (Phase::Stepping, Some((who, _))) = (transaction.phase, transaction.next_step()) {
            self.abort_saga(coordinator, tx, Why::NoAnswer(who), io);
        }
    }

    fn abort_saga(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        why: Why,
        io: &mut Context<'_, Self>,
    ) {
        if io.line(Line::TurnBack) {
            return self.write_outcome(coordinator, tx, Decision::Abort, why, io);
        }
        // With `turn-back` disabled, completed steps are never compensated.
        io.note(Note::Verdict { tx, decision: Decision::Abort, why });
        self.close_saga(coordinator, tx, Decision::Abort, io);
    }

    /// Writes the outcome to the log. No node learns it until the record is on disk. Otherwise, the
    /// coordinator could forget a commit in a crash and then compensate a saga that is complete.
    fn write_outcome(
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
        for timer in [Timer::Step(tx), Timer::Resend(tx)] {
            io.disarm(timer);
        }
        match decision {
            Decision::Commit => {
                io.line(Line::AllDone);
                coordinator.log.force(Record::Commit { tx }, io);
            }
            Decision::Abort => coordinator.log.force(Record::Abort { tx }, io),
        }
    }

    pub(crate) fn on_saga_record_durable(
        &self,
        coordinator: &mut Coordinator,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) {
        let tx = record.tx();
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        match transaction.phase {
            Phase::Planning => {
                self.highlight(Line::LogThenStep, io);
                self.take_step(coordinator, tx, io);
            }
            Phase::Deciding(decision) if record.decision() == Some(decision) => {
                self.apply_outcome(coordinator, tx, decision, io);
            }
            _ => {}
        }
    }

    /// Resumes a saga that a restarted coordinator found open in its log.
    pub(crate) fn resume_saga(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        phase: Phase,
        io: &mut Context<'_, Self>,
    ) {
        match phase {
            Phase::Deciding(decision) => self.apply_outcome(coordinator, tx, decision, io),
            _ => self.take_step(coordinator, tx, io),
        }
    }

    /// Acts on the durable outcome: releases the pending credits, or compensates the steps.
    fn apply_outcome(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        io.note(Note::Verdict { tx, decision, why: transaction.why });
        transaction.phase = match decision {
            Decision::Commit => {
                io.line(Line::AllDone);
                Phase::Releasing
            }
            Decision::Abort => Phase::Undoing(0),
        };
        if self.unacknowledged(coordinator, tx).is_empty() {
            return self.close_saga(coordinator, tx, decision, io);
        }
        if !self.skips_rule(Line::RepeatUndo, io) {
            return self.resend_saga(coordinator, tx, io);
        }
        // With `repeat-undo` disabled, each message is sent once and the coordinator forgets the
        // transfer.
        for (who, message) in self.unacknowledged(coordinator, tx) {
            io.send(who, message);
        }
        self.close_saga(coordinator, tx, decision, io);
    }

    /// Returns the nodes that have not acknowledged the outcome, each with the message to send it.
    fn unacknowledged(&self, coordinator: &Coordinator, tx: Tx) -> Vec<(NodeId, Message)> {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return Vec::new() };
        let (steps, undoes) = match transaction.phase {
            Phase::Releasing if self.is_enabled(Line::Pending) => (transaction.steps(), false),
            Phase::Undoing(_) => (coordinator.steps_to_compensate(tx), true),
            _ => return Vec::new(),
        };
        let open = steps
            .into_iter()
            .filter(|(who, change)| (undoes || *change > 0) && !transaction.answered.contains(who));
        let to_send = open.map(|(who, change)| {
            if undoes {
                (who, Message::Compensate { tx, change: -change })
            } else {
                (who, Message::Release { tx })
            }
        });
        to_send.collect()
    }

    /// Sends the messages that the saga is waiting on, for the first time or as a retry: the
    /// current step's request, the unacknowledged releases, or the unacknowledged compensations.
    ///
    /// Compensations are started one at a time. Each call repeats the unanswered ones and also
    /// starts the next one, so a node that is down does not block the compensations at the other
    /// nodes.
    pub(crate) fn resend_saga(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let open = self.unacknowledged(coordinator, tx);
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        let to_send = match transaction.phase {
            Phase::Stepping => return self.request_step(transaction, tx, io),
            Phase::Releasing => open.len(),
            Phase::Undoing(sent) => {
                io.line(Line::SendUndo);
                let sent = (usize::from(sent) + 1).min(transaction.changes.len());
                transaction.phase = Phase::Undoing(sent as u16);
                sent.saturating_sub(transaction.answered.len())
            }
            _ => return,
        };
        for (who, message) in open.into_iter().take(to_send) {
            io.send(who, message);
        }
        io.arm(Timer::Resend(tx), self.retry);
    }

    pub(crate) fn on_saga_ack(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        let (decision, sent) = match transaction.phase {
            Phase::Releasing => (Decision::Commit, u16::MAX),
            Phase::Undoing(sent) => (Decision::Abort, sent),
            _ => return,
        };
        self.highlight(Line::RepeatUndo, io);
        io.line(SECOND_OCCURRENCE);
        let is_new = transaction.answered.insert(from);
        let answered = transaction.answered.len();
        if self.unacknowledged(coordinator, tx).is_empty() {
            self.close_saga(coordinator, tx, decision, io);
        } else if is_new && answered == usize::from(sent) {
            self.resend_saga(coordinator, tx, io);
        }
    }

    /// Ends a saga that has no work left. END is written without an fsync, since no node waits for
    /// it.
    fn close_saga(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        coordinator.log.write(Record::End { tx });
        coordinator.transactions.remove(&tx);
        for timer in [Timer::Step(tx), Timer::Resend(tx)] {
            io.disarm(timer);
        }
        io.note(Note::Ended { tx, decision });
    }
}
