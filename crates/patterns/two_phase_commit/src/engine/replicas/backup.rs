//! A backup coordinator, which takes over when the main coordinator does not answer. This file
//! decides how long each backup waits for its turn, when it retries, and which ballot and decision
//! it proposes.
//!
//! Normally a backup only stores the coordinator's decisions, as a Paxos acceptor. A ballot is the
//! number of one attempt to decide.
//!
//! A participant that has voted yes and is still waiting may ask a backup for the decision. If the
//! backup does not know the decision, it takes over as a Paxos proposer. The backup first asks the
//! other coordinators what they have accepted. It proposes the reported decision with the highest
//! ballot, or ABORT if none was reported. The decision is final once a majority accepts the
//! proposal.

use super::{Backup, Proposer};
use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::nodes::{Boot, COORDINATOR};
use crate::engine::record::{Decision, Record, Tx};
use sim::{Context, Input, NodeId, Span};

impl TwoPhaseCommit {
    pub(crate) fn step_backup(
        &self,
        backup: &mut Backup,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if backup.boot == Boot::Again => io.note(Note::Recovered { open: 0 }),
            Input::Boot | Input::Command(_) => {}
            Input::Message { from, message } => self.backup_receive(backup, from, message, io),
            // `Silence`: it is this backup's turn to take over. `Resend`: its previous attempt has
            // stalled, because other nodes have crashed or a higher ballot won.
            Input::Timer(Timer::Silence(tx) | Timer::Resend(tx)) => {
                self.start_ballot(backup, tx, io)
            }
            Input::Timer(_) => {}
            Input::Fsynced(token) => {
                for record in backup.log.forced(token) {
                    self.on_backup_record_durable(backup, &record, io);
                }
            }
        }
    }

    fn backup_receive(
        &self,
        backup: &mut Backup,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        if let Message::Ballot { tx, .. } | Message::Accept { tx, .. } = message
            && let Some(decision) = backup.log.decided(tx)
        {
            return io.send(from, Message::of(decision, tx));
        }
        match message {
            Message::Ask { tx } => self.on_decision_request(backup, tx, from, io),
            Message::Ballot { tx, ballot } => self.promise(&mut backup.log, tx, ballot, io),
            Message::Promise { tx, ballot, had: last_accepted } => {
                self.on_promise(backup, (tx, ballot), last_accepted, from, io);
            }
            Message::Accept { tx, ballot, decision } => {
                self.accept(&mut backup.log, (tx, ballot, decision), io);
            }
            Message::Accepted { tx, ballot } => self.on_accepted(backup, tx, ballot, from, io),
            Message::Commit { tx } => self.on_decision(backup, tx, Decision::Commit, from, io),
            Message::Abort { tx } => self.on_decision(backup, tx, Decision::Abort, from, io),
            _ => {}
        }
    }

    /// Handles a decision request from a participant that got no answer from the coordinator. A
    /// backup that does not know the decision takes over. The first backup does so at once, and
    /// each further backup waits longer. This keeps them from outbidding each other repeatedly
    /// (dueling proposers).
    fn on_decision_request(
        &self,
        backup: &mut Backup,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        if let Some(decision) = backup.log.decided(tx) {
            return io.send(from, Message::of(decision, tx));
        }
        let is_new = !backup.leads.contains_key(&tx);
        backup.leads.entry(tx).or_default().asked.insert(from);
        let rank = u64::from(io.me().0 - self.participants - 1);
        match (is_new, rank) {
            (false, _) => {}
            (true, 0) => self.start_ballot(backup, tx, io),
            (true, _) => io.arm(Timer::Silence(tx), Span(self.retry.0 * 2 * rank)),
        }
    }

    /// Takes over with a ballot higher than any that this node has seen.
    fn start_ballot(&self, backup: &mut Backup, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(proposer) = backup.leads.get_mut(&tx) else { return };
        let rank = io.me().0 - self.participants;
        let seen = backup.log.promised(tx);
        // No two coordinators may use the same ballot, so each uses only those that equal its rank
        // modulo the number of coordinators.
        let mut ballot = seen - seen % self.coordinators + rank;
        if ballot <= seen {
            ballot += self.coordinators;
        }
        *proposer =
            Proposer { asked: std::mem::take(&mut proposer.asked), ballot, ..Proposer::default() };
        io.line(Line::TakeLead);
        io.note(Note::TakesOver { tx });
        io.arm(Timer::Resend(tx), self.ballot_timeout());
        if !io.line(Line::AskMajority) {
            // With the rule disabled, the backup consults only its own log.
            let own = backup.log.accepted(tx).map_or(Decision::Abort, |(_, decision)| decision);
            return self.propose(backup, tx, own, io);
        }
        for who in self.other_coordinators(io.me()) {
            io.send(who, Message::Ballot { tx, ballot });
        }
        backup.log.force(Record::Promised { tx, ballot }, io);
    }

    /// Returns the time after which a backup retries with a higher ballot. It is longer than the
    /// two Paxos phases, each of which takes a round trip and an fsync.
    fn ballot_timeout(&self) -> Span {
        Span(self.retry.0 * 2)
    }

    fn other_coordinators(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        std::iter::once(COORDINATOR).chain(self.backups()).filter(move |who| *who != me)
    }

    fn on_promise(
        &self,
        backup: &mut Backup,
        (tx, ballot): (Tx, u16),
        last_accepted: Option<(u16, Decision)>,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(proposer) = backup.leads.get_mut(&tx) else { return };
        if proposer.ballot != ballot || proposer.choice.is_some() {
            return;
        }
        proposer.promised.insert(from);
        proposer.found = proposer.found.max(last_accepted);
        if proposer.promised.len() >= self.majority() {
            // Any two majorities share a node. So if a majority has accepted a decision, at least
            // one of these promises reports it. If none reports a decision, it is safe to abort.
            let choice = proposer.found.map_or(Decision::Abort, |(_, decision)| decision);
            self.propose(backup, tx, choice, io);
        }
    }

    fn propose(&self, backup: &mut Backup, tx: Tx, decision: Decision, io: &mut Context<'_, Self>) {
        let Some(proposer) = backup.leads.get_mut(&tx) else { return };
        io.line(Line::ProposeFound);
        proposer.choice = Some(decision);
        let ballot = proposer.ballot;
        for who in self.other_coordinators(io.me()) {
            io.send(who, Message::Accept { tx, ballot, decision });
        }
        self.accept(&mut backup.log, (tx, ballot, decision), io);
    }

    fn on_accepted(
        &self,
        backup: &mut Backup,
        tx: Tx,
        ballot: u16,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(proposer) = backup.leads.get_mut(&tx) else { return };
        let (true, Some(decision)) = (proposer.ballot == ballot, proposer.choice) else { return };
        proposer.accepted.insert(from);
        if proposer.accepted.len() >= self.majority() {
            io.note(Note::Verdict { tx, decision, why: Why::Majority });
            for who in self.other_coordinators(io.me()) {
                io.send(who, Message::of(decision, tx));
            }
            self.finish_takeover(backup, tx, decision, io);
        }
    }

    /// Records a decision that another node has reported.
    fn on_decision(
        &self,
        backup: &mut Backup,
        tx: Tx,
        decision: Decision,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        if backup.log.decided(tx).is_none() {
            io.note(Note::Verdict { tx, decision, why: Why::Told(from) });
            self.finish_takeover(backup, tx, decision, io);
        }
    }

    /// Logs the final decision and sends it to the participants that asked. The record needs no
    /// fsync: if a crash loses it, another ballot finds the same decision.
    fn finish_takeover(
        &self,
        backup: &mut Backup,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        backup.log.write(match decision {
            Decision::Commit => Record::Commit { tx },
            Decision::Abort => Record::Abort { tx },
        });
        let Some(proposer) = backup.leads.remove(&tx) else { return };
        for who in proposer.asked.iter() {
            io.send(*who, Message::of(decision, tx));
        }
        for timer in [Timer::Silence(tx), Timer::Resend(tx)] {
            io.disarm(timer);
        }
    }

    fn on_backup_record_durable(
        &self,
        backup: &mut Backup,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) {
        let me = io.me();
        match record {
            Record::Promised { tx, ballot } if self.owner(*ballot) == me => {
                let last_accepted = backup.log.accepted(*tx);
                self.on_promise(backup, (*tx, *ballot), last_accepted, me, io);
            }
            Record::Accepted { tx, ballot, .. } if self.owner(*ballot) == me => {
                self.on_accepted(backup, *tx, *ballot, me, io);
            }
            _ => self.reply_to_proposer(&backup.log, record, io),
        }
    }
}
