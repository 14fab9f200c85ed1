//! The main coordinator's role in Paxos, which replicates its decision to the backups. It proposes
//! COMMIT, and notifies the participants once a majority of all coordinators, counting itself, has
//! accepted.

use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::coordinator::{Coordinator, Phase};
use crate::engine::message::{Message, Timer};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Log, Record, Tx};
use sim::{Context, NodeId};

/// The coordinator's ballot. It is the lowest, so nothing can have been accepted under an earlier
/// ballot, and the coordinator can skip Paxos phase 1.
const FIRST_BALLOT: u16 = 0;

impl TwoPhaseCommit {
    /// Proposes COMMIT to all coordinators, once every participant has voted yes.
    pub(crate) fn propose_commit(
        &self,
        coordinator: &mut Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        transaction.why = transaction.commit_reason();
        transaction.phase = Phase::Proposing;
        transaction.answered.clear();
        io.disarm(Timer::Deadline(tx));
        self.accept(&mut coordinator.log, (tx, FIRST_BALLOT, Decision::Commit), io);
        self.send_proposal(coordinator, tx, io);
        if self.skips_rule(Line::ByMajority, io) {
            self.commit_chosen(coordinator, tx, io);
        }
    }

    /// Sends the proposal to the backups that have not accepted it.
    pub(crate) fn send_proposal(
        &self,
        coordinator: &Coordinator,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get(&tx) else { return };
        io.line(Line::SendAccept);
        for who in self.backups().filter(|who| !transaction.answered.contains(who)) {
            io.send(who, Message::Accept { tx, ballot: FIRST_BALLOT, decision: Decision::Commit });
        }
        io.arm(Timer::Resend(tx), self.retry);
    }

    pub(crate) fn on_first_ballot_accepted(
        &self,
        coordinator: &mut Coordinator,
        (tx, ballot): (Tx, u16),
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(transaction) = coordinator.transactions.get_mut(&tx) else { return };
        if transaction.phase == Phase::Proposing && ballot == FIRST_BALLOT {
            transaction.answered.insert(from);
            if transaction.answered.len() >= self.majority() {
                self.highlight(Line::ByMajority, io);
                self.commit_chosen(coordinator, tx, io);
            }
        }
    }

    /// Commits without an fsync, because the COMMIT record only saves asking the backups again.
    /// With the `ByMajority` rule on, a majority has already accepted COMMIT. Any node that takes
    /// over will find it there.
    fn commit_chosen(&self, coordinator: &mut Coordinator, tx: Tx, io: &mut Context<'_, Self>) {
        coordinator.log.write(Record::Commit { tx });
        self.send_decision(coordinator, tx, Decision::Commit, io);
    }

    /// Handles a Paxos record that became durable at the coordinator. Returns false for any other
    /// record.
    pub(crate) fn on_ballot_record_durable(
        &self,
        coordinator: &mut Coordinator,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) -> bool {
        match record {
            Record::Accepted { tx, ballot: FIRST_BALLOT, .. } => {
                self.on_first_ballot_accepted(coordinator, (*tx, FIRST_BALLOT), COORDINATOR, io);
            }
            Record::Accepted { .. } | Record::Promised { .. } => {
                self.reply_to_proposer(&coordinator.log, record, io);
            }
            _ => return false,
        }
        true
    }

    /// Sends the reply for a PROMISED or ACCEPTED record to the node that owns the ballot. Called
    /// once the record is durable, so that the proposer can rely on the reply.
    pub(crate) fn reply_to_proposer(&self, log: &Log, record: &Record, io: &mut Context<'_, Self>) {
        match record {
            Record::Promised { tx, ballot } => self.send_promise(log, *tx, *ballot, io),
            Record::Accepted { tx, ballot, .. } => {
                io.send(self.owner(*ballot), Message::Accepted { tx: *tx, ballot: *ballot });
            }
            _ => {}
        }
    }
}
