//! A participant: lock, force PREPARED, vote; then do as it is told, once.
//!
//! A decision takes effect when its record is written and is acknowledged when that is durable.
//! The lock may go at once: who takes it next forces a record behind this one in the same log.

use super::algorithm::Line;
use super::message::{Message, Note, Timer, Vote, Why};
use super::nodes::{Boot, COORDINATOR};
use super::record::{Decision, Log, Record, Tx};
use super::termination::Tally;
use super::{TwoPhaseCommit, Variant};
use crate::lesson::algorithm::SECOND_PLACE;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{Context, Input, NodeId};

/// A node of the bank, with one account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bank {
    /// Whether it is back after a crash.
    pub boot: Boot,
    /// Its log.
    pub log: Log,
    /// What its account holds, by its log.
    pub balance: i64,
    /// Who has locked the account.
    pub lock: Option<Tx>,
    /// What it is bound to.
    pub held: SortedMap<Tx, Hold>,
    /// How transactions ended here, by its log.
    pub done: SortedMap<Tx, Decision>,
    /// Who waits for the lock, first come by number.
    pub queue: SortedMap<Tx, Waiting>,
    /// Peers that asked, and are answered when the record is durable.
    pub asked: SortedSet<(Tx, NodeId)>,
}

/// A transaction that a participant is bound to: prepared and undecided.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hold {
    /// What commit will do to the balance.
    pub change: i64,
    /// Who takes part.
    pub peers: Vec<NodeId>,
    /// How far it is.
    pub stage: Stage,
    /// Since when it has been up.
    pub since: Since,
    /// Whether it has asked, and has no answer.
    pub asked: bool,
    /// Peers that do not know either.
    pub uncertain: SortedSet<NodeId>,
    /// Three-phase: who it has answered to, which took over.
    pub backup: Option<NodeId>,
    /// Three-phase: what it has heard since it took over itself.
    pub tally: Option<Tally>,
}

/// How far a participant has gone with a transaction that it does not know the end of.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// PREPARED is being forced.
    Preparing,
    /// It has voted yes.
    Prepared,
    /// Three-phase: it has been told that every node voted yes.
    Precommitted,
}

/// Whether a participant has been up since it voted.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Since {
    /// It has.
    Vote,
    /// It has crashed in between.
    Recovery,
}

/// A request to prepare that waits for the lock. In memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Waiting {
    /// What commit would do to the balance.
    pub change: i64,
    /// Who takes part.
    pub peers: Vec<NodeId>,
}

impl Bank {
    /// The transactions that the log says are prepared and undecided, in order.
    pub fn undecided(&self) -> SortedSet<Tx> {
        let mut open = SortedSet::new();
        for record in self.log.records() {
            match record {
                Record::Prepared { tx, .. } => {
                    open.insert(*tx);
                }
                _ if record.decision().is_some() => {
                    open.remove(&record.tx());
                }
                _ => {}
            }
        }
        open
    }

    /// Whether the log says durably how `tx` ended.
    pub fn decided_durably(&self, tx: Tx, decision: Decision) -> bool {
        let mut mine = self.log.durable().filter(|record| record.tx() == tx);
        mine.any(|record| record.decision() == Some(decision))
    }

    /// Whether its log says durably that it is bound to `tx`.
    pub fn prepared_durably(&self, tx: Tx) -> bool {
        let mut mine = self.log.durable().filter(|record| record.tx() == tx);
        mine.any(|record| matches!(record, Record::Prepared { .. }))
    }

    /// Whether its log says durably that it is ready to commit.
    pub fn ready_durably(&self, tx: Tx) -> bool {
        self.log.durable().any(|record| *record == Record::Precommit { tx })
    }

    /// What of the balance no transaction has been promised.
    pub fn available(&self) -> i64 {
        self.balance - self.reserved()
    }

    /// What transactions that are prepared will take if they commit.
    pub fn reserved(&self) -> i64 {
        self.held.values().map(|hold| (-hold.change).max(0)).sum()
    }
}

