//! The coordinator: it collects votes, forces its decision, and tells it until every node has it.

use super::algorithm::Line;
use super::message::{Command, Message, Note, Timer, Why};
use super::nodes::Boot;
use super::record::{Changes, Decision, Log, Record, Task, Tx};
use super::{TwoPhaseCommit, Variant};
use crate::lesson::algorithm::SECOND_PLACE;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{Context, Input, NodeId};

/// The coordinator's desk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Desk {
    /// Whether it is back after a crash.
    pub boot: Boot,
    /// Its log.
    pub log: Log,
    /// The last number given to a transaction. Numbers are reserved in blocks ahead of their use,
    /// so a crash repeats none; that write is not counted.
    pub numbered: u32,
    /// The last number that had been given when it booted.
    pub before: u32,
    /// The transactions that are open. In memory.
    pub deals: SortedMap<Tx, Deal>,
}

/// A transaction at its coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Deal {
    /// What it is for.
    pub task: Task,
    /// Who takes part.
    pub changes: Changes,
    /// Where it is.
    pub phase: Phase,
    /// Who voted yes, and with which balance.
    pub yes: SortedMap<NodeId, i64>,
    /// Who voted no.
    pub no: SortedSet<NodeId>,
    /// Who has answered in this phase.
    pub answered: SortedSet<NodeId>,
    /// Why it was decided as it was.
    pub why: Why,
}

/// Where a transaction is at its coordinator.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Votes are awaited.
    Voting,
    /// Three-phase: every node is being told to get ready.
    Readying,
    /// The decision is being forced.
    Deciding(Decision),
    /// The decision is durable and is being told.
    Telling(Decision),
    /// Three-phase: back after a crash, it asks what the participants decided.
    Asking,
    /// Without a protocol: debits are being made.
    Debiting,
    /// Without a protocol: credits are being made.
    Crediting,
    /// Saga: its steps are being forced to disk.
    Planning,
    /// Saga: one step after the other is being done.
    Stepping,
    /// Saga: every step is done, and what was given can be spent.
    Releasing,
    /// Saga: steps are being undone; so many compensations have been sent.
    Undoing(u16),
    /// Replicated: COMMIT is being kept by a majority.
    Proposing,
}

impl Desk {
    /// How the log says that `tx` ended; a decision that is not yet durable is none.
    pub fn decision(&self, tx: Tx) -> Option<Decision> {
        let mine = self.log.durable().filter(|record| record.tx() == tx);
        mine.filter_map(Record::decision).next()
    }
}

impl Deal {
    pub(super) fn new(task: Task, changes: Changes, phase: Phase, why: Why) -> Deal {
        Deal {
            task,
            changes,
            phase,
            yes: SortedMap::new(),
            no: SortedSet::new(),
            answered: SortedSet::new(),
            why,
        }
    }

    /// Whether every node has voted yes.
    pub fn all_yes(&self) -> bool {
        self.changes.keys().all(|who| self.yes.contains_key(who))
    }

    /// The votes as the reason to commit.
    pub(super) fn consent(&self) -> Why {
        match self.all_yes() {
            true => Why::AllYes,
            false => Why::SomeYes { had: self.yes.len() as u16, of: self.changes.len() as u16 },
        }
    }

    /// Who must be told the decision: every node that has not decided by itself.
    fn told(&self) -> impl Iterator<Item = NodeId> {
        self.changes.keys().copied().filter(|who| !self.no.contains(who))
    }
}

