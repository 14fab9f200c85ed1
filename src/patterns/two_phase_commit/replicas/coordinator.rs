//! The coordinator's role when its decision is replicated: it proposes COMMIT with the lowest
//! ballot, and notifies the participants once a majority has accepted.

use crate::patterns::two_phase_commit::TwoPhaseCommit;
use crate::patterns::two_phase_commit::algorithm::Line;
use crate::patterns::two_phase_commit::coordinator::{Desk, Phase};
use crate::patterns::two_phase_commit::message::{Message, Timer};
use crate::patterns::two_phase_commit::nodes::COORDINATOR;
use crate::patterns::two_phase_commit::record::{Decision, Log, Record, Tx};
use crate::sim::{Context, NodeId};

/// The ballot of the coordinator. It is the lowest, so nothing can have been accepted before it.
const FIRST_BALLOT: u16 = 0;

impl TwoPhaseCommit {
    /// Proposes COMMIT to all coordinators, once every participant has voted yes.
    pub(crate) fn propose_commit(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        deal.why = deal.commit_reason();
        deal.phase = Phase::Proposing;
        deal.answered.clear();
        io.disarm(Timer::Deadline(tx));
        self.accept(&mut desk.log, (tx, FIRST_BALLOT, Decision::Commit), io);
        self.send_proposal(desk, tx, io);
        if self.skips_rule(Line::ByMajority, io) {
            self.commit_chosen(desk, tx, io);
        }
    }

    /// Sends the proposal to the backups that have not accepted it.
    pub(crate) fn send_proposal(&self, desk: &Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        io.line(Line::SendAccept);
        for who in self.backups().filter(|who| !deal.answered.contains(who)) {
            io.send(who, Message::Accept { tx, ballot: FIRST_BALLOT, decision: Decision::Commit });
        }
        io.arm(Timer::Resend(tx), self.retry);
    }

    pub(crate) fn on_first_ballot_accepted(
        &self,
        desk: &mut Desk,
        (tx, ballot): (Tx, u16),
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        if deal.phase == Phase::Proposing && ballot == FIRST_BALLOT {
            deal.answered.insert(from);
            if deal.answered.len() >= self.majority() {
                self.highlight(Line::ByMajority, io);
                self.commit_chosen(desk, tx, io);
            }
        }
    }

    /// Commits once a majority has accepted, so that any node that takes over will find COMMIT. The
    /// COMMIT record is not forced, because it only saves asking the backups again.
    fn commit_chosen(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        desk.log.write(Record::Commit { tx });
        self.send_decision(desk, tx, Decision::Commit, io);
    }

    /// Handles a Paxos record that became durable at the coordinator. Returns false for any other
    /// record.
    pub(crate) fn on_ballot_record_durable(
        &self,
        desk: &mut Desk,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) -> bool {
        match record {
            Record::Accepted { tx, ballot: FIRST_BALLOT, .. } => {
                self.on_first_ballot_accepted(desk, (*tx, FIRST_BALLOT), COORDINATOR, io);
            }
            Record::Accepted { .. } | Record::Promised { .. } => {
                self.reply_to_proposer(&desk.log, record, io);
            }
            _ => return false,
        }
        true
    }

    /// Replies to the owner of a ballot, once the promise or acceptance is durable and can be
    /// relied on.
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
