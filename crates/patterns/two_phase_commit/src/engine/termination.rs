//! The termination protocols, by which a participant learns a commit or abort decision that it has
//! missed. The participant asks the coordinator, its peers or the backup coordinators. This file
//! also has a peer's answer, and the participant's side of three-phase commit: precommit, and
//! taking over from the coordinator.
//!
//! A participant is *in doubt* if it has voted yes and has not learned the decision.
//!
//! Such a participant asks the coordinator for the decision. In the cooperative protocol, it also
//! asks the other participants (its peers) once the vote timeout has passed. In three-phase commit,
//! it normally takes over from a silent coordinator instead, and asks only its peers. The
//! participant then acts on the states of the peers that reply:
//!
//! - If a peer has committed, the participant commits.
//! - If a peer has aborted, the participant aborts.
//! - If a peer has not voted yet, the participant aborts. That peer aborts too, and never votes
//!   yes.
//! - If all peers are prepared (have voted yes), the participant is blocked. In three-phase commit,
//!   the participant aborts instead.
//! - In three-phase commit, if the participant or a peer is precommitted, the participant tells the
//!   remaining peers to precommit. The participant then commits.
//!
//! The two rules for three-phase commit apply only to a participant that has taken over. They
//! assume that a silent node has crashed. If a partition has merely cut off the node, the two sides
//! of the partition may decide differently. See Skeen (1981), and the termination protocol of
//! Bernstein, Hadzilacos and Goodman (1987).

use super::algorithm::Line;
use super::message::{Message, Note, Timer, Why};
use super::nodes::COORDINATOR;
use super::participant::{Bank, PreparedTx, Since, Stage};
use super::record::{Decision, Record, Tx};
use crate::{TwoPhaseCommit, Variant};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, NodeId, Span};

/// Three-phase: the replies collected by a participant that took over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// The stage of each peer that replied.
    pub(crate) heard: SortedMap<NodeId, Stage>,
    /// The peers that were sent PRECOMMIT and have not replied READY yet. `None` while this
    /// participant is still collecting the stages of its peers.
    pub(crate) readying: Option<SortedSet<NodeId>>,
}

impl PreparedTx {
    /// Returns the other participants.
    fn others(&self, me: NodeId) -> Vec<NodeId> {
        self.peers.iter().copied().filter(|peer| *peer != me).collect()
    }

    fn heard_from(&self, peer: NodeId) -> bool {
        self.tally.as_ref().is_some_and(|tally| tally.heard.contains_key(&peer))
    }
}

impl TwoPhaseCommit {
    /// Starts the wait for the decision, after a yes vote.
    pub(crate) fn await_decision(&self, bank: &Bank, tx: Tx, io: &mut Context<'_, Self>) {
        match self.variant {
            Variant::ThreePhase => self.arm_silence_timer(bank, tx, io),
            _ => io.arm(Timer::Ask(tx), self.retry),
        }
    }

    /// Requests the decision and arms a timer to retry. A prepared participant never decides on a
    /// timeout, unless the `never-guess` rule is disabled.
    pub(crate) fn request_decision(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let me = io.me();
        if bank.held.contains_key(&tx) && !io.line(Line::NeverGuess) {
            return self.abort(bank, tx, Why::Impatience, io);
        }
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        let asks_peers = match self.variant {
            Variant::Cooperative => prepared_tx.asked,
            Variant::ThreePhase => true,
            Variant::None | Variant::Basic | Variant::PresumedAbort | Variant::Saga => false,
        };
        io.note(Note::InDoubt { tx, peers: asks_peers });
        io.send(COORDINATOR, Message::Ask { tx });
        if asks_peers {
            io.line(Line::AskPeers);
            prepared_tx.uncertain.clear();
            for peer in prepared_tx.others(me) {
                io.send(peer, Message::Ask { tx });
            }
        }
        let asks_backups = self.is_replicated() && prepared_tx.asked;
        if asks_backups {
            io.note(Note::AsksBackups { tx });
            for backup in self.backups() {
                io.send(backup, Message::Ask { tx });
            }
        }
        // Let the vote timeout pass before first asking the peers. A peer that has not voted aborts
        // when asked, even if it is only waiting for its lock.
        let wait = match (self.variant, asks_peers) {
            (Variant::Cooperative, false) => self.vote_timeout.max(self.retry),
            // Likewise, wait before asking the backups. A backup takes over when it is asked, even
            // if the coordinator is only waiting for votes.
            _ if self.is_replicated() && !asks_backups => self.vote_timeout.max(self.retry),
            _ => self.retry,
        };
        prepared_tx.asked = self.variant == Variant::Cooperative || self.is_replicated();
        io.arm(Timer::Ask(tx), wait);
    }

