//! The facts that the chapters rest on. In every script, Ana and Ben have one transaction each.
//! Each `find` accepts only the cases that it names.

use super::Run;
use crate::engine::message::TxId;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{ANA, BEN};
use crate::engine::rows::Counts;
use sim::{NodeId, Span};

/// Number of tickets at the start.
const FIRST_TOTAL: u8 = 4;

/// The steps of one attempt at a clerk's first transaction. Numbers are events.
#[derive(Default)]
pub(super) struct Attempt {
    /// The clerk has the reply to its last read.
    pub(crate) saw: Option<u32>,
    pub(crate) seen: Counts,
    /// The reply to each read.
    pub(crate) reads: Vec<(u32, Counts)>,
    /// Whether it read a version that was not committed.
    pub(crate) is_dirty: bool,
    /// A read begins to wait for a lock.
    pub(crate) read_waits: Option<u32>,
    pub(crate) write_waits: Option<u32>,
    /// The clerk has the reply to its last write.
    pub(crate) saved: Option<u32>,
    pub(crate) sold_out: Option<u32>,
    /// The database ends it.
    pub(crate) ended: Option<(u32, End)>,
    /// The clerk learns of that end.
    pub(crate) told: Option<u32>,
    pub(crate) gave_up: Option<u32>,
}

impl Attempt {
    pub(crate) fn first(run: &Run, clerk: NodeId) -> Attempt {
        Attempt::of(run, TxId { clerk, number: 1, attempt: 1 })
    }

    fn of(run: &Run, tx: TxId) -> Attempt {
        let mut attempt = Attempt::default();
        for &(event, _, Note(_, step)) in run.notes(0).iter().filter(|(.., it)| it.0 == tx) {
            attempt.advance(event, step);
        }
        attempt
    }

    fn advance(&mut self, event: u32, step: Step) {
        match step {
            Step::Saw(counts) => {
                self.saw = Some(event);
                self.seen.update(counts);
                self.reads.push((event, counts));
            }
            Step::Read(reading) => {
                self.is_dirty |= reading.iter().any(|(_, version)| version.committed.is_none());
            }
            // A sale reads once, and then writes.
            Step::Waits(..) if self.saw.is_none() => self.read_waits = Some(event),
            Step::Waits(..) => self.write_waits = Some(event),
            Step::Saved(..) => self.saved = Some(event),
            Step::SoldOut(..) => self.sold_out = Some(event),
            Step::Ended(end) => self.ended = Some((event, end)),
            Step::Committed | Step::RolledBack | Step::Failed => self.told = Some(event),
            Step::GaveUp => self.gave_up = Some(event),
            _ => {}
        }
    }

    /// Returns the event at which the clerk has counted the 4 tickets of the start.
    pub(crate) fn saw_free_seats(&self) -> Option<u32> {
        self.saw.filter(|_| self.seen.total() == FIRST_TOTAL)
    }

    /// Returns the event at which the database ends it, if it does so in this way.
    pub(crate) fn ended_as(&self, wanted: End) -> Option<u32> {
        self.ended.filter(|(_, end)| *end == wanted).map(|(event, _)| event)
    }

    pub(crate) fn is_open_at(&self, event: u32) -> bool {
        self.ended.is_none_or(|(ended, _)| ended > event)
    }

    /// Returns the event at which its sale is committed.
    pub(crate) fn sold(&self) -> Option<u32> {
        self.saved.and(self.ended_as(End::Committed))
    }
}

/// Both clerks have tried to sell the last 2 seats, and Ana's sale is committed.
pub(super) struct Race {
    /// The event at which Ben knows his result.
    pub(crate) at: u32,
    pub(crate) result: RaceResult,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum RaceResult {
    LostUpdate,
    WriteSkew,
    /// Ben is aborted, because Ana has changed the row that he writes.
    WriteRejected,
    /// Ben is aborted, because Ana has changed a row that his read locks.
    ReadRejected,
    /// Ben is aborted, because each has missed the other's write.
    CyclePrevented,
    /// Ben's read has waited for this long, and found the boat full.
    Waited(Span),
    /// Ben has counted Ana's tickets before she committed them.
    LuckyDirtyRead,
}

impl Race {
    pub(crate) fn find(run: &Run) -> Option<Race> {
        let ana = Attempt::first(run, ANA);
        let ben = Attempt::first(run, BEN);
        let anas_commit = ana.sold()?;
        if let Some(at) = ben.sold_out {
            let result = match ben.read_waits {
                Some(since) => RaceResult::Waited(run.time_between(since, anas_commit)),
                None if ben.is_dirty => RaceResult::LuckyDirtyRead,
                None => return None,
            };
            return Some(Race { at: at.max(anas_commit), result });
        }
        let (ended, end) = ben.ended?;
        let result = match (end, run.end.world.history().anomalies.lost_update) {
            (End::Committed, Some(loss)) if loss.then.clerk == BEN => RaceResult::LostUpdate,
            (End::Committed, None) if ben.saved.is_some() => RaceResult::WriteSkew,
            (End::Aborted(Cause::Changed(_)), _) if ben.saw.is_some() => RaceResult::WriteRejected,
            (End::Aborted(Cause::Changed(_)), _) => RaceResult::ReadRejected,
            (End::Aborted(Cause::Doomed), _) => RaceResult::CyclePrevented,
            _ => return None,
        };
        Some(Race { at: ben.told.unwrap_or(ended).max(anas_commit), result })
    }

    pub(crate) fn is_aborted(&self) -> bool {
        use RaceResult::{CyclePrevented, ReadRejected, WriteRejected};
        matches!(self.result, WriteRejected | ReadRejected | CyclePrevented)
    }
}

/// Ben's reaction to an abort, with its event.
pub(super) enum Reaction {
    FindsBoatFull(u32),
    GivesUp(u32),
}

impl Reaction {
    pub(crate) fn find(run: &Run) -> Option<Reaction> {
        let retry = Attempt::of(run, TxId { clerk: BEN, number: 1, attempt: 2 });
        let gave_up = Attempt::first(run, BEN).gave_up;
        gave_up.map(Reaction::GivesUp).or(retry.sold_out.map(Reaction::FindsBoatFull))
    }
}