impl TwoPhaseCommit {
    pub(super) fn desk(&self, desk: &mut Desk, input: Input<Self>, io: &mut Context<'_, Self>) {
        if !matches!(input, Input::Forced(_)) {
            desk.log.drop_removed();
        }
        match input {
            Input::Boot => self.reopen(desk, io),
            Input::Command(command) => self.begin(desk, &command, io),
            Input::Message { from, message } => self.hear(desk, from, message, io),
            Input::Timer(Timer::Deadline(tx)) => self.votes_are_late(desk, tx, io),
            Input::Timer(Timer::Resend(tx)) => self.tell_again(desk, tx, io),
            Input::Timer(Timer::Tally(tx)) => self.ready(desk, tx, io),
            Input::Timer(Timer::Ask(tx)) => self.ask_everybody(desk, tx, io),
            Input::Timer(Timer::Step(tx)) => self.step_is_late(desk, tx, io),
            Input::Timer(Timer::Silence(_)) => {}
            Input::Forced(token) => {
                for record in desk.log.forced(token) {
                    self.desk_record_is_durable(desk, &record, io);
                }
                desk.log.forget(|record| self.ends(record));
            }
        }
    }

    /// Whether a durable record of the coordinator says that no node can still have to ask: all
    /// that were told have the decision on their disks. Under presumed abort an abort needs no END,
    /// as a log without it says the same.
    fn ends(&self, record: &Record) -> bool {
        match record {
            // Another one may ask for it in order to take over.
            _ if self.is_replicated() => false,
            Record::End { .. } => true,
            Record::Abort { .. } => self.variant == Variant::PresumedAbort,
            _ => false,
        }
    }

    fn begin(&self, desk: &mut Desk, command: &Command, io: &mut Context<'_, Self>) {
        io.line(Line::OnTransfer);
        if let Command::Transfer { from, to, .. } = command
            && from == to
        {
            return io.note(Note::Pointless { bank: *from });
        }
        desk.numbered += 1;
        let tx = Tx(desk.numbered);
        let (task, changes) = self.changes(command);
        io.note(Note::Begun { tx, task, changes: changes.clone() });
        desk.deals.insert(tx, Deal::new(task, changes.clone(), Phase::Voting, Why::AllYes));
        match (self.variant, task) {
            (Variant::None, _) | (Variant::Saga, Task::Audit) => return self.debit(desk, tx, io),
            (Variant::Saga, Task::Transfer) => return self.plan_steps(desk, tx, io),
            _ => {}
        }
        io.line(Line::SendPrepare);
        let peers: Vec<NodeId> = changes.keys().copied().collect();
        desk.log.write(Record::Begin { tx, task, changes: changes.clone() });
        for (who, change) in changes {
            io.send(who, Message::Prepare { tx, change, peers: peers.clone() });
        }
        io.arm(Timer::Deadline(tx), self.vote_timeout);
    }

