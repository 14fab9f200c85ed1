//! The database, which runs each statement at once unless it has to wait for a lock. It keeps
//! everything across a crash, but aborts the open transactions when it restarts.

use super::algorithm::Line;
use super::conflicts::Transactions;
use super::locks::{Access, Locks, Waiter};
use super::message::{Message, Reply, Statement, StatementId, Timer, TxId};
use super::note::{Cause, End, Note, Step};
use super::protocol::Io;
use super::rows::{Change, Row, RowSet};
use super::table::{Reading, Table};
use crate::Isolation;
use crate::settings::{Level, Settings};
use sim::{Input, NodeId, SortedMap, Span};

/// How long a transaction may stay open after a reply, without a further statement.
const IDLE_TIMEOUT: Span = Span::seconds(5);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Database {
    pub(crate) table: Table,
    pub(crate) locks: Locks,
    pub(crate) transactions: Transactions,
    /// The latest statement of each clerk.
    pub(crate) latest: SortedMap<NodeId, StatementId>,
}

impl Database {
    pub(crate) fn step(&mut self, settings: &Settings, input: Input<Isolation>, io: &mut Io<'_>) {
        let mut executor = Executor { db: self, settings, io };
        match input {
            Input::Message { message: Message::Statement(id, statement), .. } => {
                executor.on_statement(id, statement);
            }
            Input::Timer(Timer::Idle(tx)) => executor.on_idle(tx),
            Input::Boot => executor.on_boot(),
            _ => {}
        }
        executor.resume_waiters();
        self.table.prune(self.transactions.oldest_snapshot());
        self.transactions.prune();
    }
}

/// The reason why a statement does not finish.
enum Stop {
    /// It has joined the waiters, and gets no reply yet.
    Wait,
    Abort(Cause),
}

/// The database during one step.
struct Executor<'s, 'io> {
    db: &'s mut Database,
    settings: &'s Settings,
    io: &'s mut Io<'io>,
}

impl Executor<'_, '_> {
    fn on_statement(&mut self, id: StatementId, statement: Statement) {
        let tx = id.tx;
        let previous = self.db.latest.get(&tx.clerk).copied();
        if previous >= Some(id) {
            return self.io.note(Note(tx, Step::Ignored));
        }
        self.db.latest.insert(tx.clerk, id);
        let previous_tx = previous.map(|it| it.tx);
        if previous_tx != Some(tx) {
            self.begin(tx, previous_tx);
        }
        if !self.db.transactions.is_open(tx) {
            // The abort has done what a Rollback asks for, and Aborted would cause a retry.
            let is_rollback = statement == Statement::Rollback;
            return self.reply(tx, if is_rollback { Reply::RolledBack } else { Reply::Aborted });
        }
        self.io.disarm(Timer::Idle(tx));
        let result = self.execute(tx, statement);
        self.conclude(tx, result);
    }

    fn on_idle(&mut self, tx: TxId) {
        if self.db.transactions.is_open(tx) && self.io.line(Line::Idle) {
            self.end(tx, End::Aborted(Cause::Idle));
        }
    }

    fn on_boot(&mut self) {
        let open: Vec<TxId> = self.db.transactions.open().map(|it| it.id).collect();
        for tx in open {
            self.io.line(Line::OnRestart);
            self.end(tx, End::Aborted(Cause::Restart));
        }
    }

    fn begin(&mut self, tx: TxId, previous: Option<TxId>) {
        if let Some(abandoned) = previous.filter(|it| self.db.transactions.is_open(*it)) {
            self.end(abandoned, End::Aborted(Cause::Superseded));
            self.resume_waiters();
        }
        self.db.transactions.begin(tx);
        self.io.note(Note(tx, Step::Opened(self.settings.level)));
    }

    fn execute(&mut self, tx: TxId, statement: Statement) -> Result<Reply, Stop> {
        match statement {
            Statement::Read(rows) => {
                let reading = self.find(tx, rows)?;
                self.read(tx, reading)
            }
            Statement::Write(row, change) => {
                self.find(tx, RowSet::of(row))?;
                self.write(tx, row, change)
            }
            Statement::Commit => {
                self.io.line(Line::OnCommit);
                self.abort_if_doomed(tx)?;
                self.end(tx, End::Committed);
                self.check(tx)?;
                Ok(Reply::Committed)
            }
            Statement::Rollback => {
                self.end(tx, End::RolledBack);
                Ok(Reply::RolledBack)
            }
        }
    }

