//! Crash recovery: what a node does with its log after a restart. The coordinator resumes its
//! unfinished transfers, and normally aborts the undecided ones. A participant rebuilds its balance
//! and its lock. If it is in doubt, it asks for the decision.
//!
//! The coordinator also resends the decision of each unfinished transfer. Some variants recover
//! differently:
//!
//! - With presumed abort, it resumes only committed transfers.
//! - In a saga, it continues an undecided transfer.
//! - With backups, it leaves an undecided transfer to them.
//! - In three-phase commit, it asks the participants if it has logged PRECOMMIT but no decision.

use super::algorithm::Line;
use super::coordinator::{Coordinator, Phase, Transaction};
use super::message::{Message, Note, Timer, Why};
use super::nodes::Boot;
use super::participant::{Bank, PreparedTx, Since, Stage};
use super::record::{Decision, Log, Record, Tx};
use crate::{TwoPhaseCommit, Variant};
use lesson::algorithm::SECOND_OCCURRENCE;
use sim::Context;
use sim::sorted::SortedMap;

// The coordinator.

impl TwoPhaseCommit {
    pub(crate) fn ask_participants(
        &self,
        coordinator: &Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        if transaction.phase == Phase::Asking {
            self.highlight(Line::ReadLog, io);
            for who in transaction.changes.keys() {
                io.send(*who, Message::Ask { tx });
            }
            io.arm(Timer::Ask(tx), self.retry);
        }
    }

    /// Returns the transactions that recovery must finish, each with the phase in which it resumes.
    /// The presumed-abort variant resumes only committed ones, because it treats any transaction
    /// that it does not know as aborted.
    pub(crate) fn open_transactions(&self, log: &Log) -> Vec<(Tx, Transaction)> {
        let records: Vec<&Record> = log.durable().collect();
        let mut open = Vec::new();
        for record in &records {
            let Record::Begin { tx, task, changes } = *record else { continue };
            let mut own_records = records.iter().filter(|record| record.tx() == *tx);
            let decision = own_records.clone().find_map(|record| record.decision());
            if self.variant == Variant::PresumedAbort && decision != Some(Decision::Commit) {
                continue;
            }
            // A replicated coordinator may have proposed COMMIT to its backups before the crash, so
            // it must not abort on its own. A backup determines the outcome.
            if self.is_replicated() && decision.is_none() {
                continue;
            }
            let phase = match decision {
                Some(decision) => Phase::Deciding(decision),
                None if own_records.any(|record| **record == Record::Precommit { tx: *tx }) => {
                    Phase::Asking
                }
                None => Phase::Voting,
            };
            open.push((*tx, Transaction::new(*task, changes.clone(), phase, Why::Logged)));
        }
        open
    }

    /// Resumes the transactions that `open_transactions` finds in the log.
    pub(crate) fn recover_coordinator(
        &self,
        coordinator: &mut Coordinator,
        io: &mut Context<'_, Self>,
    ) {
        let open = self.open_transactions(&coordinator.log);
        if coordinator.boot == Boot::Again {
            io.line(match self.variant {
                Variant::Saga => Line::GoOn,
                _ => Line::ReadLog,
            });
            io.note(Note::Recovered { open: open.len() as u32 });
        }
        let phases: Vec<(Tx, Phase)> =
            open.iter().map(|(tx, transaction)| (*tx, transaction.phase)).collect();
        coordinator.transactions.extend(open);
        for (tx, phase) in phases {
            match phase {
                _ if self.variant == Variant::Saga => self.resume_saga(coordinator, tx, phase, io),
                Phase::Deciding(decision) => self.send_decision(coordinator, tx, decision, io),
                Phase::Asking => self.ask_participants(coordinator, tx, io),
                _ => self.decide(coordinator, tx, Decision::Abort, Why::Recovered, io),
            }
        }
    }
}

// A participant.

impl TwoPhaseCommit {
    /// Rebuilds a participant's state by replaying its log.
    pub(crate) fn replay_log(&self, log: Log) -> Bank {
        let mut bank = Bank { balance: self.balance, ..Bank::default() };
        for record in log.records() {
            let tx = record.tx();
            match record {
                Record::Prepared { change, peers, .. } => {
                    let prepared_tx = PreparedTx::new(*change, peers.clone(), Since::Recovery);
                    bank.held.insert(tx, PreparedTx { stage: Stage::Prepared, ..prepared_tx });
                }
                Record::Precommit { .. } => {
                    if let Some(prepared_tx) = bank.held.get_mut(&tx) {
                        prepared_tx.stage = Stage::Precommitted;
                    }
                }
                Record::Commit { .. } => {
                    // A second COMMIT record finds the transaction no longer in `held`. It applies
                    // the change again only if the `only-once` rule is disabled.
                    let again = || log.prepared(tx).filter(|_| !self.is_enabled(Line::OnlyOnce));
                    let held = bank.held.remove(&tx).map(|prepared_tx| prepared_tx.change);
                    bank.balance += held.or_else(again).unwrap_or(0);
                }
                Record::Abort { .. } => {
                    bank.held.remove(&tx);
                }
                Record::Moved { change, .. } | Record::Compensated { change, .. } => {
                    bank.balance += change;
                }
                Record::Refused { .. }
                | Record::Begin { .. }
                | Record::End { .. }
                | Record::Released { .. }
                | Record::Promised { .. }
                | Record::Accepted { .. } => {}
            }
            if let Some(decision) = record.decision() {
                bank.done.insert(tx, decision);
            }
        }
        if self.is_enabled(Line::Lock) {
            bank.lock = bank.held.keys().next().copied();
        }
        Bank { log, ..bank }
    }

    /// Returns a participant's state after a restart. With the lock-again rule disabled, it forgets
    /// its prepared transactions.
    pub(crate) fn restarted(&self, log: Log) -> Bank {
        let bank = Bank { boot: Boot::Again, ..self.replay_log(log) };
        if self.is_enabled(Line::LockAgain) {
            bank
        } else {
            Bank { lock: None, held: SortedMap::new(), ..bank }
        }
    }

    /// After a restart, a participant in doubt requests the decision immediately.
    pub(crate) fn recover_participant(&self, bank: &mut Bank, io: &mut Context<'_, Self>) {
        if bank.boot == Boot::Again {
            io.note(Note::Recovered { open: bank.held.len() as u32 });
        }
        if !bank.undecided().is_empty() {
            io.line(SECOND_OCCURRENCE.with(Line::LockAgain.into()));
        }
        let open: Vec<Tx> = bank.held.keys().copied().collect();
        for tx in open {
            self.request_decision(bank, tx, io);
        }
    }
}
