//! The coordinator of a saga: the next step when one is done, compensations when one fails.

use crate::lesson::algorithm::SECOND_PLACE;
use crate::patterns::two_phase_commit::TwoPhaseCommit;
use crate::patterns::two_phase_commit::algorithm::Line;
use crate::patterns::two_phase_commit::coordinator::{Deal, Desk, Phase};
use crate::patterns::two_phase_commit::message::{Message, Note, Timer, Why};
use crate::patterns::two_phase_commit::record::{Decision, Record, Tx};
use crate::sim::{Context, NodeId};

impl Deal {
    /// The steps of a saga with their changes: who pays comes first.
    pub(crate) fn steps(&self) -> Vec<(NodeId, i64)> {
        let steps = |pays: bool| {
            let all = self.changes.iter().map(|(who, change)| (*who, *change));
            all.filter(move |(_, change)| (*change <= 0) == pays)
        };
        steps(true).chain(steps(false)).collect()
    }

    /// The first step that is not known to be done.
    pub(crate) fn next_step(&self) -> Option<(NodeId, i64)> {
        self.steps().into_iter().find(|(who, _)| !self.yes.contains_key(who))
    }
}

impl Desk {
    /// What has to be undone of `tx`, the last step first: all that was asked for and not rejected.
    /// A coordinator that has crashed since does not know how far it had come, so it takes all.
    fn to_undo(&self, tx: Tx) -> Vec<(NodeId, i64)> {
        let Some(deal) = self.deals.get(&tx) else { return Vec::new() };
        let mut steps = deal.steps();
        if tx.0 > self.before {
            let open = steps.iter().position(|(who, _)| !deal.yes.contains_key(who));
            steps.truncate(open.map_or(steps.len(), |at| at + 1));
            steps.retain(|(who, _)| !deal.no.contains(who));
        }
        steps.reverse();
        steps
    }
}

impl TwoPhaseCommit {
    /// All steps are on disk before the first one: only the log knows where money belongs that has
    /// left one account and is in no other.
    pub(crate) fn plan_steps(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        io.line(Line::Plan);
        deal.phase = Phase::Planning;
        let begin = Record::Begin { tx, task: deal.task, changes: deal.changes.clone() };
        match self.misses(Line::LogThenStep, io) {
            true => {
                desk.log.write(begin);
                self.take_step(desk, tx, io);
            }
            false => desk.log.force(begin, io),
        }
    }

    /// The next step, or the end when all are done.
    fn take_step(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        deal.phase = Phase::Stepping;
        if deal.next_step().is_none() {
            return self.write_outcome(desk, tx, Decision::Commit, Why::AllDone, io);
        }
        self.ask_for_step(deal, tx, io);
        io.arm(Timer::Step(tx), self.vote_timeout);
    }

    fn ask_for_step(&self, deal: &Deal, tx: Tx, io: &mut Context<'_, Self>) {
        if let Some((who, change)) = deal.next_step() {
            io.line(Line::SendStep);
            io.send(who, Message::Move { tx, change });
            io.arm(Timer::Resend(tx), self.retry);
        }
    }

    pub(crate) fn step_is_done(
        &self,
        desk: &mut Desk,
        tx: Tx,
        from: NodeId,
        balance: i64,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        if deal.phase == Phase::Stepping && deal.yes.insert(from, balance).is_none() {
            self.take_step(desk, tx, io);
        }
    }

    pub(crate) fn step_is_rejected(
        &self,
        desk: &mut Desk,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        if deal.phase == Phase::Stepping {
            deal.no.insert(from);
            self.turn_back(desk, tx, Why::Rejected(from), io);
        }
    }

    /// Whether the step is done nobody knows; so it is undone as well.
    pub(crate) fn step_is_late(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get(&tx) else { return };
        if let (Phase::Stepping, Some((who, _))) = (deal.phase, deal.next_step()) {
            self.turn_back(desk, tx, Why::NoAnswer(who), io);
        }
    }

    fn turn_back(&self, desk: &mut Desk, tx: Tx, why: Why, io: &mut Context<'_, Self>) {
        if io.line(Line::TurnBack) {
            return self.write_outcome(desk, tx, Decision::Abort, why, io);
        }
        // Without that rule what is done stays done.
        io.note(Note::Verdict { tx, decision: Decision::Abort, why });
        self.close_saga(desk, tx, Decision::Abort, io);
    }

    /// Which way it goes from here on is on disk before any node hears of it, or a restart could
    /// turn back what is complete.
    fn write_outcome(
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
        for timer in [Timer::Step(tx), Timer::Resend(tx)] {
            io.disarm(timer);
        }
        match decision {
            Decision::Commit => {
                io.line(Line::AllDone);
                desk.log.force(Record::Commit { tx }, io);
            }
            Decision::Abort => desk.log.force(Record::Abort { tx }, io),
        }
    }

