//! A participant in a saga, whose step is one debit or credit. A credit is pending, and cannot be
//! spent, until the coordinator releases it. A compensation undoes a step at most once. If it
//! arrives before its step, the step is canceled.
//!
//! The code that applies or rejects a step is in `no_protocol.rs`.

use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::Bank;
use crate::engine::record::{Decision, Log, Record, Tx};
use crate::{TwoPhaseCommit, Variant};
use sim::Context;
use sim::sorted::SortedMap;

/// Returns another transaction that has used the account since `tx` did its step here.
fn dirty_reader(log: &Log, tx: Tx) -> Option<Tx> {
    let is_step = |record: &Record| matches!(record, Record::Moved { .. });
    let mut later = log.records().skip_while(|record| !(is_step(record) && record.tx() == tx));
    let other = later.find(|record| {
        record.tx() != tx && (is_step(record) || matches!(record, Record::Refused { .. }))
    });
    other.map(Record::tx)
}

impl TwoPhaseCommit {
    /// Returns the credits that a compensation may still take back, according to the log.
    pub(crate) fn pending_credits(&self, bank: &Bank) -> SortedMap<Tx, i64> {
        let mut pending = SortedMap::new();
        if self.variant != Variant::Saga || !self.is_enabled(Line::Pending) {
            return pending;
        }
        for record in bank.log.records() {
            match record {
                Record::Moved { tx, change: change @ 1.. } => {
                    pending.insert(*tx, *change);
                }
                Record::Released { tx } | Record::Compensated { tx, .. } => {
                    pending.remove(tx);
                }
                _ => {}
            }
        }
        pending
    }

    /// Returns the balance minus the pending credits.
    pub(crate) fn spendable_balance(&self, bank: &Bank) -> i64 {
        bank.balance - self.pending_credits(bank).values().sum::<i64>()
    }

    /// Reports a saga's credit as pending, unless `Line::Pending` is switched off. Nothing is
    /// stored, because `pending_credits` derives the pending credits from the log.
    pub(crate) fn hold_credit(&self, tx: Tx, change: i64, io: &mut Context<'_, Self>) {
        if self.variant == Variant::Saga && change > 0 && io.line(Line::Pending) {
            io.note(Note::Pending { tx, amount: change });
        }
    }

    /// Undoes this node's step by applying `change`. If the compensation has overtaken its step,
    /// there is nothing to undo, and the step must not be executed when it arrives.
    pub(crate) fn compensate(
        &self,
        bank: &mut Bank,
        tx: Tx,
        change: i64,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnCompensate);
        let change = match bank.done.get(&tx) {
            Some(Decision::Commit) => change,
            None if io.line(Line::UndoDone) => 0,
            Some(Decision::Abort) if io.line(Line::UndoOnce) => {
                if bank.decided_durably(tx, Decision::Abort) {
                    io.send(COORDINATOR, Message::Compensated { tx });
                }
                return;
            }
            _ => change,
        };
        let reader = dirty_reader(&bank.log, tx).filter(|_| change != 0);
        bank.balance += change;
        bank.log.force(Record::Compensated { tx, change }, io);
        bank.done.insert(tx, Decision::Abort);
        io.note(Note::Compensated { tx, change, balance: bank.balance, seen: reader });
    }

    /// Makes a pending credit spendable, once every step is done.
    pub(crate) fn release(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        io.line(Line::OnRelease);
        let released = Record::Released { tx };
        if bank.log.durable().any(|record| *record == released) {
            io.send(COORDINATOR, Message::Released { tx });
        } else if bank.log.records().all(|record| *record != released) {
            bank.log.force(released, io);
            io.note(Note::Released { tx });
        }
    }
}