    fn hear(&self, desk: &mut Desk, from: NodeId, message: Message, io: &mut Context<'_, Self>) {
        match message {
            Message::Yes { tx, balance } => self.yes(desk, tx, from, balance, io),
            Message::No { tx } => self.no(desk, tx, from, io),
            Message::Ack { tx, decision } => self.acknowledged(desk, tx, decision, from, io),
            Message::Ask { tx } => self.answer(desk, tx, from, io),
            Message::Ready { tx } => {
                let Some(deal) = desk.deals.get_mut(&tx) else { return };
                if deal.phase == Phase::Readying {
                    io.line(Line::AllReady);
                    deal.answered.insert(from);
                    if deal.answered.len() == deal.changes.len() {
                        self.ready(desk, tx, io);
                    }
                }
            }
            // Three-phase: the participants have decided by themselves.
            Message::Commit { tx } => self.adopt(desk, tx, Decision::Commit, from, io),
            Message::Abort { tx } => self.adopt(desk, tx, Decision::Abort, from, io),
            Message::Moved { tx, balance } => match desk.deals.get(&tx).map(|deal| deal.phase) {
                Some(Phase::Debiting | Phase::Crediting) => {
                    self.moved(desk, tx, from, balance, io);
                }
                _ => self.step_is_done(desk, tx, from, balance, io),
            },
            Message::Refused { tx } => match desk.deals.get(&tx).map(|deal| deal.phase) {
                Some(Phase::Debiting | Phase::Crediting) => self.denied(desk, tx, io),
                _ => self.step_is_rejected(desk, tx, from, io),
            },
            Message::Compensated { tx } | Message::Released { tx } => {
                self.saga_acknowledged(desk, tx, from, io);
            }
            Message::Ballot { tx, ballot } => self.promise(&mut desk.log, tx, ballot, io),
            Message::Accept { tx, ballot, decision } => {
                self.accept(&mut desk.log, (tx, ballot, decision), io);
            }
            Message::Accepted { tx, ballot } => {
                self.hears_accepted_first(desk, (tx, ballot), from, io);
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

    /// A yes on what was begun before a crash and is forgotten is a question: what became of it?
    /// Who took part in what was begun since then has been told.
    fn yes(&self, desk: &mut Desk, tx: Tx, from: NodeId, balance: i64, io: &mut Context<'_, Self>) {
        if tx.0 <= desk.before && !desk.deals.contains_key(&tx) {
            return self.answer(desk, tx, from, io);
        }
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        if deal.phase != Phase::Voting {
            return;
        }
        deal.yes.insert(from, balance);
        let is_enough = match io.line(Line::AllVotes) {
            true => deal.all_yes(),
            // Without that rule half of them are.
            false => deal.yes.len() * 2 >= deal.changes.len(),
        };
        if !is_enough {
            return;
        }
        io.disarm(Timer::Deadline(tx));
        match self.variant {
            Variant::ThreePhase => {
                deal.phase = Phase::Readying;
                desk.log.force(Record::Precommit { tx }, io);
            }
            _ => self.decide_commit(desk, tx, io),
        }
    }

    fn no(&self, desk: &mut Desk, tx: Tx, from: NodeId, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        deal.no.insert(from);
        if deal.phase != Phase::Voting {
            // Who voted no has aborted already, and that is as good as an acknowledgement.
            self.acknowledged(desk, tx, Decision::Abort, from, io);
        } else if io.line(Line::VoteTimeout) {
            self.decide(desk, tx, Decision::Abort, Why::Refused(from), io);
        }
    }

    /// A timeout while waiting for votes aborts.
    fn votes_are_late(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        if deal.phase == Phase::Voting && io.line(Line::VoteTimeout) {
            let (had, of) = (deal.yes.len() as u16, deal.changes.len() as u16);
            let why = Why::TimedOut { had, of, waited: self.vote_timeout };
            self.decide(desk, tx, Decision::Abort, why, io);
        }
    }

    /// The votes are in. The forced COMMIT record is the commit point: no node hears of the
    /// decision before it is durable.
    fn decide_commit(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        if self.is_replicated() {
            return self.propose_commit(desk, tx, io);
        }
        let Some(deal) = desk.deals.get(&tx) else { return };
        let why = deal.consent();
        self.decide(desk, tx, Decision::Commit, why, io);
        if self.misses(Line::CommitPoint, io) {
            self.tell(desk, tx, Decision::Commit, io);
        }
    }

    /// Writes the decision down. Presumed abort forces no abort, since a log without a decision
    /// says the same.
    fn decide(
        &self,
        desk: &mut Desk,
        tx: Tx,
        decision: Decision,
        why: Why,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        deal.why = why;
        deal.phase = Phase::Deciding(decision);
        for timer in [Timer::Deadline(tx), Timer::Ask(tx), Timer::Tally(tx)] {
            io.disarm(timer);
        }
        match (decision, self.variant) {
            (Decision::Abort, Variant::PresumedAbort) => {
                desk.log.write(Record::Abort { tx });
                io.note(Note::Verdict { tx, decision, why });
                for who in deal.told() {
                    io.send(who, Message::Abort { tx });
                }
                desk.deals.remove(&tx);
            }
            (Decision::Commit, _) => {
                io.line(Line::WriteDecision);
                desk.log.force(Record::Commit { tx }, io);
            }
            (Decision::Abort, _) => {
                io.line(SECOND_PLACE.with(Line::WriteDecision.into()));
                desk.log.force(Record::Abort { tx }, io);
            }
        }
    }

    fn desk_record_is_durable(&self, desk: &mut Desk, record: &Record, io: &mut Context<'_, Self>) {
        if self.ballot_is_durable(desk, record, io) {
            return;
        }
        let tx = record.tx();
        let Some(deal) = desk.deals.get(&tx) else { return };
        match (record, deal.phase) {
            _ if self.variant == Variant::Saga => self.saga_is_durable(desk, record, io),
            (Record::Precommit { .. }, Phase::Readying) => {
                self.light(Line::AllVotes, io);
                io.line(SECOND_PLACE);
                for who in deal.changes.keys() {
                    io.send(*who, Message::Precommit { tx });
                }
                io.arm(Timer::Tally(tx), self.retry);
            }
            (_, Phase::Deciding(decision)) if record.decision() == Some(decision) => {
                self.light(Line::CommitPoint, io);
                self.tell(desk, tx, decision, io);
            }
            _ => {}
        }
    }

    /// Three-phase: who has not said that it is ready has failed, and will ask when it is back.
    fn ready(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        if desk.deals.get(&tx).is_some_and(|deal| deal.phase == Phase::Readying) {
            io.line(Line::AllReady);
            self.decide_commit(desk, tx, io);
        }
    }

    /// The decision leaves, and is told again until every node has acknowledged it.
    pub(super) fn tell(
        &self,
        desk: &mut Desk,
        tx: Tx,
        decision: Decision,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        io.line(Line::SendDecision);
        if decision == Decision::Abort {
            io.line(SECOND_PLACE);
        }
        deal.phase = Phase::Telling(decision);
        deal.answered.clear();
        io.note(Note::Verdict { tx, decision, why: deal.why });
        if (deal.task, decision) == (Task::Audit, Decision::Commit) && deal.all_yes() {
            io.note(Note::Audited { tx, sum: deal.yes.values().sum() });
        }
        for who in deal.told() {
            io.send(who, Message::of(decision, tx));
        }
        io.arm(Timer::Resend(tx), self.retry);
        self.end_if_all_know(desk, tx, io);
    }

    fn tell_again(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        match deal.phase {
            Phase::Telling(decision) if io.line(Line::SendAgain) => {
                for who in deal.told().filter(|who| !deal.answered.contains(who)) {
                    io.send(who, Message::of(decision, tx));
                }
                io.arm(Timer::Resend(tx), self.retry);
            }
            Phase::Debiting | Phase::Crediting => {
                io.line(Line::RepeatMove);
                self.move_again(desk, tx, io);
            }
            Phase::Proposing => self.propose_again(desk, tx, io),
            _ => self.saga_again(desk, tx, io),
        }
    }

    /// Who has done otherwise, which a missing rule or three-phase commit allows, has not done it.
    fn acknowledged(
        &self,
        desk: &mut Desk,
        tx: Tx,
        done: Decision,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        if deal.phase == Phase::Telling(done) {
            self.light(Line::SendAgain, io);
            io.line(SECOND_PLACE);
            deal.answered.insert(from);
            self.end_if_all_know(desk, tx, io);
        }
    }

    /// END when all acknowledgements are in. No node waits for that record.
    fn end_if_all_know(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        let Phase::Telling(decision) = deal.phase else { return };
        if deal.told().all(|who| deal.answered.contains(&who)) {
            desk.log.write(Record::End { tx });
            desk.deals.remove(&tx);
            io.disarm(Timer::Resend(tx));
            io.note(Note::Ended { tx, decision });
        }
    }

    /// What became of it? While it is open there is no answer; of what the log does not know, the
    /// answer is abort. Either no COMMIT record was ever durable, or it was removed, and then every
    /// node that voted yes has the decision on its disk and does not heed an old answer.
    fn answer(&self, desk: &Desk, tx: Tx, from: NodeId, io: &mut Context<'_, Self>) {
        io.line(Line::OnQuestion);
        let decision = match desk.deals.get(&tx).map(|deal| deal.phase) {
            Some(Phase::Telling(decision)) => Some(decision),
            Some(_) => None,
            // What is in no log here may be kept by others.
            None if self.is_replicated() => desk.log.decided(tx),
            None => {
                let presumed = || io.line(Line::PresumeAbort).then_some(Decision::Abort);
                desk.decision(tx).or_else(presumed)
            }
        };
        if let Some(decision) = decision {
            io.send(from, Message::of(decision, tx));
        }
    }

    /// Three-phase: participants that have decided by themselves say so.
    fn adopt(
        &self,
        desk: &mut Desk,
        tx: Tx,
        to: Decision,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        match deal.phase {
            Phase::Voting | Phase::Readying | Phase::Asking | Phase::Proposing => {
                self.decide(desk, tx, to, Why::Told(from), io);
            }
            // An abort need not be on its disk yet: who asks about what is forgotten hears abort.
            // That a commit is there only an acknowledgement says.
            Phase::Telling(Decision::Abort) => self.acknowledged(desk, tx, to, from, io),
            _ => {}
        }
    }

    fn ask_everybody(&self, desk: &Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        if deal.phase == Phase::Asking {
            self.light(Line::ReadLog, io);
            for who in deal.changes.keys() {
                io.send(*who, Message::Ask { tx });
            }
            io.arm(Timer::Ask(tx), self.retry);
        }
    }

    /// What a log leaves to be done after a crash: COMMIT is told again; a decision that is missing
    /// is abort, and so is what was aborted. Presumed abort has nothing to do for either.
    pub(super) fn unfinished(&self, log: &Log) -> Vec<(Tx, Deal)> {
        let records: Vec<&Record> = log.durable().collect();
        let mut open = Vec::new();
        for record in &records {
            let Record::Begin { tx, task, changes } = *record else { continue };
            let mut mine = records.iter().filter(|record| record.tx() == *tx);
            let decision = mine.clone().find_map(|record| record.decision());
            if self.variant == Variant::PresumedAbort && decision != Some(Decision::Commit) {
                continue;
            }
            // It may have proposed COMMIT, so it must not abort alone: a backup finds out.
            if self.is_replicated() && decision.is_none() {
                continue;
            }
            let phase = match decision {
                Some(decision) => Phase::Deciding(decision),
                None if mine.any(|record| **record == Record::Precommit { tx: *tx }) => {
                    Phase::Asking
                }
                None => Phase::Voting,
            };
            open.push((*tx, Deal::new(*task, changes.clone(), phase, Why::Logged)));
        }
        open
    }

    /// Recovery: what is open in the log decides.
    fn reopen(&self, desk: &mut Desk, io: &mut Context<'_, Self>) {
        let open = self.unfinished(&desk.log);
        if desk.boot == Boot::Again {
            io.line(match self.variant {
                Variant::Saga => Line::GoOn,
                _ => Line::ReadLog,
            });
            io.note(Note::Recovered { open: open.len() as u32 });
        }
        let phases: Vec<(Tx, Phase)> = open.iter().map(|(tx, deal)| (*tx, deal.phase)).collect();
        desk.deals.extend(open);
        for (tx, phase) in phases {
            match phase {
                _ if self.variant == Variant::Saga => self.take_up_saga(desk, tx, phase, io),
                Phase::Deciding(decision) => self.tell(desk, tx, decision, io),
                Phase::Asking => self.ask_everybody(desk, tx, io),
                _ => self.decide(desk, tx, Decision::Abort, Why::Recovered, io),
            }
        }
    }
}
