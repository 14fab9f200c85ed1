//! A clerk, who works through a queue with one statement under way at a time. Nothing that is lost
//! is sent again, but an aborted transaction is replayed from its start.

use super::algorithm::Line;
use super::commands::{Command, Task};
use super::message::{Message, Reply, Statement, StatementId, Timer, TxId};
use super::note::{Note, Step};
use super::protocol::{DATABASE, Io};
use super::rows::{Change, Counts, Party, SEATS};
use crate::Isolation;
use crate::settings::Settings;
use sim::{Input, NodeId, Span};

const RETRIES_MAX: u8 = 3;
/// Long enough to wait for two idle transactions, one after the other.
const REPLY_TIMEOUT: Span = Span::seconds(12);

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// There is no transaction.
    Closed,
    /// The transaction is ready for its next statement.
    Open,
    AwaitingReply,
    /// The transaction has failed, and its Commit or Rollback is yet to be skipped.
    Skipping,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clerk {
    /// The latest statement. Only this is on disk, so that no id is used twice.
    pub(crate) latest: StatementId,
    pub(crate) phase: Phase,
    /// The finished tasks of this attempt, for a replay.
    pub(crate) done: Vec<Task>,
    /// The unfinished tasks. The first is the one that awaits a reply.
    pub(crate) queue: Vec<Task>,
    /// The values that this attempt has read or written.
    pub(crate) seen: Counts,
}

impl Clerk {
    pub(crate) fn new(me: NodeId) -> Clerk {
        Clerk {
            latest: StatementId { tx: TxId { clerk: me, number: 0, attempt: 1 }, number: 0 },
            phase: Phase::Closed,
            done: Vec::new(),
            queue: Vec::new(),
            seen: Counts::default(),
        }
    }

    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Clerk {
        Clerk { latest: self.latest, ..Clerk::new(self.latest.tx.clerk) }
    }

    pub(crate) fn is_in_transaction(&self) -> bool {
        matches!(self.phase, Phase::Open | Phase::AwaitingReply)
    }

    pub(crate) fn step(&mut self, settings: &Settings, input: Input<Isolation>, io: &mut Io<'_>) {
        match input {
            Input::Command(command) => self.on_command(command, io),
            Input::Message { message: Message::Reply(id, reply), .. } if self.awaits(id) => {
                self.on_reply(settings, reply, io);
            }
            Input::Timer(Timer::Unanswered) => self.give_up(Step::TimedOut, io),
            _ => {}
        }
        while self.phase != Phase::AwaitingReply
            && let Some(&task) = self.queue.first()
        {
            self.work_on(task, io);
        }
    }

    fn awaits(&self, id: StatementId) -> bool {
        self.phase == Phase::AwaitingReply && id == self.latest
    }

    fn on_command(&mut self, command: Command, io: &mut Io<'_>) {
        io.line(Line::OnCommand);
        match self.phase {
            Phase::Open => self.note(Step::Continues, io),
            Phase::AwaitingReply => self.note(Step::Queued, io),
            Phase::Closed | Phase::Skipping => {}
        }
        if command == Command::Reset && self.phase != Phase::Skipping {
            self.note(Step::NextBoat, io);
        }
        self.queue.extend(command.tasks());
    }

    fn work_on(&mut self, task: Task, io: &mut Io<'_>) {
        match (self.phase, task) {
            (Phase::Skipping, _) => self.give_up(Step::Skipped, io),
            (Phase::Closed, _) if task.ends_transaction() => self.close(Step::NothingToEnd, io),
            (Phase::Closed, _) => {
                let last = self.latest.tx;
                self.begin(TxId { number: last.number + 1, attempt: 1, ..last });
                self.note(Step::Begins, io);
            }
            (_, Task::Send(statement)) => self.send(statement, io),
            (_, Task::Sell(party)) => self.sell(party, io),
            (_, Task::Clear(row)) if self.seen.get(row) == 0 => self.finish_task(),
            (_, Task::Clear(row)) => self.send(Statement::Write(row, Change::Set(0)), io),
        }
    }

    fn begin(&mut self, tx: TxId) {
        self.latest = StatementId { tx, number: 0 };
        self.phase = Phase::Open;
        self.seen = Counts::default();
    }

    fn sell(&mut self, party: Party, io: &mut Io<'_>) {
        let unseen = self.seen.unknown();
        if !unseen.is_empty() {
            io.line(Line::Count);
            self.send(Statement::Read(unseen), io);
        } else if self.seen.total() + party.size > SEATS {
            io.line(Line::TurnAway);
            self.note(Step::SoldOut(party, self.seen.total()), io);
            self.finish_task();
        } else {
            io.line(Line::Sell);
            self.note(Step::Sells(party), io);
            let value = self.seen.get(party.row) + party.size;
            self.send(Statement::Write(party.row, Change::Set(value)), io);
        }
    }

    fn send(&mut self, statement: Statement, io: &mut Io<'_>) {
        self.latest.number += 1;
        self.phase = Phase::AwaitingReply;
        io.arm(Timer::Unanswered, REPLY_TIMEOUT);
        io.send(DATABASE, Message::Statement(self.latest, statement));
    }

    fn on_reply(&mut self, settings: &Settings, reply: Reply, io: &mut Io<'_>) {
        io.disarm(Timer::Unanswered);
        self.phase = Phase::Open;
        match reply {
            Reply::Rows(counts) => {
                io.line(Line::OnRows);
                self.seen.update(counts);
                self.note(Step::Saw(counts), io);
                // A sale goes on after its read.
                if matches!(self.queue[0], Task::Send(_)) {
                    self.finish_task();
                }
            }
            Reply::Saved(row, value) => {
                io.line(Line::OnRows);
                self.seen.set(row, value);
                self.note(Step::Saved(row, value), io);
                self.finish_task();
            }
            Reply::Committed => self.close(Step::Committed, io),
            Reply::RolledBack => self.close(Step::RolledBack, io),
            Reply::Aborted => self.on_aborted(settings, io),
        }
    }

    fn on_aborted(&mut self, settings: &Settings, io: &mut Io<'_>) {
        self.note(Step::Failed, io);
        let failed = self.latest.tx;
        if !settings.retry || failed.attempt > RETRIES_MAX {
            return self.give_up(Step::GaveUp, io);
        }
        io.line(Line::Retry);
        self.done.append(&mut self.queue);
        self.queue = std::mem::take(&mut self.done);
        self.begin(TxId { attempt: failed.attempt + 1, ..failed });
        self.note(Step::Retries, io);
    }

    fn finish_task(&mut self) {
        self.done.push(self.queue.remove(0));
    }

    fn close(&mut self, result: Step, io: &mut Io<'_>) {
        io.line(Line::OnEnd);
        self.note(result, io);
        self.drop_transaction();
    }

    fn give_up(&mut self, result: Step, io: &mut Io<'_>) {
        io.line(Line::GiveUp);
        self.note(result, io);
        self.drop_transaction();
    }

    /// Drops the tasks through the transaction's end. Otherwise the rest of a failed transaction
    /// would commit without its start.
    fn drop_transaction(&mut self) {
        let end = self.queue.iter().position(|task| task.ends_transaction());
        self.queue.drain(..end.map_or(self.queue.len(), |end| end + 1));
        self.phase = if end.is_some() { Phase::Closed } else { Phase::Skipping };
        self.done.clear();
        self.seen = Counts::default();
    }

    fn note(&self, step: Step, io: &mut Io<'_>) {
        io.note(Note(self.latest.tx, step));
    }
}