impl Hold {
    /// What a participant is bound to when it begins to force PREPARED.
    pub fn new(change: i64, peers: Vec<NodeId>, since: Since) -> Hold {
        Hold {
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

    /// Whether it has voted yes and cannot know how it will end. Three-phase: who is ready to
    /// commit knows, until a crash: the others may have gone on without it.
    pub(super) fn in_doubt(&self) -> bool {
        match self.stage {
            Stage::Preparing => false,
            Stage::Prepared => true,
            Stage::Precommitted => self.since == Since::Recovery,
        }
    }
}

impl TwoPhaseCommit {
    /// What a participant knows from its log: it is read from the front.
    pub(super) fn recovered(&self, log: Log) -> Bank {
        let mut bank = Bank { balance: self.balance, ..Bank::default() };
        for record in log.records() {
            let tx = record.tx();
            match record {
                Record::Prepared { change, peers, .. } => {
                    let hold = Hold::new(*change, peers.clone(), Since::Recovery);
                    bank.held.insert(tx, Hold { stage: Stage::Prepared, ..hold });
                }
                Record::Precommit { .. } => {
                    if let Some(hold) = bank.held.get_mut(&tx) {
                        hold.stage = Stage::Precommitted;
                    }
                }
                Record::Commit { .. } => {
                    // Without that rule a second record is a second change.
                    let again = || log.prepared(tx).filter(|_| !self.keeps(Line::OnlyOnce));
                    let held = bank.held.remove(&tx).map(|hold| hold.change);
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
        if self.keeps(Line::Lock) {
            bank.lock = bank.held.keys().next().copied();
        }
        Bank { log, ..bank }
    }

    /// What a participant knows after a restart: without that rule it forgets what it had prepared.
    pub(super) fn restarted(&self, log: Log) -> Bank {
        let bank = Bank { boot: Boot::Again, ..self.recovered(log) };
        match self.keeps(Line::LockAgain) {
            true => bank,
            false => Bank { lock: None, held: SortedMap::new(), ..bank },
        }
    }

    pub(super) fn bank(&self, bank: &mut Bank, input: Input<Self>, io: &mut Context<'_, Self>) {
        match input {
            Input::Boot => self.wake(bank, io),
            Input::Message { from, message } => self.told(bank, from, message, io),
            Input::Timer(Timer::Ask(tx)) => self.still_in_doubt(bank, tx, io),
            Input::Timer(Timer::Silence(tx)) => self.take_over(bank, tx, io),
            Input::Timer(Timer::Tally(tx)) => self.conclude(bank, tx, io),
            Input::Timer(Timer::Deadline(_) | Timer::Resend(_) | Timer::Step(_))
            | Input::Command(_) => {}
            Input::Forced(token) => {
                for record in bank.log.forced(token) {
                    self.bank_record_is_durable(bank, &record, io);
                }
            }
        }
    }

    /// Back after a crash, a participant in doubt asks at once.
    fn wake(&self, bank: &mut Bank, io: &mut Context<'_, Self>) {
        if bank.boot == Boot::Again {
            io.note(Note::Recovered { open: bank.held.len() as u32 });
        }
        if !bank.undecided().is_empty() {
            io.line(SECOND_PLACE.with(Line::LockAgain.into()));
        }
        let open: Vec<Tx> = bank.held.keys().copied().collect();
        for tx in open {
            self.still_in_doubt(bank, tx, io);
        }
    }

    fn told(&self, bank: &mut Bank, from: NodeId, message: Message, io: &mut Context<'_, Self>) {
        match message {
            Message::Prepare { tx, change, peers } => {
                io.line(Line::OnPrepare);
                self.prepare(bank, tx, Waiting { change, peers }, io);
            }
            Message::Commit { tx } => {
                io.line(Line::OnDecision);
                self.commit(bank, tx, Why::Told(from), io);
            }
            Message::Abort { tx } => {
                io.line(Line::OnDecision);
                self.abort(bank, tx, Why::Told(from), io);
            }
            Message::Ask { tx } => self.say_state(bank, tx, from, io),
            Message::Uncertain { tx } => self.heard(bank, tx, from, Stage::Prepared, io),
            Message::Precommit { tx } => self.precommit(bank, tx, from, io),
            Message::Ready { tx } => self.heard(bank, tx, from, Stage::Precommitted, io),
            Message::Move { tx, change } => self.make_move(bank, tx, change, io),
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

    /// A request to prepare. A second one with the same number is a duplicate: it is answered as
    /// the first one was, or will be. While another transaction holds the lock it waits.
    fn prepare(&self, bank: &mut Bank, tx: Tx, asked: Waiting, io: &mut Context<'_, Self>) {
        if bank.done.contains_key(&tx) {
            let refused = Record::Refused { tx };
            if bank.log.durable().any(|record| *record == refused) {
                self.vote_no(bank, tx, io);
            }
        } else if let Some(hold) = bank.held.get(&tx) {
            if hold.stage != Stage::Preparing {
                // Its first yes may never have left: a crash can come between record and message.
                io.line(Line::SendYes);
                io.note(Note::Voted { tx, vote: Vote::Yes });
                io.send(COORDINATOR, Message::Yes { tx, balance: bank.balance });
            }
        } else if let Some(behind) = bank.lock {
            io.line(Line::WaitForLock);
            if bank.queue.insert(tx, asked).is_none() {
                io.note(Note::Queued { tx, behind });
            }
        } else {
            self.validate(bank, tx, asked, io);
        }
    }

    /// Validates and writes the vote down. Both votes are forced before they are sent, also under
    /// presumed abort, where Mohan et al. force no abort of a participant: here the network may
    /// repeat an old PREPARE after a crash. It must not find a node that forgot its no, has more
    /// money by now, and says yes.
    fn validate(&self, bank: &mut Bank, tx: Tx, asked: Waiting, io: &mut Context<'_, Self>) {
        let Waiting { change, peers } = asked;
        if bank.balance + change < 0 && io.line(Line::CheckMoney) {
            return self.refuse(bank, tx, io);
        }
        let locks = io.line(Line::Lock);
        io.line(Line::WritePrepared);
        bank.log.force(Record::Prepared { tx, change, peers: peers.clone() }, io);
        bank.held.insert(tx, Hold::new(change, peers, Since::Vote));
        if locks {
            bank.lock = Some(tx);
        }
        io.note(Note::Preparing { tx, locks });
        if self.misses(Line::LogThenVote, io) {
            self.vote_yes(bank, tx, io);
        }
    }

    /// It aborts by itself, which it may because it has not voted yes; and it never will.
    pub(super) fn refuse(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        bank.log.force(Record::Refused { tx }, io);
        bank.done.insert(tx, Decision::Abort);
        bank.queue.remove(&tx);
    }

    /// From here on it may not decide alone.
    fn vote_yes(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(hold) = bank.held.get_mut(&tx) else { return };
        if hold.stage != Stage::Preparing {
            return;
        }
        hold.stage = Stage::Prepared;
        io.line(Line::SendYes);
        io.note(Note::Voted { tx, vote: Vote::Yes });
        io.send(COORDINATOR, Message::Yes { tx, balance: bank.balance });
        match self.variant {
            Variant::ThreePhase => self.bear_silence(bank, tx, io),
            _ => io.arm(Timer::Ask(tx), self.retry),
        }
    }

    fn vote_no(&self, bank: &Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let (decision, why) = (Decision::Abort, Why::OwnWill);
        if bank.asked.iter().any(|(asked, _)| *asked == tx) {
            io.line(Line::RefuseFirst);
        } else {
            self.light(Line::CheckMoney, io);
        }
        io.note(Note::Voted { tx, vote: Vote::No });
        io.note(Note::Applied { tx, decision, why, balance: bank.balance });
        io.send(COORDINATOR, Message::No { tx });
    }

    fn bank_record_is_durable(&self, bank: &mut Bank, record: &Record, io: &mut Context<'_, Self>) {
        let tx = record.tx();
        match record {
            Record::Prepared { .. } => {
                self.light(Line::LogThenVote, io);
                self.vote_yes(bank, tx, io);
            }
            Record::Refused { .. } if !self.votes() => {
                self.say_moved(bank, tx, Decision::Abort, io);
            }
            Record::Refused { .. } => {
                self.vote_no(bank, tx, io);
                self.answer_those_that_asked(bank, tx, io);
            }
            Record::Commit { .. } => self.decision_is_durable(bank, tx, Decision::Commit, io),
            Record::Abort { .. } => self.decision_is_durable(bank, tx, Decision::Abort, io),
            Record::Moved { .. } => self.say_moved(bank, tx, Decision::Commit, io),
            Record::Precommit { .. } => self.say_ready(bank, tx, io),
            Record::Compensated { .. } => io.send(COORDINATOR, Message::Compensated { tx }),
            Record::Released { .. } => io.send(COORDINATOR, Message::Released { tx }),
            Record::Begin { .. }
            | Record::End { .. }
            | Record::Promised { .. }
            | Record::Accepted { .. } => {}
        }
    }

    fn decision_is_durable(
        &self,
        bank: &mut Bank,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        if self.keeps(Line::LogThenAck) {
            io.line(Line::LogThenAck);
            io.send(COORDINATOR, Message::Ack { tx, decision });
        }
        self.answer_those_that_asked(bank, tx, io);
    }

    /// Decisions are idempotent: only the first has an effect, and every repetition of what was
    /// done is acknowledged.
    pub(super) fn commit(&self, bank: &mut Bank, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        let Some(change) = bank.held.get(&tx).map(|hold| hold.change) else {
            return self.commit_again(bank, tx, why, io);
        };
        io.line(Line::CarryOut);
        if self.misses(Line::LogThenAck, io) {
            io.send(COORDINATOR, Message::Ack { tx, decision: Decision::Commit });
        }
        bank.balance += change;
        bank.log.force(Record::Commit { tx }, io);
        self.finish(bank, tx, Decision::Commit, why, io);
    }

    /// What it has not done it does not acknowledge: not before the record is durable, not when it
    /// has decided otherwise, and not when it does not know the transaction, which can be only
    /// where a rule is off. So the coordinator never closes the file.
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

    pub(super) fn abort(&self, bank: &mut Bank, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        let (decision, lazy) = (Decision::Abort, self.variant == Variant::PresumedAbort);
        if bank.done.contains_key(&tx) {
            if !lazy && bank.decided_durably(tx, decision) {
                self.light(Line::OnlyOnce, io);
                io.send(COORDINATOR, Message::Ack { tx, decision });
            }
            return;
        }
        io.line(Line::CarryOut);
        if !lazy && self.misses(Line::LogThenAck, io) {
            io.send(COORDINATOR, Message::Ack { tx, decision });
        }
        match lazy {
            true => bank.log.write(Record::Abort { tx }),
            false => bank.log.force(Record::Abort { tx }, io),
        }
        self.finish(bank, tx, decision, why, io);
    }

    /// A transaction is over here: the lock goes to the next in the queue.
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

    /// The record is durable, so no node that hears of it hears of something that can be forgotten.
    fn answer_those_that_asked(&self, bank: &mut Bank, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(decision) = bank.done.get(&tx).copied() else { return };
        let asked: Vec<NodeId> = bank.asked.iter().filter(|(t, _)| *t == tx).map(|a| a.1).collect();
        for who in asked {
            io.line(Line::AnswerPeers);
            bank.asked.remove(&(tx, who));
            io.send(who, Message::of(decision, tx));
        }
    }
}
