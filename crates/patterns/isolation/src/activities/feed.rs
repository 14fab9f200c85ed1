//! Writes one clerk's part of the feed of free play. A transaction spans several of the learner's
//! commands, so each command gets the result of its own statements.

use crate::Isolation;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol;
use lesson::Moment;
use lesson::live::{EntryId, Journal, ScoredRequest};
use sim::{NodeId, Time};

const WAITING: &str = "Waiting for the database";

/// A command of the learner that is still in its clerk's queue.
#[derive(Copy, Clone)]
struct Unfinished {
    entry: EntryId,
    /// Number of tasks behind it in the queue.
    followers: usize,
}

#[derive(Clone, Default)]
pub(crate) struct ClerkFeed {
    /// Oldest first.
    unfinished: Vec<Unfinished>,
    /// The start of the open transaction.
    began: Option<Time>,
    /// Whether the clerk's latest command came from the learner, and not from Traffic.
    pub(crate) is_learners: bool,
}

impl ClerkFeed {
    pub(crate) fn observe(
        &mut self,
        clerk: NodeId,
        now: &Moment<'_, Isolation>,
        journal: &mut Journal,
    ) {
        if let Some((_, command)) = now.command().filter(|(to, _)| *to == clerk) {
            self.enqueue(command.tasks().len(), journal);
        }
        let Some(state) = protocol::clerk(now.world, clerk) else {
            for lost in self.unfinished.drain(..) {
                journal.add_sentence(
                    lost.entry,
                    "The clerk's computer crashed before it had a reply.",
                );
            }
            return self.end_transaction(now.step.time, Step::Failed, journal);
        };
        let mut result = None;
        for (_, note) in now.notes().filter(|(_, note)| note.0.clerk == clerk) {
            match note.1 {
                Step::Begins => self.began = Some(now.step.time),
                Step::Waits(..) | Step::Ended(End::Aborted(_)) => self.tell_setback(note, journal),
                Step::Retries => self.tell_retry(note, journal),
                Step::Committed | Step::RolledBack | Step::GaveUp | Step::TimedOut => {
                    self.end_transaction(now.step.time, note.1, journal);
                    result = Some(note);
                }
                Step::Saw(_) | Step::Saved(..) | Step::SoldOut(..) => result = Some(note),
                Step::Skipped | Step::NothingToEnd => result = result.or(Some(note)),
                _ => {}
            }
        }
        if let Some(result) = result {
            self.tell_result(result, state.queue.len(), journal);
        }
    }

    fn enqueue(&mut self, tasks: usize, journal: &mut Journal) {
        for earlier in &mut self.unfinished {
            earlier.followers += tasks;
        }
        self.is_learners = journal.action_entry().is_some();
        if let Some(entry) = journal.action_entry() {
            journal.set_pending(entry, WAITING);
            self.unfinished.push(Unfinished { entry, followers: 0 });
        }
    }

    /// Tells `result` for the commands that have left a queue which has `queued` tasks now.
    fn tell_result(&mut self, result: &Note, queued: usize, journal: &mut Journal) {
        let finished = self.unfinished.partition_point(|it| it.followers >= queued);
        for command in self.unfinished.drain(..finished) {
            journal.add_sentence(command.entry, &result.to_string());
        }
        // A replay can refuse a sale whose own entry has long been told.
        if finished == 0 && matches!(result.1, Step::SoldOut(..)) {
            self.tell_setback(result, journal);
        }
    }

    fn tell_retry(&self, Note(tx, _): &Note, journal: &mut Journal) {
        if let Some(current) = self.unfinished.first() {
            let text = format!("{tx} retries the whole transaction, from its first statement.");
            journal.add_sentence(current.entry, &text);
            journal.set_pending(current.entry, WAITING);
        }
    }

    fn tell_setback(&self, note: &Note, journal: &mut Journal) {
        if let Some(current) = self.unfinished.first() {
            journal.add_sentence(current.entry, &note.to_string());
            journal.set_pending(current.entry, WAITING);
        } else if note.1 == Step::Ended(End::Aborted(Cause::Idle)) {
            journal.add_incident("A transaction was left open.", &note.to_string());
        }
    }

    fn end_transaction(&mut self, now: Time, result: Step, journal: &mut Journal) {
        if let Some(began) = self.began.take() {
            let is_bad = !matches!(result, Step::Committed | Step::RolledBack);
            journal.record_request(ScoredRequest { wait: now.since(began), is_bad });
        }
    }
}