    /// Finds the versions that `tx` sees. At serializable, also marks their rows.
    fn find(&mut self, tx: TxId, rows: RowSet) -> Result<Reading, Stop> {
        self.io.line(Line::Find);
        let reader = self.db.transactions.get_mut(tx);
        let reading = self.db.table.find(rows, reader, self.settings.level);
        if self.settings.level == Level::Serializable {
            self.io.line(Line::Mark);
            reader.marked = reader.marked.union(reading.present());
            if reading.present() != rows && self.io.line(Line::MarkAbsent) {
                reader.marked = reader.marked.union(rows);
            }
        }
        self.check(tx)?;
        Ok(reading)
    }

    fn read(&mut self, tx: TxId, found: Reading) -> Result<Reply, Stop> {
        let mut reading = found;
        if self.settings.for_update {
            self.io.line(Line::LockRead);
            for row in found.present().iter() {
                self.lock(Waiter { tx, row, access: Access::Read(found) })?;
                reading.versions[row.index()] = Some(self.db.table.newest(row));
            }
        }
        self.io.note(Note(tx, Step::Read(reading)));
        Ok(Reply::Rows(reading.counts()))
    }

    fn write(&mut self, tx: TxId, row: Row, change: Change) -> Result<Reply, Stop> {
        self.io.line(Line::Write);
        self.lock(Waiter { tx, row, access: Access::Write(row, change) })?;
        let write = self.db.table.append(tx, row, change);
        let writer = self.db.transactions.get_mut(tx);
        writer.written = writer.written.union(RowSet::of(row));
        self.io.note(Note(tx, Step::Wrote(write)));
        if matches!(change, Change::Add(amount) if amount != write.difference()) {
            self.io.note(Note(tx, Step::Clamped(write.new.count())));
        }
        self.check(tx)?;
        Ok(Reply::Saved(row, write.new.count()))
    }

    fn lock(&mut self, waiter: Waiter) -> Result<(), Stop> {
        let Waiter { tx, row, .. } = waiter;
        if self.settings.level.has_snapshots()
            && self.db.table.has_changed_since(row, self.db.transactions.get(tx).snapshot)
            && self.io.line(Line::FirstWins)
        {
            return Err(Stop::Abort(Cause::Changed(row)));
        }
        let Err(holder) = self.db.locks.acquire(tx, row) else { return Ok(()) };
        let closes_cycle = self.db.locks.waits_for(holder, tx);
        if closes_cycle && self.io.line(Line::Deadlock) {
            return Err(Stop::Abort(Cause::Deadlock));
        }
        self.io.line(Line::Wait);
        self.io.note(Note(tx, Step::Waits(row, holder)));
        if closes_cycle {
            self.io.note(Note(tx, Step::Deadlocked));
        }
        self.db.locks.waiters.push(waiter);
        Err(Stop::Wait)
    }

    /// Dooms transactions one at a time, because each may be in several chains. Below
    /// serializable, there are no marks, and so no chains.
    fn check(&mut self, running: TxId) -> Result<(), Stop> {
        while let Some(victim) = self.db.transactions.victim(running)
            && self.io.line(Line::Pivot)
        {
            self.db.transactions.get_mut(victim).is_doomed = true;
            self.io.note(Note(victim, Step::Doomed));
        }
        self.abort_if_doomed(running)
    }

    fn abort_if_doomed(&mut self, tx: TxId) -> Result<(), Stop> {
        if !self.db.transactions.get(tx).is_doomed {
            return Ok(());
        }
        self.io.line(Line::Doomed);
        Err(Stop::Abort(Cause::Doomed))
    }

    fn conclude(&mut self, tx: TxId, result: Result<Reply, Stop>) {
        match result {
            Ok(reply) => self.reply(tx, reply),
            Err(Stop::Wait) => {}
            Err(Stop::Abort(cause)) => {
                self.end(tx, End::Aborted(cause));
                self.reply(tx, Reply::Aborted);
            }
        }
    }

    fn reply(&mut self, tx: TxId, reply: Reply) {
        if self.db.transactions.is_open(tx) {
            self.io.arm(Timer::Idle(tx), IDLE_TIMEOUT);
        }
        self.io.send(tx.clerk, Message::Reply(self.db.latest[&tx.clerk], reply));
    }

    fn end(&mut self, tx: TxId, end: End) {
        self.io.line(Line::Unlock);
        if end == End::Committed {
            self.db.table.commit(tx, self.db.transactions.commit(tx));
        } else {
            self.db.table.discard(tx);
            self.db.transactions.discard(tx);
        }
        self.db.locks.release(tx);
        self.io.disarm(Timer::Idle(tx));
        self.io.note(Note(tx, Step::Ended(end)));
    }

    fn resume_waiters(&mut self) {
        while let Some(Waiter { tx, access, .. }) = self.db.locks.wake() {
            let result = match access {
                Access::Read(found) => self.read(tx, found),
                Access::Write(row, change) => self.write(tx, row, change),
            };
            self.conclude(tx, result);
        }
    }
}
