//! Lists the clerks' latest statements in the order in which the database got them, each with what
//! became of it. `entry.rs` words them.

use super::deadlock::{Deadlock, LockReplay};
use crate::Isolation;
use crate::engine::message::{Message, Statement, StatementId, TxId};
use crate::engine::note::{Cause, End, Note, Step, Write};
use crate::engine::rows::Counts;
use crate::engine::table::Reading;
use crate::settings::Settings;
use lesson::Shot;
use lesson::run::trace::MessageOutcome;

/// Number of events that are replayed, so that a long run is as quick to draw as a short one.
const EVENTS_MAX: u32 = 300;

/// The end of a statement, as its clerk has learned it.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Answer {
    Done,
    Aborted,
    TimedOut,
}

/// A statement and its course so far.
pub(crate) struct Exchange {
    pub(crate) id: StatementId,
    pub(crate) statement: Statement,
    pub(crate) has_arrived: bool,
    /// The last transaction for whose lock it had to wait.
    pub(crate) blocker: Option<TxId>,
    pub(crate) reading: Option<Reading>,
    pub(crate) write: Option<Write>,
    /// The cause of its transaction's abort.
    pub(crate) abort: Option<Cause>,
    pub(crate) answer: Option<Answer>,
    /// All values that its transaction knows after it.
    pub(crate) seen: Counts,
}

/// A place in the order, with the index of its exchange.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Turn {
    Statement(usize),
    /// An error, or a result that came after a wait.
    Reply(usize),
}

#[derive(Default)]
pub(crate) struct Transcript {
    pub(crate) exchanges: Vec<Exchange>,
    pub(crate) turns: Vec<Turn>,
    /// The latest broken deadlock, unless one of its clerks has begun a new transaction.
    pub(crate) deadlock: Option<Deadlock>,
}

impl Transcript {
    pub(crate) fn of(settings: &Settings, shot: &Shot<'_, Isolation>) -> Transcript {
        let mut transcript = Transcript::default();
        let mut locks = LockReplay::new(settings);
        let first = shot.event.saturating_sub(EVENTS_MAX);
        let skipped = shot.notes().partition_point(|(event, ..)| *event < first);
        let mut notes = shot.notes()[skipped..].iter().peekable();
        for event in first..=shot.event {
            let record = shot.trace.record(event);
            if let Some(id) = record.message
                && shot.trace.messages[id as usize].outcome == MessageOutcome::Arrived(event)
                && let Some(index) = transcript.move_to_end(&shot.payloads[id as usize])
            {
                transcript.exchanges[index].has_arrived = true;
            }
            while let Some(&(_, _, note)) = notes.next_if(|(at, ..)| *at == event) {
                transcript.follow_locks(&mut locks, event, note);
                transcript.apply(note);
            }
            for &id in &record.sent {
                transcript.send(shot.payloads[id as usize]);
            }
        }
        for (_, sent) in shot.visible_messages().iter().filter(|(flight, _)| flight.is_in_transit())
        {
            transcript.move_to_end(sent.message);
        }
        transcript
    }

    fn latest(&self, tx: TxId) -> Option<usize> {
        self.exchanges.iter().rposition(|it| it.id.tx == tx)
    }

    fn send(&mut self, message: Message) {
        let Message::Statement(id, statement) = message else { return };
        let previous = self.latest(id.tx).map(|index| &self.exchanges[index]);
        // The network may duplicate a statement.
        if previous.is_some_and(|it| it.id >= id) {
            return;
        }
        let exchange = Exchange {
            id,
            statement,
            has_arrived: false,
            blocker: None,
            reading: None,
            write: None,
            abort: previous.and_then(|it| it.abort),
            answer: None,
            seen: previous.map(|it| it.seen).unwrap_or_default(),
        };
        self.turns.push(Turn::Statement(self.exchanges.len()));
        self.exchanges.push(exchange);
    }

    /// Gives the last turn to a statement that has not arrived before, and returns its index.
    fn move_to_end(&mut self, message: &Message) -> Option<usize> {
        let Message::Statement(id, _) = message else { return None };
        let index = self.exchanges.iter().rposition(|it| it.id == *id && !it.has_arrived)?;
        self.turns.retain(|turn| *turn != Turn::Statement(index));
        self.turns.push(Turn::Statement(index));
        Some(index)
    }

    fn follow_locks(&mut self, locks: &mut LockReplay, event: u32, note: Note) {
        let Note(tx, step) = note;
        if step == Step::Begins {
            self.deadlock.take_if(|it| it.waits.iter().any(|wait| wait.then.clerk == tx.clerk));
        }
        let Some(index) = self.latest(tx) else { return };
        let statement = self.exchanges[index].statement;
        if step == Step::Ended(End::Aborted(Cause::Deadlock)) {
            let waits = locks.cycle(tx, statement);
            self.deadlock = waits.map(|waits| Deadlock { event, victim: tx, waits });
        }
        locks.apply(note, statement);
    }

    fn apply(&mut self, Note(tx, step): Note) {
        let Some(index) = self.latest(tx) else { return };
        let exchange = &mut self.exchanges[index];
        match step {
            Step::Waits(_, holder) => exchange.blocker = Some(holder),
            Step::Read(reading) => exchange.reading = Some(reading),
            Step::Wrote(write) => exchange.write = Some(write),
            Step::Ended(End::Aborted(cause)) => exchange.abort = Some(cause),
            Step::Saw(counts) => exchange.seen.update(counts),
            Step::Saved(row, value) => exchange.seen.set(row, value),
            _ => {}
        }
        let answer = match step {
            Step::Saw(_) | Step::Saved(..) | Step::Committed | Step::RolledBack => Answer::Done,
            Step::Failed => Answer::Aborted,
            Step::TimedOut => Answer::TimedOut,
            _ => return,
        };
        exchange.answer = Some(answer);
        if answer != Answer::Done || exchange.blocker.is_some() {
            self.turns.push(Turn::Reply(index));
        }
    }
}
