//! The record of a run that no node can see: every price, and how each read ended. The guarantees,
//! the metrics and the scene read it.

use super::delays::Delays;
use super::fills::Fills;
use super::open_reads::OpenReads;
use crate::engine::message::{Note, Price, Source};
use crate::engine::protocol::CACHE;
use lesson::kit::history::DisplayOnly;
use sim::{Fault, OpId, SortedMap, SortedSet, Span, Time};

/// A write that the database has saved.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    id: OpId,
    price: Price,
    pub(crate) saved: Time,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Read {
    pub(crate) began: Time,
    /// The version of the price that was current when it began.
    version: u32,
    /// `None` while it is open, and forever if its server crashes.
    pub(crate) outcome: Option<Outcome>,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Outcome {
    Shown { price: Price, source: Source, wait: Span, is_stale: bool },
    Failed,
}

/// The figures of a run so far.
#[derive(Copy, Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) hits: u32,
    pub(crate) queries: u32,
    pub(crate) stale_reads: u32,
    /// Number of reads that timed out, or whose server crashed.
    pub(crate) failed_reads: u32,
    pub(crate) begun_writes: u32,
    pub(crate) rejected_sets: u32,
    pub(crate) slowest: Option<Span>,
    pub(crate) last_price: Option<Price>,
}

/// The timing of the cache's latest copy.
#[derive(Copy, Clone, Debug, Default)]
pub(crate) struct Timing {
    arrived: Time,
    pub(crate) is_update: bool,
    /// For how long the copy had been stale when it arrived.
    pub(crate) stale_on_arrival: Span,
    /// The length of the cache's pause that ended as the copy arrived.
    pub(crate) pause: Span,
    /// The copy's age at its latest hit.
    pub(crate) age: Span,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// Oldest first, so the write at an index replaced the price with that version.
    pub(crate) writes: Vec<Write>,
    pub(crate) reads: SortedMap<OpId, Read>,
    /// The writes whose Delete or Update has reached the cache.
    told: SortedSet<OpId>,
    /// The price of the latest read, if it had been replaced before that read began.
    pub(crate) stale_read: Option<Price>,
    /// The price of the latest hit, and for how long it had been stale.
    pub(crate) latest_hit: Option<(Price, Span)>,
    pub(crate) fills: Fills,
    pub(crate) has_timeout: bool,
    /// Whether a pause or a changed clock may have delayed the cache's timers.
    pub(crate) is_cache_unpunctual: bool,
    pub(crate) delays: DisplayOnly<Delays>,
    /// The start and the end of the cache's latest pause.
    cache_pause: DisplayOnly<(Time, Time)>,
    pub(crate) timing: DisplayOnly<Timing>,
    pub(crate) open_reads: DisplayOnly<OpenReads>,
    pub(crate) tally: DisplayOnly<Tally>,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, note: Note) {
        self.open_reads.0.record(now, note);
        self.fills.record(note);
        match note {
            Note::Reads(id, _) => {
                let version = self.writes.len() as u32;
                self.reads.insert(id, Read { began: now, version, outcome: None });
            }
            Note::Shown(id, price, source) => self.show(now, id, price, source),
            Note::Failed(id) => {
                self.tally.0.failed_reads += 1;
                self.has_timeout = true;
                self.end(id, Outcome::Failed);
            }
            Note::Writes(..) => self.tally.0.begun_writes += 1,
            Note::Hit(price) => {
                self.latest_hit = Some((price, self.staleness(price, now)));
                self.timing.0.age = now.since(self.timing.0.arrived);
            }
            Note::Stored(price, _) => self.timing.0 = self.arrival(price, now),
            Note::Updated(write, price) => {
                self.timing.0 = Timing { is_update: true, ..self.arrival(price, now) };
                self.told.insert(write);
            }
            Note::Deleted(write, _) => _ = self.told.insert(write),
            Note::Rejected(_) => self.tally.0.rejected_sets += 1,
            Note::Queued(..) => self.tally.0.queries += 1,
            Note::Saved(id, price) => self.writes.push(Write { id, price, saved: now }),
            _ => {}
        }
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.is_cache_unpunctual |= matches!(fault, Fault::Pause(CACHE) | Fault::Clock(CACHE, ..));
        match *fault {
            Fault::Crash(node) => self.tally.0.failed_reads += self.open_reads.0.forget(node),
            Fault::Pause(CACHE) => self.cache_pause.0 = (now, now),
            Fault::Resume(CACHE) => self.cache_pause.0.1 = now,
            _ => {}
        }
    }

    fn arrival(&self, price: Price, now: Time) -> Timing {
        let (paused, resumed) = self.cache_pause.0;
        let pause = if resumed == now { now.since(paused) } else { Span(0) };
        let stale_on_arrival = self.staleness(price, now);
        Timing { arrived: now, stale_on_arrival, pause, ..Timing::default() }
    }

    fn show(&mut self, now: Time, id: OpId, price: Price, source: Source) {
        let read = self.reads[&id];
        let wait = now.since(read.began);
        let is_stale = price.version < read.version;
        self.end(id, Outcome::Shown { price, source, wait, is_stale });
        self.stale_read = is_stale.then_some(price);

        let tally = &mut self.tally.0;
        tally.hits += u32::from(source == Source::Cache);
        tally.stale_reads += u32::from(is_stale);
        tally.slowest = tally.slowest.max(Some(wait));
        tally.last_price = Some(price);
    }

    fn end(&mut self, id: OpId, outcome: Outcome) {
        self.reads.insert(id, Read { outcome: Some(outcome), ..self.reads[&id] });
    }

    /// Returns the time since a write replaced `price`.
    fn staleness(&self, price: Price, now: Time) -> Span {
        self.writes.get(price.version as usize).map_or(Span(0), |write| now.since(write.saved))
    }

    /// Returns the price of the newest write that the cache was told of, if `copy` is older.
    pub(crate) fn known_replacement(&self, copy: Price) -> Option<Price> {
        let newest = self.writes.iter().rfind(|write| self.told.contains(&write.id))?;
        (copy.version < newest.price.version).then_some(newest.price)
    }
}
