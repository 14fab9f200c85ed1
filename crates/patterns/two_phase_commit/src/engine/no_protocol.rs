//! Transfers without a commit protocol (`protocol=none`): the coordinator sends the debits, waits
//! for the replies, and then sends the credits. A node applies each one, or rejects a debit for
//! lack of money. A saga's participants handle their steps with the same code.
//!
//! The coordinator logs nothing, so a crash between the debits and the credits loses the money in
//! transit.
//!
//! A saga's audits use this coordinator too. An audit only reads and sums the balances, so losing
//! one in a crash does no harm.

use super::algorithm::Line;
use super::coordinator::{Coordinator, Phase};
use super::message::{Message, Note, Timer};
use super::nodes::COORDINATOR;
use super::participant::Bank;
use super::record::{Decision, Record, Task, Tx};
use crate::{TwoPhaseCommit, Variant};
use lesson::algorithm::SECOND_OCCURRENCE;
use sim::sorted::SortedSet;
use sim::{Context, NodeId};

impl Phase {
    /// Whether the balance change `change` is sent in this phase. An audit's changes are zero, and
    /// are sent with the debits.
    pub(crate) fn sends_change(self, change: i64) -> bool {
        match self {
            Phase::Debiting => change <= 0,
            Phase::Crediting => change > 0,
            _ => false,
        }
    }
}

impl TwoPhaseCommit {
    /// Starts the transaction by sending all debits.
    pub(crate) fn debit(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        io.line(match self.variant {
            Variant::Saga => Line::SendStep,
            _ => Line::SendDebit,
        });
        if transaction.task == Task::Audit {
            io.line(SECOND_OCCURRENCE);
        }
        transaction.phase = Phase::Debiting;
        self.send_moves(coordinator, tx, io);
    }

    /// Sends or resends this phase's changes to the nodes that have not replied.
    pub(crate) fn send_moves(&self, coordinator: &Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        let transaction = &coordinator.transactions[&tx];
        for (who, change) in &transaction.changes {
            if transaction.phase.sends_change(*change) && !transaction.answered.contains(who) {
                io.send(*who, Message::Move { tx, change: *change });
            }
        }
        io.arm(Timer::Resend(tx), self.retry);
    }

    /// Handles a completed debit or credit. The credits start once all debits are done.
    pub(crate) fn on_moved(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        from: NodeId,
        balance: i64,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        transaction.answered.insert(from);
        transaction.yes.insert(from, balance);
        let is_outstanding = |phase: Phase, answered: &SortedSet<NodeId>| {
            let mut changes = transaction.changes.iter();
            changes.any(|(who, change)| phase.sends_change(*change) && !answered.contains(who))
        };
        if is_outstanding(transaction.phase, &transaction.answered) {
            return;
        }
        if transaction.phase == Phase::Debiting
            && is_outstanding(Phase::Crediting, &transaction.answered)
        {
            io.line(Line::SendCredit);
            transaction.phase = Phase::Crediting;
            return self.send_moves(coordinator, tx, io);
        }
        if transaction.task == Task::Audit {
            io.note(Note::Audited { tx, sum: transaction.yes.values().sum() });
        }
        coordinator.transactions.remove(&tx);
        io.disarm(Timer::Resend(tx));
        io.note(Note::Ended { tx, decision: Decision::Commit });
    }

    /// Handles a refused debit. Nothing has changed yet, so the transaction is dropped.
    pub(crate) fn on_debit_refused(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        if coordinator.transactions.remove(&tx).is_some() {
            io.disarm(Timer::Resend(tx));
            io.note(Note::Denied { tx });
        }
    }

    /// Returns the pseudocode lines that handle a debit or credit without a vote. In order, they
    /// reject the change, apply it, and reply.
    fn move_lines(&self) -> [Line; 3] {
        match self.variant {
            Variant::Saga => [Line::RejectStep, Line::DoStep, Line::StepDone],
            _ => [Line::RejectDebit, Line::ChangeOnce, Line::SendDone],
        }
    }

    /// Applies a change at most once, and replies when its record is durable.
    pub(crate) fn apply_move(
        &self,
        bank: &mut Bank,
        tx: Tx,
        change: i64,
        io: &mut Context<'_, Self>,
    ) {
        let [reject, change_once, _] = self.move_lines();
        if let Some(outcome) = bank.done.get(&tx) {
            if bank.log.newest_durable().any(|record| record.tx() == tx) {
                self.reply_to_move(bank, tx, *outcome, io);
            }
        } else if change < 0 && self.spendable_balance(bank) + change < 0 {
            io.line(reject);
            bank.log.force(Record::Refused { tx }, io);
            bank.done.insert(tx, Decision::Abort);
        } else {
            io.line(change_once);
            if change == 0 {
                io.line(SECOND_OCCURRENCE);
            }
            bank.log.force(Record::Moved { tx, change }, io);
            bank.balance += change;
            bank.done.insert(tx, Decision::Commit);
            io.note(Note::Moved { tx, change, balance: bank.balance });
            self.hold_credit(tx, change, io);
        }
    }

    /// Replies to a debit or credit. Its record is durable, so the coordinator can rely on the
    /// reply.
    pub(crate) fn reply_to_move(
        &self,
        bank: &Bank,
        tx: Tx,
        outcome: Decision,
        io: &mut Context<'_, Self>,
    ) {
        let [reject, _, done_line] = self.move_lines();
        let (line, answer) = match outcome {
            Decision::Commit => {
                let read = balance_read(bank, tx);
                if read.is_some() {
                    io.line(SECOND_OCCURRENCE);
                }
                (done_line, Message::Moved { tx, balance: read.unwrap_or(bank.balance) })
            }
            Decision::Abort => (reject, Message::Refused { tx }),
        };
        io.line(line);
        io.send(COORDINATOR, answer);
    }
}

/// Returns the balance that the audit `tx` read, or `None` if `tx` is not an audit. Takes back the
/// changes that the log records after that read.
fn balance_read(bank: &Bank, tx: Tx) -> Option<i64> {
    let mut balance = bank.balance;
    for (_, line, _) in bank.log.lines().rev() {
        match line.record {
            Record::Moved { tx: own, change } if own == tx => {
                return (change == 0).then_some(balance);
            }
            Record::Moved { change, .. } | Record::Compensated { change, .. } => balance -= change,
            _ => {}
        }
    }
    None
}