    /// Answers a peer's decision request. If this participant has not voted yet, it aborts, so that
    /// it cannot vote yes later. It then replies once the abort is durable.
    pub(crate) fn answer_peer(
        &self,
        bank: &mut Bank,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::AnswerPeers);
        let is_three_phase = self.variant == Variant::ThreePhase;
        let ready = bank.precommitted_durably(tx);
        if let Some(prepared_tx) = bank.held.get_mut(&tx) {
            match prepared_tx.stage {
                Stage::Precommitted if ready => io.send(from, Message::Ready { tx }),
                // The PRECOMMIT record is not on disk yet, so do not report it. The peer will
                // retry.
                Stage::Precommitted => return,
                Stage::Prepared => io.send(from, Message::Uncertain { tx }),
                // The vote is about to be sent. The peer will retry.
                Stage::Preparing => return,
            }
            if is_three_phase && from != COORDINATOR {
                // A peer that takes over asks once. A restarted one keeps asking and never takes
                // over, so waiting for it again would block both.
                let is_first = prepared_tx.backup.replace(from) != Some(from);
                if is_first && prepared_tx.since == Since::Vote && prepared_tx.tally.is_none() {
                    self.arm_silence_timer(bank, tx, io);
                }
            }
            return;
        }
        match bank.done.get(&tx) {
            Some(decision) if bank.decided_durably(tx, *decision) => {
                io.send(from, Message::of(*decision, tx));
            }
            Some(_) => {
                bank.asked.insert((tx, from));
            }
            None => {
                io.line(Line::RefuseFirst);
                bank.asked.insert((tx, from));
                self.refuse(bank, tx, io);
            }
        }
    }

    /// Handles a peer's report of its stage.
    pub(crate) fn on_peer_stage(
        &self,
        bank: &mut Bank,
        tx: Tx,
        from: NodeId,
        stage: Stage,
        io: &mut Context<'_, Self>,
    ) {
        let me = io.me();
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        if let Some(tally) = &mut prepared_tx.tally {
            io.line(Line::TakeOver);
            match &mut tally.readying {
                Some(waiting) => {
                    if stage == Stage::Precommitted {
                        waiting.remove(&from);
                    }
                    if waiting.is_empty() {
                        io.line(Line::OnePrecommitted);
                        self.decide_and_broadcast(bank, tx, Decision::Commit, io);
                    }
                }
                None => {
                    tally.heard.insert(from, stage);
                    if prepared_tx.others(me).iter().all(|peer| prepared_tx.heard_from(*peer)) {
                        self.apply_termination_rule(bank, tx, io);
                    }
                }
            }
            return;
        }
        io.line(Line::AskPeers);
        if stage == Stage::Prepared && prepared_tx.uncertain.insert(from) {
            let all_uncertain =
                prepared_tx.others(me).iter().all(|peer| prepared_tx.uncertain.contains(peer));
            if all_uncertain {
                io.note(Note::Blocked { tx });
            }
        }
    }

    /// Three-phase: handles PRECOMMIT, which means that every node voted yes. Once a participant
    /// has replied to a peer that took over, it ignores the original coordinator's PRECOMMIT.
    pub(crate) fn precommit(
        &self,
        bank: &mut Bank,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnPrecommit);
        let ready = bank.precommitted_durably(tx);
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        if from == COORDINATOR && prepared_tx.backup.is_some() {
            return;
        }
        match prepared_tx.stage {
            Stage::Preparing => {}
            Stage::Prepared => {
                if from != COORDINATOR {
                    prepared_tx.backup = Some(from);
                }
                prepared_tx.stage = Stage::Precommitted;
                bank.log.force(Record::Precommit { tx }, io);
                io.note(Note::Precommitted { tx });
            }
            Stage::Precommitted if ready => io.send(from, Message::Ready { tx }),
            // READY is sent once the record is durable.
            Stage::Precommitted => {}
        }
    }

    pub(crate) fn send_ready(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        io.line(Line::OnPrecommit);
        let Some(prepared_tx) = bank.held.get(&tx) else { return };
        match (&prepared_tx.tally, prepared_tx.backup) {
            (Some(_), _) => {}
            (None, Some(backup)) => io.send(backup, Message::Ready { tx }),
            (None, None) => io.send(COORDINATOR, Message::Ready { tx }),
        }
        if prepared_tx.tally.is_none() && prepared_tx.since == Since::Vote {
            self.arm_silence_timer(bank, tx, io);
        }
    }

    /// Three-phase: how long a participant waits for a silent coordinator before it takes over.
    /// Longer than the vote timeout, or a slow vote would be mistaken for a crash.
    pub(crate) fn takeover_timeout(&self) -> Span {
        Span(self.vote_timeout.0.saturating_add(self.retry.0))
    }

    /// Three-phase: arms the timer after which this participant takes over from a silent
    /// coordinator. Each participant waits longer than the one before it in `PreparedTx::peers`, so
    /// they take over one at a time.
    fn arm_silence_timer(&self, bank: &Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(prepared_tx) = bank.held.get(&tx) else { return };
        let rank = prepared_tx.peers.iter().position(|peer| *peer == io.me()).unwrap_or(0) as u64;
        io.arm(Timer::Silence(tx), Span(self.takeover_timeout().0 + self.retry.0 * 2 * rank));
    }

    /// Three-phase: presumes that the coordinator has failed, and asks the peers for their stages.
    pub(crate) fn take_over(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let me = io.me();
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        io.line(Line::TakeOver);
        prepared_tx.tally = Some(Tally::default());
        prepared_tx.backup = Some(me);
        io.note(Note::TakesOver { tx });
        let others = prepared_tx.others(me);
        for peer in &others {
            io.send(*peer, Message::Ask { tx });
        }
        if others.is_empty() {
            self.apply_termination_rule(bank, tx, io)
        } else {
            io.arm(Timer::Tally(tx), self.retry)
        }
    }

    /// Three-phase: decides the outcome from this participant's stage and the stages that its peers
    /// reported. If none of them is precommitted, aborts. Otherwise sends PRECOMMIT to the peers
    /// that reported being only prepared. Commits once those peers are ready, or once the wait for
    /// them times out.
    pub(crate) fn apply_termination_rule(
        &self,
        bank: &mut Bank,
        tx: Tx,
        io: &mut Context<'_, Self>,
    ) {
        let Some(prepared_tx) = bank.held.get_mut(&tx) else { return };
        let Some(tally) = &mut prepared_tx.tally else { return };
        if tally.readying.is_some() {
            io.line(Line::OnePrecommitted);
            return self.decide_and_broadcast(bank, tx, Decision::Commit, io);
        }
        let is_precommitted = prepared_tx.stage == Stage::Precommitted;
        let any_precommitted =
            is_precommitted || tally.heard.values().any(|stage| *stage == Stage::Precommitted);
        if !any_precommitted || !io.line(Line::OnePrecommitted) {
            if io.line(Line::NonePrecommitted) {
                self.decide_and_broadcast(bank, tx, Decision::Abort, io);
            }
            return;
        }
        let behind = tally.heard.iter().filter(|(_, stage)| **stage == Stage::Prepared);
        let behind: SortedSet<NodeId> = behind.map(|(who, _)| *who).collect();
        if behind.is_empty() {
            return self.decide_and_broadcast(bank, tx, Decision::Commit, io);
        }
        for who in &behind {
            io.send(*who, Message::Precommit { tx });
        }
        tally.readying = Some(behind);
        if !is_precommitted {
            prepared_tx.stage = Stage::Precommitted;
            bank.log.force(Record::Precommit { tx }, io);
            io.note(Note::Precommitted { tx });
        }
        io.arm(Timer::Tally(tx), self.retry);
    }

    /// Three-phase: sends the decision to the peers and the coordinator, and applies it.
    fn decide_and_broadcast(
        &self,
        bank: &mut Bank,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        let Some(prepared_tx) = bank.held.get(&tx) else { return };
        let mut others = prepared_tx.others(io.me());
        others.push(COORDINATOR);
        for who in others {
            io.send(who, Message::of(decision, tx));
        }
        match decision {
            Decision::Commit => self.commit(bank, tx, Why::Terminated, io),
            Decision::Abort => self.abort(bank, tx, Why::Terminated, io),
        }
    }
}