    pub(crate) fn saga_is_durable(
        &self,
        desk: &mut Desk,
        record: &Record,
        io: &mut Context<'_, Self>,
    ) {
        let tx = record.tx();
        let Some(deal) = desk.deals.get(&tx) else { return };
        match deal.phase {
            Phase::Planning => {
                self.light(Line::LogThenStep, io);
                self.take_step(desk, tx, io);
            }
            Phase::Deciding(decision) if record.decision() == Some(decision) => {
                self.follow(desk, tx, decision, io);
            }
            _ => {}
        }
    }

    /// A coordinator is back, and its log says that this is open.
    pub(crate) fn take_up_saga(
        &self,
        desk: &mut Desk,
        tx: Tx,
        phase: Phase,
        io: &mut Context<'_, Self>,
    ) {
        match phase {
            Phase::Deciding(decision) => self.follow(desk, tx, decision, io),
            _ => self.take_step(desk, tx, io),
        }
    }

    /// The outcome is on disk: what was given can be spent, or what was done is undone.
    fn follow(&self, desk: &mut Desk, tx: Tx, decision: Decision, io: &mut Context<'_, Self>) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        io.note(Note::Verdict { tx, decision, why: deal.why });
        deal.phase = match decision {
            Decision::Commit => {
                io.line(Line::AllDone);
                Phase::Releasing
            }
            Decision::Abort => Phase::Undoing(0),
        };
        if self.open_acks(desk, tx).is_empty() {
            return self.close_saga(desk, tx, decision, io);
        }
        if !self.misses(Line::RepeatUndo, io) {
            return self.saga_again(desk, tx, io);
        }
        // Without that rule each is told once, and the coordinator forgets the transfer.
        for (who, message) in self.open_acks(desk, tx) {
            io.send(who, message);
        }
        self.close_saga(desk, tx, decision, io);
    }

    /// Who has not acknowledged how the saga ends, and what each is told.
    fn open_acks(&self, desk: &Desk, tx: Tx) -> Vec<(NodeId, Message)> {
        let Some(deal) = desk.deals.get(&tx) else { return Vec::new() };
        let (steps, undoes) = match deal.phase {
            Phase::Releasing if self.keeps(Line::Pending) => (deal.steps(), false),
            Phase::Undoing(_) => (desk.to_undo(tx), true),
            _ => return Vec::new(),
        };
        let open = steps
            .into_iter()
            .filter(|(who, change)| (undoes || *change > 0) && !deal.answered.contains(who));
        let told = open.map(|(who, change)| match undoes {
            true => (who, Message::Compensate { tx, change: -change }),
            false => (who, Message::Release { tx }),
        });
        told.collect()
    }

    /// No answer for a while: what was sent is sent again. The next compensation does not wait for
    /// a node that is down.
    pub(crate) fn saga_again(&self, desk: &mut Desk, tx: Tx, io: &mut Context<'_, Self>) {
        let open = self.open_acks(desk, tx);
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        let told = match deal.phase {
            Phase::Stepping => return self.ask_for_step(deal, tx, io),
            Phase::Releasing => open.len(),
            Phase::Undoing(sent) => {
                io.line(Line::SendUndo);
                let sent = (usize::from(sent) + 1).min(deal.changes.len());
                deal.phase = Phase::Undoing(sent as u16);
                sent.saturating_sub(deal.answered.len())
            }
            _ => return,
        };
        for (who, message) in open.into_iter().take(told) {
            io.send(who, message);
        }
        io.arm(Timer::Resend(tx), self.retry);
    }

    pub(crate) fn saga_acknowledged(
        &self,
        desk: &mut Desk,
        tx: Tx,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(deal) = desk.deals.get_mut(&tx) else { return };
        let (decision, sent) = match deal.phase {
            Phase::Releasing => (Decision::Commit, u16::MAX),
            Phase::Undoing(sent) => (Decision::Abort, sent),
            _ => return,
        };
        self.light(Line::RepeatUndo, io);
        io.line(SECOND_PLACE);
        let is_new = deal.answered.insert(from);
        let answered = deal.answered.len();
        if self.open_acks(desk, tx).is_empty() {
            self.close_saga(desk, tx, decision, io);
        } else if is_new && answered == usize::from(sent) {
            self.saga_again(desk, tx, io);
        }
    }

    /// No node has anything left to do for it. No node waits for that record.
    fn close_saga(&self, desk: &mut Desk, tx: Tx, decision: Decision, io: &mut Context<'_, Self>) {
        desk.log.write(Record::End { tx });
        desk.deals.remove(&tx);
        for timer in [Timer::Step(tx), Timer::Resend(tx)] {
            io.disarm(timer);
        }
        io.note(Note::Ended { tx, decision });
    }
}
